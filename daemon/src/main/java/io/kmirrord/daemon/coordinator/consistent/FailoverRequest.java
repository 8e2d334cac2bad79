// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.consistent.plan.NoRecoveryPoint;
import io.kmirrord.daemon.coordinator.consistent.plan.Verdict;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.DaemonRequest.ConsistentFailover;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.Rejection;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Serves one request for a failover of all sets or none, or for its preview. Confined to the thread of the {@link Supervisor}; blocks. */
final class FailoverRequest {
    /** Time reserved for writing the outcome before the request expires. */
    private static final long MARGIN_MS = 1_000;

    /** How long an unreadable destination is retried before the request is rejected. */
    private static final long PATIENCE_MS = 20_000;

    static final Duration RETRY = Duration.ofMillis(500);

    private final MirrorCalls calls;
    private final Supervisor supervisor;
    private final RecordKey.Request key;
    private final ScopedFailover request;
    private final long patientUntilMs;
    private @Nullable Failover failover;

    /** Whether logs may have changed, after which no outcome may say otherwise. */
    private boolean started;

    FailoverRequest(MirrorCalls calls, Supervisor supervisor, RecordKey.Request key, ScopedFailover request) {
        this.calls = calls;
        this.supervisor = supervisor;
        this.key = key;
        this.request = request;
        patientUntilMs = calls.nowMs() + PATIENCE_MS;
    }

    /** Takes a step; returns the time until the next one, or null once the request has its outcome. */
    @Nullable
    Duration run() {
        // Without the state topic it is not known whether an earlier request has started the failover, so this is not
        // caught.
        Optional<Scope> scope = supervisor.scope();
        String waitsFor;
        Duration pause = Supervisor.BUSY;
        try {
            Optional<String> waiting = step(scope.orElseThrow(() -> new NoRecoveryPoint(
                    RecoveryCause.BAD_SETTINGS, "the mirror does not exist, or its settings are invalid")));
            if (waiting.isEmpty()) {
                return null;
            }
            waitsFor = waiting.get();
        } catch (NoRecoveryPoint e) {
            return giveUp(e.kind(), supervisor.explain(e.reason()));
        } catch (NoAnswerException e) {
            waitsFor = String.valueOf(e.getMessage());
            pause = RETRY;
        }
        if (isLate(calls, request) || (!started && calls.nowMs() >= patientUntilMs)) {
            return giveUp(RecoveryCause.DESTINATION_NOT_READY, waitsFor);
        }
        return pause;
    }

    private @Nullable Duration giveUp(RecoveryCause cause, String reason) {
        if (started) {
            return reject(ConsistentFailover.UNFINISHED, reason);
        }
        calls.answer(
                key,
                new Outcome(
                        false, Printable.line(reason), -1, 0, cause.rejection().details()));
        return null;
    }

    static boolean isLate(MirrorCalls calls, ScopedFailover request) {
        return calls.nowMs() >= request.expiresMs() - MARGIN_MS;
    }

    /** Checks that the command still waits, before a decision is stored. */
    static void requirePending(MirrorCalls calls, RecordKey.Request key, ScopedFailover request)
            throws NoRecoveryPoint {
        if (isLate(calls, request)
                || calls.state().readOwn(view -> view.get(key)).isEmpty()) {
            throw new NoRecoveryPoint(
                    RecoveryCause.TIMED_OUT, "the request expired or was withdrawn during the planning");
        }
    }

    /** Returns the condition that the failover waits for; empty once the request has its outcome. */
    private Optional<String> step(Scope scope) throws NoRecoveryPoint {
        Failover present = failover != null ? failover : begin(scope).orElse(null);
        if (present == null) {
            return Optional.empty();
        }
        // Planning takes time, in which a plain failover may have stopped the topics.
        Scope current = failover == null ? supervisor.scope().orElse(scope) : scope;
        failover = present;
        switch (present.advance(current, request::gapOf)) {
            case Failover.Waiting(String reason) -> {
                return Optional.of(reason);
            }
            case Failover.Expired _ -> {
                failover = null;
                return Optional.of("the plan expired before it could be started");
            }
            case Failover.Abandoned abandoned ->
                reject(
                        ConsistentFailover.ABANDONED,
                        "after a plain stop, these topics opened without the guarantee: "
                                + NameList.of(abandoned.topics()).stored());
            case Failover.Done _ -> done(present.decision().point().details());
        }
        return Optional.empty();
    }

