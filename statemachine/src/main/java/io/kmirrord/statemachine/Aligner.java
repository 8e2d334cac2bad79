// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.Alignment.AwaitingBarrier;
import io.kmirrord.statemachine.Alignment.Base;
import io.kmirrord.statemachine.Alignment.Cutting;
import io.kmirrord.statemachine.PartitionState.Led;
import io.kmirrord.statemachine.decision.CutDecision;
import io.kmirrord.statemachine.decision.CutLimits;
import io.kmirrord.statemachine.decision.EpochExchange;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.PlannedCut;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the local log a prefix of the source's log. These are jobs 3 to 6 of PREPARING; ULE_RECOVERY uses them too. */
record Aligner(Owner owner, Led state, Alignment at, Now now) {

    /** The state whose jobs these are. */
    interface Owner {
        Led in(Core core, Alignment alignment);

        /** The log is a prefix of the source's. */
        Step aligned(Core core, Base base);
    }

    Step logDescribed(Event.LogDescribed event) {
        if (!(at instanceof Alignment.Describing)) {
            return Step.reject(state, event);
        }
        LocalLog log = event.log();
        if (log.isEmpty() && state.core().memory().contactMs() != 0) {
            // An empty log has no key that could outlive its deletion on the source.
            Core core = state.core().withMemory(state.core().memory().withContactMs(0));
            return new Aligner(owner, state.with(core), at, now).logDescribed(event);
        }
        // Records that this log has lost since the source stopped mirroring it must remain a finding.
        long unfollowed = at.base().position() instanceof SourcePosition.Known known ? known.unfollowedBelow() : 0;
        long start = Math.max(Math.min(log.logStart(), unfollowed), at.base().sourceLogStart());
        Memory memory = state.core().memory();
        if (isReverse() && memory.touch() == Touch.UNTOUCHED && !log.isEmpty() && start > memory.reversedStart()) {
            Core core = state.core().withMemory(memory.withReversedStart(start));
            return new Aligner(owner, state.with(core), at, now).logDescribed(event);
        }
        if (at.base().position() instanceof SourcePosition.Skipped drill) {
            return backTo(log, drill.lmo());
        }
        if (at.base().fullCopy()) {
            return decide(log, CutDecision.fullCopy(log, at.base().sourceLogStart(), consent()));
        }
        return exchange(log, EpochExchange.begin(log, bounds().candidate(log)));
    }

    /** A log that has only a drill's records restarts without consent, because no mirrored record is lost. */
    private Step backTo(LocalLog log, long lmo) {
        return log.isEmpty() || log.logStart() >= lmo
                ? decide(log, CutDecision.restart(log, lmo))
                : decide(log, CutDecision.decide(log, lmo, lmo, consent()));
    }

    /** Returns whether the stop positions alone show that a log has records that are not the source's. */
    boolean expectsTruncation(LocalLog log) {
        return bounds().candidate(log) < log.leo();
    }

    /** Returns whether the source has mirrored this partition from this cluster. */
    private boolean isReverse() {
        return at.base().position() instanceof SourcePosition.Known;
    }

    Step epochAnswered(Event.EpochAnswered event) {
        if (!(at instanceof Alignment.Asking asking)) {
            return Step.reject(state, event);
        }
        EpochExchange.Ask asked = asking.requested();
        LocalLog log = asking.log();
        boolean excused =
                event.compacted() && event.endOffset() >= asked.candidate() && asked.candidate() <= disputedFrom(log);
        EpochExchange.Progress progress =
                EpochExchange.answer(log, asked, excused ? asked.epoch() : event.epoch(), event.endOffset());
        long common = progress instanceof EpochExchange.Ask ask
                ? ask.candidate()
                : ((EpochExchange.Agreed) progress).offset();
        return (common < asked.candidate() ? divergedAt(common) : this).exchange(log, progress);
    }

    /** Returns the evidence of both clusters that no later mirror has resolved. */
    private Continuity continuity() {
        Memory memory = state.core().memory();
        if (copied() || !(at.base().position() instanceof SourcePosition.Known known)) {
            return memory.continuity();
        }
        Continuity ofSource = Continuity.NONE.diverged(known.proof()).after(memory.mirroredBelowEpoch(-1));
        return memory.continuity().after(known.mirroredBelowEpoch()).diverged(ofSource.proof());
    }

