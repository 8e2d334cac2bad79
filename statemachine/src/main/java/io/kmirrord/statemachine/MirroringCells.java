// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.EpochLimitException;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Handles events in MIRRORING, while the partition fetches and appends. */
record MirroringCells(PartitionState.Mirroring state, Now now) implements LedCells {
    @Override
    public Step resume(String reason) {
        return Entry.mirroring(state.core(), now, reason);
    }

    @Override
    public Step on(Event event) {
        return switch (event) {
            case Event.DesiredStateChanged it -> DesiredStates.take(state, it, this::act);
            case Event.EpochRaised _ -> Step.ignore(state, "raised in the background");
            case Event.EffectFailed it -> effectFailed(it);
            case Event.FetchProgressed it -> fetchProgressed(it);
            case Event.SourceEpochSeen it -> sourceEpochSeen(it);
            case Event.SourceDiverged it -> sourceDiverged(it);
            case Event.GapFound it -> gapFound(it);
            case Event.LogStartHeld it -> logStartHeld(it);
            default -> LedCells.super.on(event);
        };
    }

    private Step effectFailed(Event.EffectFailed event) {
        return event.failure().code() == FailureCode.LONG_PAUSE
                ? LongPause.found(state, event.failure(), now)
                : Entry.failed(state, event.failure(), now);
    }

    private Step fetchProgressed(Event.FetchProgressed event) {
        Core core = state.core();
        Memory memory = core.memory().withFailures(0);
        if (memory.continuity().proof() != null) {
            // With a proof, the fetcher starts only from an equal batch or an empty log.
            PartitionState.Mirroring refuted =
                    state.with(core.withContinuity(memory.continuity().withoutProof()));
            return new MirroringCells(refuted, now).fetchProgressed(event).after(List.of(Entry.persist(refuted, now)));
        }
        TrailingGap known = memory.gaps().trailing();
        // A recorded gap stays valid until the log end moves, also while a restarted replication confirms it again.
        TrailingGap gap = event.gap() == null && known != null && known.from() == event.leo() ? known : event.gap();
        if (!Objects.equals(gap, known)) {
            PartitionState.Mirroring noted = state.with(core.withMemory(memory.withTrailingGap(gap)));
            return new MirroringCells(noted, now).fetchProgressed(event).after(List.of(Entry.persist(noted, now)));
        }
        // After a failback, the source restores its compaction configs once it reads this.
        boolean first = core.settings().compacted()
                && memory.contactMs() < core.generation()
                && core.generation() <= now.epochMs();
        if (!event.level() || !(first || core.settings().contactIsDue(memory, now.epochMs()))) {
            return Step.move(state.with(core.withMemory(memory)), "progress: failures are forgotten");
        }
        PartitionState.Mirroring next =
                state.with(core.withMemory(memory.withContactMs(now.epochMs()).withMayStartOver(false)));
        String reason = "the copy holds all that the source has";
        return core.settings().compacted() || memory.mayStartOver()
                ? Step.move(next, reason, Entry.persist(next, now))
                : Step.move(next, reason);
    }

    private Step sourceEpochSeen(Event.SourceEpochSeen event) {
        int sourceLeaderEpoch = event.sourceLeaderEpoch();
        Core core = state.core();
        if (EpochBlocks.mustRaise(core.leaderEpoch(), sourceLeaderEpoch)) {
            return Entry.epochFencing(core, sourceLeaderEpoch, now, "SLE " + sourceLeaderEpoch + " reached the DLE");
        }
        Memory memory = core.memory().withSourceEpoch(sourceLeaderEpoch, core.leaderEpoch());
        PartitionState.Mirroring next = state.with(core.withMemory(memory));
        List<Effect> effects = new ArrayList<>();
        if (EpochBlocks.shouldRaise(core.leaderEpoch(), sourceLeaderEpoch)) {
            try {
                int target = EpochBlocks.nextRaise(core.leaderEpoch(), sourceLeaderEpoch);
                effects.add(new Effect.RaiseEpoch(core.effectId(), target));
            } catch (EpochLimitException e) {
                return Entry.failed(next, Entry.epochLimit(e), now);
            }
        }
        if (!memory.equals(core.memory())) {
            effects.add(Entry.persist(next, now));
        }
        return effects.isEmpty()
                ? Step.ignore(state, "the DLE is high enough")
                : new Step(next, effects, Step.Outcome.MOVE, "the SLE is " + sourceLeaderEpoch);
    }

    private Step sourceDiverged(Event.SourceDiverged event) {
        Core core = state.core();
        String reason = event.divergence() + ": " + event.detail();
        if (event.divergence() == Divergence.BELOW_START) {
            // No record is truncated, so this needs no consent.
            Memory lowered = core.memory().withAnchor(core.memory().anchor().loweredTo(event.offset()));
            return Entry.preparingAgain(core.withMemory(lowered), now, reason);
        }
        Continuity known = core.memory().continuity();
        if (event.divergence() != Divergence.UNCOMPARED) {
            Continuity.Proof found = new Continuity.Proof(event.offset(), event.lastEpoch(), core.leaderEpoch());
            FailureCode code = event.divergence() == Divergence.SHORTER
                    ? FailureCode.SOURCE_LOST_DATA
                    : FailureCode.SOURCE_DIVERGED;
            return diverged(core.withContinuity(known.diverged(found)), new Failure(code, reason));
        }
        if (known.proof() != null) {
            return diverged(
                    core,
                    new Failure(
                            FailureCode.SOURCE_DIVERGED,
                            "the logs were found to differ earlier, and " + event.detail()));
        }
        // Recorded before the next append, after which the last batch would be equal.
        return Entry.mirroring(core.withContinuity(known.excused(event.offset(), now.epochMs())), now, reason);
    }

    private Step diverged(Core core, Failure failure) {
        return core.settings().supportUncleanElection()
                ? Entry.uleRecovery(core, now, failure.detail())
                : Entry.failed(state.with(core), failure, now);
    }

    /** Nothing is appended after a gap: PREPARING restarts the log at the source's log start offset. */
    private Step gapFound(Event.GapFound event) {
        Core core = state.core();
        if (core.forbidsGap(event.leo(), event.sourceLogStart())) {
            return Entry.failed(state, Entry.gap(event.leo(), event.sourceLogStart()), now);
        }
        return Entry.preparingAgain(
                core, now, "the source begins at " + event.sourceLogStart() + ", above " + event.leo());
    }

    private Step logStartHeld(Event.LogStartHeld event) {
        Core core = state.core();
        String reason = event.sinceMs() == 0
                ? "the log start follows the source's"
                : "the source keeps much less than this copy: the log start is held back";
        return Entry.mirroring(
                core.withMemory(core.memory().withHeld(event.sinceMs(), event.sourceStart())), now, reason);
    }

    private Step act(PartitionState.Led taken) {
        return taken.core().mustPause()
                ? Entry.pausing(taken.core(), now, "desired state PAUSED")
                : DesiredStates.stopOrGoOn(taken, now);
    }
}
