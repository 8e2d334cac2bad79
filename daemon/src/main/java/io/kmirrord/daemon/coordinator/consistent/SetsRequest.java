// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.consistent.plan.NoRecoveryPoint;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.codec.SetsOutcome;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.StateView.DesiredTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Serves one request for a failover that decides for each set of topics, or for its preview. Confined to the thread of the
 * {@link Supervisor}; blocks.
 */
final class SetsRequest {
    /** How long a leader election or an unreadable destination can keep a set undecided. */
    private static final long PATIENCE_MS = 15_000;

    /** A search blocks the thread, so the sets that have started get this time to open before the next one. */
    private static final long HEAD_START_MS = 5_000;

    private final MirrorCalls calls;
    private final Supervisor supervisor;
    private final RecordKey.Request key;
    private final ScopedFailover request;
    private final long patientUntilMs;
    private final List<Failover> started = new ArrayList<>();
    private RecoverySets closed = RecoverySets.NONE;
    private String unordered = "";
    private boolean planned;
    private long plannedMs;

    SetsRequest(MirrorCalls calls, Supervisor supervisor, RecordKey.Request key, ScopedFailover request) {
        this.calls = calls;
        this.supervisor = supervisor;
        this.key = key;
        this.request = request;
        patientUntilMs = request.preview() ? 0 : calls.nowMs() + PATIENCE_MS;
    }

    /** Takes a step; returns the time until the next one, or null once the request has its outcome. */
    @Nullable
    Duration run() {
        Optional<Scope> scope = supervisor.scope();
        if (scope.isEmpty()) {
            calls.answer(
                    key, new Outcome(false, "the mirror does not exist, or its settings are invalid", -1, 0, Map.of()));
            return null;
        }
        Optional<String> waiting = advance(scope.get());
        if (!planned && (waiting.isEmpty() || calls.nowMs() >= plannedMs + HEAD_START_MS)) {
            int before = started.size();
            plan(scope.get());
            plannedMs = calls.nowMs();
            if (started.size() > before) {
                // Planning takes time, in which a plain stop may have stopped the topics.
                waiting = advance(supervisor.scope().orElse(scope.get()));
            }
        }
        if ((planned && waiting.isEmpty()) || FailoverRequest.isLate(calls, request)) {
            List<RecoveryPoint> points = started.stream()
                    .map(failover -> failover.decision().point())
                    .toList();
            SetsOutcome outcome = new SetsOutcome(
                    closed,
                    points.isEmpty() ? null : RecoveryPoint.total(points),
                    Printable.line(unordered),
                    Printable.line(waiting.orElse("")));
            calls.answer(key, new Outcome(true, "decided for each set of topics", -1, 0, outcome.details()));
            return null;
        }
        return waiting.isPresent() ? Supervisor.BUSY : FailoverRequest.RETRY;
    }

    /** Advances the rewinds of the selected topics, including those of an earlier request. Returns what one of them waits for. */
    private Optional<String> advance(Scope scope) {
        List<String> reasons = new ArrayList<>();
        try {
            Predicate<String> wanted = FailoverRequest.wanted(request);
            for (DesiredTopic topic : scope.topics().values()) {
                if (Failover.isWaiting(topic)
                        && wanted.test(topic.topic())
                        && started.stream().noneMatch(failover -> Failover.follows(topic, failover.decision()))) {
                    started.add(supervisor.failoverOf(topic).orElseThrow(() -> Supervisor.lostDecision(topic)));
                }
            }
        } catch (NoAnswerException | NoRecoveryPoint e) {
            reasons.add(String.valueOf(e.getMessage()));
        }
        for (Failover failover : request.preview() ? List.<Failover>of() : List.copyOf(started)) {
            try {
                switch (failover.advance(scope, request::gapOf)) {
                    case Failover.Waiting(String reason) -> reasons.add(reason);
                    case Failover.Expired _ -> {
                        started.remove(failover);
                        planned = false;
                    }
                    case Failover.Done _, Failover.Abandoned _ -> {}
                }
            } catch (NoAnswerException e) {
                reasons.add(String.valueOf(e.getMessage()));
            }
        }
        return request.preview() ? Optional.empty() : reasons.stream().findFirst();
    }

    private void plan(Scope scope) {
        boolean undecided;
        try {
            Predicate<String> wanted = FailoverRequest.wanted(request)
                    .and(topic -> started.stream()
                            .noneMatch(failover -> failover.decision().topics().containsKey(topic)));
            SetsPlanner.Result result =
                    new SetsPlanner(calls, supervisor, key.requestId(), request, wanted).plan(scope);
            RecoverySets sets = RecoverySets.of(result.closed());
            closed = new RecoverySets(sets.sets(), sets.omitted(), sets.blocked(), result.confirmLoss());
            unordered = unordered.isEmpty() ? result.unordered() : unordered;
            undecided = result.undecided();
            if (result.decision().isPresent()) {
                started.add(start(result.decision().get()));
            }
        } catch (NoRecoveryPoint e) {
            block(scope, e.kind(), supervisor.explain(e.reason()));
            undecided = false;
        } catch (NoAnswerException e) {
            block(scope, RecoveryCause.DESTINATION_NOT_READY, String.valueOf(e.getMessage()));
            undecided = true;
        }
        planned = !undecided || calls.nowMs() >= patientUntilMs;
    }

    private Failover start(Decision decision) throws NoRecoveryPoint {
        if (request.preview()) {
            return supervisor.decisions.failover(decision);
        }
        FailoverRequest.requirePending(calls, key, request);
        return supervisor.start(supervisor.decisions.store(decision));
    }

    private void block(Scope scope, RecoveryCause cause, String reason) {
        List<String> running = scope.running().stream().map(DesiredTopic::topic).toList();
        closed = running.isEmpty()
                ? RecoverySets.NONE
                : SetsOutcome.blocked(running, cause, reason).closed();
    }
}
