// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the steps for the start and the end of a drill to the effects of a stop and a start. Thread-safe; does not block. */
record DrillEffects(StateTopic topic, BridgeEffects local, ControllerCalls controller, GroupSettling settling) {
    private static final Logger LOG = LoggerFactory.getLogger(DrillEffects.class);

    private record Ending(DrillEnd end, Recorded state, int revision) {}

    /** Every effect that calls this follows a persisted state, which a read to the end therefore finds. */
    private CompletableFuture<Optional<Ending>> ending(
            MirrorPartition partition, EffectId id, Predicate<DrillEnd> wanted) {
        String mirror = partition.id().mirror();
        return topic.read(view -> DrillEnd.of(view, mirror, partition.topic(), id.generation())
                        .filter(wanted))
                .thenCompose(end -> end.isEmpty()
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : topic.readToEnd(
                                Set.of(StatePartitions.of(partition.id())),
                                view -> view.partition(partition.id())
                                        .map(state -> new Ending(
                                                end.get(),
                                                state,
                                                view.desired(mirror, partition.topic())
                                                        .map(DesiredState::revision)
                                                        .orElse(0)))));
    }

    /** Reads the source's position. The end of a drill continues without it if the source is unreachable. */
    CompletableFuture<Event> position(
            MirrorPartition partition, EffectId id, Supplier<CompletableFuture<Event>> fromSource) {
        return ending(partition, id, end -> true).thenCompose(found -> {
            if (found.isEmpty() || !found.get().end().isPending(found.get().state())) {
                return fromSource.get();
            }
            Position stop = Objects.requireNonNull(found.get().state().memory().lastStop());
            CompletableFuture<Event> skipped = CompletableFuture.completedFuture(new Event.PositionRead(
                    id, new SourcePosition.Skipped(stop.lmo()), stop.sourceClusterId(), stop.lme(), 0, 0));
            // A later revision is an operator's retry, for which the source may be back.
            return found.get().end().withoutSource() && found.get().revision() == 0
                    ? skipped
                    : fromSource
                            .get()
                            .exceptionallyCompose(problem -> isUnreachable(Problems.unwrap(problem))
                                    ? skipped
                                    : CompletableFuture.failedFuture(problem));
        });
    }

    private static boolean isUnreachable(Throwable problem) {
        return (problem instanceof EffectFailure known ? known.failure() : PartitionFailures.of(problem)).code()
                == FailureCode.SOURCE_UNREACHABLE;
    }

    /** Records in a salvage that it belongs to a drill or its end, which the state machine does not know. */
    CompletableFuture<Effect.Salvage> withCommand(MirrorPartition partition, Effect.Salvage effect) {
        SalvageOrigin origin = effect.origin();
        CompletableFuture<SalvageOrigin> named = switch (origin.command()) {
            case SalvageOrigin.FAILOVER ->
                isDrilled(partition).thenApply(drill -> drill ? origin.of(SalvageOrigin.DRILL) : origin);
            case SalvageOrigin.START ->
                ending(partition, effect.id(), _ -> true)
                        .thenApply(found -> found.filter(one -> !hasDiverged(one.state(), origin))
                                        .isPresent()
                                ? origin.of(SalvageOrigin.END_DRILL)
                                : origin);
            default -> CompletableFuture.completedFuture(origin);
        };
        return named.thenApply(
                it -> new Effect.Salvage(effect.id(), effect.fromOffset(), effect.bytes(), effect.reason(), it));
    }

    /** A whole log then has more than test records: the source has lost some that were replicated before the drill. */
    private static boolean hasDiverged(Recorded state, SalvageOrigin origin) {
        Position stop = state.memory().lastStop();
        return stop != null && origin.lmo() < stop.lmo();
    }

    private CompletableFuture<Boolean> isDrilled(MirrorPartition partition) {
        return topic.read(view -> view.desiredTopic(partition.id().mirror(), partition.topic())
                .filter(view::isDrilled)
                .isPresent());
    }

    /** Returns the groups to their offsets from before a drill, once the test records are truncated. */
    CompletableFuture<Void> truncated(MirrorPartition partition, EffectId id) {
        return ending(partition, id, end -> true)
                .thenCompose(found ->
                        found.filter(one -> one.end().isPending(one.state())).isEmpty()
                                ? CompletableFuture.completedFuture(null)
                                : settling.settle(partition.id().mirror(), SourceEffects.name(partition)));
    }

    /** Runs before a stop's first append, and returns the transactions to end. */
    CompletableFuture<Effect.AbortOpen> beforeMarkers(MirrorPartition partition, Effect.AbortOpen effect) {
        return isDrilled(partition)
                .thenCompose(drill ->
                        drill ? holdCompaction(partition, effect.id()) : CompletableFuture.completedFuture(null))
                .thenCompose(held -> ending(
                        partition,
                        effect.id(),
                        end -> committing(end, partition).isPresent()
                                && effect.commits().isEmpty()))
                .thenApply(found -> found.map(ending -> withCommits(partition, effect, ending))
                        .orElse(effect));
    }

    private static Optional<Rewind.Target> committing(DrillEnd end, MirrorPartition partition) {
        return Optional.ofNullable(end.rewind())
                .map(rewind -> rewind.partitions().get(partition.id().partition()))
                .filter(target -> !target.commits().isEmpty());
    }

    /** A consistent drill committed transactions whose markers had not been replicated. Aborting them now would tear them. */
    private static Effect.AbortOpen withCommits(MirrorPartition partition, Effect.AbortOpen effect, Ending ending) {
        Rewind.Target target = committing(ending.end(), partition).orElseThrow();
        Position stop = ending.state().position();
        return stop != null
                        && stop.lmo() == target.end()
                        && ending.state().memory().cuts().rewind() == null
                ? new Effect.AbortOpen(effect.id(), target.commits())
                : effect;
    }

    private CompletableFuture<Void> holdCompaction(MirrorPartition partition, EffectId id) {
        return local.describeLight(partition.bridgeId())
                .thenCompose(log -> log.compacted()
                        ? controller.holdCompaction(new Request.HoldCompaction(
                                partition.ref(id), partition.id().topicId(), Request.HoldCompaction.TERM_MINUTES, true))
                        : CompletableFuture.completedFuture(null))
                .handle((held, problem) -> {
                    if (problem != null) {
                        LOG.warn(
                                "{}: compaction continues during the drill, whose end may need a replication from scratch: {}",
                                partition,
                                Problems.text(Problems.unwrap(problem)));
                    }
                    return null;
                });
    }
}