    /** See {@link Continuity.Proof#start}; above all offsets if there is no proof. */
    private long disputedFrom(LocalLog log) {
        Continuity.Proof proof = continuity().proof();
        return proof == null ? Long.MAX_VALUE : proof.start(log);
    }

    /** Keeps the proof, because the source may erase it before the operator allows the truncation. */
    private Aligner divergedAt(long offset) {
        int epoch = Math.max(state.core().leaderEpoch(), at.base().sourceLeaderEpoch());
        Continuity known = continuity().diverged(new Continuity.Proof(Math.max(offset, 0), -1, epoch));
        return new Aligner(owner, state.with(state.core().withContinuity(known)), at, now);
    }

    private Step exchange(LocalLog log, EpochExchange.Progress progress) {
        if (progress instanceof EpochExchange.Ask ask) {
            Core core = state.core().next();
            return Step.move(
                    owner.in(core, new Alignment.Asking(at.base(), log, ask)),
                    "up to " + ask.candidate() + " may be common: epoch " + ask.epoch(),
                    new Effect.AskSourceEpoch(core.effectId(), ask.epoch()));
        }
        long agreed = ((EpochExchange.Agreed) progress).offset();
        CutDecision decision = agreed < log.leo() && bounds().wasEmptyAtStop(log)
                ? CutDecision.restart(log, at.base().sourceLogStart())
                : CutDecision.decide(log, agreed, at.base().sourceLogStart(), consent());
        boolean removes = decision instanceof CutDecision.Cut cut
                ? !cut.cut().restart()
                : decision instanceof CutDecision.Nothing && at.base().sourceLogStart() > log.leo();
        boolean keeps = removes || decision instanceof CutDecision.Nothing;
        boolean compares = (followsBatches() || agreed > disputedFrom(log)) ? keeps : removes && !copied();
        return compares && !log.isEmpty() ? confirm(log, agreed, decision) : decide(log, decision);
    }

    /** Returns whether the operator allows a truncation below the offset at which the leader epochs agree. */
    private boolean followsBatches() {
        return at.base().recovery() || state.core().desired().overwriteLocal();
    }

    /**
     * Compares a batch before any truncation. The common prefix of a log that clients wrote is only a claim of the source and the state
     * topic, unrelated topics have the same leader epochs, and a restored source reuses its own.
     */
    private Step confirm(LocalLog log, long agreed, CutDecision decision) {
        Core core = state.core().next();
        return Step.move(
                owner.in(core, new Alignment.Confirming(at.base(), log, agreed, decision)),
                "common up to " + agreed + " if the last batch below is the same",
                new Effect.CompareTail(core.effectId(), agreed));
    }

    private Step confirmed(Alignment.Confirming confirming, Event.TailCompared event) {
        LocalLog log = confirming.log();
        if (event.tail() == Tail.DIFFERENT) {
            return divergedAt(event.commonEnd()).differs(confirming, event.commonEnd());
        }
        long undisputed = Math.max(disputedFrom(log), event.commonEnd());
        if (confirming.agreed() <= undisputed) {
            // If no batch can be compared, the truncation limits and the salvage are the only protection.
            return decide(log, confirming.decision());
        }
        return differs(confirming, undisputed > 0 ? undisputed : -1);
    }

    private Step differs(Alignment.Confirming confirming, long commonEnd) {
        LocalLog log = confirming.log();
        if (at.base().recovery() || (followsBatches() && commonEnd >= 0)) {
            long common = Math.max(commonEnd, log.logStart());
            return decide(log, CutDecision.decide(log, common, at.base().sourceLogStart(), consent()));
        }
        return failed(new Failure(
                FailureCode.TAIL_DIFFERS,
                "the batch before offset " + confirming.agreed() + " differs on the source, and "
                        + commonPart(commonEnd) + "; nothing was truncated"));
    }

    private static String commonPart(long commonEnd) {
        return commonEnd < 0 ? "the logs have no batch in common" : "the logs are equal only below offset " + commonEnd;
    }

    private CutDecision.Consent consent() {
        DesiredState desired = state.core().desired();
        // The decision to replicate from scratch was made earlier, regardless of the log's size: the source has the
        // required records.
        boolean anew = state.core().memory().beginsAnew();
        return new CutDecision.Consent(
                // Without the source, an emptied log could not be replicated again.
                (desired.overwriteLocal() || anew) && !at.base().withoutSource(),
                desired.confirmCut() || anew,
                at.base().recovery());
    }

