// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import java.util.Optional;
import java.util.stream.Stream;

/** The reasons for which a coordinator rejects a start or skips a topic. The names are stored, and appear in JSON as {@code reason}. */
public enum RefusalCode {
    RESERVED_NODE_ID(
            "a node has the id that is reserved for storing fences",
            "give the node another id, and unregister the old one"),
    NODES_WITHOUT_BRIDGE(
            "a destination node has no working daemon or storage bridge", "start or install them on the named nodes"),
    NODES_UNKNOWN("the coordinator has not heard from every daemon", "check the daemons, then retry"),
    PRODUCER_IDS_NOT_RESERVED(
            "the controller did not reserve the producer ids",
            "check the active controller and its daemon, then retry"),
    PRODUCER_IDS_UNAUTHORIZED("the daemons may not request producer ids", "grant the named permission"),
    PRODUCER_IDS_NOT_DRAINED(
            "a broker may still hand out producer ids that the source uses", "check the named brokers, then retry"),
    SOURCE_UNREACHABLE("the coordinator cannot use the source", "run `mirrorctl check MIRROR`"),
    SOURCE_AUTHENTICATION_UNAVAILABLE(
            "the source responds, but its token endpoint or KDC does not",
            "restore that service or the network to it; replication then continues, and no failover is needed"),
    SOURCE_OTHER_CLUSTER("the source's address leads to another cluster than expected", "correct the source profile"),
    BAD_PATTERN("a topic pattern is invalid", "correct it"),
    BAD_SETTINGS("the coordinator cannot use the mirror's settings", "correct them with `mirrorctl config`"),
    NO_PATTERN("neither the start nor the mirror has a topic pattern", "pass `--topics`"),
    NO_TOPIC("no source topic that the mirror may describe matches", "check the name and the source's ACLs"),
    TOPIC_NOT_ALLOWED(
            "the configuration on the daemon's host does not allow the topic", "allow it on every host, or exclude it"),
    SECOND_START("the topic is already started", "use `resume` or `recover`"),
    IN_ANOTHER_MIRROR("another mirror has the topic", "exclude it, or stop it in that mirror"),
    MIRROR_LOOP(
            "the source replicates the topic from this cluster",
            "leave the topic as it is on both clusters, and exclude it from this mirror"),
    ALSO_CLAIMED("another mirror claimed the topic at the same time", "exclude it from one of them"),
    EXISTS_AT_DESTINATION(
            "the destination already has a topic of that name",
            "run `mirrorctl explain TOPIC` for the remedy, or exclude the topic"),
    NAME_CONFLICT(
            "the topic's name or id conflicts with another destination topic",
            "run `mirrorctl explain TOPIC` for the remedy, or exclude the topic"),
    MORE_PARTITIONS_AT_DESTINATION(
            "the topic has more partitions on the destination than on the source",
            "run `mirrorctl explain TOPIC` for the remedy, or exclude the topic"),
    REMOTE_STORAGE_AT_DESTINATION(
            "the topic is to use tiered storage, which a node does not support",
            "upgrade the named nodes, or exclude the topic"),
    DESTINATION_UNAUTHORIZED("the daemons lack a permission on the destination", "grant the named permission"),
    WIDER_ACCESS(
            "the daemons cannot keep the principals whom the source denies from reading the topic on the destination",
            "add the named ACLs or an authorizer, or start it with `--accept WIDER_ACCESS`"),
    NO_LEADER_EPOCH(
            "the source reports no leader epoch for a partition",
            "use Kafka 2.1 or later, and give every partition a leader"),
    EPOCH_LIMIT("a leader epoch on the source is too high to mirror", "exclude the topic"),
    GENERATION_OVERTAKEN("another start of the topic came first", "check `mirrorctl history MIRROR`, then retry"),
    WITHDRAWN(
            "a stop withdrew the start while it was served", "check `mirrorctl history MIRROR` before you start again"),
    INTERNAL_TOPIC(
            "the topic starts with `__`, and has no known application's prefix or awaits the destination's upgrade",
            "remove it from `--topics`, or exclude it"),
    COPIED_WHOLE("a compacted topic must be replicated in full", "start it without `--from`"),
    LOCAL_RECORDS(
            "the start would truncate records that clients wrote on the destination",
            "if the applications use this cluster, leave the topics stopped and run `mirrorctl plan failback MIRROR`"),
    UPLOADED_DATA(
            "the records to truncate are in tiered storage",
            "replicate the topic from scratch as in docs/deploy/storage-bridge.md, or exclude it"),
    REPLICAS_NOT_READY(
            "a partition to truncate has no leader, is below its minimum ISR, or is moving to another log directory",
            "retry when the partition is ready, or select the other topics with `--topics`"),
    POSITION_UNREADABLE(
            "the source responds, but its state topic cannot be read",
            "check that topic's replicas and permissions with `mirrorctl check MIRROR`, then retry"),
    REVERSE_NOT_STOPPED(
            "the source has not finished stopping its mirror of this cluster",
            "run `mirrorctl --cluster SOURCE describe` to see what the stop waits for, then retry"),
    ACTIVE_CONSUMERS(
            "groups with members consume partitions that would be truncated",
            "check which cluster the applications use; on a standby, stop the consumers"),
    NOT_CREATED(
            "the destination did not create the topic", "resolve the reported error and retry, or exclude the topic"),
    DELETED_AT_DESTINATION(
            "a mirror topic was deleted on the destination", "stop it, then start it, both with `--topics TOPIC`"),
    SOURCE_TOPIC_RECREATED(
            "the source has another topic under the name of a mirror topic", "run `mirrorctl explain TOPIC`"),
    NOT_STARTED("a new topic waits because the mirror is paused", "run `mirrorctl resume MIRROR`"),
    PARTITIONS_NOT_ADDED("the destination did not add the source's new partitions", "resolve the reported error"),
    SOURCE_CONFIGS_UNREADABLE("the topic's configs cannot be read on the source", "run `mirrorctl check MIRROR`"),
    DESTINATION_UNREADABLE("the destination's topics or offsets cannot be read", "check its brokers, then retry"),
    STATE_NOT_WRITTEN("the coordinator could not write to the state topic", "check that topic's replicas, then retry");

    private final String meaning;
    private final String remedy;

    RefusalCode(String meaning, String remedy) {
        this.meaning = meaning;
        this.remedy = remedy;
    }

    /** Looks up a stored reason; empty for one that this release does not know. */
    public static Optional<RefusalCode> of(String stored) {
        return Stream.of(values()).filter(code -> code.is(stored)).findFirst();
    }

    /** Returns whether a stored reason is this one. */
    public boolean is(String stored) {
        return name().equals(stored);
    }

    public String meaning() {
        return meaning;
    }

    public String remedy() {
        return remedy;
    }
}
