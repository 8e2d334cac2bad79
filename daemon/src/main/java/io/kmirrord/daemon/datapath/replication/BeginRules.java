// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.datapath.replication.CopyState.Beginning;
import io.kmirrord.daemon.datapath.replication.CopyState.Copying;
import io.kmirrord.daemon.datapath.replication.CopyState.Head;
import io.kmirrord.daemon.datapath.replication.CopyState.Stage;
import io.kmirrord.statemachine.Divergence;
import io.kmirrord.statemachine.Tail;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.random.RandomGenerator;

/** Decides the steps of replication from BEGIN to the first fetch. Pure. */
final class BeginRules {
    private final Recovery recovery;

    BeginRules(Recovery recovery) {
        this.recovery = recovery;
    }

    CopyStep step(Beginning state, CopyEvent.Outcome outcome, RandomGenerator random) {
        Head head = state.head();
        return switch (outcome) {
            case CopyEvent.TailChecked _,
                    CopyEvent.TailCompacted _,
                    CopyEvent.TailUncompared _,
                    CopyEvent.OffsetsListed _
            when state.stage() == Stage.OUTDATED ->
                recovery.beginAgain(head, "the source has responded after an interruption");
            case CopyEvent.Begun begun when state.stage() == Stage.BEGIN -> begun(head, begun, random);
            case CopyEvent.TailChecked tail when state.stage() == Stage.TAIL -> tailChecked(state, tail);
            case CopyEvent.TailCompacted tail
            when state.stage() == Stage.TAIL -> {
                // The source would report a divergence for a fetch with an epoch that it does not list.
                LogEnd log = state.log();
                yield mirror(head, new LogEnd(log.token(), log.start(), log.end(), log.highWatermark(), tail.epoch()));
            }
            case CopyEvent.TailUncompared tail -> uncompared(state, step(state, tail.checked(), random));
            case CopyEvent.OffsetsListed offsets
            when state.stage() == Stage.OFFSETS -> offsetsListed(state, offsets, random);
            case CopyEvent.Refused refused -> recovery.refused(head, refused, random);
            case CopyEvent.Unanswered lost -> recovery.unanswered(head, lost, random);
            case CopyEvent.SourceFailed failed -> recovery.sourceFailed(head, failed, random);
            // Results of another stage or phase.
            case CopyEvent.Begun _,
                    CopyEvent.TailChecked _,
                    CopyEvent.TailCompacted _,
                    CopyEvent.OffsetsListed _,
                    CopyEvent.Fetched _,
                    CopyEvent.TombstonesMissed _,
                    CopyEvent.Diverged _,
                    CopyEvent.Unusable _,
                    CopyEvent.Appended _,
                    CopyEvent.LogStartSet _,
                    CopyEvent.LogStartAllowed _,
                    CopyEvent.HighWatermark _,
                    CopyEvent.TimerFired _ -> CopyStep.stay(state);
        };
    }

    /**
     * An outage interrupts a partition with every failed fetch of its source broker, so this must start no request. Before the response
     * to BEGIN, nothing has been read from the source.
     */
    static CopyStep interrupted(Beginning state) {
        return CopyStep.stay(
                state.stage() == Stage.BEGIN ? state : new Beginning(state.head(), Stage.OUTDATED, state.log()));
    }

    private CopyStep begun(Head head, CopyEvent.Begun begun, RandomGenerator random) {
        LogEnd log =
                new LogEnd(begun.token(), begun.logStart(), begun.logEnd(), begun.highWatermark(), begun.lastEpoch());
        int epoch = log.lastEpoch() < 0 ? begun.anchorEpoch() : log.lastEpoch();
        if (epoch < 0) {
            return mirror(head, log);
        }
        int sourceEpoch = head.source().epoch();
        if (epoch > sourceEpoch && recovery.retriesDoubt(head)) {
            // Either the source was restored, or our metadata is older than that of the former leader's daemon.
            String what = "the source is at leader epoch " + sourceEpoch + ", below its earlier epoch " + epoch;
            return recovery.doubt(head, FailureCode.SOURCE_DIVERGED, what, random);
        }
        // Kafka returns no end offset for an epoch above its latest, which would look like a log without a common part.
        return CopyStep.stay(
                new Beginning(head, Stage.TAIL, log),
                new CopyEffect.CheckTail(head.attempt(), sourceEpoch, Math.min(epoch, sourceEpoch), log.end()));
    }