    private Step decide(LocalLog log, CutDecision decision) {
        if (decision instanceof CutDecision.Refused refused) {
            return Entry.failed(state, refused.failure(), now);
        }
        if (decision instanceof CutDecision.Cut cut) {
            Failure late = writtenLate(log);
            if (late != null) {
                return Entry.failed(state, late, now);
            }
            long from = cut.cut().restart() ? log.logStart() : cut.cut().offset();
            return measure(log, cut.cut(), "parts from the source at " + from);
        }
        PlannedCut pending = state.core().memory().plannedCut();
        if (at.base().recovery() && pending == null) {
            // An immediate fetch would return the same response, so retry with increasing backoff.
            String detail = "the source reported a divergence below offset " + log.leo() + ", but no record in ["
                    + log.logStart() + ".." + log.leo() + ") diverges from it";
            Failure unstable = new Failure(FailureCode.SOURCE_UNSTABLE, detail);
            return Entry.failed(new PartitionState.Mirroring(state.core()), unstable, now);
        }

        int highest = pending == null ? -1 : pending.highestEpoch();
        int next = pending == null ? 0 : pending.nextEpoch();
        long sourceStart = at.base().sourceLogStart();
        if (bounds().beginsElsewhere(log, sourceStart)) {
            int local = Math.max(highest, state.core().memory().openEpoch());
            PlannedCut restart = new PlannedCut(sourceStart, true, log.everOpen() ? local : highest, next);
            return beginAnew(log, restart, pending);
        }
        if (pending != null) {
            PlannedCut nothing = new PlannedCut(log.leo(), false, highest, next);
            return cut(nothing, log.leo(), "a cut was begun before: its barrier counts");
        }
        if (log.everOpen() && state.core().memory().touch() != Touch.MIRRORED) {
            return measure(log, new PlannedCut(log.leo(), false, -1, 0), "a replica may hold more than its leader");
        }
        return compareTail("no cut needed at " + log.leo());
    }

    /**
     * Clients may have written between the operator's confirmation and the fence. The confirmation does not cover these
     * records.
     */
    private @Nullable Failure writtenLate(LocalLog log) {
        Core core = state.core();
        Long seen = core.desired().seenEnds().get(core.partition().partition());
        return seen == null || core.memory().touch() != Touch.UNTOUCHED || log.leo() <= seen
                ? null
                : new Failure(
                        FailureCode.CUT_OVER_LIMIT,
                        "the confirmed truncation did not include " + (log.leo() - seen)
                                + (log.leo() - seen == 1 ? " record" : " records") + ", [" + seen + ".." + log.leo()
                                + "): stop the topic to keep them");
    }

    private CommonBounds bounds() {
        return new CommonBounds(state.core().memory(), at.base());
    }

    private boolean copied() {
        return bounds().copied();
    }

    /**
     * Empties a log that restarts from scratch. Records that the source has deleted need no salvage, just as when a mirror partition
     * follows the source's log start offset. They are salvaged if the source retains much less than the destination, or did when the
     * partition stopped following that offset, because the deletion may be a mistake. The history of a former source is always salvaged:
     * its own retention would have kept it (I15).
     */
    private Step beginAnew(LocalLog log, PlannedCut restart, @Nullable PlannedCut pending) {
        Core core = state.core();
        Gaps gaps = core.memory().gaps();
        long start = restart.offset();
        // A log that was already emptied ends at 0, so its missing records start at the planned restart offset.
        long end = pending != null && pending.restart() ? pending.offset() : log.leo();
        boolean missed = start > end && (!log.isEmpty() || copied());
        if (missed && core.forbidsGap(end, start)) {
            return Entry.failed(state, Entry.gap(end, start), now);
        }
        Core noted = missed ? core.withMemory(core.memory().withGap(end, start)) : core;
        Aligner on = new Aligner(owner, state.with(noted), at, now);
        boolean shrinks = core.settings().shrinkDelayMs() > 0
                && (core.memory().heldSinceMs() != 0 || bounds().mayRetainLess(log, start));
        Step step = !log.isEmpty() && (shrinks || isHistory(log))
                ? on.measure(log, restart, "the source keeps much less than this copy, and begins behind it")
                : on.cut(restart, log.leo(), "begins where the source does");
        return missed && !gaps.holds(end, start)
                ? step.after(List.of(new Effect.ReportGap(core.effectId(), gaps.afterDeleted(end), start)))
                : step;
    }

