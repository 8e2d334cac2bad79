// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.consistent.journal.CleanerLimits;
import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.consistent.journal.Journal;
import io.kmirrord.daemon.coordinator.consistent.journal.JournalAccess;
import io.kmirrord.daemon.coordinator.consistent.journal.Recorder;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.consistent.plan.NoRecoveryPoint;
import io.kmirrord.daemon.coordinator.consistent.plan.Outline;
import io.kmirrord.daemon.coordinator.consistent.plan.Span;
import io.kmirrord.daemon.coordinator.consistent.plan.Verdict;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.LastSuccess;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.RecoverySearch;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.DaemonRequest.ConsistentFailover;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.statetopic.permission.KafkaAuthorizer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a mirror ready for a consistent failover, finishes one that has started, and cleans up afterwards. Confined to one thread
 * unless stated otherwise, so that the window never moves during a failover. Blocks.
 */
final class Supervisor implements AutoCloseable {
    /**
     * Subject of an empty report that exists for as long as a journal or cleaner limits may exist. It shows a coordinator that it must
     * clean up after a mirror that no longer enables the mode.
     */
    static final String IN_USE = "journal";

    static final Duration BUSY = Duration.ofMillis(100);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration SEARCH_RETRY = Duration.ofSeconds(5);

    /** Each denied test is a line in a broker's authorizer log. */
    private static final Duration PROOF_RETRY = Duration.ofSeconds(30);

    /** Longer than a round of 50,000 partitions. */
    private static final Duration RECENT = Duration.ofSeconds(8);

    /** Keeps slow searches from loading the brokers, and from delaying a request. */
    private static final int PAUSE_PER_SEARCH = 9;

    private static final int MOST_FAILOVERS = 8;

    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    final Decisions decisions;
    final Offers offers = new Offers();
    private final TailCache tails = new TailCache(TailCache.MOST_BATCHES);
    private final MirrorCalls calls;
    private final Runnable discoverSoon;
    private final TransactionUses uses;
    private final Window window;
    private final LastSuccess found = new LastSuccess();
    private volatile @Nullable Recorder recorder;
    private volatile boolean closed;

    /** The mirror needs its journal, which waits for its permissions. */
    private volatile boolean pending;

    private long proofNanos = System.nanoTime();
    private volatile Duration length = Duration.ZERO;

    /** Wall clock time of the oldest among the sets' newest points; 0 if a set has none. */
    private volatile long pointMs;

    /** When the next search is due, and when a new event may start it earlier. */
    private long searchNanos;

    private long restedNanos;
    private boolean news;

    /** The last search started while the source was not being recorded, so it could not let a partition pass a gap. */
    private boolean outdated;

    /** The latest failovers. Those of different topics can be unfinished at the same time. */
    private final Deque<Failover> failovers = new ArrayDeque<>();

    Supervisor(MirrorCalls calls, Clients clients, TransactionUses uses, Runnable discoverSoon) {
        this.uses = uses;
        this.calls = calls;
        this.discoverSoon = discoverSoon;
        Journal journal = new Journal(calls.mirror(), clients.destination(), clients.cluster());
        CleanerLimits limits = new CleanerLimits(calls.mirror(), calls.parts().controller());
        window = new Window(calls.mirror(), new Disk(journal, limits, clients.cluster()));
        decisions = new Decisions(calls, clients, journal, limits);
    }

    /** Returns when a recovery point was last found; empty unless the mirror needs one. Thread-safe. */
    Optional<Coordinated.Round> lastSearch() {
        return recorder == null && !pending ? Optional.empty() : Optional.of(found.round(length));
    }

    /** Returns {@link Coordinated#pointAgeMs}. Thread-safe. */
    long pointAgeMs() {
        long atMs = pointMs;
        return recorder == null || atMs == 0 ? -1 : Math.max(0, calls.nowMs() - atMs);
    }

    Optional<Scope> scope() {
        return calls.state().readOwn(view -> Scope.read(view, calls.mirror()));
    }

