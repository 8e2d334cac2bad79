// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.FencePhase;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.TrailingGap;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches the effects that do not change the actor to the bridge, the controller, the source or the state topic.
 * Thread-safe; does not block.
 */
final class Effects {
    private static final Logger LOG = LoggerFactory.getLogger(Effects.class);

    private final BridgeEffects local;
    private final TruncationPacer truncations;
    /** The raises by one that move partitions off Kafka's replica fetchers, which log and remove each rejected partition. */
    private final Turns fetcherChanges = new Turns(120, Duration.ofSeconds(30));

    private final SharedSteps shared = new SharedSteps();
    private final MarkEffects marks;
    private final SourceEffects source;
    private final ControllerEffects controller;
    private final StateEffects states;
    private final Salvage salvage;
    private final GroupSettling settling;
    private final DrillEffects drills;
    private final LogSampler sampler;

    Effects(
            BridgeEffects local,
            MarkEffects marks,
            SourceEffects source,
            ControllerEffects controller,
            StateEffects states,
            Salvage salvage,
            GroupSettling settling,
            DrillEffects drills,
            LogSampler sampler) {
        this.local = local;
        this.truncations = new TruncationPacer(local);
        this.marks = marks;
        this.source = source;
        this.controller = controller;
        this.states = states;
        this.salvage = salvage;
        this.settling = settling;
        this.drills = drills;
        this.sampler = sampler;
    }