    /** Leaves the decision to the state machine if the step would append to records that were not compared. */
    private CopyStep uncompared(Beginning state, CopyStep step) {
        LogEnd log = state.log();
        if (!(step.next() instanceof Copying) || log.start() >= log.end()) {
            return step;
        }
        String what = "the batch before offset " + log.end() + " can no longer be compared with the source";
        return recovery.end(state.head(), new CopyReport.Diverged(Divergence.UNCOMPARED, what, log.end()), what);
    }

    private static CopyStep mirror(Head head, LogEnd log) {
        return CopyStep.move(
                new Copying(head, Progress.start(log)), "goes on at offset " + log.end(), CopyRules.fetch(head, log));
    }

    /** Epoch and end must both fit: the end alone may belong to a lower epoch (hazards.md#diverged-log-end). */
    private CopyStep tailChecked(Beginning state, CopyEvent.TailChecked tail) {
        LogEnd log = state.log();
        if (log.lastEpoch() < 0) {
            return anchorChecked(state.head(), log, tail);
        }
        if (tail.epoch() == log.lastEpoch() && tail.endOffset() >= log.end()) {
            return tail.tail() == Tail.DIFFERENT
                    ? differs(state.head(), log, tail.commonEnd())
                    : mirror(state.head(), log);
        }
        return diverged(recovery, state.head(), log, tail.epoch(), tail.endOffset());
    }

    /** The source may have written nothing in the anchor's epoch, so only the end offset counts. */
    private CopyStep anchorChecked(Head head, LogEnd log, CopyEvent.TailChecked tail) {
        if (tail.endOffset() < 0 || tail.endOffset() >= log.end()) {
            return mirror(head, log);
        }
        String what = "the source lost its records from offset " + tail.endOffset() + ", below the start offset "
                + log.end() + " of the empty destination log; replication restarts at the lower offset";
        return recovery.end(head, new CopyReport.Diverged(Divergence.BELOW_START, what, tail.endOffset()), what);
    }

    private CopyStep differs(Head head, LogEnd log, long commonEnd) {
        String what = "the source has other records in the same leader epochs as the destination, which ends at offset "
                + log.end() + ": "
                + (commonEnd < 0
                        ? "the logs have no batch in common"
                        : "the logs are equal only below offset " + commonEnd);
        Divergence kind = commonEnd < 0 ? Divergence.SHORTER : Divergence.BATCHES;
        return recovery.end(head, new CopyReport.Diverged(kind, what, Math.max(commonEnd, 0)), what);
    }

    static CopyStep diverged(Recovery recovery, Head head, LogEnd log, int epoch, long endOffset) {
        String source = epoch < 0
                ? "the source has no leader epoch at or below " + log.lastEpoch()
                : "leader epoch " + epoch + " ends at offset " + endOffset + " on the source";
        String what = source + ", but the destination has epoch " + log.lastEpoch() + " up to offset " + log.end();
        // If the logs diverge at the mirror partition's first offset, the source has lost all of its records, which no
        // election causes.
        Divergence kind = endOffset <= log.start() ? Divergence.SHORTER : Divergence.EPOCHS;
        return recovery.end(head, new CopyReport.Diverged(kind, what, endOffset, epoch), what);
    }

    /** Reached when an offset was out of range on the source. */
    private CopyStep offsetsListed(Beginning state, CopyEvent.OffsetsListed offsets, RandomGenerator random) {
        Head head = state.head();
        LogEnd log = state.log();
        if (offsets.latest() < log.end()) {
            String what = "the source ends at offset " + offsets.latest() + ", below the destination's log end offset "
                    + log.end();
            return recovery.end(head, new CopyReport.Diverged(Divergence.SHORTER, what, offsets.latest()), what);
        }
        if (offsets.earliest() <= log.end()) {
            return recovery.doubt(
                    head,
                    FailureCode.SOURCE_UNSTABLE,
                    "offset " + log.end() + " was out of range, but the source has offsets " + offsets.earliest()
                            + " to " + offsets.latest(),
                    random);
        }
        return recovery.end(
                head,
                new CopyReport.Gap(log.end(), offsets.earliest()),
                "the source starts at offset " + offsets.earliest() + ", but the destination ends at " + log.end());
    }
}
