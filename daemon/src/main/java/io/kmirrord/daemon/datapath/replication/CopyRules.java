// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.datapath.replication.CopyState.Beginning;
import io.kmirrord.daemon.datapath.replication.CopyState.Copying;
import io.kmirrord.daemon.datapath.replication.CopyState.Head;
import io.kmirrord.daemon.datapath.replication.CopyState.Stage;
import io.kmirrord.statemachine.Divergence;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.Errors;

/** Decides the steps of active replication: fetch, append, and follow the log start. Pure. */
final class CopyRules {
    private final Limits limits;
    private final Recovery recovery;

    CopyRules(Limits limits, Recovery recovery) {
        this.limits = limits;
        this.recovery = recovery;
    }

    CopyStep step(Copying state, CopyEvent.Outcome outcome, RandomGenerator random) {
        Head head = state.head();
        Progress progress = state.progress();
        return switch (outcome) {
            case CopyEvent.Fetched fetched -> fetched(state, fetched, random);
            case CopyEvent.Appended appended ->
                goOn(head.succeeded(), progress.appended(appended.highWatermark()), progressed(progress));
            case CopyEvent.HighWatermark highWatermark ->
                goOn(head, progress.replicated(highWatermark.offset()), List.of());
            case CopyEvent.LogStartSet set -> goOn(head, progress.logStartSet(set.logStart()), List.of());
            case CopyEvent.LogStartAllowed allowed -> goOn(head, progress.startingAt(allowed.offset()), List.of());
            // A move between log directories rebuilds the source's epochs without an election; the next attempt
            // compares batches.
            case CopyEvent.Diverged diverged ->
                diverged.endOffset() >= progress.log().end() && recovery.retriesDoubt(head)
                        ? recovery.doubt(
                                head,
                                FailureCode.SOURCE_DIVERGED,
                                "the source does not list leader epoch "
                                        + progress.log().lastEpoch(),
                                random)
                        : BeginRules.diverged(recovery, head, progress.log(), diverged.epoch(), diverged.endOffset());
            case CopyEvent.TombstonesMissed missed -> {
                String what =
                        "the source deleted records from offset " + missed.offset() + " before they were replicated";
                yield recovery.end(head, new CopyReport.TombstonesMissed(missed.offset()), what);
            }
            case CopyEvent.SourceFailed failed ->
                failed.error() == Errors.OFFSET_OUT_OF_RANGE
                        ? outOfRange(head, progress.log())
                        : recovery.sourceFailed(head, failed, random);
            case CopyEvent.Unusable unusable -> unusable(head, progress.log(), unusable, random);
            case CopyEvent.Refused refused -> refused(state, refused, random);
            case CopyEvent.Unanswered lost -> recovery.unanswered(head, lost, random);
            // Results of another phase.
            case CopyEvent.Begun _,
                    CopyEvent.TailChecked _,
                    CopyEvent.TailCompacted _,
                    CopyEvent.TailUncompared _,
                    CopyEvent.OffsetsListed _,
                    CopyEvent.TimerFired _ -> CopyStep.stay(state);
        };
    }

    static CopyEffect fetch(Head head, LogEnd log) {
        return new CopyEffect.Fetch(head.attempt(), head.source(), log.end(), log.lastEpoch());
    }

    private CopyStep fetched(Copying state, CopyEvent.Fetched fetched, RandomGenerator random) {
        Head head = state.head();
        Progress progress = state.progress().sourceAt(fetched.sourceHighWatermark(), fetched.sourceLogStart());
        BatchRange batches = fetched.batches();
        if (batches == null) {
            return goOn(head, progress, progressed(progress));
        }
        long end = progress.log().end();
        int sourceEpoch = head.source().epoch();
        if (batches.firstLastOffset() < end) {
            return recovery.doubt(
                    head,
                    FailureCode.CORRUPT_DATA,
                    "the source returned a batch that ends at offset " + batches.firstLastOffset()
                            + " for a fetch at offset " + end,
                    random);
        }
        if (batches.baseOffset() < end && progress.log().lastEpoch() >= 0) {
            // Only a log that was started at a chosen offset, and has no epoch yet, can end inside a batch of its
            // source.
            String what = "the destination ends at offset " + end + ", inside the source's batch with offsets "
                    + batches.baseOffset() + " to " + batches.firstLastOffset();
            return recovery.end(head, new CopyReport.Diverged(Divergence.BATCHES, what, batches.baseOffset()), what);
        }
        if (batches.highestEpoch() > sourceEpoch) {
            // No checksum covers the epoch of a batch: it is trusted only when metadata confirms it
            // (hazards.md#corrupt-leader-epoch).
            return recovery.doubt(
                    head,
                    FailureCode.CORRUPT_EPOCH,
                    "a batch after offset " + end + " has leader epoch " + batches.highestEpoch()
                            + ", above the source's leader epoch " + sourceEpoch + "; no checksum covers the epoch",
                    random);
        }
        CopyEffect append = new CopyEffect.Append(head.attempt(), progress.log().token(), end);
        return goOn(head, progress.appending(batches), List.of(append));
    }

    private static List<CopyEffect> progressed(Progress progress) {
        return List.of(new CopyEffect.Report(progress.report()));
    }

    /** Adds the effects that the progress allows: the next fetch and a log start update. */
    private CopyStep goOn(Head head, Progress given, List<CopyEffect> first) {
        Progress progress = given;
        List<CopyEffect> effects = new ArrayList<>(first);
        boolean room =
                progress.appendsInFlight() < limits.appendsInFlight() && progress.bytesAhead() < limits.bytesAhead();
        if (!progress.fetching() && room) {
            progress = progress.withFetching(true);
            effects.add(fetch(head, progress.log()));
        }
        if (progress.logStartBehind()) {
            effects.add(new CopyEffect.SetLogStart(head.attempt(), head.leaderEpoch(), progress.wantedLogStart()));
            progress = progress.settingLogStart();
        }
        return new CopyStep(new Copying(head, progress), effects, null);
    }

    private static CopyStep outOfRange(Head given, LogEnd log) {
        Head head = given.next();
        return CopyStep.move(
                new Beginning(head, Stage.OFFSETS, log),
                "offset " + log.end() + " is out of range on the source",
                new CopyEffect.StopFetch(),
                new CopyEffect.ListOffsets(head.attempt(), head.source().epoch()));
    }

    private CopyStep unusable(Head head, LogEnd log, CopyEvent.Unusable unusable, RandomGenerator random) {
        String what = "source data at offset " + log.end() + ": " + unusable.message();
        return unusable.code() == FailureCode.OLD_MESSAGE_FORMAT
                ? recovery.fail(head, unusable.code(), what)
                : recovery.doubt(head, unusable.code(), what, random);
    }

    private CopyStep refused(Copying state, CopyEvent.Refused refused, RandomGenerator random) {
        if (refused.operation() == Operation.SET_LOG_START && Reaction.to(refused.code()) == Reaction.WAIT) {
            // Retried at the next response from the source or the bridge: it must not block replication.
            Progress progress = state.progress();
            return CopyStep.stay(new Copying(
                    state.head(), progress.logStartSet(progress.log().start())));
        }
        return recovery.refused(state.head(), refused, random);
    }
}