    /**
     * Carries out an effect. A cancelled one removes nothing unless its request has been sent, as if the daemon had been killed before it
     * (I8).
     *
     * @return its result, empty for an effect without one; fails with {@link EffectFailure} or whatever the bridge, the source or the state
     *     topic failed with. Completes on any thread
     */
    CompletableFuture<Optional<Event>> run(MirrorPartition partition, Effect effect, Cancellation cancellation) {
        if (effect instanceof Effect.AnnounceState announce) {
            states.announce(partition, announce);
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (effect instanceof Effect.PersistState persist) {
            return states.persist(partition, persist);
        }
        if (cancellation.isCancelled() && (onlyReads(effect) || removes(effect))) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletableFuture<Optional<Event>> result = answered(partition, effect, cancellation)
                .thenApply(Optional::of)
                .exceptionallyCompose(problem ->
                        cancellation.isCancelled() && Problems.unwrap(problem) instanceof CancellationException
                                ? CompletableFuture.completedFuture(Optional.empty())
                                : CompletableFuture.failedFuture(problem));
        if (onlyReads(effect)) {
            cancellation.onCancel(() -> result.complete(Optional.empty()));
        } else if (effect instanceof Effect.Truncate) {
            cancellation.onCancel(() -> truncations.withdraw(partition));
        }
        return result;
    }

    /** These change neither cluster, and can take long: they read a whole log, or wait for a source that is lost. */
    private static boolean onlyReads(Effect effect) {
        return effect instanceof Effect.MeasureCut
                || effect instanceof Effect.Salvage
                || effect instanceof Effect.ReadSourcePosition
                || effect instanceof Effect.AskSourceEpoch
                || effect instanceof Effect.CompareTail;
    }

    private static boolean removes(Effect effect) {
        return (effect instanceof Effect.Truncate truncate && truncate.offset() < truncate.savedTo())
                || (effect instanceof Effect.RestartAt restart && restart.savedTo() > 0);
    }

    SharedSteps shared() {
        return shared;
    }

    /** Expedites the paced effect of a partition, if any, because a stop waits for it. */
    void expedite(MirrorPartition partition) {
        truncations.expedite(partition);
        fetcherChanges.expedite(partition);
    }

    /** Cancels the paced effect of a partition, unless it has been sent. */
    void withdraw(MirrorPartition partition) {
        truncations.withdraw(partition);
        fetcherChanges.withdraw(partition);
        marks.withdraw(partition);
    }

    /** See {@link BridgeEffects#cleanerLimit}. */
    CompletableFuture<Long> cleanerLimit(MirrorPartition partition) {
        return local.cleanerLimit(partition);
    }

    LogStartWatch.Counter recordCounter(MirrorPartition partition) {
        return (logs, lastEpoch) -> sampler.count(partition, logs, lastEpoch);
    }

    /** Returns the event; a denial by the source also has the command that grants access to the topic. Does not block. */
    Event withGrant(MirrorPartition partition, Event event) {
        return event instanceof Event.EffectFailed failed && failed.failure().code() == FailureCode.SOURCE_UNAUTHORIZED
                ? source.source(partition)
                        .<Event>thenApply(denying -> new Event.EffectFailed(
                                failed.id(), denying.withGrant(partition.topic(), failed.failure())))
                        .exceptionally(unconnected -> event)
                        .getNow(event)
                : event;
    }

    /** See {@link SourceEffects#confirmAccess}. */
    CompletableFuture<?> confirmAccess(MirrorPartition partition) {
        return source.confirmAccess(partition);
    }

    /** See {@link TrailingGapProbe#confirms}. Sends no request for a topic that is not compacted. */
    CompletableFuture<Boolean> endsIn(MirrorPartition partition, PartitionState state, TrailingGap gap) {
        return state instanceof PartitionState.Led led && led.core().settings().compacted()
                ? source.source(partition).thenCompose(mirror -> mirror.endsIn(partition, gap))
                : CompletableFuture.completedFuture(false);
    }

    /** See {@link SourceEffects#confirmTopic}. */
    CompletableFuture<Void> confirmTopic(MirrorPartition partition) {
        return source.confirmTopic(partition);
    }

    /** See {@link TombstoneDeadline#read}. */
    CompletableFuture<TombstoneDeadline> tombstoneDeadline(MirrorPartition partition, TombstoneDeadline.Lag lag) {
        return states.tombstones(partition)
                .thenCompose(seen -> source.source(partition)
                        .thenCompose(mirror -> TombstoneDeadline.read(mirror, partition, seen, lag)));
    }

    private CompletableFuture<Event> answered(MirrorPartition partition, Effect effect, Cancellation cancellation) {
        return switch (effect) {
            case Effect.ReadSourcePosition it ->
                drills.position(
                        partition, it.id(), () -> source.until(cancellation).position(partition, it));
            case Effect.AskSourceEpoch it -> source.until(cancellation).epochEnd(partition, it);
            case Effect.CompareTail it -> source.until(cancellation).compareTail(partition, it);
            case Effect.PutFence it -> putFence(partition, it, cancellation);
            case Effect.RaiseEpoch it ->
                it.minEpoch() == it.id().leaderEpoch() + 1
                        ? fetcherChanges.send(
                                partition, () -> controller.until(cancellation).raiseEpoch(partition, it))
                        : controller.until(cancellation).raiseEpoch(partition, it);
            // Runs before clients may write, and after STOPPING is recorded, because the offset sync reads that state
            // first.
            case Effect.OpenPartition it ->
                settling.settle(partition.id().mirror(), SourceEffects.name(partition))
                        .thenCompose(settled -> controller.until(cancellation).openPartition(partition, it));
            case Effect.MeasureCut it ->
                (it.sparesCommon()
                                ? source.until(cancellation).commonEnd(partition)
                                : CompletableFuture.completedFuture(0L))
                        .thenCompose(spared -> measure(partition, it, Math.max(0, spared), cancellation));
            case Effect.Salvage it -> save(partition, it, cancellation);
            case Effect.DescribeLog it -> local.describeLog(partition, it);
            case Effect.Truncate it -> truncations.truncate(partition, it);
            case Effect.RestartAt it -> local.restartAt(partition, it, cancellation);
            case Effect.AwaitBarrier it ->
                local.awaitBarrier(partition, it, cancellation)
                        .thenCompose(
                                reached -> drills.truncated(partition, it.id()).thenApply(done -> reached));
            case Effect.AwaitHighWatermark it -> local.awaitHighWatermark(partition, it);
            case Effect.AbortOpen it ->
                drills.beforeMarkers(partition, it)
                        .thenCompose(markers -> unlessOpen(local.abortOpen(partition, markers)));
            case Effect.PutMark it -> unlessOpen(marks.put(partition, it));
            case Effect.FindMark it -> marks.find(partition, it);
            case Effect.AnnounceState _,
                    Effect.PersistState _,
                    Effect.StartFetcher _,
                    Effect.StopFetcher _,
                    Effect.ScheduleRetry _,
                    Effect.ReportFailure _,
                    Effect.ReportGap _ ->
                throw new IllegalStateException("an effect that the caller carries out itself: " + effect);
        };
    }

    /** Write access to the state topic must not allow fencing a topic for a source that this host does not allow. */
    private CompletableFuture<Event> putFence(
            MirrorPartition partition, Effect.PutFence effect, Cancellation cancellation) {
        return (effect.phase() == FencePhase.STOPPING
                        ? CompletableFuture.completedFuture(null)
                        : source.requireAllowed(partition))
                .thenCompose(_ -> controller.until(cancellation).putFence(partition, effect));
    }

    private CompletableFuture<Event> save(MirrorPartition partition, Effect.Salvage effect, Cancellation cancellation) {
        return source.clusterId(partition)
                .thenCompose(cluster -> drills.withCommand(partition, effect)
                        .thenCompose(named -> salvage.save(partition, named, cluster.orElse(null), cancellation)))
                .thenApply(saved -> {
                    LOG.warn("{}: salvaged {} bytes before truncation", partition, saved.bytes());
                    return new Event.Salvaged(effect.id(), saved.end(), saved.records(), saved.bytes());
                });
    }

    private CompletableFuture<Event> measure(
            MirrorPartition partition, Effect.MeasureCut effect, long sparedBelow, Cancellation cancellation) {
        return salvage.measure(partition, Math.max(effect.fromOffset(), sparedBelow), cancellation)
                .thenCompose(content -> local.compaction(partition, effect.fromOffset(), effect.contactMs())
                        .thenCombine(
                                effect.withoutSource()
                                        ? CompletableFuture.completedFuture(0)
                                        : source.until(cancellation).nextEpoch(partition, effect.fromOffset()),
                                (compaction, epoch) -> new Event.CutMeasured(
                                        effect.id(),
                                        content.bytes(),
                                        epoch,
                                        content.ownOffsets(),
                                        compaction,
                                        sparedBelow)));
    }

    /** The bridge rejects the writes of a stop once the partition is open, which {@link FenceStop} may have done. */
    private static CompletableFuture<Event> unlessOpen(CompletableFuture<Event> write) {
        return write.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                Problems.unwrap(failure) instanceof BridgeException rejected && rejected.code() == ErrorCode.NOT_FENCED
                        ? new EffectFailure(FailureCode.ALREADY_OPEN, String.valueOf(rejected.getMessage()))
                        : failure));
    }
}
