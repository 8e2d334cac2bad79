// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.view.CleanerConfigs;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SourcePosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the compacted topics after a stop: records their tombstone retention and the progress of their cleaners, and warns before a
 * failback would have to replicate them from scratch. Confined to one thread; blocks, but never waits for the source.
 */
public final class FailbackDeadlines {
    private static final Logger LOG = LoggerFactory.getLogger(FailbackDeadlines.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    /** For this long after a stop, the configs are read in every tick, because a raise counts only once it is seen. */
    private static final long RECENT_MS = Duration.ofHours(1).toMillis();

    private static final long WATCHED_MS = Duration.ofDays(30).toMillis();
    private static final long SLOW_MS = 10_000;
    /** Limits the brokers' load to 200 topics per second. */
    private static final long PAUSE_PER_TOPIC_MS = 5;

    private static final long SOURCE_SECONDS = 3;

    private final MirrorCalls calls;
    private final Map<StateView.DesiredTopic, Watch> watches = new HashMap<>();
    private boolean reported = true;

    /** Unrecorded knowledge about a stopped topic. Losing it only makes the deadline earlier. */
    private static final class Watch {
        long dueMs;
        long uncleanedMs;
        long sourceDueMs;
        /** The last request to the source. One that has timed out here still waits there, so no other is sent until it has ended. */
        CompletableFuture<?> request = CompletableFuture.completedFuture(null);
        /** The deadline to warn about; 0 for none. */
        long warningMs;
        /** Set once the source has been queried, and did not replicate the topic. */
        volatile boolean awaitsFailback;

        volatile boolean failedBack;
    }

    private record Stop(
            StateView.DesiredTopic desired,
            Map<Integer, Recorded> partitions,
            TombstoneHistory history,
            CleanerConfigs configs) {
        long contactMs() {
            return Recorded.earliestContactMs(partitions.values());
        }
    }

    public FailbackDeadlines(MirrorCalls calls) {
        this.calls = calls;
    }

    /** Checks the topics that are due, and returns the time until the next call. */
    public Duration run() {
        long now = calls.nowMs();
        Set<StateView.DesiredTopic> stopped =
                Calls.await(() -> calls.state().topic().read(view -> stopped(view, now)));
        watches.keySet().retainAll(stopped);
        Map<String, StateView.DesiredTopic> due = stopped.stream()
                .filter(topic -> watch(topic).dueMs <= now)
                .collect(Collectors.toMap(StateView.DesiredTopic::topic, topic -> topic));
        if (!due.isEmpty()) {
            observe(calls.state().readOwn(view -> stops(view, due)));
        }
        report();
        return Duration.ofMillis(Math.max(TICK.toMillis(), PAUSE_PER_TOPIC_MS * due.size()));
    }

    private Watch watch(StateView.DesiredTopic topic) {
        return watches.computeIfAbsent(topic, key -> new Watch());
    }

    /** Includes the topics of a drill, which a failover can take over. */
    private Set<StateView.DesiredTopic> stopped(StateView view, long now) {
        return view.topics(calls.mirror()).values().stream()
                .filter(topic ->
                        topic.state() == Desired.STOPPED && topic.topicId() != null && now - topic.atMs() < WATCHED_MS)
                .filter(topic -> !TombstoneHistory.afterStop(view, topic).equals(TombstoneHistory.NONE)
                        || !TombstoneHistory.ofSource(view, topic).equals(TombstoneHistory.NONE))
                .collect(Collectors.toSet());
    }

    private List<Stop> stops(StateView view, Map<String, StateView.DesiredTopic> topics) {
        Map<String, Stop> stops = new HashMap<>();
        topics.forEach((name, topic) -> stops.put(
                name,
                new Stop(
                        topic,
                        new HashMap<>(),
                        TombstoneHistory.afterStop(view, topic),
                        CleanerConfigs.of(view, topic))));
        PresentStates.recorded(view, calls.mirror(), topics)
                .forEach((partition, state) -> Objects.requireNonNull(stops.get(partition.topic()))
                        .partitions()
                        .put(partition.partition(), state));
        return List.copyOf(stops.values());
    }

    private void observe(List<Stop> stops) {
        Map<String, ConfigAnswer> responses = calls.parts()
                .configs()
                .read(stops.stream().map(stop -> stop.desired().topic()).collect(Collectors.toSet()));
        // After the configs and before the cleaners: a cleaner that has not passed the stop by then uses these configs.
        long now = calls.nowMs();
        List<StateRecord> records = new ArrayList<>();
        for (Stop stop : stops) {
            Watch watch = watch(stop.desired());
            ConfigAnswer response = responses.get(stop.desired().topic());
            TopicConfigs configs = response == null ? null : response.configs();
            watch.dueMs = configs != null && now - stop.desired().atMs() < RECENT_MS ? now : now + SLOW_MS;
            watch.warningMs = 0;
            if (configs != null && stop.contactMs() > 0) {
                TombstoneHistory history = withCleaners(stop, stop.history().observed(configs::effective, now), now);
                if (!history.equals(stop.history())) {
                    records.add(new StateRecord(
                            new RecordKey.TombstoneHistory(
                                    calls.mirror(), stop.desired().topic(), false),
                            history));
                }
                judge(stop, history, now);
            }
        }
        calls.state().write(records);
    }

    private TombstoneHistory withCleaners(Stop stop, TombstoneHistory history, long now) {
        TombstoneHistory.AfterStop before = history.stop();
        Watch watch = watch(stop.desired());
        long recordedMs = history.reachedMs(0);
        long retentionMs = history.lowestMs(recordedMs);
        boolean raised = retentionMs < history.retentionMs();
        boolean recent = now - watch.uncleanedMs < Math.min(retentionMs / 20, 6 * SLOW_MS);
        if (before != null && !before.configs().equals(stop.configs())) {
            // A failover has taken a drill over, or an older daemon has written the record.
            return history.with(
                    new TombstoneHistory.AfterStop(
                            before.generation(), before.uncleanedMs(), before.cleaned(), stop.configs()),
                    now);
        }
        if (before != null && (before.cleaned() || (recent && !raised))) {
            return history;
        }
        Obstacle.Kind found = cleaners(stop, Math.max(watch.uncleanedMs, history.reachedMs(stop.contactMs())));
        watch.uncleanedMs = found == Obstacle.Kind.NONE ? now : Math.max(watch.uncleanedMs, recordedMs);
        boolean cleaned = found == Obstacle.Kind.FROM_SCRATCH;
        boolean advanced = watch.uncleanedMs - recordedMs > (raised ? 0 : Math.max(retentionMs / 8, 6 * SLOW_MS));
        return before == null || cleaned || advanced
                ? history.with(
                        new TombstoneHistory.AfterStop(
                                stop.desired().generation(), watch.uncleanedMs, cleaned, stop.configs()),
                        now)
                : history;
    }

    /** No cleaner has reached the records after a stop if and only if these could still be truncated. */
    private Obstacle.Kind cleaners(Stop stop, long uncleanedMs) {
        UUID topicId = Objects.requireNonNull(stop.desired().topicId());
        // A partition without a position is still read-only.
        List<Truncation> all = stop.partitions().entrySet().stream()
                .filter(one -> one.getValue().position() != null)
                .map(one -> new Truncation(topicId, one.getKey(), one.getValue().openedAt()))
                .toList();
        Obstacle worst =
                calls.parts().controller().checkTruncations(all).stream().reduce(Obstacle.NONE, Obstacle::or);
        return worst.writtenAfter(uncleanedMs).kind();
    }

    /** Warns in the second half of the time, and immediately after a raise that came too late. */
    private void judge(Stop stop, TombstoneHistory history, long now) {
        Watch watch = watch(stop.desired());
        long since = Math.max(watch.uncleanedMs, history.reachedMs(stop.contactMs()));
        long deadline = history.deadlineMs(since);
        boolean near = now - since > deadline - now || history.lowestMs(since) < history.retentionMs();
        if (watch.failedBack || deadline == TombstoneHistory.NEVER || now > deadline || !near) {
            return;
        }
        watch.warningMs = deadline;
        if (now >= watch.sourceDueMs && watch.request.isDone()) {
            watch.sourceDueMs = now + SLOW_MS;
            Map.Entry<Integer, Recorded> any =
                    stop.partitions().entrySet().iterator().next();
            PartitionId id = new PartitionId(
                    calls.mirror(), Objects.requireNonNull(stop.desired().topicId()), any.getKey());
            CompletableFuture<SourcePosition> position =
                    calls.parts().source().position(id, stop.desired().topic());
            watch.request = position;
            var _ = position.thenApply(any.getValue()::isFailedBack)
                    .orTimeout(SOURCE_SECONDS, TimeUnit.SECONDS)
                    .whenComplete((failedBack, problem) -> {
                        LOG.debug(
                                "mirror {}: topic {} is failed back: {}",
                                calls.mirror(),
                                stop.desired().topic(),
                                failedBack,
                                problem);
                        watch.failedBack = problem == null && failedBack;
                        watch.awaitsFailback = !watch.failedBack;
                    });
        }
    }

    private void report() {
        Map<String, Long> deadlines = new TreeMap<>();
        watches.forEach((topic, watch) -> {
            if (watch.warningMs > 0 && watch.awaitsFailback) {
                deadlines.put(topic.topic(), watch.warningMs);
            }
        });
        if (deadlines.isEmpty() && !reported) {
            return;
        }
        deadlines
                .keySet()
                .removeAll(Calls.await(() -> calls.state().topic().read(view -> view.drilled(calls.mirror()))));
        List<Skipped> items = deadlines.isEmpty() ? List.of() : items(deadlines);
        calls.state()
                .write(new ReportWriter(calls.state(), MirrorReports.DEADLINES)
                        .records(
                                calls.state()
                                        .readOwn(view -> SyncReports.of(view, calls.mirror(), MirrorReports.DEADLINES)),
                                items));
        reported = !items.isEmpty();
    }

    private static List<Skipped> items(Map<String, Long> deadlines) {
        String advice = "fail back and catch up before "
                + Instant.ofEpochSecond(Collections.min(deadlines.values()) / 1000)
                + ". Raising delete.retention.ms no longer extends that. To wait longer, pause compaction, which lets the log grow until the standby has caught up and the daemons restore both configs: "
                + TombstoneHistory.command(
                        "HOST:PORT",
                        deadlines.size() == 1 ? deadlines.keySet().iterator().next() : "TOPIC",
                        TombstoneHistory.PAUSE);
        return deadlines.keySet().stream()
                .map(topic -> new Skipped("topic", topic, FindingCode.FAILBACK_DEADLINE.name(), advice))
                .toList();
    }
}
