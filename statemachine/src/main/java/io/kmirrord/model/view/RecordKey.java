// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.statemachine.PartitionId;
import java.util.UUID;

/** Key of a record of {@code __mirror_state}. Each key has one writer. Immutable. */
public sealed interface RecordKey {
    /** Key of a record that belongs to a mirror. */
    sealed interface OfMirror extends RecordKey {
        String mirror();
    }

    /** Key of a record that is removed when its mirror forgets the topic. */
    sealed interface OfTopic extends OfMirror {
        String topic();
    }

    /** Identifies the topic's format: the first record of partition 0. */
    record Magic() implements RecordKey {}

    /**
     * A revision of a mirror's definition; the greatest (revision, operationId) wins.
     *
     * @param operationId gives two operators who write the same revision separate keys
     */
    record Mirror(String mirror, int revision, String operationId) implements OfMirror {}

    /** A revision of the desired state of a topic; see {@link io.kmirrord.statemachine.DesiredState#replaces}. */
    record MirrorTopic(String mirror, String topic, long generation, int revision, String operationId)
            implements OfMirror {}

    /** State of a partition under one leadership; its writer is that leader's daemon. */
    record MirrorPartitionState(String mirror, UUID topicId, int partition, long generation, int leaderEpoch)
            implements OfMirror {
        public PartitionId id() {
            return new PartitionId(mirror, topicId, partition);
        }
    }

    /** A request; written once, by the requester. */
    record Request(String mirror, String requestId) implements OfMirror {}

    /** Outcome of a request; written once, by the daemon that served it. A request that has one is done. */
    record RequestOutcome(String mirror, String requestId) implements OfMirror {}

    /** Operation of an operator; written once. */
    record Operation(String mirror, String operationId) implements OfMirror {}

    /** Outcome of an operation; written once. */
    record OperationOutcome(String mirror, String operationId) implements OfMirror {}

    /** Another topic, whose export was imported into this one; written by the importer. Stored in partition 0. */
    record RestoredFrom(UUID topicId) implements RecordKey {}

    /**
     * Records that a truncation removed, saved in a file on one host; its writer is the daemon of the node whose host holds it.
     *
     * @param salvageId {@code <topic>-<partition>/<generation>-<leader epoch>-<step>}
     */
    record Salvage(String mirror, String salvageId) implements OfMirror {}

    /** Origin of a topic on the source; its writer is the mirror's coordinator. */
    record Lineage(String mirror, String topic) implements OfMirror {}

    /**
     * Consumer group offsets of a topic were synced in this generation; its writer is the mirror's coordinator. A former coordinator writes
     * nothing different under this key.
     */
    record GroupSync(String mirror, String topic, long generation) implements OfTopic {}

    /** The same for the start offsets of share groups. */
    record ShareGroupSync(String mirror, String topic, long generation) implements OfTopic {}

    /** Configs of a topic that were synced from the source in this generation; its writer is the mirror's coordinator. */
    record ConfigSync(String mirror, String topic, long generation) implements OfTopic {}

    /**
     * ACLs of a resource pattern that a mirror added on the destination; its writer is the mirror's coordinator.
     *
     * @param sinceGeneration of the mirror's definition: a later mirror of the same name did not add them
     * @param resourceType as Kafka names it, such as TOPIC
     * @param patternType LITERAL or PREFIXED
     * @param resourceName of the pattern
     */
    record AclSync(String mirror, long sinceGeneration, String resourceType, String patternType, String resourceName)
            implements OfMirror {}

    /**
     * Parts of a mirror that the coordinator on a node does not sync.
     *
     * @param subject of the sync, such as {@code groups}; each sync has its own report
     */
    record SyncReport(String mirror, String subject, int nodeId) implements OfMirror {}

    /**
     * Comparison of a partition's replicas with the source; its writer is the leader's daemon. If two daemons write at the same time, as
     * when the leader changes, the later one wins.
     */
    record Verification(String mirror, UUID topicId, int partition) implements OfMirror {
        public PartitionId id() {
            return new PartitionId(mirror, topicId, partition);
        }
    }

    /** A topic was failed over as a drill; written by that command before the stop, and removed when the drill ends. */
    record Drill(String mirror, String topic) implements OfTopic {}

    /** Written by {@code failover} before the stop, and by the coordinator if that command had no verdict. */
    record Takeover(String mirror, String topic) implements OfTopic {}

    /** Written by {@code end-drill} before it starts the topic. */
    record DrillEnd(String mirror, String topic) implements OfTopic {}

    /** The drill offsets of consumer groups or share groups; written by the daemon of the partition's leader. */
    record DrillOffsets(String mirror, String topic, int partition, boolean share) implements OfTopic {}

    /** The tombstone retention of a topic on the source, or on this cluster after a stop. Written by the coordinator. */
    record TombstoneHistory(String mirror, String topic, boolean onSource) implements OfTopic {}

    /** The RPO limit of a topic, on the destination. Only {@code mirrorctl} records it as proven; a daemon can withdraw that. */
    record RpoLimit(String mirror, String topic) implements OfTopic {}

    /** The RPO limits that a mirror's topics should have. Written by {@code mirrorctl}. */
    record RpoPolicy(String mirror) implements OfMirror {}

    /** The use of a topic by the source's transactions; its writer is the mirror's coordinator. */
    record TransactionUse(String mirror, String topic) implements OfTopic {}

    /** A client of the topic would deliver the mark; its writer is the mirror's coordinator. */
    record MarkDelivery(String mirror, String topic) implements OfTopic {}

    /** The mirror's journal was switched on automatically; its writer is the mirror's coordinator. */
    record JournalStart(String mirror) implements OfMirror {}

    /** A node's evidence for a mirror's pending RPO limits. */
    record RpoProof(String mirror, int nodeId) implements OfMirror {}

    /** The RPO limits that a node's daemon sees at risk, as part of their source or of their destination. */
    record RpoReport(int nodeId, boolean onSource) implements RecordKey {}

    /** The replica order to restore; written by the daemon that changes it. It belongs to no mirror, and so outlasts a deleted one. */
    record ReplicaOrder(UUID topicId, int partition) implements RecordKey {}

    /** Heartbeat of a node's daemon, which is its only writer. */
    record Heartbeat(int nodeId) implements RecordKey {}
}
