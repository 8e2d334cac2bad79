// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clamps group offsets to the log before a stopped partition opens (hazards.md#stale-group-offsets), and moves groups that have read
 * everything past the mark (hazards.md#group-at-the-mark). It fences the previous sync first. An offset above the log end would skip the
 * first local records. Partitions that stop together are settled together.
 *
 * <p>A stop never waits for it longer than its patience, plus some time for each group that must be clamped: coordinators that are down
 * would hold up a failover. Groups that are still unsettled then are logged. Thread-safe.
 */
public final class StopSettling {
    private static final Logger LOG = LoggerFactory.getLogger(StopSettling.class);
    private static final long AGAIN_NANOS = 200_000_000;
    private static final Duration PER_GROUP = Duration.ofMillis(5);
    private static final int MOST_GROUPS_WAITED_FOR = 10_000;

    private final GroupType type;
    private final StateTopic topic;
    private final StateWriter writer;
    private final ClusterGroups groups;
    private final Function<String, CompletableFuture<Void>> fence;
    private final Function<String, GroupCommits> commits;
    private final Duration patience;
    private final Executor gathering;
    /** Guarded by this, as are the partitions of the passes in it. */
    private final Map<String, Pass> next = new HashMap<>();
    /** Mirrors with a thread. Guarded by this. */
    private final Set<String> running = new HashSet<>();

    /** Partitions that are settled together. */
    private record Pass(Set<TopicPartition> partitions, CompletableFuture<Void> done) {}

    /**
     * @param type of the groups
     * @param groups of the destination, of that type
     * @param fence takes a mirror's transactional id from its current holder; completes when no commit that was decided earlier can still
     *     arrive; idempotent, does not block
     * @param commits creates a mirror's committer, which is closed after use; it uses a transactional id of this node, because all daemons
     *     stop their partitions at the same time
     * @param patience of a stop
     * @param gathering delays the first pass, so that other partitions can join it
     */
    public StopSettling(
            GroupType type,
            StateTopic topic,
            StateWriter writer,
            ClusterGroups groups,
            Function<String, CompletableFuture<Void>> fence,
            Function<String, GroupCommits> commits,
            Duration patience,
            Executor gathering) {
        this.type = type;
        this.topic = topic;
        this.writer = writer;
        this.groups = groups;
        this.fence = fence;
        this.commits = commits;
        this.patience = patience;
        this.gathering = gathering;
    }

    /** Settles a partition whose state STOPPING is recorded, or PREPARING at the end of a drill. Idempotent; never fails, and does not block. */
    public synchronized CompletableFuture<Void> settle(String mirror, TopicPartition partition) {
        Pass pass = next.computeIfAbsent(mirror, name -> new Pass(new HashSet<>(), new CompletableFuture<>()));
        pass.partitions.add(partition);
        if (running.add(mirror)) {
            gathering.execute(() ->
                    next(mirror).ifPresent(first -> Threads.start("kmirrord-settling", () -> run(mirror, first))));
        }
        return pass.done;
    }

    private void run(String mirror, Pass first) {
        for (Optional<Pass> pass = Optional.of(first); pass.isPresent(); pass = next(mirror)) {
            try (Settling settling = new Settling(mirror, Set.copyOf(pass.get().partitions))) {
                settling.run();
            }
            pass.get().done.complete(null);
        }
    }

    private synchronized Optional<Pass> next(String mirror) {
        Optional<Pass> pass = Optional.ofNullable(next.remove(mirror));
        if (pass.isEmpty()) {
            running.remove(mirror);
        }
        return pass;
    }

    /**
     * The offsets to commit, based on the current state of both sides.
     *
     * @param unseen the reasons for temporary read failures
     */
    private record Found(StopRound.Commits commits, List<String> unseen) {}

    /** Settles some partitions of a mirror, and retries until it succeeds or times out. */
    private final class Settling implements AutoCloseable {
        private final String mirror;
        private final Set<TopicPartition> partitions;
        private final long startNanos = System.nanoTime();
        private volatile Duration allowed = patience;
        private boolean fenced;
        private @Nullable GroupCommits holder;

        private Settling(String mirror, Set<TopicPartition> partitions) {
            this.mirror = mirror;
            this.partitions = partitions;
        }

        private void run() {
            String problem = "no response yet";
            while (leftNanos() > 0) {
                try {
                    attempt();
                    return;
                } catch (RuntimeException | Error e) {
                    Throwable reason = e instanceof NoAnswerException failed ? failed.reason() : e;
                    problem = reason instanceof TimeoutException ? problem : Problems.text(reason);
                }
                LockSupport.parkNanos(Math.min(AGAIN_NANOS, leftNanos()));
            }
            LOG.warn(
                    "mirror {}: offsets of {} (partitions: {}) were not finalized within {} s; the partitions"
                            + " become writable anyway: {}. Compare the group offsets with the log end offsets of {}",
                    mirror,
                    type.subject(),
                    partitions.size(),
                    allowed.toSeconds(),
                    problem,
                    partitions);
        }

        private long leftNanos() {
            return allowed.toNanos() - (System.nanoTime() - startNanos);
        }

        private <T> T await(CompletableFuture<T> answer) {
            return Calls.await(() -> answer.copy().orTimeout(leftNanos(), TimeUnit.NANOSECONDS));
        }

        private <T> T inTime(Supplier<T> calls) {
            return Calls.within(Duration.ofNanos(leftNanos()), calls);
        }

        private void attempt() {
            if (!fenced) {
                await(fence.apply(mirror));
                fenced = true;
            }
            // The definition is in the same partition as the request to stop, so the view has it already.
            Optional<GroupScope> scope =
                    await(topic.read(view -> view.mirror(mirror))).map(StopSettling::scope);
            if (scope.isEmpty()) {
                return;
            }
            GroupList local = inTime(() -> groups.list(scope.get()));
            if (await(topic.read(view -> DrillRound.concerns(view, mirror, partitions)))) {
                DrillRound drill = await(topic.readToEnd(view -> DrillRound.read(view, mirror, type, partitions)));
                save(drill, scope.get().of(local), local);
                restore(drill, scope.get().of(local), local);
                if (drill.starting().equals(partitions)) {
                    return;
                }
            }
            Found found = check(StopRound.wanted(scope.get(), local), local);
            StopRound.Commits decided = found.commits();
            if (!decided.equals(StopRound.Commits.NONE)) {
                GroupCommits held = begin(decided.clamped().size());
                commit(held, decided.clamped(), local);
                commit(held, decided.advanced(), local);
            }
            if (!found.unseen().isEmpty()) {
                throw new NoAnswerException("some offsets could not be read: " + String.join("; ", found.unseen()));
            }
        }

        private GroupCommits begin(int urgentGroups) {
            Duration needed = patience.plus(PER_GROUP.multipliedBy(Math.min(urgentGroups, MOST_GROUPS_WAITED_FOR)));
            allowed = needed.compareTo(allowed) > 0 ? needed : allowed;
            GroupCommits held = holder == null ? commits.apply(mirror) : holder;
            holder = held;
            return inTime(() -> {
                held.begin();
                return held;
            });
        }

        private void save(DrillRound drill, Set<String> wanted, GroupList local) {
            if (!drill.opening().isEmpty()) {
                GroupOffsets present = inTime(() -> groups.offsets(wanted));
                GroupFacts facts = await(topic.read(view -> GroupFacts.read(view, mirror, type)))
                        .orElse(GroupFacts.NONE);
                Set<String> omitted = new TreeSet<>();
                write(drill.saved(
                        present,
                        facts,
                        local.problems().isEmpty() && present.unreadNow().isEmpty(),
                        System.currentTimeMillis(),
                        omitted));
                if (!omitted.isEmpty()) {
                    LOG.warn(
                            "mirror {}: the end of the drill will not restore the offsets of these groups, because the groups of a partition exceed the size of a state record: {}",
                            mirror,
                            NameList.of(omitted).stored());
                }
            }
        }

        private void restore(DrillRound recorded, Set<String> synced, GroupList local) {
            if (recorded.ending().isEmpty()) {
                return;
            }
            Set<String> wanted = new HashSet<>(synced);
            wanted.addAll(recorded.savedGroups());
            GroupOffsets present = inTime(() -> groups.offsets(wanted));
            DrillRound drill = recorded.withLaterGroups(present);
            Set<String> skipped = new HashSet<>(present.failed().keySet());
            skipped.retainAll(drill.savedGroups());
            drill.savedGroups().stream()
                    .filter(group -> local.groups().getOrDefault(group, GroupList.Kind.EMPTY) != GroupList.Kind.EMPTY)
                    .forEach(skipped::add);
            DrillRound.Changes changes = drill.changes(present, skipped);
            if (!changes.commits().isEmpty()) {
                GroupCommits held = begin(changes.commits().size());
                skipped.addAll(inTime(() -> held.commit(changes.commits())).keySet());
            }
            if (!changes.removals().isEmpty()) {
                changes.removals()
                        .forEach((group, removed) -> removed.forEach(partition -> LOG.info(
                                "mirror {}: removing offset {} of group {} in {}, because none was saved before the drill",
                                mirror,
                                Objects.requireNonNull(present.offsets()
                                                .getOrDefault(group, Map.of())
                                                .get(partition))
                                        .offset(),
                                Printable.line(group),
                                partition)));
                GroupCommits held = begin(changes.removals().size());
                skipped.addAll(inTime(() -> held.remove(changes.removals())).keySet());
            }

            if (!present.unreadNow().isEmpty()) {
                throw new NoAnswerException("some offsets could not be read: " + present.failed());
            }
            write(drill.restored(skipped));
            if (!skipped.isEmpty()) {
                LOG.warn(
                        "mirror {}: these groups keep their offsets from the drill: {}",
                        mirror,
                        NameList.of(skipped).stored());
            }
        }

        private void write(List<StateRecord> records) {
            if (!records.isEmpty()) {
                await(writer.write(records));
            }
        }

        /** Decides again inside each transaction: a consumer may have committed, or another leader may have finished the stop. */
        private void commit(
                GroupCommits held, Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets, GroupList local) {
            if (offsets.isEmpty()) {
                return;
            }
            Map<String, CommitRefusal> refused = inTime(() -> held.commitIf(offsets, some -> {
                StopRound.Commits again = check(some, local).commits();
                return some.stream().allMatch(group -> again.of(group).equals(offsets.get(group)));
            }));
            if (!refused.isEmpty()) {
                LOG.warn(
                        "mirror {}: group offsets remain at the mark or outside the log's offset range: {}",
                        mirror,
                        refused);
            }
        }

        private Found check(Set<String> wanted, GroupList local) {
            // The facts cover all partitions of the mirror, and a large stop has hundreds of passes.
            Optional<StopRound> round = wanted.isEmpty()
                    ? Optional.of(new StopRound(GroupFacts.NONE, Map.of()))
                    : await(topic.readToEnd(view -> StopRound.read(view, mirror, type)));
            if (round.isEmpty()) {
                return new Found(StopRound.Commits.NONE, List.of());
            }
            GroupOffsets present = inTime(() -> groups.offsets(wanted));
            LogRanges logs = inTime(() -> groups.logs(touched(present)));
            return new Found(round.get().commits(present, logs.ranges()), StopRound.unseen(local, present, logs));
        }

        private Set<TopicPartition> touched(GroupOffsets present) {
            Set<TopicPartition> touched = new HashSet<>();
            present.offsets().values().forEach(offsets -> touched.addAll(offsets.keySet()));
            touched.retainAll(partitions);
            return touched;
        }

        /** To be called before the partitions open: commits that come later would be wrong. */
        @Override
        public void close() {
            if (holder != null) {
                holder.close();
            }
        }
    }

    private static GroupScope scope(RecordValue.Mirror definition) {
        try {
            return MirrorSettings.usable(definition.config())
                    .map(settings -> new GroupScope(settings.groups()))
                    .orElse(GroupScope.ALL);
        } catch (IllegalArgumentException e) {
            // Invalid patterns cannot have been used for a sync; the stop continues regardless.
            return GroupScope.ALL;
        }
    }
}
