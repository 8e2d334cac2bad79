// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.Alignment.Base;
import io.kmirrord.statemachine.PartitionState.Led;
import io.kmirrord.statemachine.PartitionState.Preparing;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.EpochLimitException;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.PlannedCut;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Handles events in PREPARING: runs its seven jobs in order. */
record PreparingCells(Preparing state, Now now) implements AligningCells {
    @Override
    public Step resume(String reason) {
        return Entry.preparing(state.core(), now, reason);
    }

    @Override
    public Step on(Event event) {
        return switch (event) {
            case Event.LeadershipGained it -> leadershipGained(it);
            case Event.PositionRead it -> positionRead(it);
            case Event.FencePut it -> fencePut(it);
            case Event.LogDescribed it -> logDescribed(it);
            case Event.EpochRaised it -> epochRaised(it);
            case Event.EffectFailed it -> effectFailed(it);
            default -> AligningCells.super.on(event);
        };
    }

    /**
     * The leadership that a raise creates does not record PREPARING again. A successor would start from the stored state in the same
     * way, and the state is persisted before the log changes.
     */
    private Step leadershipGained(Event.LeadershipGained event) {
        Step step = Leadership.gained(state, event, now);
        return state.job() instanceof PreparingJob.RaisingEpoch
                        && step.outcome() == Step.Outcome.MOVE
                        && step.next() instanceof Preparing next
                        && next.core().generation() == state.core().generation()
                ? Step.move(
                        next,
                        step.reason(),
                        new Effect.ReadSourcePosition(next.core().effectId()))
                : step;
    }

    private Step positionRead(Event.PositionRead event) {
        if (!(state.job() instanceof PreparingJob.CheckingSource)) {
            return Step.reject(state, event);
        }
        @Nullable Failure refused = refusal(event);
        if (refused != null) {
            return Entry.failed(state, refused, now);
        }
        Core core = state.core();
        Memory memory = event.position() instanceof SourcePosition.Known known
                ? core.memory()
                        .withChosenStart(Math.max(core.memory().chosenStart(), known.chosenStart()))
                        .withOffsetGaps(known.offsetGaps())
                : core.memory();
        Base base = new Base(
                event.position(),
                event.sourceLeaderEpoch(),
                firstWanted(event),
                event.sourceLogEnd(),
                false,
                memory.beginsAnew());
        Core next = core.withMemory(memory.withContact(event.sourceClusterId(), lastContactMs(event)))
                .next();
        // A partition that restarts from scratch within its generation is already fenced; a phase never moves
        // backwards.
        FencePhase phase = memory.touch() == Touch.MIRRORED ? FencePhase.MIRRORING : FencePhase.PREPARING;
        return Step.move(
                new Preparing(next, new PreparingJob.Fencing(base)),
                "source " + event.sourceClusterId() + ", SLE " + event.sourceLeaderEpoch(),
                new Effect.PutFence(next.effectId(), phase, false));
    }

    /**
     * Returns where replication from scratch starts: at the source's log start offset, or at the operator's start offset if that is higher.
     */
    private long firstWanted(Event.PositionRead event) {
        Core core = state.core();
        long chosen = core.memory().anchor().wanted(core.chosenStart());
        return Math.max(event.sourceLogStart(), Math.min(chosen, event.sourceLogEnd()));
    }

    private @Nullable Failure refusal(Event.PositionRead event) {
        String expected = state.core().memory().sourceClusterId();
        if (expected != null && !expected.equals(event.sourceClusterId())) {
            return new Failure(
                    FailureCode.SOURCE_OTHER_CLUSTER,
                    "the source reports cluster id " + event.sourceClusterId() + "; expected: " + expected);
        }
        if (event.position() instanceof SourcePosition.Unreadable unreadable) {
            return new Failure(FailureCode.POSITION_UNREADABLE, unreadable.detail());
        }
        if (event.position() instanceof SourcePosition.Loop loop) {
            return new Failure(FailureCode.MIRROR_LOOP, "mirrors " + loop.mirrors());
        }
        return event.position() instanceof SourcePosition.ReverseNotStopped reverse
                ? new Failure(
                        FailureCode.REVERSE_NOT_STOPPED,
                        "mirror " + reverse.mirror() + " on the source is " + reverse.state())
                : null;
    }

    /** Returns when the log was last known to match the source, 0 if unknown. */
    private long lastContactMs(Event.PositionRead event) {
        Memory memory = state.core().memory();
        if (memory.touch() == Touch.MIRRORED) {
            return memory.contactMs();
        }
        // The source keeps the position of an earlier failback, which a drill since then has passed.
        long ofSource = event.position() instanceof SourcePosition.Known known ? Math.max(known.contactMs(), 0) : 0;
        Position own = memory.lastStop();
        return own != null && own.sourceClusterId().equals(event.sourceClusterId())
                ? Math.max(own.contactMs(), ofSource)
                : ofSource;
    }