    /** Returns the failover to carry out; empty if the request has its outcome without one. */
    private Optional<Failover> begin(Scope scope) throws NoRecoveryPoint {
        Predicate<String> wanted = wanted(request);
        List<DesiredTopic> selected = scope.topics().values().stream()
                .filter(topic -> wanted.test(topic.topic()))
                .toList();
        Optional<DesiredTopic> waiting =
                selected.stream().filter(Failover::isWaiting).findFirst();
        List<DesiredTopic> running = selected.stream()
                .filter(topic -> topic.state() != Desired.STOPPED)
                .toList();
        if (waiting.isPresent()) {
            started = true;
            Failover unfinished =
                    supervisor.failoverOf(waiting.get()).orElseThrow(() -> Supervisor.lostDecision(waiting.get()));
            return request.preview() ? done(unfinished.decision().point().details()) : Optional.of(unfinished);
        }
        if (running.isEmpty()) {
            return finished(scope, selected);
        }
        if (scope.topics().values().stream().anyMatch(Failover::isWaiting)) {
            throw new NoRecoveryPoint(
                    RecoveryCause.IN_PROGRESS, "a consistent failover of other topics is in progress");
        }
        Survey survey = supervisor.decisions.survey(scope, running, wanted);
        awaitDestination(survey);
        Decisions.Preview preview = supervisor.decisions.preview(scope, survey, supervisor::explainSet);
        RecoverySets sets = withFigure(preview.sets(), survey);
        Map<String, String> details = new HashMap<>(sets.details());
        Decision decision = preview.decision().orElse(null);
        if (decision == null || (!request.preview() && sets.confirmLoss() > request.confirmedOffsets())) {
            Rejection rejection = new Rejection(ConsistentFailover.NO_RECOVERY_POINT, details);
            calls.answer(key, new Outcome(false, Printable.line(sets.refusal()), -1, 0, rejection.details()));
            return Optional.empty();
        }
        if (request.preview()) {
            details.putAll(decision.point().details());
            return done(details);
        }
        requirePending(calls, key, request);
        // This form of the command opens no topic outside its decision.
        Decision stored = supervisor.decisions.store(supervisor.decisions.forGroups(decision, survey, _ -> false));
        started = true;
        return Optional.of(supervisor.start(stored));
    }

    /** Keeps the loss figure that the operator has confirmed while it is valid, and otherwise records the new one. */
    private RecoverySets withFigure(RecoverySets sets, Survey survey) {
        long confirmed = request.confirmedOffsets();
        Map<TopicPartition, Offers.Range> plan = survey.truncations();
        if (sets.confirmLoss() > confirmed && supervisor.offers.covers(confirmed, plan, System.nanoTime())) {
            return new RecoverySets(sets.sets(), sets.omitted(), sets.blocked(), confirmed);
        }
        supervisor.offers.add(sets.confirmLoss(), plan, System.nanoTime());
        return sets;
    }

    /** Repeats the search while a leader election, or a topic that is starting, may change its result. */
    private void awaitDestination(Survey survey) {
        if (!request.preview() && !survey.preparing().isEmpty() && supervisor.isRecording()) {
            throw new NoAnswerException("these topics have not started to replicate yet: "
                    + NameList.of(survey.preparing()).stored());
        }
        // Stops waiting in time to respond with the sets.
        if (calls.nowMs() + PATIENCE_MS / 4 < Math.min(patientUntilMs, request.expiresMs() - MARGIN_MS)) {
            survey.blocked().stream()
                    .filter(Verdict.Blocked::undecided)
                    .findFirst()
                    .ifPresent(blocked -> {
                        throw new NoAnswerException(blocked.reason());
                    });
        }
    }

    static Predicate<String> wanted(ScopedFailover request) throws NoRecoveryPoint {
        try {
            TopicPatterns patterns = TopicPatterns.parse(request.topics());
            TopicPatterns excludes = TopicPatterns.parse(request.excludes());
            return topic -> (patterns.isEmpty() || patterns.matches(topic)) && !excludes.matches(topic);
        } catch (IllegalArgumentException e) {
            throw new NoRecoveryPoint(RecoveryCause.BAD_SETTINGS, String.valueOf(e.getMessage()));
        }
    }

    /** Responds for topics that are all stopped. */
    private Optional<Failover> finished(Scope scope, List<DesiredTopic> stopped) throws NoRecoveryPoint {
        Optional<DesiredTopic> rewound = stopped.stream()
                .filter(topic -> topic.desired().rewind() != null)
                .findFirst();
        if (rewound.isEmpty() && (started || wereRewound(scope, stopped))) {
            reject(ConsistentFailover.ABANDONED, "a plain stop has opened the topics");
            return Optional.empty();
        }
        if (rewound.isEmpty()) {
            throw new NoRecoveryPoint(
                    RecoveryCause.NO_RUNNING_TOPIC,
                    stopped.isEmpty() ? "the mirror has no such topic" : "the topics are already stopped");
        }
        started = true;
        Optional<Failover> known = supervisor.failoverOf(rewound.get());
        return known.isPresent() && !request.preview()
                ? known
                : done(known.map(one -> one.decision().point().details()).orElse(Map.of()));
    }

    private static boolean wereRewound(Scope scope, List<DesiredTopic> topics) {
        Set<String> names = topics.stream().map(DesiredTopic::topic).collect(Collectors.toSet());
        return scope.states().entrySet().stream()
                .anyMatch(state -> names.contains(state.getKey().topic())
                        && state.getValue().memory().cuts().rewind() != null);
    }

    private Optional<Failover> done(Map<String, String> details) {
        calls.answer(key, new Outcome(true, "consistent recovery point", -1, 0, details));
        return Optional.empty();
    }

    private @Nullable Duration reject(String code, String reason) {
        calls.answer(key, new Outcome(false, Printable.line(reason), -1, 0, new Rejection(code).details()));
        return null;
    }
}