    /** Runs the tasks that are due; returns the time until the next call, or null if the mirror needs nothing until it changes. */
    @Nullable
    Duration run() {
        Scope scope = scope().orElse(null);
        if (scope == null) {
            pending = false;
            stopRecorder();
            return null;
        }
        if (scope.topics().values().stream().anyMatch(Failover::isWaiting)) {
            // Further rounds would eventually push the decision out of the journal.
            Optional.ofNullable(recorder).ifPresent(Recorder::close);
            advance(scope);
            stopRecorder();
            return BUSY;
        }
        if (scope.isRecorded()) {
            keepReady(scope);
            return IDLE;
        }
        Consistency.Journal journal = calls.state()
                .readOwn(view -> Consistency.of(view, calls.mirror())
                        .map(Consistency::journal)
                        .filter(state ->
                                state != Consistency.Journal.PENDING || Releases.isUpgraded(view, calls.nowMs())))
                .orElse(Consistency.Journal.UNNEEDED);
        boolean waits =
                journal == Consistency.Journal.PENDING && !scope.running().isEmpty();
        cleanUp(scope, waits);
        pending = waits;
        if (waits && System.nanoTime() - proofNanos >= 0 && switchOn(scope)) {
            return Duration.ZERO;
        }
        // Topics can start again without a change of the mirror's definition.
        return journal.isWanted() ? IDLE : null;
    }

    /** Switches the journal on if its permissions can be proven, and otherwise reports why not. Returns whether it is on. */
    private boolean switchOn(Scope scope) {
        Optional<String> obstacle;
        Duration retry = PROOF_RETRY;
        try {
            obstacle = new JournalAccess(calls.mirror(), new KafkaAuthorizer())
                    .missing(
                            scope,
                            decisions.clients().sources(),
                            decisions.clients().destination());
        } catch (NoAnswerException e) {
            obstacle = Optional.of("its permissions cannot be tested: " + e.getMessage());
            retry = SEARCH_RETRY;
        }
        if (obstacle.isEmpty()) {
            uses.startJournal();
            LOG.info(
                    "mirror {}: the journal is switched on, because the mirror has transactions or ordered topics",
                    calls.mirror());
        }
        proofNanos = System.nanoTime() + (obstacle.isEmpty() ? 0 : retry.toNanos());
        report(obstacle.stream()
                .map(why -> noPoint(
                        "the journal has not started, so a failover would leave topics with transactions read-only: "
                                + why))
                .toList());
        return obstacle.isEmpty();
    }

    private Skipped noPoint(String reason) {
        return new Skipped("mirror", calls.mirror(), ConsistentFailover.NO_RECOVERY_POINT, reason);
    }

    private void report(List<Skipped> findings) {
        new ReportWriter(calls.state(), RecoveryPoint.SUBJECT).skipped(reports(RecoveryPoint.SUBJECT), findings);
    }

    /** Starts a failover. Its decision must be stored. */
    Failover start(Decision decision) {
        LOG.info("mirror {}: consistent failover to {}", calls.mirror(), decision.point());
        Failover started = decisions.failover(decision);
        failovers.addFirst(started);
        if (failovers.size() > MOST_FAILOVERS) {
            failovers.removeLast();
        }
        return started;
    }

    /** Returns the failover by which a topic was stopped; empty if the journal no longer has its decision. */
    Optional<Failover> failoverOf(DesiredTopic topic) {
        return failovers.stream()
                .filter(known -> Failover.follows(topic, known.decision()))
                .findFirst()
                .or(() -> decisions.of(topic).map(this::start));
    }

    private void advance(Scope scope) {
        List<Failover> advanced = new ArrayList<>();
        for (DesiredTopic topic : scope.topics().values()) {
            if (Failover.isWaiting(topic)
                    && advanced.stream().noneMatch(one -> Failover.follows(topic, one.decision()))) {
                advanced.add(failoverOf(topic).orElseThrow(() -> lostDecision(topic)));
                advanced.getLast().advance(scope);
            }
        }
    }

