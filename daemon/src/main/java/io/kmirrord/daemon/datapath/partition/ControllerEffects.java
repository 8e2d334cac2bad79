// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.FencePhase;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Effects that the active controller carries out. Thread-safe. */
final class ControllerEffects {
    private final ControllerCalls controller;
    private final BridgeEffects local;
    private final FencesInForce inForce;
    private final Cancellation cancellation;

    ControllerEffects(ControllerCalls controller, BridgeEffects local, FencesInForce inForce) {
        this(controller, local, inForce, new Cancellation());
    }

    private ControllerEffects(
            ControllerCalls controller, BridgeEffects local, FencesInForce inForce, Cancellation cancellation) {
        this.controller = controller;
        this.local = local;
        this.inForce = inForce;
        this.cancellation = cancellation;
    }

    /** Returns effects whose calls are withdrawn when they are abandoned. The next leadership requests what it needs itself. */
    ControllerEffects until(Cancellation end) {
        return new ControllerEffects(controller, local, inForce, end);
    }

    /**
     * Writes a fence. Replication that continues under a new leadership finds its fence in place and needs no controller, which may be
     * unavailable after the outage that moved the leadership.
     */
    CompletableFuture<Event> putFence(MirrorPartition partition, Effect.PutFence effect) {
        if (effect.decideStop()) {
            return advance(partition, effect).exceptionallyCompose(failure -> foundOpen(partition, effect, failure));
        }
        if (effect.phase() != FencePhase.MIRRORING) {
            return advance(partition, effect);
        }
        return local.fence(partition)
                .thenCompose(present -> present.filter(fence -> mirrors(fence, partition, effect.id()))
                        .map(fence -> CompletableFuture.<Event>completedFuture(
                                new Event.FencePut(effect.id(), fence.stopEpoch())))
                        .orElseGet(() -> advance(partition, effect)));
    }

    /** The stop of a partition that is already open continues, so that it records LME and LMO. */
    private CompletableFuture<Event> foundOpen(MirrorPartition partition, Effect.PutFence effect, Throwable failure) {
        if (!(Problems.unwrap(failure) instanceof EffectFailure known)
                || known.failure().code() != FailureCode.ALREADY_OPEN) {
            return CompletableFuture.failedFuture(failure);
        }
        return local.fence(partition)
                .thenApply(present -> present.filter(fence -> StopBoundary.isOpen(fence, partition, effect.id()))
                        .map(fence -> new Event.FencePut(effect.id(), fence.stopEpoch()))
                        .orElseThrow(() -> new CompletionException(known)));
    }

    /** Checks the fence that this node sees. That is enough: it is committed, and fences never move back. */
    private static boolean mirrors(Fence fence, MirrorPartition partition, EffectId id) {
        return fence.ref().equals(partition.ref(id))
                && fence.phaseOf(partition.id().partition()) == Phase.MIRRORING;
    }

    private CompletableFuture<Event> advance(MirrorPartition partition, Effect.PutFence effect) {
        // A generation starts for the whole topic atomically; later phases are reached partition by partition.
        int index = effect.phase() == FencePhase.PREPARING
                ? ControllerCalls.ALL_PARTITIONS
                : partition.id().partition();
        return fence(partition, effect.id(), effect.phase(), index, effect.decideStop())
                .thenApply(advanced -> new Event.FencePut(effect.id(), advanced.stopEpoch()));
    }

    CompletableFuture<Event> openPartition(MirrorPartition partition, Effect.OpenPartition effect) {
        return fence(partition, effect.id(), FencePhase.STOPPED, partition.id().partition(), false)
                .thenApply(advanced -> new Event.PartitionOpened(effect.id()));
    }

    private CompletableFuture<Response.FenceAdvanced> fence(
            MirrorPartition partition, EffectId id, FencePhase phase, int index, boolean decideStop) {
        CompletableFuture<Response.FenceAdvanced> advanced = cancellation.untilAbandoned(() -> controller.advanceFence(
                partition.id().topicId(), partition.ref(id), Phase.valueOf(phase.name()), index, decideStop));
        return coded(id, advanced)
                .thenCompose(answer -> inForce.at(partition.bridgeId(), answer.metadataOffset())
                        .thenApply(nothing -> answer));
    }

    CompletableFuture<Event> raiseEpoch(MirrorPartition partition, Effect.RaiseEpoch effect) {
        CompletableFuture<Response.Written> raised = cancellation.untilAbandoned(() -> controller.raiseEpoch(
                partition.id().topicId(),
                partition.ref(effect.id()),
                partition.id().partition(),
                effect.minEpoch()));
        return coded(effect.id(), raised).thenApply(written -> new Event.EpochRaised(effect.id()));
    }

    private static <T> CompletableFuture<T> coded(EffectId id, CompletableFuture<T> answer) {
        return answer.exceptionally(failure -> {
            Throwable problem = Problems.unwrap(failure);
            String text = String.valueOf(problem.getMessage());
            throw new CompletionException(
                    problem instanceof BridgeException refusal
                            ? new EffectFailure(code(refusal, id.generation()), refusal.code() + ", " + text)
                            : new EffectFailure(FailureCode.BRIDGE_UNAVAILABLE, text));
        });
    }

    private static FailureCode code(BridgeException refusal, long generation) {
        return switch (refusal.code()) {
            case NOT_FENCED -> FailureCode.ALREADY_OPEN;
            case FENCE_MISMATCH ->
                refusal.value() > generation ? FailureCode.GENERATION_OVERTAKEN : FailureCode.FENCE_REFUSED;
            case NOT_MONOTONIC -> FailureCode.FENCE_REFUSED;
            case UNKNOWN_PARTITION -> FailureCode.DESTINATION_DELETED;
            case EPOCH_LIMIT -> FailureCode.EPOCH_LIMIT;
            case NOT_CONTROLLER -> FailureCode.BRIDGE_UNAVAILABLE;
            default ->
                refusal.code().remedy() == ErrorCode.Remedy.RETRY
                        ? FailureCode.BRIDGE_UNAVAILABLE
                        : FailureCode.BRIDGE_REFUSED;
        };
    }
}
