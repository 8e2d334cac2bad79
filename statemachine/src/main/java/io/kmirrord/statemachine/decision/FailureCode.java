// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

/** Reasons why a partition is FAILED, each with its remedy and whether it is retriable. */
public enum FailureCode {
    /** The daemon's release cannot read the mirror's settings, or use them. */
    SETTINGS_UNUSABLE(
            true,
            "the daemon cannot use the mirror's settings",
            "correct the settings with `mirrorctl config MIRROR`, or upgrade the daemons to a release that supports"
                    + " them; `mirrorctl stop` works without either"),
    /** A host has no usable profile of the mirror's source. */
    SOURCE_PROFILE_UNUSABLE(
            true,
            "a host has no usable source profile",
            "create or correct the source profile named in the message, on the host named in the message"),
    SOURCE_TOPIC_NOT_ALLOWED(
            true,
            "the source profile does not allow the topic",
            "add the topic to 'topics' in the source profile named in the message, on every node's host,"
                    + " or stop the topic"),
    /** TLS or SASL failed. */
    SOURCE_UNAUTHENTICATED(
            true,
            "TLS or SASL authentication with the source failed",
            "restore the token endpoint or KDC, or correct the credentials or the certificate named in the message, in the source profile on"
                    + " each host or on the source; the daemons retry automatically, at long intervals to avoid an"
                    + " account lockout"),
    SOURCE_UNREACHABLE(
            true, "the source does not respond", "check the network, the source brokers and the mirror's credentials"),
    SOURCE_UNAUTHORIZED(
            true,
            "the mirror's principal may not read the source topic",
            "run the command in the message; `mirrorctl check MIRROR` prints the missing grants of all topics"),
    SOURCE_UNSUPPORTED(
            true, "the source's Kafka version is too old", "upgrade the source brokers to Kafka 2.1 or later"),
    /** The source responded with an error that neither a retry nor new metadata resolves, and that has no code of its own. */
    SOURCE_REFUSED(
            true,
            "the source rejected a request",
            "look up the error from the message in the source brokers' logs, correct its cause, then run"
                    + " `mirrorctl recover MIRROR --topics TOPIC`"),
    /** No data from that cluster was used. */
    SOURCE_OTHER_CLUSTER(
            true,
            "the source's address leads to another cluster",
            "point the mirror at its original source cluster, or create another mirror for the new cluster"),
    SOURCE_TOPIC_DELETED(
            false,
            "the topic was deleted on the source",
            "stop the topic to keep the replicated records, or remove it from the mirror"),
    /** The source has fewer partitions: they were added manually on the destination. */
    SOURCE_PARTITION_MISSING(
            true,
            "the destination has more partitions than the source, so keys map to other partitions",
            "add the partition on the source, or, if its records are not needed, recreate the destination"
                    + " topic without that partition"),
    SOURCE_TOPIC_RECREATED(
            false,
            "the topic was recreated on the source, and the new topic is not replicated",
            "stop the topic to keep the replicated records; the new source topic must be replicated from" + " scratch"),
    SOURCE_DIVERGED(
            false,
            "the source truncated or replaced records that the destination has",
            "the source lost records in an unclean leader election or a restore: stop the topic to keep them on the"
                    + " destination, or set mirror.support.unclean.leader.election=true and run `mirrorctl recover MIRROR --topics TOPIC` to"
                    + " salvage and truncate them"),
    SOURCE_LOST_DATA(
            false,
            "the source lost records that the destination has",
            "the source lost records that the destination has: stop the topic to keep them; only if they"
                    + " are not needed, run start --overwrite-local after the stop, which can empty the destination log"),
    /** The source reported a divergence, but the comparison that followed found none. */
    SOURCE_UNSTABLE(
            true,
            "the source reported a divergence that could not be located",
            "check leader elections on the source; if the source log ends below the destination's log"
                    + " start offset and the destination's records are not needed, run start --overwrite-local"),
    /** A start that meets a loop is never resumed; only a partition that was replicating is retried. */
    MIRROR_LOOP(
            true,
            "mirrors would replicate the topic in a loop",
            "first stop the topic on the cluster that its applications write to, which keeps it writable; only then,"
                    + " if a standby still reports this failure, stop the topic on that standby and repeat its failback or start"),
    REVERSE_NOT_STOPPED(
            true,
            "the reverse mirror on the source has not stopped",
            "if the applications write to this cluster, run `mirrorctl stop MIRROR --topics TOPIC` immediately; otherwise run"
                    + " `mirrorctl --cluster SOURCE describe` to see what the source's stop waits for"),
    POSITION_UNREADABLE(
            true,
            "the source's state topic cannot be read",
            "check the leaders of that topic, or grant the permission that the message names"),
    CUT_OVER_LIMIT(
            false,
            "the destination has more records to truncate than the mirror allows",
            "the truncation exceeds max.cut.records or max.cut.bytes: stop the topic to keep the records;"
                    + " only if they are not needed, start it again with --confirm-cut"),
    CUT_TO_EMPTY(
            false,
            "replication could only continue by emptying the destination log",
            "stop the topic to keep its records; only if they are not needed, start it again with"
                    + " --overwrite-local, which empties the destination log"),
    /** The checksums differ, or an offset of the source falls inside a local batch. */
    TAIL_DIFFERS(
            false,
            "the logs have different records at the same offsets",
            "the logs have different records at the same offsets: stop the topic to keep the destination's"
                    + " records; only if the differing ones are not needed, run start --overwrite-local, which salvages and replaces them"),
    SALVAGE_FAILED(
            true,
            "the records to truncate could not be salvaged",
            "correct the cause given in the message; usually, free disk space in salvage.dir"),
    /** The partition cannot end at the target of a consistent failover. */
    REWIND_REJECTED(
            false,
            "the partition cannot be truncated to the recovery point",
            "the consistent failover cannot complete: run `mirrorctl failover MIRROR --topics TOPIC --accept TORN_TRANSACTIONS` to open the partitions as they are"),
    REPLICAS_LAG(
            true,
            "a step waits for replicas that are absent or lagging",
            "restore the replicas named in the message, or reassign them to other brokers"),
    CORRUPT_EPOCH(
            true,
            "the source sent a batch with an invalid leader epoch",
            "a batch has an epoch above the source's leader epoch: check the source brokers' disks"),
    CORRUPT_DATA(true, "the source sent a corrupt batch", "check the source brokers' disks"),
    UNSAFE_BATCH(
            true,
            "the source has a batch that could harm the destination's broker",
            "identify the producer of the batch on the source; if the batch is legitimate, raise"
                    + " append.unpacked.max.bytes; a malformed batch cannot be replicated, and the partition fails"
                    + " for as long as the source has it"),
    EPOCH_LIMIT(
            false,
            "the topic has exhausted its leader epochs",
            "the topic has exhausted its leader epochs: stop it with `mirrorctl stop MIRROR --topics TOPIC`, move its clients to a new topic on the"
                    + " source, and mirror that topic"),
    STATE_ROLLED_BACK(
            false,
            "the state topic is older than the fence in the metadata log",
            "the fence in the metadata log is newer than the state topic: if the partition is open, run"
                    + " `mirrorctl failover MIRROR --topics TOPIC` to record that; otherwise restore the state topic with `mirrorctl state import`"),
    FENCE_REFUSED(
            false,
            "the controller rejected a change of the fence",
            "correct the cause that the storage bridge gives in the message, then run `mirrorctl recover MIRROR --topics TOPIC`"),
    /** The fence says STOPPED for this generation: another daemon has already completed this stop. */
    ALREADY_OPEN(
            false,
            "the partition is already writable",
            "the partition is writable; to record that, run `mirrorctl recover MIRROR --topics TOPIC` if the desired state is STOPPED, and"
                    + " otherwise `mirrorctl failover MIRROR --topics TOPIC`"),
    /** The fence belongs to a later generation, started while this partition had no leader. */
    GENERATION_OVERTAKEN(
            false,
            "the fence belongs to a later start of the topic",
            "no action is needed if the topic was started again; otherwise restore the state topic with"
                    + " `mirrorctl state import`"),
    /** Also caused by a bridge of another release, until the broker is upgraded. */
    BRIDGE_REFUSED(
            true,
            "the storage bridge rejected a request",
            "correct the cause that the storage bridge gives in the message, then run `mirrorctl recover MIRROR --topics TOPIC`"),
    BRIDGE_UNAVAILABLE(
            true,
            "the storage bridge or the controller does not respond",
            "check the broker and its storage bridge, and that the cluster has an active controller"),
    NOT_ENOUGH_REPLICAS(
            true,
            "fewer replicas are in sync than min.insync.replicas",
            "restore replicas until min.insync.replicas is met"),
    STORAGE_ERROR(true, "a destination broker reported a storage error", "check the destination brokers' disks"),
    /**
     * Between describing and truncating the log, a transaction marker was appended, or retention or a cleaner passed the truncation offset.
     */
    LOG_MOVED(
            true,
            "the destination log changed just before a truncation",
            "no action is needed: the truncation is retried automatically"),
    RECORD_TOO_LARGE(
            true,
            "a batch is too large for the destination",
            "if the message names segment.bytes, the next config sync raises it automatically; otherwise"
                    + " raise max.frame.bytes of the storage bridge on every broker, and restart the brokers"),
    /** Persists until the topic is rewritten, or retention on the source has removed such records. */
    OLD_MESSAGE_FORMAT(
            true,
            "the source has records in message format 0 or 1",
            "rewrite the source topic in message format 2 (Kafka 0.11 and later)"),
    FOREIGN_WRITE(
            false,
            "the destination log has batches that are not from the source",
            "the destination log contains batches that are not from the source: stop the topic to keep"
                    + " them; only if a comparison of both logs shows that they are not needed, run start"
                    + " --overwrite-local"),
    DISK_LOW(true, "a destination broker is low on disk space", "free disk space in the broker's log directories"),
    GAP(
            false,
            "the source deleted records before they were replicated",
            "set on.gap=continue and run `mirrorctl recover MIRROR --topics TOPIC` to resume replication after the gap"),
    /** The source removed tombstones before they were replicated. */
    LONG_PAUSE(
            false,
            "the destination may keep keys that were deleted on the source",
            "while the source is available, start the topic again with --overwrite-local to replicate it"
                    + " from scratch; or set on.long.pause=ignore and run `mirrorctl recover MIRROR --topics TOPIC` to keep keys that were"
                    + " deleted on the source"),
    /** A node is too old for a tiered topic, or the extent of its uploads is not known yet. */
    TIERED_STORAGE(
            true,
            "the destination is not ready to replicate a tiered topic",
            "correct the cause given in the message; the partition is retried automatically"),
    UPLOADED_DATA(
            false,
            "the records to truncate are in tiered storage",
            "stop the topic to keep its records; only if they are not needed, delete the topic on the destination and"
                    + " mirror it without tiered storage, because Kafka cannot upload the same offsets twice"),
    DESTINATION_DELETED(
            false,
            "the topic was deleted on the destination",
            "the topic was deleted on the destination: stop it, then start it, both with --topics, to replicate it from scratch"),
    UNEXPECTED(
            true,
            "the daemon met an unexpected error",
            "find the error in the log of the partition leader's daemon and report it as a kmirrord bug");

