// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Keeps the newest report of each partition, and the newest that has offsets, in whatever order they are added. Not thread-safe. */
final class NewestReports {

    /**
     * A report and its place in the progress topic.
     *
     * @param timestampMs of its record
     */
    record Found(PartitionProgress report, int partition, long offset, long timestampMs) {
        /** By leader epoch, as clocks of hosts differ; the first release reports none. */
        private static Found newer(Found one, Found two) {
            int oneEpoch = one.report.leaderEpoch();
            int twoEpoch = two.report.leaderEpoch();
            int order = oneEpoch >= 0 && twoEpoch >= 0
                    ? Integer.compare(oneEpoch, twoEpoch)
                    : Long.compare(one.report.atMs(), two.report.atMs());
            if (order == 0) {
                order = one.partition == two.partition
                        ? Long.compare(one.offset, two.offset)
                        : Long.compare(one.timestampMs, two.timestampMs);
            }
            return order > 0 ? one : two;
        }
    }

    private final Map<PartitionId, Found> newest = new HashMap<>();
    private final Map<PartitionId, Found> withOffsets = new HashMap<>();

    void add(PartitionProgress report, ConsumerRecord<byte[], byte[]> record) {
        add(new Found(report, record.partition(), record.offset(), record.timestamp()));
    }

    void addAll(NewestReports others) {
        others.withOffsets.values().forEach(this::add);
        others.newest.values().forEach(this::add);
    }

    private void add(Found found) {
        newest.merge(found.report().partition(), found, Found::newer);
        if (found.report().sourceEnd() >= 0) {
            withOffsets.merge(found.report().partition(), found, Found::newer);
        }
    }

    /** Returns whether each partition has offsets, and a report of its leader epoch or a later one. */
    boolean cover(Map<PartitionId, Integer> leaderEpochs) {
        return leaderEpochs.entrySet().stream().allMatch(wanted -> {
            Found found = newest.get(wanted.getKey());
            return found != null
                    && found.report().leaderEpoch() >= wanted.getValue()
                    && withOffsets.containsKey(wanted.getKey());
        });
    }

    Iterable<Found> all() {
        return newest.values();
    }

    /** Returns the report with the last known offsets if it has none itself. */
    PartitionProgress completed(PartitionProgress report) {
        Found before = withOffsets.get(report.partition());
        return before == null ? report : report.after(before.report());
    }
}
