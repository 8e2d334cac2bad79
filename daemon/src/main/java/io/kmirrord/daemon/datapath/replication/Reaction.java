// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.protocol.ErrorCategory;
import org.apache.kafka.common.protocol.Errors;

/** Replication's reactions to errors, mapped from the bridge's and Kafka's error codes. Pure. */
public enum Reaction {
    /** Restarts after an exponential back-off, indefinitely. */
    WAIT,
    /** Like WAIT, and requests source metadata immediately. */
    REFRESH,
    /**
     * Like REFRESH, but reported after {@link Limits#doubtfulAttempts} consecutive failures: the cause may be corruption or a revoked
     * permission, which would go unnoticed while the mirror looks healthy.
     */
    DOUBT,
    /** Restarts immediately the first time, then like WAIT. */
    AGAIN,
    /**
     * Requests the source's log start and end offsets. This is never a reason to empty a mirror partition (hazards.md#source-data-loss).
     */
    OFFSETS,
    /** Reports the error, which is not retriable. */
    FAIL;

    /** Returns the reaction to a rejection by the bridge. */
    public static Reaction to(ErrorCode code) {
        if (code == ErrorCode.FOREIGN_WRITE) {
            // The known source epoch may be one poll older than the batches that the former leader's daemon replicated.
            return DOUBT;
        }
        if (code == ErrorCode.CORRUPT) {
            return DOUBT;
        }
        return switch (code.remedy()) {
            case RETRY, REFRESH -> WAIT;
            case RAISE_EPOCH -> REFRESH;
            case BEGIN_AGAIN -> AGAIN;
            case GIVE_UP -> FAIL;
        };
    }

    /** Returns the reaction to an error of the source; {@link Errors#NONE} means that the source was unreachable. */
    public static Reaction to(Errors error) {
        return switch (error) {
            case NONE -> REFRESH;
            case CORRUPT_MESSAGE,
                    TOPIC_AUTHORIZATION_FAILED,
                    CLUSTER_AUTHORIZATION_FAILED,
                    SASL_AUTHENTICATION_FAILED -> DOUBT;
            default ->
                switch (ErrorCategory.of(error)) {
                    case RETRY -> WAIT;
                    case REFRESH_METADATA -> REFRESH;
                    case POSITION -> OFFSETS;
                    case UNAUTHENTICATED -> DOUBT;
                    case FATAL -> FAIL;
                };
        };
    }
}
