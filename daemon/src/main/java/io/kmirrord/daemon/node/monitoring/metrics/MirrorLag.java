// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import io.kmirrord.statemachine.StateName;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Statistics of one mirror, gathered from its partitions. Confined to one thread while it is filled. */
final class MirrorLag {
    /** States in which a partition follows the source, or is about to, so that its lag should be known. */
    private static final Set<StateName> FOLLOWING = EnumSet.of(
            StateName.UNKNOWN,
            StateName.PREPARING,
            StateName.EPOCH_FENCING,
            StateName.ULE_RECOVERY,
            StateName.MIRRORING);

    private final Map<StateName, Integer> partitions = new EnumMap<>(StateName.class);
    private final Figure records = new Figure();
    private final Figure millis = new Figure();
    private long sourceAwayMs;
    private int unknown;
    private long verifiedAgeMs = -1;
    private boolean unverified;
    private int differences;

    /** By name of the mirror, for mirrors with a partition in the list. */
    static SortedMap<String, MirrorLag> of(List<PartitionRow> rows) {
        SortedMap<String, MirrorLag> mirrors = new TreeMap<>();
        rows.forEach(row ->
                mirrors.computeIfAbsent(row.mirror(), name -> new MirrorLag()).add(row));
        return mirrors;
    }

    private void add(PartitionRow row) {
        partitions.merge(row.state(), 1, Integer::sum);
        records.add(row.lagRecords());
        millis.add(row.lagMs());
        sourceAwayMs = Math.max(sourceAwayMs, row.sourceAwayMs());
        if (row.state() != StateName.STOPPED) {
            verifiedAgeMs = Math.max(verifiedAgeMs, row.verified().fullAgeMs());
            unverified |= row.verified().fullAgeMs() < 0;
            differences += row.verified().differences();
        }
        if (FOLLOWING.contains(row.state()) && (row.lagRecords() < 0 || row.lagMs() < 0)) {
            unknown++;
        }
    }

    int partitions(StateName state) {
        return partitions.getOrDefault(state, 0);
    }

    Figure records() {
        return records;
    }

    Figure millis() {
        return millis;
    }

    /** Returns how long the source has not responded, in milliseconds; 0 while it responds. */
    long sourceAwayMs() {
        return sourceAwayMs;
    }

    /** Returns the number of partitions that follow the source, or are about to, and whose lag in records or in time is unknown. */
    int unknown() {
        return unknown;
    }

    /** Age of the oldest of the last full comparisons with the source; -1 if a partition that is not STOPPED never had one. */
    long verifiedAgeMs() {
        return unverified ? -1 : verifiedAgeMs;
    }

    /** Differences from the source that the last comparisons found. */
    int differences() {
        return differences;
    }

    /** Sum and maximum of the values that are known; both 0 when none is. */
    static final class Figure {
        private long sum;
        private long max;

        private void add(long value) {
            if (value >= 0) {
                sum += value;
                max = Math.max(max, value);
            }
        }

        long sum() {
            return sum;
        }

        long max() {
            return max;
        }
    }
}