    private final boolean retryable;
    private final String meaning;
    private final String remedy;

    FailureCode(boolean retryable, String meaning, String remedy) {
        this.retryable = retryable;
        this.meaning = meaning;
        this.remedy = remedy;
    }

    /** Returns whether a retry may succeed without an operator. */
    public boolean retryable() {
        return retryable;
    }

    /** Returns whether the destination may have the only copy of records that the source has lost or replaced. */
    public boolean isDivergence() {
        return switch (this) {
            case SOURCE_DIVERGED, SOURCE_LOST_DATA, SOURCE_UNSTABLE, TAIL_DIFFERS, FOREIGN_WRITE -> true;
            default -> false;
        };
    }

    /** Returns whether the remedy can be a stop that keeps the partition's records as they are. */
    public boolean isRepairedByStop() {
        return switch (this) {
            case SETTINGS_UNUSABLE,
                    SOURCE_TOPIC_NOT_ALLOWED,
                    SOURCE_TOPIC_DELETED,
                    SOURCE_TOPIC_RECREATED,
                    MIRROR_LOOP,
                    REVERSE_NOT_STOPPED,
                    CUT_OVER_LIMIT,
                    CUT_TO_EMPTY,
                    EPOCH_LIMIT,
                    UPLOADED_DATA,
                    DESTINATION_DELETED,
                    LONG_PAUSE -> true;
            default -> isDivergence();
        };
    }

    /** Returns a description of the failure, as a clause. */
    public String meaning() {
        return meaning;
    }

    /** Returns the remedy, a phrase without a full stop. */
    public String remedy() {
        return remedy;
    }

    /** Returns the same with the name of a mirror. */
    public String remedy(String mirror) {
        return remedy.replace("MIRROR", mirror);
    }
}
