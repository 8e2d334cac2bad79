// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** An idempotent producer that makes, on demand, the retries and mistakes that a real one makes only in a race. Not thread-safe. */
final class RawClient {
    /** A broker can learn of an election or a new partition later than the test. Every other error is compared. */
    private static final Set<Errors> STALE_METADATA =
            EnumSet.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.UNKNOWN_TOPIC_OR_PARTITION);

    private final Replicas replicas;
    private Map<TopicPartition, RawBatch> lastBatches = Map.of();
    private Map<TopicPartition, Long> lastOffsets = Map.of();

    RawClient(Replicas replicas) {
        this.replicas = replicas;
    }

    /** Appends a record to every partition, and returns the acknowledged offsets. */
    Map<TopicPartition, Long> write(String value) {
        lastBatches = Twins.each(
                replicas.partitions(), partition -> RawBatch.of(RawBatch.EPOCH, nextSequence(partition), value));
        lastOffsets = send("the next sequence", lastBatches, Errors.NONE);
        return lastOffsets;
    }

    /** Checks that the leader remembers this producer's last batch. A correct leader appends nothing. */
    void probe() {
        Set<TopicPartition> written = lastBatches.keySet();
        Map<TopicPartition, Long> retried = send("a retry", lastBatches, Errors.NONE);
        Twins.assertAll(
                "a retry returns the original offset",
                Twins.each(written, partition -> Objects.equals(retried.get(partition), lastOffsets.get(partition))),
                true);
        send(
                "a skipped sequence",
                Twins.each(
                        written, partition -> RawBatch.of(RawBatch.EPOCH, nextSequence(partition) + 1, "overtaking")),
                Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        send(
                "an older producer epoch",
                Twins.each(written, partition -> RawBatch.of(RawBatch.EPOCH - 1, 0, "zombie")),
                Errors.INVALID_PRODUCER_EPOCH);
    }

    private int nextSequence(TopicPartition partition) {
        RawBatch last = lastBatches.get(partition);
        return last == null ? 0 : last.sequence() + 1;
    }

    private Map<TopicPartition, Long> send(String subject, Map<TopicPartition, RawBatch> batches, Errors expected) {
        Map<TopicPartition, RawBatch> pending = new HashMap<>(batches);
        Map<TopicPartition, Errors> errors = new HashMap<>();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Waits.await("the leader responds to " + subject).until(() -> {
            RawBatch.send(replicas.leader(), pending).forEach((partition, result) -> {
                errors.put(partition, result.error());
                offsets.put(partition, result.offset());
            });
            pending.keySet().removeIf(partition -> !STALE_METADATA.contains(errors.get(partition)));
            if (!pending.isEmpty()) {
                replicas.settle();
            }
            return pending.isEmpty();
        });
        Twins.assertAll("the error code for " + subject, errors, expected);
        return offsets;
    }
}