    static NoAnswerException lostDecision(DesiredTopic topic) {
        return new NoAnswerException("the journal has lost the plan for topic '" + topic.topic()
                + "', so its group offsets cannot be set; only --accept TORN_TRANSACTIONS can open it");
    }

    private void keepReady(Scope scope) {
        length = Duration.ofMillis(scope.settings().consistentWindowMs());
        if (recorder != null && recorder.isClosed()) {
            stopRecorder();
        }
        Recorder running = recorder != null ? recorder : startRecorder();
        pending = false;
        uses.linked(running.takeSets());
        news |= running.takeNews();
        long nowNanos = System.nanoTime();
        // A new coordinator's first search is outdated and also the slowest, so the pause after it could last minutes.
        boolean resumed = outdated && isRecording();
        if (resumed || nowNanos - searchNanos >= 0 || (news && nowNanos - restedNanos >= 0)) {
            news = false;
            search(scope, running);
        }
    }

    private Recorder startRecorder() {
        calls.state()
                .write(List.of(new StateRecord(
                        new RecordKey.SyncReport(
                                calls.mirror(), IN_USE, calls.state().nodeId()),
                        new RecordValue.SyncReport(List.of(), Map.of(), calls.nowMs()))));
        Optional<Outline> last = Optional.empty();
        try {
            last = decisions.lastRecording();
        } catch (NoAnswerException e) {
            LOG.warn(
                    "mirror {}: a new recording starts, because the last one cannot be read: {}",
                    calls.mirror(),
                    e.getMessage());
        }
        Recorder started = new Recorder(
                calls, decisions.clients().sources(), decisions.journal(), decisions.limits(), discoverSoon, last);
        recorder = started;
        restedNanos = System.nanoTime();
        searchNanos = restedNanos + (last.isPresent() ? 0 : SEARCH_RETRY.toNanos());
        if (closed) {
            close();
        }
        return started;
    }

    private void search(Scope scope, Recorder running) {
        long startNanos = System.nanoTime();
        long recordedMs = running.roundMs();
        outdated = !isRecording();
        Duration pause = Duration.ofMillis(
                Math.min(length.toMillis(), scope.settings().groups().intervalMs()));
        List<Skipped> findings = new ArrayList<>();
        try {
            Survey survey = decisions.survey(scope, scope.running(), topic -> true, tails);
            pointMs = survey.blocked().isEmpty() ? pointMs(survey, recordedMs) : 0;
            uses.linked(scope.sets(survey.contents().links()));
            Survey kept = withFallback(scope, survey);
            boolean currentAtEnd = isRecording()
                    && scope().filter(now -> scope.paused().containsAll(now.paused()))
                            .isPresent();
            Window.Moved moved = move(scope, kept, new Window.Recording(!outdated, currentAtEnd));
            RecoverySets sets =
                    decisions.preview(scope, survey, this::explainSet).sets();
            findings.addAll(RecoverySearch.report(calls.mirror(), sets, moved.warning()));
            if (sets.blocked().isEmpty()) {
                found.started(startNanos);
            }
            pause = moved.waiting() ? IDLE : pause;
        } catch (NoRecoveryPoint | NoAnswerException e) {
            findings.add(noPoint(explain(String.valueOf(e.getMessage()))));
        }
        long endNanos = System.nanoTime();
        restedNanos = endNanos + PAUSE_PER_SEARCH * (endNanos - startNanos);
        long dueNanos =
                startNanos + Math.min(pause.toNanos(), findings.isEmpty() ? Long.MAX_VALUE : SEARCH_RETRY.toNanos());
        searchNanos = dueNanos - restedNanos > 0 ? dueNanos : restedNanos;
        report(findings);
    }