    /** Returns whether a log has records that a former source keeps. */
    private boolean isHistory(LocalLog log) {
        Settings.History history = state.core().settings().history();
        return history != Settings.History.FOLLOWED
                && (log.logStart() < state.core().memory().reversedStart()
                        || (isReverse() && history == Settings.History.OWN_RETENTION));
    }

    private Step measure(LocalLog log, PlannedCut cut, String reason) {
        Core core = state.core().next();
        long from = cut.restart() ? log.logStart() : cut.offset();
        return Step.move(
                owner.in(core, new Alignment.Measuring(at.base(), log, cut)),
                reason,
                new Effect.MeasureCut(
                        core.effectId(),
                        from,
                        core.memory().contactMs(),
                        sparesCommon(log, cut),
                        at.base().withoutSource()));
    }

    /** Records below the source's log start offset exist nowhere else (I15), and a salvage is one range. */
    private boolean sparesCommon(LocalLog log, PlannedCut cut) {
        return cut.restart()
                && !at.base().withoutSource()
                && log.compacted()
                && cut.offset() <= log.logStart()
                && state.core().settings().limits().salvage() == CutLimits.SalvageScope.UNREPLICATED;
    }

    Step cutMeasured(Event.CutMeasured event) {
        if (!(at instanceof Alignment.Measuring measuring)) {
            return Step.reject(state, event);
        }
        LocalLog log = measuring.log();
        PlannedCut planned = measuring.cut();
        if (!event.compaction().isEmpty() && !planned.restart()) {
            return decide(
                    log,
                    CutDecision.compacted(
                            log, planned.offset(), at.base().sourceLogStart(), consent(), event.compaction()));
        }
        Failure over = CutDecision.overLimit(
                log,
                planned,
                event.bytes(),
                event.ownRecords(),
                state.core().settings().limits(),
                consent());
        if (over != null) {
            return Entry.failed(state, over, now);
        }
        PlannedCut before = state.core().memory().plannedCut();
        int local = Math.max(planned.highestEpoch(), state.core().memory().openEpoch());
        int highest = Math.max(local, before == null ? -1 : before.highestEpoch());

        PlannedCut cut = new PlannedCut(planned.offset(), planned.restart(), highest, event.nextEpoch());
        Core core = state.core().next();
        long from = cut.restart() ? Math.max(log.logStart(), event.sparedBelow()) : cut.offset();
        if (from >= log.leo()) {
            return cut(cut, log.leo(), "nothing to save");
        }
        return Step.move(
                owner.in(core, new Alignment.Salvaging(at.base(), cut, from)),
                "within limits: " + event.bytes() + " bytes",
                new Effect.Salvage(core.effectId(), from, event.bytes(), reason(cut), origin(log, cut)));
    }

    /** The salvage of a whole log does not start where the logs part, so its LMO tells a replay which records the source may lack. */
    private SalvageOrigin origin(LocalLog log, PlannedCut cut) {
        SalvageOrigin origin = bounds().origin(log);
        if (!cut.restart()) {
            return origin;
        }
        long lmo = Math.min(copied() ? log.leo() : origin.lmo(), Math.max(disputedFrom(log), log.logStart()));
        return new SalvageOrigin(origin.command(), lmo, origin.lme(), origin.stopEpoch());
    }

    private SalvageReason reason(PlannedCut cut) {
        if (cut.restart()) {
            return SalvageReason.FULL_COPY;
        }
        return state instanceof PartitionState.UleRecovery ? SalvageReason.ULE_RECOVERY : SalvageReason.PREPARING;
    }

    Step salvaged(Event.Salvaged event) {
        if (!(at instanceof Alignment.Salvaging salvaging)) {
            return Step.reject(state, event);
        }
        Memory before = state.core().memory();
        Cuts.Cut made = new Cuts.Cut(
                event.id(), reason(salvaging.cut()), salvaging.from(), event.savedTo(), event.records(), event.bytes());
        Memory memory = before.withCuts(before.cuts().with(made, before.plannedCut() != null));
        return cut(memory, salvaging.cut(), event.savedTo(), "saved up to " + event.savedTo());
    }

    private Step cut(PlannedCut cut, long savedTo, String reason) {
        return cut(state.core().memory(), cut, savedTo, reason);
    }

