// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.InheritedCompaction;
import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Obstacle.Kind;
import io.kmirrord.bridge.truncation.TruncationQuery;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.io.IOException;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Checks whether a replica on this broker can be truncated. Reads the log, so no lock of the broker may be held. Thread-safe. */
final class ReplicaCheck {
    private final BrokerNode node;
    private final Replicas replicas;
    private final CleanerGuard cleaner;

    ReplicaCheck(BrokerNode node, Replicas replicas, CleanerGuard cleaner) {
        this.node = node;
        this.replicas = replicas;
        this.cleaner = cleaner;
    }

    Obstacle check(TruncationQuery query) {
        try {
            return check(replicas.find(TopicIdPartition.of(query.truncation())), query);
        } catch (BridgeException | IOException | RuntimeException e) {
            return new Obstacle(
                    Kind.UNKNOWN, "broker " + node.nodeId() + " cannot check its replica: " + e.getMessage());
        }
    }

    private Obstacle check(Replica replica, TruncationQuery query) throws BridgeException, IOException {
        replica.checkAllowed();
        UnifiedLog log = replica.log();
        long offset = query.truncation().offset();
        boolean leads = replica.partition().isLeader();
        if (leads && replica.isMoving()) {
            return new Obstacle(
                    Kind.WAITS,
                    "broker " + node.nodeId()
                            + " is moving it to another log directory; let that move complete, or cancel it");
        }
        if (leads && (offset >= log.logEndOffset() || offset <= log.logStartOffset())) {
            // Either nothing is removed, or nothing is kept.
            return Obstacle.NONE;
        }
        boolean prepares = query.scope() == TruncationQuery.Scope.PREPARE && log.config().compact;
        if (prepares) {
            node.suspendedCleaning().suspend(replica.name(), offset, query.epoch());
        }
        // Before the checkpoint, which a round writes when it ends.
        boolean cleaning = cleaner.isCleaning(replica);
        long passed = cleaner.checkpoint(log, prepares);
        if (passed < 0 && !log.config().compact) {
            return Obstacle.NONE;
        }
        if (passed <= offset && node.fences().holdsCompaction(log, offset)) {
            // Every round started before the stop, and ended below the transactions that were open then.
            return new Obstacle(Kind.CHECK_OTHERS, "");
        }
        String subject = "the log cleaner of broker " + node.nodeId();
        if (passed > offset) {
            return new Obstacle(
                    Kind.FROM_SCRATCH,
                    subject + " has reached offset " + passed + ", and keys below offset " + offset + " may be lost");
        }
        boolean cleaned = cleaning || passed > log.logStartOffset();
        long marker = cleaned ? CleanerGuard.Pause.markerActedOn(replica, log, passed, offset) : -1;
        if (marker >= 0) {
            return new Obstacle(
                    Kind.FROM_SCRATCH,
                    "it removes a transaction marker at offset " + marker + " that " + subject + " may have acted on");
        }
        boolean closed = offset < log.activeSegment().baseOffset();
        // An aborted round would leave its replaced segments without a checkpoint.
        if (prepares) {
            return cleaning && closed
                    ? new Obstacle(Kind.WAITS, subject + " is compacting it; retry when that round has ended")
                    : new Obstacle(Kind.CHECK_OTHERS, "");
        }

        return new Obstacle(
                cleaning && closed ? Kind.CLEANING : Kind.CHECK_OTHERS,
                "",
                new InheritedCompaction(replica.line(), log).createdMs(offset));
    }
}
