// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.History.Decided;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntToLongFunction;

/**
 * The declared orders of a failover's partitions. Immutable.
 *
 * <p>A round reads its end offsets at different moments, but all before those of the next round. So whatever was acknowledged before a
 * record below the ends of round r is below the ends of round r + 1, and is prepared in that round at the latest. A stage may therefore
 * keep one round less than all earlier stages keep completely.
 *
 * @param orders for each, the stage by partition, counted from 0
 * @param later by partition, evidence from after the history, so that a partition which lags far holds back only later stages
 * @param silentMs for how long the journal has not advanced
 */
public record Ordering(List<Map<Integer, Integer>> orders, Map<Integer, Later> later, long silentMs) {

    /** The source's end offsets in the two newest bases, of a partition that no transaction writes to. */
    public record Later(long before, long newest) {}

    boolean has(int partition) {
        return orders.stream().anyMatch(order -> order.containsKey(partition));
    }

    /**
     * Returns the limits of each order.
     *
     * @param ends where the failover ends each partition
     */
    List<Limits> limits(History history, Map<Integer, Tail> tails, IntToLongFunction ends, List<Decided> undone) {
        if (orders.isEmpty()) {
            return List.of();
        }
        Map<Integer, Later> usable = new HashMap<>(later);
        usable.keySet()
                .removeIf(partition ->
                        Objects.requireNonNull(tails.get(partition)).plain().compactedLater());
        Map<Integer, Integer> complete = new HashMap<>();
        for (int partition : tails.keySet()) {
            long end = ends.applyAsLong(partition);
            Later known = usable.get(partition);
            complete.put(
                    partition,
                    known != null && end >= known.newest() ? history.last() + 1 : history.replicated(partition, end));
        }
        for (Decided one : undone) {
            one.transaction()
                    .partitions()
                    .forEach(partition -> complete.merge(partition, one.prepared() - 1, Math::min));
        }
        return orders.stream()
                .map(order -> new Limits(history, order, complete, usable))
                .toList();
    }

    /** The limits of one order, given what its partitions keep. Immutable. */
    static final class Limits {
        private final History history;
        private final Map<Integer, Integer> stages;
        private final Map<Integer, Later> later;

        /** By stage, the newest round that all earlier stages keep. The round after the history stands for the newest base. */
        private final int[] preceded;

        private Limits(
                History history,
                Map<Integer, Integer> stages,
                Map<Integer, Integer> complete,
                Map<Integer, Later> later) {
            this.history = history;
            this.stages = stages;
            this.later = later;
            preceded = new int[stages.values().stream().reduce(0, Math::max) + 1];
            Arrays.fill(preceded, History.NEVER);
            stages.forEach((partition, stage) -> {
                for (int next = stage + 1; next < preceded.length; next++) {
                    preceded[next] = Math.min(preceded[next], Objects.requireNonNull(complete.get(partition)));
                }
            });
        }

        /** Returns the newest round that every stage may keep. */
        int round() {
            return preceded[preceded.length - 1] - 1;
        }

        /** Returns the offset from which a partition may keep no record outside of a transaction. */
        long bound(int partition) {
            int round = preceded[stages.getOrDefault(partition, 0)];
            if (round == History.NEVER) {
                return Long.MAX_VALUE;
            }
            Later known = later.get(partition);
            return round > history.last() && known != null ? known.before() : history.end(round - 1, partition);
        }

        /**
         * Returns whether a transaction may be kept. It counts in its earliest stage: otherwise each undone transaction that writes
         * both data and offsets would undo those of the round before, back to the start of the journal.
         */
        boolean permits(Decided one) {
            int stage = one.transaction().partitions().stream()
                    .filter(stages::containsKey)
                    .mapToInt(partition -> stages.getOrDefault(partition, 0))
                    .min()
                    .orElse(0);
            return one.prepared() < preceded[stage];
        }
    }
}
