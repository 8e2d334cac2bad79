// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.PartitionState.Stopping;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.function.Function;

/** Chooses the next step of STOPPING. */
final class StoppingSteps {

    private StoppingSteps() {}

    private static Step go(
            Stopping from, StoppingStep step, Now now, String reason, Function<EffectId, Effect> effect) {
        Stopping next = new Stopping(from.core().next(), step, from.position(), from.stopEpoch(), from.mark());
        return Step.move(
                next, reason, Entry.persist(next, now), effect.apply(next.core().effectId()));
    }

    /**
     * Moves to a step that has nothing new to record. A stop always resumes at its first step, and each record delays it by a
     * transaction.
     */
    static Step next(Stopping from, StoppingStep step, String reason, Function<EffectId, Effect> effect) {
        Stopping next = new Stopping(from.core().next(), step, from.position(), from.stopEpoch(), from.mark());
        return Step.move(next, reason, effect.apply(next.core().effectId()));
    }

    /** Takes LME and LMO from the end of the mirrored data, unless they are recorded, and continues. */
    static Step reached(Stopping state, Event.HighWatermarkReached event, Now now) {
        Memory memory = state.core().memory();
        Cuts cuts = memory.touch() != Touch.MIRRORED && state.position() == null
                ? memory.cuts().stoppedAt(event.leo())
                : memory.cuts().endingAt(event.leo());
        Stopping at = state.with(state.core().withMemory(memory.withCuts(cuts)));
        Position recorded = state.position();
        Position position = recorded != null ? recorded : StopPositions.of(at, event);
        // The first step of this leadership has recorded everything else; only a rewind changes the memory after that.
        boolean known = recorded != null
                && at.core().target() == null
                && at.core().memory().equals(memory);
        return afterPosition(
                new Stopping(at.core(), at.step(), position, at.stopEpoch(), at.mark()), position, known, now);
    }

    /** Runs the remainder of steps 3 to 7. {@code recorded} is whether the state topic has the position. */
    private static Step afterPosition(Stopping state, Position position, boolean recorded, Now now) {
        int stopEpoch = state.stopEpoch();
        if (stopEpoch < 0) {
            return Entry.stopped(state, position, now, "a later generation has begun");
        }
        if (position.lme() >= stopEpoch) {
            String detail = "stop epoch " + stopEpoch + " is not above LME " + position.lme();
            return Entry.failed(state, new Failure(FailureCode.EPOCH_LIMIT, detail), now);
        }
        int dle = state.core().leaderEpoch();
        if (dle < stopEpoch) {
            Stopping raising =
                    new Stopping(state.core().next(), StoppingStep.RAISING_EPOCH, position, stopEpoch, state.mark());
            return Step.move(
                    raising,
                    "LME " + position.lme() + ", LMO " + position.lmo(),
                    Entry.announceIfPlain(raising, now),
                    new Effect.RaiseEpoch(raising.core().effectId(), EpochBlocks.towards(dle, stopEpoch)));
        }
        boolean ownTransactions = state.core().memory().touch() == Touch.UNTOUCHED;
        Rewind.Target target = state.core().target();
        List<Long> commits = target == null ? List.of() : target.commits();
        // A rewind can wait for a long time, in which a replica without the markers may have become the leader.
        // Each leader decides on an omitted mark again, and checks the gap, which an older daemon does not leave.
        boolean marked = state.mark() >= Math.max(0, position.lmo())
                && target == null
                && state.core().offsetGap() <= 0
                && state.core().memory().cuts().rewind() == null;
        if (ownTransactions || marked) {
            return opening(state, state.mark(), now);
        }
        String reason = "DLE " + dle + " is in block E";
        Function<EffectId, Effect> abort = id -> new Effect.AbortOpen(id, commits);
        return recorded
                ? next(state, StoppingStep.ABORTING, reason, abort)
                : go(state, StoppingStep.ABORTING, now, reason, abort);
    }

    static Step marking(Stopping state) {
        Position position = state.position();
        long lmo =
                position != null && state.core().memory().touch() == Touch.MIRRORED ? Math.max(0, position.lmo()) : 0;
        return next(
                state,
                StoppingStep.MARKING,
                "no transaction is open",
                id -> new Effect.PutMark(id, lmo, state.core().offsetGap()));
    }

    /** Ends the stop of an open partition. A record without a mark's offset claims a mark at LMO, so that is checked first. */
    static Step opened(Stopping state, Position position, Now now, String reason) {
        return state.mark() < 0 && position.lmo() > 0
                ? next(state, StoppingStep.FINDING_MARK, reason, id -> new Effect.FindMark(id, position.lmo()))
                : Entry.stopped(state, position, now, reason);
    }

    static Step opening(Stopping state, long mark, Now now) {
        Stopping marked = state.withMark(mark);
        if (!state.core().mayOpen()) {
            Stopping waiting = new Stopping(
                    state.core().next(), StoppingStep.AWAITING_OPEN, state.position(), state.stopEpoch(), mark);
            return Step.move(waiting, "rewound; waits for permission to open", Entry.persist(waiting, now));
        }
        return go(
                marked,
                StoppingStep.OPENING,
                now,
                mark < 0 ? "nothing to mark" : "opens at " + (mark + 1),
                id -> new Effect.OpenPartition(id, state.stopEpoch()));
    }

    /** Ends this generation without opening, because the fence is of a later one. Open transactions are left to the next generation. */
    static Step overtaken(Stopping state, Now now) {
        Position position = state.position();
        if (position != null) {
            Position unclean = new Position(
                    position.sourceClusterId(),
                    position.lme(),
                    position.lmo(),
                    -1,
                    position.contactMs(),
                    position.lastBatch());
            return Entry.stopped(state, unclean, now, "a later generation has begun");
        }
        Core core = state.core().next();
        return Step.move(
                new Stopping(core, StoppingStep.AWAITING_HIGH_WATERMARK, null, -1, -1),
                "a later generation has begun: only the position is recorded",
                new Effect.AwaitHighWatermark(core.effectId()));
    }
}