    private Step cut(Memory before, PlannedCut cut, long savedTo, String reason) {
        Anchor anchor = cut.restart()
                ? before.anchor()
                        .restartedAt(
                                state.core().chosenStart(),
                                cut.offset(),
                                at.base().sourceLeaderEpoch())
                : before.anchor();
        Memory memory = before.withTouch(Touch.CUT).withPlannedCut(cut).withAnchor(anchor);
        Core core = state.core().withMemory(memory).next();
        Led next = owner.in(core, new Cutting(at.base(), cut));
        EffectId id = core.effectId();
        // A truncation's barrier ends with the leadership that truncated, so a leader that repeats the truncation
        // restarts the barrier.
        boolean again = before.plannedCut() != null && cut.needsAllReplicas() && cut.offset() == savedTo;
        Effect effect = cut.restart()
                ? new Effect.RestartAt(id, cut.offset(), savedTo)
                : new Effect.Truncate(id, cut.offset(), savedTo, again ? Effect.Truncate.AGAIN : cut.nextEpoch());
        // From now on, a local coordinator's marker would be a foreign batch above the truncation offset, so the fence
        // discards such markers.
        Effect fence = new Effect.PutFence(id, FencePhase.MIRRORING, false);
        return Step.move(next, reason, Entry.persist(next, now), fence, effect);
    }

    Step cutDone(Event.CutDone event) {
        if (!(at instanceof Cutting cutting)) {
            return Step.reject(state, event);
        }
        Core core = state.core().next();
        PlannedCut cut = cutting.cut();
        return Step.move(
                owner.in(core, new AwaitingBarrier(at.base(), cut)),
                "cut, ends at " + event.leo(),
                new Effect.AwaitBarrier(core.effectId(), event.leo(), cut.needsAllReplicas()));
    }

    Step barrierReached(Event.BarrierReached event) {
        if (!(at instanceof AwaitingBarrier awaiting)) {
            return Step.reject(state, event);
        }
        // No replica has any of the truncated records, so a retry need not wait for the barrier again.
        PlannedCut cut = awaiting.cut();
        Memory memory = state.core().memory();
        Memory reached = memory.withPlannedCut(new PlannedCut(cut.offset(), cut.restart(), -1, cut.nextEpoch()));
        return new Aligner(owner, state.with(state.core().withMemory(reached)), at, now)
                .compareTail("every replica made the cut");
    }

    private Step compareTail(String reason) {
        if (at.base().withoutSource()) {
            return owner.aligned(state.core(), at.base());
        }
        Core core = state.core().next();
        return Step.move(
                owner.in(core, new Alignment.ComparingTail(at.base())),
                reason,
                new Effect.CompareTail(core.effectId(), Effect.CompareTail.LOG_END));
    }

    Step tailCompared(Event.TailCompared event) {
        if (at instanceof Alignment.Confirming confirming) {
            return confirmed(confirming, event);
        }
        if (!(at instanceof Alignment.ComparingTail)) {
            return Step.reject(state, event);
        }
        if (event.tail() != Tail.DIFFERENT) {
            return owner.aligned(state.core().withContinuity(afterAlignment()), at.base());
        }
        // A recovery has compared this batch before: the source has changed again, and the retry follows it.
        FailureCode code = at.base().recovery() ? FailureCode.SOURCE_UNSTABLE : FailureCode.TAIL_DIFFERS;
        return divergedAt(event.commonEnd())
                .failed(new Failure(
                        code, "the last local batch is not the source's, and " + commonPart(event.commonEnd())));
    }

    /** A reversal inherits the suspicion against the records that it keeps. */
    private Continuity afterAlignment() {
        Memory memory = state.core().memory();
        PlannedCut cut = memory.plannedCut();
        if (cut != null && cut.restart()) {
            return Continuity.NONE;
        }
        Continuity aligned = memory.continuity().aligned();
        return !copied() && at.base().position() instanceof SourcePosition.Known known && known.unverified()
                ? aligned.excused(0, now.epochMs())
                : aligned;
    }

    /** A different log with the same epochs is replicated from scratch if the operator allowed it: no truncation makes it a prefix. */
    Step failed(Failure failure) {
        boolean anew = failure.code() == FailureCode.TAIL_DIFFERS
                && state.core().desired().overwriteLocal()
                && !at.base().recovery()
                && !at.base().fullCopy();
        if (!anew) {
            return Entry.failed(state, failure, now);
        }
        Core core = state.core().next();
        return Step.move(
                owner.in(core, new Alignment.Describing(at.base().copiedAnew())),
                "this log may be overwritten: " + failure.detail(),
                new Effect.DescribeLog(core.effectId()));
    }
}
