// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.PartitionState.Stopping;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.PlannedCut;

/**
 * The steps of STOPPING that make the mirrored data end at the target of a {@link Rewind}. Every leader compares its own log with
 * the target, also after LMO is recorded: a replica that missed the truncation can become the leader.
 */
record Rewinder(Stopping state, Rewind.Target target, Now now) {
    /** Continues the stop if the mirrored data ends at the target, and otherwise examines the log. */
    Step highWatermarkReached(Event.HighWatermarkReached event) {
        Position recorded = state.position();
        if (memory().touch() != Touch.MIRRORED) {
            // The log may hold records of this cluster's clients, which only a start may truncate.
            return recorded != null || event.leo() == target.end()
                    ? StoppingSteps.reached(state, event, now)
                    : rejected("replication had not started, and the log ends at offset " + event.leo());
        }
        if (recorded != null && recorded.lmo() != target.end()) {
            return rejected("an earlier stop has already recorded LMO " + recorded.lmo());
        }
        if (event.leo() != target.end()) {
            Stopping next = in(StoppingStep.DESCRIBING, memory(), -1);
            return Step.move(
                    next,
                    "mirrored up to " + event.leo() + ", target " + target.end(),
                    new Effect.DescribeLog(next.core().effectId()));
        }
        return differs(event.lastEpoch()) ? otherEpoch(event.lastEpoch()) : StoppingSteps.reached(state, event, now);
    }

    Step logDescribed(LocalLog log) {
        long end = target.end();
        if (log.lastEpoch() >= state.stopEpoch()) {
            return rejected("another stop has already appended to the log, from offset "
                    + log.endOfEpoch(state.stopEpoch() - 1));
        }
        PlannedCut pending = memory().plannedCut();
        if (log.leo() == 0 && pending != null && pending.restart() && pending.offset() == end) {
            // RESTART_AT passes through an empty log at offset 0.
            return truncate(memory(), pending, 0);
        }
        if (end > log.leo() || end < log.logStart()) {
            return rejected("the log has offsets [" + log.logStart() + ".." + log.leo() + ")");
        }
        int epoch = end == log.logStart() ? -1 : log.epochBefore(end);
        if (differs(epoch)) {
            return otherEpoch(epoch);
        }
        if (epoch < 0 && end > log.logStart()) {
            return rejected("the leader epoch of the records below it is unknown");
        }
        PlannedCut cut = new PlannedCut(end, epoch < 0, log.lastEpoch(), state.stopEpoch());
        Stopping next = in(StoppingStep.SALVAGING, memory().withPlannedCut(cut), log.leo());
        // Not measured first: no limit applies, and a salvage checks the free space before each write.
        return Step.move(
                next,
                "salvages [" + end + ".." + log.leo() + ")",
                new Effect.Salvage(
                        next.core().effectId(),
                        end,
                        0,
                        SalvageReason.REWIND,
                        new SalvageOrigin(SalvageOrigin.FAILOVER, end, -1, -1)));
    }

    Step salvaged(Event.Salvaged event) {
        PlannedCut cut = memory().plannedCut();
        if (cut == null || event.savedTo() != state.describedEnd()) {
            // A stop without the state topic may have appended its markers, which must stay.
            return Entry.stopping(state, now, "the log end moved to " + event.savedTo());
        }
        Cuts.Cut made = new Cuts.Cut(
                event.id(), SalvageReason.REWIND, target.end(), event.savedTo(), event.records(), event.bytes());
        Cuts cuts = memory().cuts();
        return truncate(memory().withCuts(cuts.with(made, cuts.rewind() != null)), cut, event.savedTo());
    }

    private Step truncate(Memory memory, PlannedCut cut, long savedTo) {
        Stopping next = in(StoppingStep.TRUNCATING, memory, -1);
        EffectId id = next.core().effectId();
        return Step.move(
                next,
                "salvaged up to " + savedTo,
                Entry.persist(next, now),
                cut.restart()
                        ? new Effect.RestartAt(id, cut.offset(), savedTo)
                        : new Effect.Truncate(id, cut.offset(), savedTo, state.stopEpoch()));
    }

    /** Waits for the in-sync replicas only: the next batches have the stop epoch, so Kafka truncates the others. */
    Step cutDone(Event.CutDone event) {
        Stopping next = in(StoppingStep.AWAITING_BARRIER, memory(), -1);
        return Step.move(
                next,
                "truncated to " + event.leo(),
                new Effect.AwaitBarrier(next.core().effectId(), event.leo(), false));
    }

    Step barrierReached() {
        Stopping next = in(StoppingStep.AWAITING_HIGH_WATERMARK, memory(), -1);
        return Step.move(
                next,
                "the in-sync replicas have truncated",
                new Effect.AwaitHighWatermark(next.core().effectId()));
    }

    private boolean differs(int epoch) {
        return target.lastEpoch() >= 0 && epoch >= 0 && epoch != target.lastEpoch();
    }

    private Step otherEpoch(int epoch) {
        return rejected("the batch before it has leader epoch " + epoch + ", but the plan was made for leader epoch "
                + target.lastEpoch());
    }

    Step rejected(String why) {
        String detail = "cannot end the mirrored data at offset " + target.end() + ": " + why;
        return Entry.failed(state, new Failure(FailureCode.REWIND_REJECTED, detail), now);
    }

    private Memory memory() {
        return state.core().memory();
    }

    private Stopping in(StoppingStep step, Memory memory, long describedEnd) {
        Core core = state.core().withMemory(memory).next();
        return new Stopping(core, step, state.position(), state.stopEpoch(), state.mark(), describedEnd);
    }
}
