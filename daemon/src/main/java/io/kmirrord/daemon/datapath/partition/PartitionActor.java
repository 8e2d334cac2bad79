// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.daemon.datapath.limits.Allowance;
import io.kmirrord.daemon.datapath.replication.CopyAge;
import io.kmirrord.daemon.datapath.replication.CopyReport;
import io.kmirrord.daemon.datapath.replication.CopyRunner;
import io.kmirrord.daemon.datapath.replication.MirrorCopies;
import io.kmirrord.daemon.datapath.replication.Progress;
import io.kmirrord.daemon.datapath.replication.Tombstones;
import io.kmirrord.daemon.node.monitoring.metrics.EngineMetrics;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.statemachine.Core;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.LongPause;
import io.kmirrord.statemachine.Machine;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Now;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.Settings;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Step;
import io.kmirrord.statemachine.StoppingStep;
import io.kmirrord.statemachine.TrailingGap;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.FollowedStart;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the state machine of one mirror partition that the local broker leads, and starts its effects. Confined to the shard's queue. */
final class PartitionActor {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionActor.class);
    private static final long PROGRESS_EVERY_MS = 1_000;
    /** The interval of progress events while the partition stays caught up. Its caught-up time is recorded every 15 to 20 minutes. */
    private static final long LEVEL_EVERY_MS =
            LongTimers.of(Duration.ofMinutes(5)).toMillis();

    private static final Duration GAP_POLL = Duration.ofMillis(300);

    /** Failures that end as soon as the source grants this host access. */
    private static final Set<FailureCode> NO_ACCESS = EnumSet.of(
            FailureCode.SOURCE_PROFILE_UNUSABLE,
            FailureCode.SOURCE_TOPIC_NOT_ALLOWED,
            FailureCode.SOURCE_UNAUTHENTICATED);

    private final EventQueue queue;
    private final MirrorPartition partition;
    private final @Nullable MirrorCopies copies;
    private final Effects effects;
    private final EngineMetrics metrics;
    private final RepeatedCauses causes;
    private final LongSupplier nowMs;
    private final RandomGenerator random;
    private final EffectQueue line;
    private final Reauthentication reauthentication;
    private PartitionState state;

    /** The cancellation of the effect that started last. */
    private Cancellation cancellation = new Cancellation();

    private @Nullable CopyRunner copy;
    /** Completes when the previous replication has stopped appending. */
    private CompletableFuture<Void> copyStopped = CompletableFuture.completedFuture(null);

    private long copyTurn;
    private boolean waitsAtGap;
    private long reportedMs;
    private boolean reportedLevel;
    private final TombstoneGuard tombstones;

    private CopyAge age = new CopyAge(-1);
    private Allowance allowance = new Allowance();
    private final LogStartWatch logStart;
    /** The last progress of earlier replications; null if there was none. */
    private @Nullable Progress progressBefore;

    private SourceEnd observed = SourceEnd.UNKNOWN;

    /**
     * Creates an actor without a leadership.
     *
     * @param copies null if the mirror's settings are unusable: its source then fails with the reason, and nothing is replicated
     */
    PartitionActor(
            EventQueue queue,
            MirrorPartition partition,
            @Nullable MirrorCopies copies,
            Effects effects,
            EngineMetrics metrics,
            RepeatedCauses causes,
            EffectObserver observer,
            LongSupplier nowMs,
            RandomGenerator random) {
        this.queue = queue;
        this.partition = partition;
        this.copies = copies;
        this.effects = effects;
        this.metrics = metrics;
        this.causes = causes;
        this.nowMs = nowMs;
        this.random = random;
        tombstones = new TombstoneGuard(queue, lag -> effects.tombstoneDeadline(partition, lag), nowMs);
        logStart = new LogStartWatch(effects.recordCounter(partition));
        state = new PartitionState.Unknown(partition.id());
        line = new EffectQueue(
                queue, this::run, EffectFailure::of, this::handle, partition, observer, effects.shared());
        reauthentication =
                new Reauthentication(queue, () -> effects.confirmAccess(partition), this::apply, this::failAgain);
    }

    MirrorPartition partition() {
        return partition;
    }

    PartitionState state() {
        return state;
    }

    /** Records an end offset that was read while the partition does not fetch. */
    void observed(long sourceEnd) {
        observed = new SourceEnd(-1, sourceEnd, nowMs.getAsLong(), SourceEnd.Basis.UNCONFIRMED);
    }

    /** Handles one event. */
    void handle(Event event) {
        reauthentication.offer(state, effects.withGrant(partition, event));
    }

    /** Handles an event as if the first effect of its return to MIRRORING had failed. */
    private void failAgain(Event event, Failure failure) {
        Step step = Machine.step(state, event, new Now(nowMs.getAsLong(), random.nextDouble()));
        if (state instanceof PartitionState.Failed && step.next() instanceof PartitionState.Mirroring next) {
            state = next;
            apply(new Event.EffectFailed(next.core().effectId(), failure));
        } else {
            apply(event);
        }
    }

    private void apply(Event event) {
        boolean leadership = event instanceof Event.LeadershipGained || event instanceof Event.LeadershipLost;
        state = event instanceof Event.DesiredStateChanged ? LongPause.caughtUpAt(state, age.levelMs()) : state;
        Step step = Machine.step(state, event, new Now(nowMs.getAsLong(), random.nextDouble()));
        log(event, step);
        state = step.next();
        if (state.name() == StateName.PREPARING) {
            // A new generation, or replication that restarts: the log is compared, and may be truncated.
            progressBefore = null;
            observed = SourceEnd.UNKNOWN;
            age = new CopyAge(-1);
            logStart.reset();
            tombstones.reset();
        } else if (state.name() == StateName.STOPPED) {
            // The next generation may have another source.
            allowance = new Allowance();
        }
        if (leadership && step.outcome() == Step.Outcome.MOVE) {
            // Effects of the previous leadership must not run concurrently with those of the new one.
            close();
        }
        cancelIfOvertaken(line.underWay());
        line.add(state, step.effects());
        expediteIfStopping();
    }

    /** The machine ignores the result of an effect from before the stop. */
    private void cancelIfOvertaken(@Nullable Effect effect) {
        if (effect != null
                && state instanceof PartitionState.Stopping stopping
                && !effect.id().equals(stopping.core().effectId())) {
            cancellation.cancel();
        }
    }

    private void expediteIfStopping() {
        if (state.name() == StateName.STOPPING) {
            effects.expedite(partition);
        }
    }

    /** Retries immediately after a failure for lack of access, because the source now accepts this host. */
    void sourceAnswers() {
        if (state instanceof PartitionState.Failed failed
                && failed.nextRetryMs() >= 0
                && NO_ACCESS.contains(failed.failure().code())) {
            handle(new Event.RetryDue(failed.core().effectId()));
        }
    }

    private void log(Event event, Step step) {
        StateName before = state.name();
        StateName after = step.next().name();
        if (step.outcome() == Step.Outcome.REJECT) {
            LOG.error("{} {}: {}; this is a bug in kmirrord, please report it", partition, before, step.reason());
        } else if (before == after || step.outcome() == Step.Outcome.IGNORE) {
            LOG.debug("{} {}: {} ({})", partition, after, step.reason(), event);
        } else if (step.next() instanceof PartitionState.Failed failed && isError(failed)) {
            LOG.error("{} {} -> {}: {}", partition, before, after, step.reason());
        } else {
            LOG.info("{} {} -> {}: {}", partition, before, after, step.reason());
        }
    }

    /** A failure that needs an operator is always an error. One that is retried is an error once for its cause. */
    private boolean isError(PartitionState.Failed failed) {
        String cause = partition.id().mirror() + " " + failed.failure().code();
        return failed.nextRetryMs() < 0 || causes.shouldWarn(cause, System.nanoTime());
    }

    private CompletableFuture<Optional<Event>> run(Effect effect) {
        LOG.debug("{} {}", partition, effect);
        cancellation = new Cancellation();
        cancelIfOvertaken(effect);
        return switch (effect) {
            case Effect.StartFetcher start -> start(start);
            case Effect.StopFetcher stop ->
                stopCopy().thenApply(nothing -> Optional.of(new Event.FetcherStopped(stop.id())));
            case Effect.ScheduleRetry retry -> {
                queue.schedule(() -> handle(new Event.RetryDue(retry.id())), Duration.ofMillis(retry.delayMs()));
                yield done();
            }
            case Effect.ReportFailure report -> {
                metrics.failed(partition.id().mirror(), report.failure().code());
                yield done();
            }
            case Effect.ReportGap gap -> {
                LOG.error(
                        "{} gap: offsets {} to {} were deleted on the source before they were replicated",
                        partition,
                        gap.fromOffset(),
                        gap.toOffset());
                OffsetGaps unused = OffsetGaps.of(state);
                metrics.gap(partition.id().mirror(), unused.without(gap.toOffset()) - unused.without(gap.fromOffset()));
                yield done();
            }
            default -> {
                CompletableFuture<Optional<Event>> result = effects.run(partition, effect, cancellation);
                expediteIfStopping();
                yield result;
            }
        };
    }

    private static CompletableFuture<Optional<Event>> done() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    private CompletableFuture<Optional<Event>> start(Effect.StartFetcher start) {
        var gaps = new TrailingGapWatch(queue, nowMs, this::endsIn, this::tombstonesMayBeGone, this::checkTombstones);
        MirrorCopies all = copies;
        if (all == null) {
            // Called only to obtain the reason for its failure.
            return effects.confirmTopic(partition).thenApply(nothing -> Optional.empty());
        }
        // Running replication continues from another offset, for example after a gap, so its appends must end first.
        CompletableFuture<Void> before = stopCopy();
        long mine = copyTurn;
        return before.thenApply(nothing -> {
            if (mine != copyTurn) {
                // Abandoned while it waited.
                return Optional.empty();
            }
            EffectId id = start.id();
            Memory memory = state instanceof PartitionState.Led led ? led.core().memory() : Memory.beginning(null);
            reportedMs = 0;
            copy = all.start(
                    new CopyRunner.Target(
                            partition.ref(id),
                            partition.bridgeId(),
                            partition.topic(),
                            id.leaderEpoch(),
                            memory.sourceClusterId(),
                            memory.anchor(),
                            memory.highestSourceEpoch(),
                            memory.continuity()),
                    allowance,
                    new Tombstones(this::tombstonesMayBeGone, this::checkTombstones),
                    report -> reported(start, gaps.apply(report)));
            return Optional.empty();
        });
    }

    private CompletableFuture<Void> stopCopy() {
        copyTurn++;
        waitsAtGap = false;
        CopyRunner present = copy;
        if (present != null && copies != null) {
            copy = null;
            progressBefore = lastProgress(present);
            copyStopped = CompletableFuture.allOf(copyStopped, copies.stop(present));
        }
        return copyStopped;
    }

    private CompletableFuture<Boolean> endsIn(TrailingGap gap) {
        return effects.endsIn(partition, state, gap);
    }

    private void reported(Effect.StartFetcher start, CopyReport report) {
        EffectId id = start.id();
        switch (report) {
            case CopyReport.SourceAnswered answered -> {
                observed = SourceEnd.UNKNOWN;
                age.answered(answered.sourceEnd(), answered.reached(), nowMs.getAsLong());
            }
            case CopyReport.Progressed progressed -> progressed(id, progressed);
            case CopyReport.TombstonesMissed missed -> tombstonesMissed(start, missed.offset());
            case CopyReport.EpochSeen seen -> handle(new Event.SourceEpochSeen(id, seen.sourceLeaderEpoch()));
            case CopyReport.Diverged diverged ->
                queue.then(
                        effects.confirmTopic(partition),
                        (nothing, problem) -> handle(
                                problem == null
                                        ? new Event.SourceDiverged(
                                                id,
                                                diverged.divergence(),
                                                diverged.detail(),
                                                diverged.offset(),
                                                diverged.lastEpoch())
                                        : new Event.EffectFailed(id, EffectFailure.of(problem))));
            case CopyReport.Gap gap -> passGap(start, gap, copyTurn, false);
            case CopyReport.Failed failed -> handle(new Event.EffectFailed(id, failed.failure()));
        }
    }

    /** The purges of a repartition topic follow its cleaner limit, because a recovery point needs the purged records. */
    private boolean isLimited() {
        return state instanceof PartitionState.Led led
                && led.core().settings().consistentWindowMs() > 0
                && StreamsTopics.isPurged(partition.topic());
    }

    /**
     * The log restarts after a gap, which destroys the recovery point of its application. The coordinator permits that by raising the
     * cleaner limit, once a new point can follow.
     */
    private void passGap(Effect.StartFetcher start, CopyReport.Gap gap, long mine, boolean waited) {
        boolean fails =
                state instanceof PartitionState.Led led && led.core().settings().onGap() == Settings.OnGap.FAIL;
        if (!waited && (fails || !isLimited())) {
            handle(new Event.GapFound(start.id(), gap.end(), gap.sourceLogStart()));
            return;
        }
        queue.then(effects.cleanerLimit(partition), (limit, problem) -> {
            if (mine != copyTurn) {
                return;
            }
            waitsAtGap = isLimited() && (limit == null || limit < gap.end());
            if (waitsAtGap) {
                queue.schedule(() -> passGap(start, gap, mine, true), GAP_POLL);
            } else if (waited) {
                // Finds the gap again, unless the source has failed meanwhile and the recovery point is needed.
                var _ = start(start);
            } else {
                handle(new Event.GapFound(start.id(), gap.end(), gap.sourceLogStart()));
            }
        });
    }

    private void progressed(EffectId id, CopyReport.Progressed progressed) {
        long now = nowMs.getAsLong();
        if (progressed.level()) {
            tombstones.reset();
        }

        boolean becameLevel = progressed.level() && !reportedLevel;
        long every = progressed.level() ? LEVEL_EVERY_MS : PROGRESS_EVERY_MS;
        if (becameLevel || now - reportedMs >= every) {
            reportedMs = now;
            reportedLevel = progressed.level();
            handle(new Event.FetchProgressed(id, progressed.end(), progressed.level(), progressed.gap()));
        }
    }

    private boolean tombstonesMayBeGone() {
        return state instanceof PartitionState.Led led && tombstones.mayBeGone(led.core(), age.levelMs());
    }

    private CompletableFuture<Optional<Failure>> checkTombstones(long offset) {
        return state instanceof PartitionState.Led led
                ? tombstones.check(led.core(), age.levelMs(), offset)
                : CompletableFuture.completedFuture(Optional.empty());
    }

    /** Continues replication if the source retains tombstones for longer than the partition has lagged. */
    private void tombstonesMissed(Effect.StartFetcher start, long offset) {
        long mine = copyTurn;
        queue.then(checkTombstones(offset), (expired, problem) -> {
            if (mine != copyTurn) {
                return;
            }
            var failure = expired == null ? EffectFailure.of(Objects.requireNonNull(problem)) : expired.orElse(null);
            if (failure == null) {
                var _ = start(start);
            } else {
                handle(new Event.EffectFailed(start.id(), failure));
            }
        });
    }

    /**
     * Advances the mirror partition's log start offset to the source's, or records since when it has been held back. To be called
     * periodically.
     *
     * @param settingSinceMs when the newest pending source config that shortens retention was first seen; 0 for none
     */
    void followLogStart(LongSupplier settingSinceMs) {
        CopyRunner present = copy;
        Progress progress = present == null ? null : present.progress();
        if (present == null || progress == null || !(state instanceof PartitionState.Mirroring mirroring)) {
            return;
        }
        Core core = mirroring.core();
        if (core.settings().history() == Settings.History.OWN_RETENTION) {
            return;
        }
        long sourceStart =
                logStart.sourceStart(progress, age.answeredMs(), core.settings().consistentWindowMs());
        FollowedStart followed = logStart.check(
                progress, sourceStart, core.memory(), settingSinceMs, core.settings(), nowMs.getAsLong());
        if (followed.mayStartAt() > progress.mayStartAt() && isLimited()) {
            long mine = copyTurn;
            // After a failure, the next call retries.
            queue.then(effects.cleanerLimit(partition), (limit, problem) -> {
                if (mine == copyTurn && limit != null && limit > progress.mayStartAt()) {
                    present.allowLogStart(Math.min(limit, followed.mayStartAt()));
                }
            });
        } else if (followed.mayStartAt() > progress.mayStartAt()) {
            present.allowLogStart(followed.mayStartAt());
        } else if (followed.mayStartAt() < 0
                && followed.heldSinceMs() != core.memory().heldSinceMs()) {
            handle(new Event.LogStartHeld(core.effectId(), followed.heldSinceMs(), followed.dueStart()));
        }
    }

    /** Closes the actor without reporting anything, because the leadership was lost or the daemon is stopping. */
    void close() {
        line.abandon();
        cancellation.abandon();
        reauthentication.abandon();
        effects.withdraw(partition);
        // The last appends are not awaited here, because later work waits for copyStopped.
        var _ = stopCopy();
    }

    private @Nullable Progress lastProgress(@Nullable CopyRunner present) {
        Progress last = present == null ? null : present.lastProgress();
        return last == null ? progressBefore : last;
    }

    /** Returns the status of the partition. */
    ActorStatus status() {
        CopyRunner present = copy;
        Progress progress = lastProgress(present);
        if (progress != null) {
            age.reached(progress.log().highWatermark());
        }
        Effect effect = line.underWay();
        String doing = effect == null ? "" : effect.getClass().getSimpleName();
        if (state instanceof PartitionState.Stopping stopping && stopping.step() == StoppingStep.AWAITING_OPEN) {
            doing = "waiting for the other partitions and the group offsets of the consistent failover";
        }
        MirrorCopies source = state.name() == StateName.STOPPED ? null : copies;
        return new ActorStatus(
                partition,
                state,
                progress,
                present == null ? null : present.phase(),
                present == null
                        ? doing
                        : present.reason() + (waitsAtGap ? "; waiting, to keep the consistent recovery point" : ""),
                present == null ? 0 : present.appendedBytes(),
                source == null ? -1 : source.sourceAwaySinceMs(),
                source == null ? -1 : age.lagMs(nowMs.getAsLong(), source.quietMs()),
                age.answeredMs(),
                present != null && allowance.yielded().isSignificant(System.nanoTime()),
                observed);
    }
}
