// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Effects.Consumed;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.model.view.RecoveryCause;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Chooses the group offsets of a plan, and checks that the destination has the records from those offsets on. For one plan. */
final class GroupPositions {
    private final Planner planner;
    private final Effects effects;
    private final Survivors survivors;
    private final List<Long> sourceStarts;
    private final Set<String> groups = new HashSet<>();
    private final Set<String> skipped = new TreeSet<>();
    private final Set<String> expired = new TreeSet<>();

    GroupPositions(Planner planner, int anchor, Effects effects, Survivors survivors) {
        this.planner = planner;
        this.effects = effects;
        this.survivors = survivors;
        sourceStarts = planner.history().base(anchor).starts();
    }

    /**
     * Returns the offsets after the commits that are kept.
     *
     * @param plainUntil the last round whose commits outside of transactions precede everything that is undone
     */
    List<Offset> after(int plainUntil) throws NoRecoveryPoint {
        Predicate<Offset> included = offset -> planner.tails().containsKey(offset.partition())
                && planner.groups().test(offset.group());
        Map<Offset.Key, Offset> newest = new LinkedHashMap<>();
        Set<Offset.Key> movedBack = new HashSet<>();
        planner.history().base(0).offsets().stream()
                .filter(included)
                .forEach(offset -> newest.put(offset.key(), offset));
        for (Consumed one : effects.commits()) {
            for (Offset offset :
                    one.commit().offsets().stream().filter(included).toList()) {
                groups.add(offset.group());
                if (survivors.undoes(one)) {
                    movedBack.add(offset.key());
                } else if (!one.isPlain() || one.round() <= plainUntil) {
                    newest.put(offset.key(), offset);
                }
            }
        }
        for (Offset.Key key : movedBack) {
            Offset kept = newest.get(key);
            if (kept == null || kept.offset() == Offset.DELETED) {
                checkRecords(key, sourceStarts.get(key.partition()));
            }
        }
        requireKnownReaders(newest.keySet());
        List<Offset> offsets = new ArrayList<>();
        for (Offset offset : newest.values()) {
            groups.add(offset.group());
            if (offset.offset() == Offset.DELETED) {
                continue;
            }
            if (offset.offset() >= sourceStarts.get(offset.partition()) || movedBack.contains(offset.key())) {
                checkRecords(offset.key(), offset.offset());
            }
            long position = Math.min(
                    Math.max(offset.offset(), logStart(offset.partition())), survivors.end(offset.partition()));
            offsets.add(new Offset(
                    offset.group(),
                    offset.partition(),
                    position,
                    position == offset.offset() ? offset.metadata() : ""));
        }
        return offsets;
    }

    /** Returns the groups that use the plan's partitions on the source. */
    Set<String> groups() {
        return groups;
    }

    /** Returns a line for each group that continues after records that it has not consumed. */
    List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Returns the lines of {@link #skipped} that concern a transactional application. */
    List<String> expired() {
        return List.copyOf(expired);
    }

    private long logStart(int partition) {
        return Objects.requireNonNull(planner.tails().get(partition)).logStart();
    }

    private boolean isPurged(int partition) {
        return StreamsTopics.isPurged(
                planner.history().partitions().get(partition).topic());
    }

    /**
     * Any consumer skips input that has expired. But a transaction that is kept must not have consumed a record that was never
     * replicated, and the records of a repartition topic are part of their application's state.
     */
    private void checkRecords(Offset.Key key, long from) throws NoRecoveryPoint {
        int partition = key.partition();
        if (from >= logStart(partition)) {
            return;
        }
        String line =
                "group '" + key.group() + "' would continue at offset " + from + ", but " + planner.deleted(partition);
        boolean transactional = planner.transactional().test(key.group());
        if (isPurged(partition)
                || (transactional && !planner.deletion().apply(partition).wereReplicated())) {
            throw new NoRecoveryPoint(RecoveryCause.RECORDS_MISSING, line + planner.purgeAdvice(partition));
        }
        skipped.add(line);
        if (transactional) {
            expired.add(line);
        }
    }

    /** Kafka Streams purges what it has committed. If no such commit is kept, it is newer than the journal and undone. */
    private void requireKnownReaders(Set<Offset.Key> kept) throws NoRecoveryPoint {
        Set<Integer> read = kept.stream().map(Offset.Key::partition).collect(Collectors.toSet());
        for (int partition : planner.tails().keySet()) {
            if (!read.contains(partition) && logStart(partition) > sourceStarts.get(partition) && isPurged(partition)) {
                throw new NoRecoveryPoint(
                        RecoveryCause.RECORDS_MISSING,
                        "partition " + planner.history().partitions().get(partition) + " was purged up to offset "
                                + logStart(partition) + " by an application whose offsets the journal does not have");
            }
        }
    }
}