    private Step fencePut(Event.FencePut event) {
        if (!(state.job() instanceof PreparingJob.Fencing fencing)) {
            return Step.reject(state, event);
        }
        Core core = state.core();
        boolean first = core.memory().openEpoch() < 0;
        Core next = (first ? core.withMemory(core.memory().withOpenEpoch(core.leaderEpoch())) : core).next();
        return Step.move(
                in(next, new Alignment.Describing(fencing.base())),
                "fence in force",
                new Effect.DescribeLog(next.effectId()));
    }

    private Step logDescribed(Event.LogDescribed event) {
        return align(
                event,
                aligner -> mustChangeFetchers(aligner, event.log())
                        ? changeFetchers(aligner.at().base())
                        : aligner.logDescribed(event));
    }

    /**
     * Followers move a fenced partition to the mirror's replica fetchers only in a new leader epoch (decision 0020). That of job 7 is
     * early enough if nothing is truncated, as in a switchover.
     */
    private boolean mustChangeFetchers(Aligner aligner, LocalLog log) {
        Memory memory = state.core().memory();
        int dle = state.core().leaderEpoch();
        // A topic that was created with its fence has an epoch entry too, so only offsets show that a log is older.
        boolean sharesFetchers = log.leo() > 0
                && log.replicas().size() > 1
                && memory.touch() == Touch.UNTOUCHED
                && dle == memory.openEpoch();
        boolean raisesLater = EpochBlocks.mustRaise(dle, aligner.at().base().sourceLeaderEpoch());
        return aligner.at() instanceof Alignment.Describing
                && sharesFetchers
                && dle < EpochBlocks.MAX_MIRRORED
                && (aligner.expectsTruncation(log) || !raisesLater);
    }

    /** Records the epoch of the fence first, so that a successor does not raise it again. */
    private Step changeFetchers(Base base) {
        Core core = state.core().next();
        Preparing next = new Preparing(core, new PreparingJob.RaisingEpoch(base.sourceLeaderEpoch()));
        return Step.move(
                next,
                "the followers change to the mirror's replica fetchers",
                Entry.persist(next, now),
                new Effect.RaiseEpoch(core.effectId(), core.leaderEpoch() + 1));
    }

    private Step epochRaised(Event.EpochRaised event) {
        return state.job() instanceof PreparingJob.RaisingEpoch
                ? Step.ignore(state, "the leadership that the raise makes ends this job")
                : Step.reject(state, event);
    }

    private Step effectFailed(Event.EffectFailed event) {
        return state.job() instanceof PreparingJob.Aligning
                ? align(event, aligner -> aligner.failed(event.failure()))
                : Entry.failed(state, event.failure(), now);
    }

    @Override
    public Step align(Event event, Function<Aligner, Step> job) {
        return state.job() instanceof PreparingJob.Aligning aligning
                ? job.apply(new Aligner(this, state, aligning.alignment(), now))
                : Step.reject(state, event);
    }

    @Override
    public Led in(Core core, Alignment alignment) {
        return new Preparing(core, new PreparingJob.Aligning(alignment));
    }

    @Override
    public Step aligned(Core core, Base base) {
        int sle = base.sourceLeaderEpoch();
        Memory memory = core.memory().withSourceEpoch(sle, core.leaderEpoch());
        PlannedCut cut = memory.plannedCut();
        boolean begins = memory.contactMs() == 0 || memory.beginsAnew() || (cut != null && cut.restart());
        boolean consented =
                !begins && memory.touch() != Touch.MIRRORED && core.desired().overwriteLocal();
        Core seen =
                core.withMemory((begins ? memory.withContactMs(-now.epochMs()) : memory).withMayStartOver(consented));
        if (!EpochBlocks.mustRaise(core.leaderEpoch(), sle)) {
            return Entry.mirroring(seen, now, "the log is a prefix of the source's");
        }
        try {
            Core next = seen.next();
            int target = EpochBlocks.nextRaise(core.leaderEpoch(), sle);
            return Step.move(
                    new Preparing(next, new PreparingJob.RaisingEpoch(sle)),
                    "DLE " + core.leaderEpoch() + " is not above SLE " + sle,
                    new Effect.RaiseEpoch(next.effectId(), target));
        } catch (EpochLimitException e) {
            return Entry.failed(state, Entry.epochLimit(e), now);
        }
    }
}
