// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.progress;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for a condition. Checks it whenever the view changes, and at least twice a second. For one thread. */
public final class Waiter {
    private static final Duration CHECK_EVERY = Duration.ofMillis(500);
    /** Time between two requests for topics and leaders of the destination. */
    private static final long TOPICS_MS = 2_000;

    private final Destination destination;
    private final Clock clock;
    private final Duration timeout;
    private final boolean awaitsLeaders;
    private final ProgressLines progress;
    private final String goesOn;
    private long deadlineNanos;

    /**
     * Starts the timeout.
     *
     * @param awaitsLeaders whether partitions without a leader are waited for
     * @param progress prints the count of done partitions until the wait ends
     * @param goesOn printed if the operator interrupts the wait
     */
    public Waiter(
            Destination destination,
            Clock clock,
            Duration timeout,
            boolean awaitsLeaders,
            ProgressLines progress,
            String goesOn) {
        this.destination = destination;
        this.clock = clock;
        this.timeout = timeout;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
        this.awaitsLeaders = awaitsLeaders;
        this.progress = progress;
        this.goesOn = goesOn;
    }

    /**
     * Waits for partitions to reach their goals, and returns their progress once all have finished or the timeout has expired.
     *
     * @param outwaitsTruncations whether the timeout restarts while Kafka truncates one of them
     */
    public List<PartitionResult> results(String mirror, List<Goal> goals, boolean outwaitsTruncations) {
        RunningTruncations truncations = new RunningTruncations();
        var names = goals.stream().map(Goal::topic).toList();
        var topics = new Topics(names);
        return until(
                () -> {
                    Map<String, DestinationTopic> described = topics.get();
                    var results = judge(mirror, goals, described);
                    var done = results.stream()
                            .filter(result -> result.arrived() == GoalStatus.YES)
                            .count();
                    if (!GoalCheck.ended(results)) {
                        List<Recorded> running = outwaitsTruncations
                                        && goals.stream().anyMatch(goal -> goal.desired() == Desired.MIRRORING)
                                ? destination.read(
                                        view -> truncations.find(results, MirrorSnapshot.of(view, mirror), described))
                                : List.of();
                        if (!running.isEmpty()) {
                            deadlineNanos = System.nanoTime() + timeout.toNanos();
                        }
                        long truncating =
                                running.stream().filter(Recorded::isTruncating).count();
                        progress.update(done + " of " + Plural.of(results.size(), "partition") + " done"
                                + (truncating == 0 ? "" : "; Kafka is truncating " + truncating));
                    }
                    return results;
                },
                GoalCheck::ended);
    }

    private List<PartitionResult> judge(String mirror, List<Goal> goals, Map<String, DestinationTopic> topics) {
        var heard = destination.heardMs();
        var unreadable = destination.unreadable();
        var judged = destination.read(view -> {
            var facts = MirrorSnapshot.of(view, mirror);
            var heartbeats = new Heartbeats(view.heartbeats(), heard, clock.millis(), destination.listenedMs());
            return GoalCheck.withoutRecord(GoalCheck.judge(goals, facts, topics, heartbeats), facts, unreadable);
        });
        return awaitsLeaders ? judged : GoalCheck.withoutLeaderless(judged, topics);
    }

    /** Checks until the result is sufficient or the timeout expires; returns the last result. */
    public <T> T until(Supplier<T> check, Predicate<T> enough) {
        return InterruptNotice.during(() -> progress.notice("interrupted: " + goesOn), () -> poll(check, enough));
    }

    private <T> T poll(Supplier<T> check, Predicate<T> enough) {
        while (true) {
            long startNanos = System.nanoTime();
            var seen = check.get();
            long tookNanos = System.nanoTime() - startNanos;
            var left = deadlineNanos - System.nanoTime();
            if (left <= 0 || enough.test(seen)) {
                return seen;
            }
            try {
                // A check covers every partition and runs on the thread that reads the changes, so changes are
                // collected for twice its duration.
                long collectUntilNanos =
                        System.nanoTime() + Math.min(Math.min(left, 2 * tookNanos), CHECK_EVERY.toNanos());
                var pause = Duration.ofNanos(Math.min(left, CHECK_EVERY.toNanos()));
                do {
                    destination.awaitChange(pause);
                    pause = Duration.ofNanos(collectUntilNanos - System.nanoTime());
                } while (pause.toMillis() > 0);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CliException(ExitCode.INTERNAL, "interrupted while waiting", e);
            }
        }
    }

    /** Caches the response for a while. */
    private final class Topics {
        private final List<String> names;
        private Map<String, DestinationTopic> newest = Map.of();
        private long requestedMs = Long.MIN_VALUE;
        private long keptMs = 50;

        Topics(List<String> names) {
            this.names = names;
        }

        Map<String, DestinationTopic> get() {
            var nowMs = System.nanoTime() / 1_000_000;
            if (requestedMs == Long.MIN_VALUE || nowMs - requestedMs >= keptMs) {
                newest = destination.topics(names);
                requestedMs = nowMs;
                // The broker that responded may learn of a new topic a moment later.
                keptMs = newest.keySet().containsAll(names) ? TOPICS_MS : Math.min(TOPICS_MS, 2 * keptMs);
            }
            return newest;
        }
    }
}
