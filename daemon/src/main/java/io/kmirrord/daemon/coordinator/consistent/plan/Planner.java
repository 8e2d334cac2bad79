// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Effects.Write;
import io.kmirrord.daemon.coordinator.consistent.plan.History.Decided;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.statemachine.Rewind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans a consistent failover.
 *
 * <p>It examines only the ends of the logs, from an <em>anchor</em> round on. An anchor is valid if every transaction that can have
 * a marker below its ends is kept, if no order truncates below them, and if no offset from its floors on is missing.
 * Everything below it then needs no evidence:
 * compaction, on either cluster, has only acted on transactions that are kept.
 *
 * @param tails of the partitions to fail over, by their number in the history
 * @param groups whose offsets the failover sets
 * @param transactional the groups whose offsets transactions commit
 * @param deletion by partition, the reason for its log start offset
 */
public record Planner(
        History history,
        Map<Integer, Tail> tails,
        Predicate<String> groups,
        Predicate<String> transactional,
        IntFunction<Deletion> deletion,
        Ordering ordering) {
    /** Returns the plan that keeps the most. */
    public RecoveryPlan plan() throws NoRecoveryPoint {
        int replicated = history.replicated(tails.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, tail -> tail.getValue().end())));
        int oldest = oldestAnchor(replicated);
        for (int back = 1; ; back *= 2) {
            int anchor = Math.max(oldest, replicated - back);
            try {
                return plan(anchor, replicated);
            } catch (NoRecoveryPoint e) {
                if (!e.longerTailsMayHelp()) {
                    throw e;
                }
                if (anchor == oldest) {
                    throw anchor == 0
                            ? new NoRecoveryPoint(e.kind(), e.reason())
                            : gap(anchor - 1).orElse(e);
                }
            }
        }
    }

    private int oldestAnchor(int replicated) throws NoRecoveryPoint {
        int oldest = replicated;
        while (oldest > 0 && isRead(oldest - 1)) {
            oldest--;
        }
        if (oldest == replicated) {
            throw gap(oldest - 1)
                    .orElse(new NoRecoveryPoint(
                            RecoveryCause.RECORDS_MISSING, "too little of the logs was read", true));
        }
        return oldest;
    }

    private boolean isRead(int anchor) {
        List<Long> floors = history.round(anchor).floors();
        return tails.entrySet().stream()
                .allMatch(tail -> floors.get(tail.getKey()) >= tail.getValue().from());
    }

    private Optional<NoRecoveryPoint> gap(int anchor) {
        List<Long> floors = history.round(anchor).floors();
        return tails.entrySet().stream()
                .filter(tail -> tail.getValue().gap()
                        && floors.get(tail.getKey()) < tail.getValue().from())
                .findFirst()
                .map(tail ->
                        new NoRecoveryPoint(RecoveryCause.RECORDS_MISSING, missing(tail.getKey(), tail.getValue())));
    }

    private String missing(int partition, Tail tail) {
        return tail.from() == tail.logStart()
                ? deleted(partition) + ", which show what its transactions committed" + purgeAdvice(partition)
                : "partition " + history.partitions().get(partition) + " has no records just below offset "
                        + tail.from()
                        + ": a failover left an offset gap, or the source compacted them before they were replicated";
    }

    /** Describes the records below a partition's log start offset. */
    String deleted(int partition) {
        return deletion.apply(partition)
                .describe(
                        history.partitions().get(partition),
                        Objects.requireNonNull(tails.get(partition)).logStart());
    }

    String purgeAdvice(int partition) {
        return StreamsTopics.isPurged(history.partitions().get(partition).topic())
                ? ". To make this rarer, raise repartition.purge.interval.ms of the Kafka Streams application"
                : "";
    }

    private RecoveryPlan plan(int anchor, int replicated) throws NoRecoveryPoint {
        Effects effects = Effects.after(anchor, history, tails);
        Survivors survivors = new Survivors(anchor, replicated, effects, this);
        requireOrderedFrom(anchor, survivors);
        // A transaction that the next round would have read is undone too.
        int firstUndone = history.last() + 1;
        for (Decided one : effects.transactions()) {
            if (!survivors.keeps(one)) {
                firstUndone = Math.min(firstUndone, one.prepared());
                if (one.prepared() <= anchor + 1) {
                    throw new NoRecoveryPoint(
                            RecoveryCause.OPEN_TRANSACTION,
                            "a transaction of '" + one.transaction().label()
                                    + "' cannot be kept, and is too old to be undone",
                            true);
                }
            }
        }
        Figures figures = new Figures(history, tails, effects, survivors);
        GroupPositions positions = new GroupPositions(this, anchor, effects, survivors);
        int whole = Math.min(firstUndone - 1, figures.orderedRound());
        List<Offset> offsets = positions.after(Math.min(replicated, whole - 1));
        return new RecoveryPlan(
                targets(effects, survivors),
                offsets,
                positions.groups(),
                figures.point(replicated, groups, positions.skipped()),
                history.round(Math.min(replicated, whole)).atMs(),
                Math.max(figures.discardedMs(), figures.unrecordedMs(ordering.silentMs())),
                positions.expired());
    }

    /** Below the anchor, a record can have been compacted away in favour of one that the order truncates. */
    private void requireOrderedFrom(int anchor, Survivors survivors) throws NoRecoveryPoint {
        for (Ordering.Limits order : survivors.limits()) {
            if (order.round() < anchor) {
                throw new NoRecoveryPoint(
                        RecoveryCause.ORDER,
                        OrderSetting.KEY + " needs an older point than the journal has. If this persists,"
                                + " check that the orders agree, and that no transaction leads from a later stage to an earlier one",
                        true);
            }
            for (Map.Entry<Integer, PlainRecords.End> end :
                    survivors.orderedEnds().entrySet()) {
                long logStart = Objects.requireNonNull(tails.get(end.getKey())).logStart();
                long bound = order.bound(end.getKey());
                // A log start offset need not be a batch boundary.
                if (bound < logStart && end.getValue().offset() == logStart) {
                    throw new NoRecoveryPoint(
                            RecoveryCause.ORDER,
                            OrderSetting.KEY + " needs a truncation to offset " + bound + ", but "
                                    + deleted(end.getKey()));
                }
            }
        }
    }

    private Map<Integer, Rewind.Target> targets(Effects effects, Survivors survivors) {
        Map<Integer, List<Long>> reopened = new HashMap<>();
        Map<Integer, Integer> epochs = new HashMap<>();
        survivors.orderedEnds().forEach((partition, end) -> epochs.put(partition, end.epoch()));
        for (Write write : effects.writes()) {
            long end = survivors.end(write.partition());
            if (write.records().marker() == end) {
                epochs.put(write.partition(), write.records().epochBefore());
            } else if (write.records().marker() > end && survivors.keeps(write.transaction())) {
                reopened.computeIfAbsent(write.partition(), partition -> new ArrayList<>())
                        .add(write.records().producerId());
            }
        }
        Map<Integer, Rewind.Target> targets = new HashMap<>();
        tails.forEach((partition, tail) -> targets.put(
                partition,
                new Rewind.Target(
                        survivors.end(partition),
                        epochs.getOrDefault(partition, tail.endEpoch()),
                        reopened.getOrDefault(partition, List.of()))));
        return targets;
    }
}
