// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Effects.Consumed;
import io.kmirrord.daemon.coordinator.consistent.plan.Effects.Write;
import io.kmirrord.daemon.coordinator.consistent.plan.History.Decided;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses the transactions that a failover keeps, and with them the end of each log. Immutable once constructed. */
final class Survivors {
    private final int anchor;
    private final Effects effects;
    private final Set<Long> kept = new HashSet<>();
    private final Map<Integer, Long> ends = new HashMap<>();

    /** By partition, the offset up to which the log has nothing that is undone. */
    private final Map<Integer, Long> intact = new HashMap<>();

    /** The partitions that an order truncates. An undone transaction can end them earlier still. */
    private final Map<Integer, PlainRecords.End> orderedEnds = new HashMap<>();

    private List<Ordering.Limits> limits = List.of();

    /** @param replicated the newest round that all partitions have */
    Survivors(int anchor, int replicated, Effects effects, Planner planner) {
        this.anchor = anchor;
        this.effects = effects;
        // Everything that precedes a transaction that was prepared before the round is prepared in that round at the
        // latest, so it is known. The order by time then also covers inputs that no group offset names.
        long pointMs = effects.transactions().stream()
                .filter(one -> !isWhole(one, replicated))
                .mapToLong(Decided::preparedMs)
                .min()
                .orElse(Long.MAX_VALUE);
        effects.transactions().stream()
                .filter(one -> isWhole(one, replicated) && one.preparedMs() < pointMs)
                .forEach(one -> kept.add(one.number()));
        planner.tails().forEach((partition, tail) -> ends.put(partition, tail.end()));
        intact.putAll(ends);
        // With exact clocks and no order, nothing that is kept depends on anything else, and one pass changes nothing.
        int before;
        boolean shortened;
        do {
            before = kept.size();
            truncate();
            shortened = applyOrders(planner);
            undoTruncated();
            undoSuccessors();
            undoReaders();
        } while (shortened || kept.size() < before);
    }

    private static boolean isWhole(Decided one, int replicated) {
        return one.prepared() < replicated && one.completed() <= replicated;
    }

    boolean keeps(@Nullable Decided transaction) {
        return transaction != null && kept.contains(transaction.number());
    }

    /** Returns whether a transactional commit of group offsets is undone. */
    boolean undoes(Consumed commit) {
        return !commit.isPlain() && commit.round() > anchor && !keeps(commit.transaction());
    }

    /** Returns where a partition of the failover ends. */
    long end(int partition) {
        return ends.getOrDefault(partition, Long.MAX_VALUE);
    }

    Map<Integer, PlainRecords.End> orderedEnds() {
        return Collections.unmodifiableMap(orderedEnds);
    }

    /** Returns the limits of the orders, given these survivors. */
    List<Ordering.Limits> limits() {
        return limits;
    }

    /** Returns whether a log has become shorter. */
    private boolean applyOrders(Planner planner) {
        List<Decided> undone =
                effects.transactions().stream().filter(one -> !keeps(one)).toList();
        limits = planner.ordering().limits(planner.history(), planner.tails(), this::end, undone);
        Map<Integer, PlainRecords.End> before = Map.copyOf(orderedEnds);
        for (Ordering.Limits order : limits) {
            effects.transactions().stream().filter(one -> !order.permits(one)).forEach(this::undo);
            planner.tails()
                    .forEach((partition, tail) -> tail.plain()
                            .endFor(order.bound(partition))
                            .filter(end -> end.offset() < end(partition))
                            .ifPresent(end -> {
                                orderedEnds.put(partition, end);
                                ends.put(partition, end.offset());
                                intact.merge(partition, end.offset(), Math::min);
                            }));
        }
        return !before.equals(orderedEnds);
    }

    private void undo(@Nullable Decided transaction) {
        if (transaction != null) {
            kept.remove(transaction.number());
        }
    }

    private void truncate() {
        for (Write write : effects.writes()) {
            if (!keeps(write.transaction())) {
                ends.merge(write.partition(), write.records().marker(), Math::min);
                intact.merge(write.partition(), write.records().first(), Math::min);
            }
        }
    }

    private void undoTruncated() {
        for (Write write : effects.writes()) {
            if (write.records().last() >= end(write.partition())) {
                undo(write.transaction());
            }
        }
    }

    private void undoSuccessors() {
        Set<String> broken = new HashSet<>();
        for (Decided one : effects.transactions()) {
            // The pseudonym of a transactional id changes with the coordinator.
            if (!keeps(one)
                    || broken.contains(one.transaction().id())
                    || broken.contains(one.transaction().label())) {
                broken.add(one.transaction().id());
                broken.add(one.transaction().label());
                undo(one);
            }
        }
    }

    /** After a rebalance, another producer continues from the offsets of an undone transaction. */
    private void undoReaders() {
        Set<Offset.Key> broken = new HashSet<>();
        for (Consumed one : effects.commits()) {
            for (Offset offset : one.commit().offsets()) {
                Long limit = intact.get(offset.partition());
                if (limit != null && (offset.offset() > limit || broken.contains(offset.key()))) {
                    undo(one.transaction());
                }
            }
            if (undoes(one)) {
                one.commit().offsets().forEach(offset -> broken.add(offset.key()));
            }
        }
    }
}