    /** A failover drops a derived order that has no point, so the window must then keep the points of the transactions' sets too. */
    private Survey withFallback(Scope scope, Survey ordered) throws NoRecoveryPoint {
        Scope unordered = scope.withoutDerivedOrder().orElse(null);
        if (unordered == null || ordered.blocked().isEmpty()) {
            return ordered;
        }
        Survey fallback = decisions.survey(unordered, unordered.running(), topic -> true, tails);
        Map<String, Span> needed = new HashMap<>(fallback.needed());
        ordered.needed().forEach((topic, span) -> needed.merge(topic, span, Window::older));
        return new Survey(
                fallback.verdicts(),
                needed,
                fallback.ends(),
                fallback.limits(),
                fallback.preparing(),
                fallback.newest(),
                fallback.contents());
    }

    /** The rounds of an idle source are not written, but they confirm the last one. */
    private static long pointMs(Survey survey, long recordedMs) {
        long lastMs = survey.newest().map(outline -> outline.last().lastMs()).orElse(0L);
        return survey.points().stream()
                .map(Verdict.Point::plan)
                .mapToLong(plan -> plan.roundMs() == lastMs ? Math.max(lastMs, recordedMs) : plan.roundMs())
                .min()
                .orElse(0);
    }

    private Window.Moved move(Scope scope, Survey survey, Window.Recording recording) throws NoRecoveryPoint {
        try {
            return window.move(scope, survey, recording, calls.nowMs());
        } catch (NoAnswerException e) {
            throw new NoRecoveryPoint(
                    RecoveryCause.DESTINATION_NOT_READY, "compaction is held back: " + e.getMessage());
        }
    }

    /** Returns whether the source has just responded to the recorder. */
    boolean isRecording() {
        Recorder running = recorder;
        return running != null
                && running.problem().isEmpty()
                && calls.nowMs() - running.contactMs() < RECENT.toMillis();
    }

    /** Returns the reason for a rejection, with the recorder's problem, which is often the cause. */
    String explain(String reason) {
        return reason
                + Optional.ofNullable(recorder)
                        .flatMap(Recorder::problem)
                        .map(problem -> ". The journal does not advance: " + problem)
                        .orElse("");
    }

    /** As {@link #explain}, for a set of topics, whose reason already quotes the journal's {@code Refusal}. */
    String explainSet(String reason) {
        Recorder running = recorder;
        return running != null && running.isRefusing() ? reason : explain(reason);
    }

    private Map<RecordKey.SyncReport, RecordValue.SyncReport> reports(String subject) {
        return await(() -> calls.state().topic().read(view -> SyncReports.of(view, calls.mirror(), subject)));
    }

    /** @param reporting whether the report says why the journal does not start, and so stays */
    private void cleanUp(Scope scope, boolean reporting) {
        tails.start(Map.of());
        stopRecorder();
        List<RecordKey> obsolete = new ArrayList<>(reports(IN_USE).keySet());
        if (!obsolete.isEmpty()) {
            decisions.journal().delete();
            decisions.limits().remove(scope.topics().values());
            pointMs = 0;
        }
        if (!reporting) {
            obsolete.addAll(reports(RecoveryPoint.SUBJECT).keySet());
        }
        calls.state()
                .write(obsolete.stream().map(key -> new StateRecord(key, null)).toList());
    }

    private void stopRecorder() {
        Recorder running = recorder;
        if (running != null) {
            running.close();
            if (!running.join(SEARCH_RETRY)) {
                throw new NoAnswerException("the recording has not ended yet");
            }
            recorder = null;
        }
    }

    /** Deletes the journal of a mirror that was deleted before it was cleaned up. After {@link #close}, on any thread. */
    void discard() {
        try {
            stopRecorder();
            decisions.journal().delete();
        } catch (NoAnswerException e) {
            LOG.warn("mirror {} was deleted, but not its journal: {}", calls.mirror(), e.getMessage());
        }
    }

    /** Thread-safe; does not block. */
    @Override
    public void close() {
        closed = true;
        Optional.ofNullable(recorder).ifPresent(Recorder::close);
    }
}
