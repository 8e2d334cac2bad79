// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

/**
 * The errors with which the bridge rejects a request. The numbers are sent on the wire and never change their meaning. The {@link Remedy}
 * says how the caller should react.
 */
public enum ErrorCode {
    UNSUPPORTED_BROKER(1, Remedy.GIVE_UP),
    UNSUPPORTED_VERSION(2, Remedy.GIVE_UP),
    MALFORMED(3, Remedy.GIVE_UP),
    FRAME_TOO_LARGE(4, Remedy.GIVE_UP),
    NOT_BROKER(5, Remedy.GIVE_UP),
    UNKNOWN_PARTITION(6, Remedy.REFRESH),
    NOT_LEADER(7, Remedy.REFRESH),
    FENCED_LEADER_EPOCH(8, Remedy.REFRESH),
    NOT_FENCED(9, Remedy.GIVE_UP),
    FENCE_MISMATCH(10, Remedy.GIVE_UP),
    FOREIGN_WRITE(11, Remedy.GIVE_UP),
    TOKEN_DEAD(12, Remedy.BEGIN_AGAIN),
    /** The value is the leader's log end offset. */
    OFFSET_MISMATCH(13, Remedy.BEGIN_AGAIN),
    /** A batch epoch is not below the leader epoch of the destination. The value is the highest batch epoch. */
    EPOCH_TOO_HIGH(14, Remedy.RAISE_EPOCH),
    /** A batch epoch is below the latest epoch of the log. The value is that latest epoch. */
    EPOCH_FALLING(15, Remedy.GIVE_UP),
    CORRUPT(16, Remedy.RETRY),
    /** A batch is larger than a segment. The value is the segment size in bytes. */
    TOO_LARGE(17, Remedy.GIVE_UP),
    /** The value is the free space of the log dir in bytes. */
    DISK_LOW(18, Remedy.RETRY),
    STORAGE_ERROR(19, Remedy.RETRY),
    NOT_BATCH_BOUNDARY(20, Remedy.GIVE_UP),
    REPLICA_NOT_IN_SYNC(21, Remedy.RETRY),
    /** An AlterReplicaLogDirs of this partition is in progress. */
    MOVING(22, Remedy.RETRY),
    /**
     * The truncation must be done as RESTART_AT (hazards.md#cut-without-an-epoch) or the partition replicated from scratch
     * (hazards.md#cut-after-compaction); the message says which.
     */
    CUT_NOT_ALLOWED(23, Remedy.GIVE_UP),
    /** A truncation is waiting for its barrier, and appends are blocked. */
    BARRIER_PENDING(24, Remedy.RETRY),
    TIMEOUT(25, Remedy.RETRY),
    ABOVE_HIGH_WATERMARK(26, Remedy.RETRY),
    NOT_ENOUGH_REPLICAS(27, Remedy.RETRY),
    /** The message names the active controller if it is known. The value is its node id or -1. */
    NOT_CONTROLLER(28, Remedy.REFRESH),
    NOT_MONOTONIC(29, Remedy.GIVE_UP),
    EXISTS(30, Remedy.GIVE_UP),
    INVALID_REQUEST(31, Remedy.GIVE_UP),
    INTERNAL_TOPIC(32, Remedy.GIVE_UP),
    UNSUPPORTED_METADATA_VERSION(33, Remedy.GIVE_UP),
    OVERLOADED(34, Remedy.RETRY),
    OLD_MESSAGE_FORMAT(35, Remedy.GIVE_UP),
    /** An unexpected error; the broker's log contains the stack trace. */
    INTERNAL(36, Remedy.RETRY),
    // 37 and 38 must not be reused.
    /** No leader epoch is left below the limit. */
    EPOCH_LIMIT(39, Remedy.GIVE_UP),
    /** The settings of the node's bridge do not let the topic be mirrored. */
    TOPIC_NOT_ALLOWED(40, Remedy.GIVE_UP),
    /** The request reaches offsets that were uploaded to tiered storage. The value is the first offset above them. */
    UPLOADED_DATA(41, Remedy.GIVE_UP),
    /** Uploads to tiered storage lag, or their extent is not known yet. */
    UPLOADS_PENDING(42, Remedy.RETRY);

    /** Reactions of a caller to an error. */
    public enum Remedy {
        /** Retry the same request after a backoff. */
        RETRY,
        /** The leadership or assignment has changed; look it up again. */
        REFRESH,
        /** Call BEGIN again and continue at the offset that it returns. */
        BEGIN_AGAIN,
        /** Send ENSURE_EPOCH to the active controller, then call BEGIN again. */
        RAISE_EPOCH,
        /** Retrying will not help; report the error. */
        GIVE_UP
    }

    private final int number;
    private final Remedy remedy;

    ErrorCode(int number, Remedy remedy) {
        this.number = number;
        this.remedy = remedy;
    }

    public int number() {
        return number;
    }

    public Remedy remedy() {
        return remedy;
    }

    /** Returns the code of a number; an unknown one, from a newer bridge, is {@link #INTERNAL}. */
    public static ErrorCode of(int number) {
        for (ErrorCode code : values()) {
            if (code.number == number) {
                return code;
            }
        }
        return INTERNAL;
    }
}
