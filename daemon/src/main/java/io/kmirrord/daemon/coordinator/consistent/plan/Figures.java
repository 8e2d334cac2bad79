// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Effects.Consumed;
import io.kmirrord.daemon.coordinator.consistent.plan.Effects.Write;
import io.kmirrord.daemon.coordinator.consistent.plan.History.Decided;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.RecoveryPoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Describes a plan for the operator. */
record Figures(History history, Map<Integer, Tail> tails, Effects effects, Survivors survivors) {
    private static final int MOST_NAMES = 20;

    /** Returns the time of the oldest transaction that is not kept. */
    private OptionalLong pointMs() {
        return LongStream.concat(
                        effects.transactions().stream()
                                .filter(one -> !survivors.keeps(one))
                                .mapToLong(Decided::preparedMs),
                        effects.writes().stream()
                                .filter(write -> write.transaction() == null)
                                .mapToLong(write -> write.records().atMs()))
                .min();
    }

    /** The slowest partition ends before the round that it lacks, and no later than the newest marker. */
    long extraLossMs(int replicated) {
        long slowestMs = effects.writes().stream()
                .mapToLong(write -> write.records().atMs())
                .max()
                .orElse(0);
        if (replicated < history.last()) {
            slowestMs = Math.min(slowestMs, history.sourceMs(replicated + 1));
        }
        return Math.max(0, slowestMs - pointMs().orElse(slowestMs));
    }

    /** Returns the newest round of which the orders truncate nothing; {@link History#NEVER} if they truncate no partition. */
    int orderedRound() {
        return survivors.orderedEnds().entrySet().stream()
                .mapToInt(end -> history.replicated(end.getKey(), end.getValue().offset()))
                .min()
                .orElse(History.NEVER);
    }

    /**
     * Returns how much the orders truncate because replication has outlasted the journal. Producers choose their timestamps, so
     * these count only as far as the journal has been silent.
     */
    long unrecordedMs(long silentMs) {
        return survivors.orderedEnds().keySet().stream()
                .mapToLong(partition -> Math.min(
                        silentMs,
                        Objects.requireNonNull(tails.get(partition)).plain().laterMs()))
                .max()
                .orElse(0);
    }

    long discardedMs() {
        if (tails.values().stream().anyMatch(tail -> tail.end() < tail.highWatermark())) {
            return Long.MAX_VALUE;
        }
        long newestMs = effects.writes().stream()
                .filter(write -> !survivors.keeps(write.transaction()))
                .mapToLong(write -> write.records().atMs())
                .max()
                .orElse(0);
        return Math.max(0, newestMs - pointMs().orElse(newestMs));
    }

    /** @param skipped further lines for what is not covered */
    RecoveryPoint point(int replicated, Predicate<String> groups, List<String> skipped) {
        Set<Object> undone = new HashSet<>();
        for (Write write : effects.writes()) {
            if (!survivors.keeps(write.transaction())) {
                Decided known = write.transaction();
                undone.add(
                        known != null
                                ? known.number()
                                : List.of(write.partition(), write.records().marker()));
            }
        }
        List<Long> truncated = tails.entrySet().stream()
                .map(tail -> tail.getValue().highWatermark() - survivors.end(tail.getKey()))
                .filter(offsets -> offsets > 0)
                .toList();
        List<Decided> torn = torn();
        long atMs = pointMs().orElse(history.round(replicated).atMs());
        long extraLossMs = extraLossMs(replicated);
        int ordered = orderedRound();
        if (ordered < replicated) {
            atMs = Math.min(atMs, history.round(ordered).atMs());
            extraLossMs = Math.max(
                    extraLossMs,
                    history.round(replicated).atMs() - history.round(ordered).atMs());
        }
        return new RecoveryPoint(
                atMs,
                extraLossMs,
                undone.size(),
                truncated.size(),
                truncated.stream().mapToLong(Long::longValue).sum(),
                torn.size(),
                torn.stream()
                        .map(one -> Printable.shortLine(one.transaction().label()))
                        .distinct()
                        .limit(MOST_NAMES)
                        .toList(),
                0,
                notCovered(groups, skipped));
    }

    private List<Decided> torn() {
        Map<Long, Long> markers = new HashMap<>();
        for (Write write : effects.writes()) {
            if (write.transaction() != null) {
                markers.merge(write.transaction().number(), 1L, Long::sum);
            }
        }
        return effects.transactions().stream()
                .filter(one -> !survivors.keeps(one) && markers.containsKey(one.number()))
                .filter(one -> markers.getOrDefault(one.number(), 0L)
                        < one.transaction().partitions().stream()
                                .filter(tails::containsKey)
                                .count())
                .toList();
    }

    private List<String> notCovered(Predicate<String> groups, List<String> skipped) {
        Set<String> lines = new TreeSet<>(skipped);
        for (Decided one : history.transactions()) {
            if (effects.producers().contains(one.transaction().producerId())) {
                one.transaction().outside().forEach(topic -> lines.add("output topic " + topic));
                one.transaction().partitions().stream()
                        .filter(partition -> !tails.containsKey(partition))
                        .forEach(partition -> lines.add("output topic " + topic(partition)));
            }
        }
        for (Consumed one : effects.commits()) {
            if (!one.isPlain()) {
                one.commit().outside().forEach(topic -> lines.add("input topic " + topic));
                for (Round.Offset offset : one.commit().offsets()) {
                    if (!tails.containsKey(offset.partition())) {
                        lines.add("input topic " + topic(offset.partition()));
                    } else if (!groups.test(offset.group())) {
                        lines.add("group " + offset.group());
                    }
                }
            }
        }
        List<String> shown = lines.stream().map(Printable::shortLine).toList();
        return NameList.first(shown, MOST_NAMES).lines();
    }

    private String topic(int partition) {
        return history.partitions().get(partition).topic();
    }
}
