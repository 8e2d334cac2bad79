// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.daemon.fake.FakeController;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.FencePhase;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.decision.FailureCode;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the active controller is called, when that is not needed, and the meaning of its rejections. */
final class ControllerEffectsTest {
    private static final UUID TOPIC = new UUID(1, 2);
    private static final MirrorPartition PARTITION = new MirrorPartition(new PartitionId("dr", TOPIC, 1), "orders");
    private static final EffectId ID = new EffectId(7, 12, 3);

    private final FakeController controller = new FakeController(created -> {});
    private final FakeBridge bridge = new FakeBridge();
    private final ControllerEffects effects = new ControllerEffects(
            new ControllerCalls(bridge, new Backoff(Duration.ofMillis(1), Duration.ofMillis(2))),
            new BridgeEffects(bridge),
            new FencesInForce(bridge));

    @BeforeEach
    void describeFromTheController() {
        bridge.rule(controller::answer);
    }

    private CompletableFuture<Event> put(FencePhase phase, boolean decideStop) {
        return effects.putFence(PARTITION, new Effect.PutFence(ID, phase, decideStop));
    }

    private List<Request.AdvanceFence> asked() {
        return bridge.requests(Request.AdvanceFence.class);
    }

    @Test
    void continuedReplicationNeedsNoController() {
        controller.fence(TOPIC, "dr;7;PREPARING;-1;1=MIRRORING");

        assertThat(put(FencePhase.MIRRORING, false)).isCompletedWithValue(new Event.FencePut(ID, -1));
        assertThat(asked()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "dr;7;PREPARING;-1;0=MIRRORING",
        "dr;6;MIRRORING;-1;",
        "other;7;MIRRORING;-1;",
        "dr;7;MIRRORING;-1;1=STOPPING"
    })
    void aMissingFenceIsRequested(String present) {
        controller.fence(TOPIC, present);

        assertThat(put(FencePhase.MIRRORING, false)).isCompletedWithValue(new Event.FencePut(ID, 1 << 20));
        assertThat(asked())
                .containsExactly(
                        new Request.AdvanceFence(new MirrorRef("dr", 7), TOPIC, Phase.MIRRORING, List.of(1), false));
    }

    @Test
    void aStopContinuesOnlyIfThisBrokerSeesThePartitionOpen() {
        bridge.rule(request -> request instanceof Request.AdvanceFence
                ? new BridgeException(ErrorCode.NOT_FENCED, "open")
                : controller.answer(request));

        controller.fence(TOPIC, "dr;7;STOPPING;1048576;0=STOPPED");
        assertThat(put(FencePhase.STOPPING, true)).isCompletedExceptionally();

        controller.fence(TOPIC, "dr;7;STOPPING;1048576;1=STOPPED");
        assertThat(put(FencePhase.STOPPING, true)).isCompletedWithValue(new Event.FencePut(ID, 1 << 20));
    }

    @Test
    void aGenerationStartsForTheWholeTopicAndAStopIsDecided() {
        controller.fence(TOPIC, "dr;7;MIRRORING;-1;");

        assertThat(put(FencePhase.STOPPING, true)).isCompleted();
        assertThat(put(FencePhase.PREPARING, false)).isCompleted();
        assertThat(asked())
                .containsExactly(
                        new Request.AdvanceFence(new MirrorRef("dr", 7), TOPIC, Phase.STOPPING, List.of(1), true),
                        new Request.AdvanceFence(new MirrorRef("dr", 7), TOPIC, Phase.PREPARING, List.of(), false));
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_FENCED, -1, ALREADY_OPEN",
        "FENCE_MISMATCH, 8, GENERATION_OVERTAKEN",
        "FENCE_MISMATCH, 7, FENCE_REFUSED",
        "UNKNOWN_PARTITION, -1, DESTINATION_DELETED",
        "EPOCH_LIMIT, -1, EPOCH_LIMIT",
        "UNSUPPORTED_BROKER, -1, BRIDGE_REFUSED"
    })
    void aRejectionHasACode(ErrorCode refusal, long value, FailureCode code) {
        bridge.rule(request -> new BridgeException(refusal, value, "because"));

        assertThat(effects.raiseEpoch(PARTITION, new Effect.RaiseEpoch(ID, 20)))
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .havingCause()
                .isInstanceOfSatisfying(EffectFailure.class, failure -> {
                    assertThat(failure.failure().code()).isEqualTo(code);
                    assertThat(failure.failure().detail()).contains("because");
                });
    }
}
