// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.OFFSETS;
import static io.kmirrord.daemon.coordinator.consistent.journal.SourceLogs.SOURCE;
import static io.kmirrord.daemon.coordinator.consistent.journal.SourceLogs.response;

import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.WireClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the topics that transactions consumed before a mirror's first recording. Their job may stay idle, and the group sync may not have
 * reached its last offsets, so such a topic must get the offsets of a recovery point. Stateless; blocks.
 */
final class EarlierInputs {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierInputs.class);

    /** In each partition of the offsets log, about 500 kB. The recording waits for this read, and the group sync has older commits. */
    private static final long MOST_OFFSETS = 5_000;

    private EarlierInputs() {}

    /**
     * Returns the topics by their names on the destination.
     *
     * @param metadata the client's latest, with the offsets log
     * @throws io.kmirrord.daemon.threads.NoAnswerException if the source cannot be read
     */
    static Set<String> read(WireClient client, ClusterMetadata metadata, Coverage coverage) {
        Set<String> inputs = new HashSet<>();
        List<TopicPartition> logs = SourceLogs.partitions(metadata, OFFSETS);
        if (logs.isEmpty()) {
            return inputs;
        }
        Map<TopicPartition, Long> from =
                new HashMap<>(response(LogScanner.offsets(SOURCE, client, logs, OffsetSpec.earliest())));
        response(LogScanner.offsets(SOURCE, client, logs, OffsetSpec.latest()))
                .forEach((log, end) -> from.merge(log, end - MOST_OFFSETS, Math::max));
        try (LogScanner scanner = new LogScanner(SOURCE, client, metadata, from)) {
            scanner.read((log, batch) -> {
                if (batch.isTransactional()
                        && !batch.isControlBatch()
                        && LogScanner.damage(batch).isEmpty()) {
                    batch.forEach(record -> InternalRecords.offsetKey(log.partition(), record, true)
                            .map(key -> coverage.ofSource(key.partition()))
                            .filter(number -> number != Coverage.NONE)
                            .ifPresent(number ->
                                    inputs.add(coverage.partitions().get(number).topic())));
                }
            });
        } catch (UnreadableRecord e) {
            // The recording does not need a record from before its start.
            LOG.warn("the inputs of earlier transactions may be incomplete: {}", e.reason());
        }
        return inputs;
    }
}
