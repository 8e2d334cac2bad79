// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.datapath.replication.CopyState.Beginning;
import io.kmirrord.daemon.datapath.replication.CopyState.Copying;
import io.kmirrord.daemon.datapath.replication.CopyState.Ended;
import io.kmirrord.daemon.datapath.replication.CopyState.Head;
import io.kmirrord.daemon.datapath.replication.CopyState.Stage;
import io.kmirrord.daemon.datapath.replication.CopyState.Waiting;
import io.kmirrord.daemon.source.SourceLeader;
import io.kmirrord.statemachine.decision.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The replication state machine of one partition, which runs while the partition is MIRRORING. Pure and immutable.
 *
 * <p>Transitions:
 * <pre>
 *  WAITING ----- source leader known, DLE above SLE -----------------> BEGINNING
 *  BEGINNING --- begun, tail matches the source ---------------------> COPYING
 *  COPYING ----- connection to the source interrupted ---------------> BEGINNING
 *  BEGINNING --- the source responds after such an interruption -----> BEGINNING
 *  any --------- diverged, gap, non-retriable error, blocker --------> ENDED, reported
 *  any --------- retriable error, SLE at the DLE, no leader ---------> WAITING
 * </pre>
 *
 * <p>An effect carries the number of its attempt, and the outcome of an earlier attempt is ignored. An append comes before the fetch of the
 * batches that follow it.
 */
public final class CopyMachine {
    private final Recovery recovery;
    private final BeginRules beginning;
    private final CopyRules copying;

    public CopyMachine(Limits limits) {
        recovery = new Recovery(limits);
        beginning = new BeginRules(recovery);
        copying = new CopyRules(limits, recovery);
    }

    /**
     * Returns the step that results from an event.
     *
     * @param random for the jitter of back-offs
     */
    public CopyStep step(CopyState state, CopyEvent event, RandomGenerator random) {
        if (state instanceof Ended) {
            return CopyStep.stay(state);
        }
        return switch (event) {
            case CopyEvent.SourceChanged(SourceStatus status) -> sourceChanged(state, status);
            case CopyEvent.SourceInterrupted(String reason) -> interrupted(state, reason);
            case CopyEvent.Outcome late when late.attempt() != state.head().attempt() -> CopyStep.stay(state);
            case CopyEvent.Outcome outcome -> outcome(state, outcome, random);
        };
    }

    private CopyStep interrupted(CopyState state, String reason) {
        return switch (state) {
            case Waiting _, Ended _ -> CopyStep.stay(state);
            case Beginning it -> BeginRules.interrupted(it);
            case Copying _ -> recovery.beginAgain(state.head(), reason);
        };
    }

    private CopyStep outcome(CopyState state, CopyEvent.Outcome outcome, RandomGenerator random) {
        return switch (state) {
            case Waiting _ when outcome instanceof CopyEvent.TimerFired -> from(state.head(), "back-off is over");
            case Waiting _, Ended _ -> CopyStep.stay(state);
            case Beginning it -> beginning.step(it, outcome, random);
            case Copying it -> copying.step(it, outcome, random);
        };
    }

    private CopyStep sourceChanged(CopyState state, SourceStatus now) {
        SourceStatus before = state.head().status();
        if (now.equals(before)) {
            return CopyStep.stay(state);
        }
        CopyStep step = from(state.head().with(now), change(now));
        List<CopyEffect> effects = new ArrayList<>();
        if (!(state instanceof Waiting)) {
            effects.add(new CopyEffect.StopFetch());
        }
        SourceLeader source = now.source();
        if (source != null && now.blocker() == null) {
            effects.add(new CopyEffect.Report(new CopyReport.EpochSeen(source.epoch())));
        }
        effects.addAll(step.effects());
        return new CopyStep(step.next(), effects, step.reason());
    }

    /** Returns the phase that follows from the source's status alone, with no request in flight. */
    private CopyStep from(Head given, String why) {
        Head head = given.next();
        Failure blocker = head.status().blocker();
        if (blocker != null) {
            return recovery.end(head, new CopyReport.Failed(blocker), blocker.detail());
        }
        SourceLeader source = head.status().source();
        if (source == null) {
            return CopyStep.move(new Waiting(head), "no leader known at the source: " + why);
        }
        if (head.leaderEpoch() <= source.epoch()) {
            return CopyStep.move(
                    new Waiting(head),
                    "leader epoch " + head.leaderEpoch() + " is not above " + source.epoch() + " of the source");
        }
        return CopyStep.move(
                new Beginning(head, Stage.BEGIN, LogEnd.UNREAD),
                why,
                new CopyEffect.Begin(head.attempt(), head.leaderEpoch(), head.highestSourceEpoch()));
    }

    private static String change(SourceStatus now) {
        SourceLeader source = now.source();
        return source == null
                ? "the source has no leader"
                : "source broker " + source.brokerId() + " leads at epoch " + source.epoch();
    }
}
