// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.FencePhase;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;

/**
 * Stops a partition that the local broker leads, without the state topic. It runs the effects of a regular stop and
 * records nothing: the fence and the log show how far an earlier attempt got, so every step can be repeated, also
 * concurrently with the daemon. Thread-safe; blocks.
 */
public final class FenceStop {
    private final BridgeClient bridge;
    private final BridgeEffects local;
    private final ControllerEffects controller;
    private final Turns turns = MarkEffects.turns(MarkEffects.PATIENCE);

    public FenceStop(BridgeClient bridge, ControllerCalls calls) {
        this.bridge = bridge;
        local = new BridgeEffects(bridge);
        controller = new ControllerEffects(calls, local, new FencesInForce(bridge));
    }

    /**
     * Runs the steps that are possible under the current leader epoch. Opening a partition takes at least two calls,
     * because the epoch is raised in between.
     *
     * @param fence of the partition's topic, in which the partition is not STOPPED
     * @param offsetGap offsets to leave unused, 0 for none; empty for the default
     * @return the reason why the partition is still fenced; empty if it is open
     */
    public Optional<String> advance(MirrorPartition partition, Fence fence, OptionalLong offsetGap) {
        try {
            return steps(partition, fence, offsetGap);
        } catch (CompletionException e) {
            return Optional.of(String.valueOf(Problems.unwrap(e).getMessage()));
        }
    }

    private Optional<String> steps(MirrorPartition partition, Fence fence, OptionalLong offsetGap) {
        Response.PartitionDescription log =
                local.describeLight(partition.bridgeId()).join();
        if (fence.phaseOf(partition.id().partition()) == Phase.PREPARING
                && !log.openTransactions().isEmpty()) {
            // Only the state topic knows whether a truncation has happened, so these may belong to this cluster's
            // clients. Aborting them could discard committed records (hazards.md#markers-at-a-fence).
            return Optional.of("replication had not started, and a transaction is open from offset "
                    + log.lastStableOffset()
                    + "; wait for its coordinator to end it, or abort it if `kafka-transactions.sh find-hanging`"
                    + " lists it");
        }
        EffectId id = new EffectId(fence.generation(), log.leaderEpoch(), 0);
        Event put = controller
                .putFence(partition, new Effect.PutFence(id, FencePhase.STOPPING, true))
                .join();
        int stopEpoch = ((Event.FencePut) put).stopEpoch();
        local.awaitHighWatermark(partition, new Effect.AwaitHighWatermark(id)).join();
        if (id.leaderEpoch() < stopEpoch) {
            int target = EpochBlocks.towards(id.leaderEpoch(), stopEpoch);
            controller.raiseEpoch(partition, new Effect.RaiseEpoch(id, target)).join();
            return Optional.of("the broker has not applied leader epoch " + target + " yet");
        }
        boolean untimed = endsWithoutTimestamp(partition, log);
        // A bridge of 0.7.0 reads the time of the stop from the mark's max timestamp, so only a log without timestamps
        // goes without it.
        BridgeEffects marks = new BridgeEffects(bridge, () -> untimed, turns::pass);
        local.abortOpen(partition, new Effect.AbortOpen(id)).join();
        // Never omitted: the settings and the daemons' versions are in the state topic.
        long gap = offsetGap.orElseGet(() -> isExempt(partition, log) ? 0 : OffsetGaps.UNKNOWN_RATE);
        turns.send(partition, () -> gap > 0 ? marks.putGap(partition, id, gap) : marks.putMark(partition, id))
                .join();
        controller
                .openPartition(partition, new Effect.OpenPartition(id, stopEpoch))
                .join();
        return Optional.empty();
    }

    private boolean endsWithoutTimestamp(MirrorPartition partition, Response.PartitionDescription log) {
        return log.logEndOffset() > log.logStartOffset()
                && local.headerAt(partition, log.logEndOffset() - 1)
                        .join()
                        .filter(last -> !last.isControl() && last.maxTimestamp() < 0)
                        .isPresent();
    }

    private boolean isExempt(MirrorPartition partition, Response.PartitionDescription log) {
        return StreamsTopics.isInternal(partition.topic())
                || bridge.send(
                                new Request.DescribeStop(partition.bridgeId(), log.leaderEpoch(), log.logEndOffset()),
                                Response.StopFacts.class)
                        .join()
                        .stateLog();
    }
}
