// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.Response.ReplicaState;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.MarkDelivery;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.PartitionId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class MarkEffectsTest {
    private static final long LMO = 60;
    private static final long OMITTED = LMO - 1;
    private static final long NOW_MS = 1_000_000;
    private static final ReplicaState SILENT = new ReplicaState(3, LMO, NOW_MS - BridgeEffects.SILENCE_MS, true);
    private static final int ATTRIBUTES = 21;
    private static final int PRODUCER_ID = 43;
    private static final EffectId ID = new EffectId(1, 1 << 20, 7);
    private static final MirrorPartition PARTITION =
            new MirrorPartition(new PartitionId("west", new UUID(1, 2), 0), "west.log");
    private static final Response STATE_LOG = new Response.StopFacts(0, LMO, true, true, false, Response.Marks.NONE);
    private static final Response LAGGING = new Response.StopFacts(0, LMO, true, false, false, Response.Marks.NONE);
    private static final Response ORDINARY = new Response.StopFacts(0, LMO, false, true, false, Response.Marks.NONE);

    private final FakeBridge bridge = new FakeBridge();
    private final MarkPolicy policy = new MarkPolicy();
    private final Deque<Object> responses = new ArrayDeque<>();
    private final ByteBuffer lastBatch =
            ByteBuffer.wrap(FakeBatch.of(LMO - 1, 1, 5).bytes());
    private final MarkEffects marks = new MarkEffects(bridge, policy, MarkEffects.PATIENCE);

    @BeforeEach
    void defaults() {
        configure(Map.of());
        bridge.rule(request -> request instanceof Request.DescribeStop
                ? responses.remove()
                : request instanceof Request.Read ? new Response.Records(LMO, LMO, lastBatch) : null);
    }

    private void configure(Map<String, String> more) {
        Map<String, String> config = new HashMap<>(more);
        config.put("source.bootstrap.servers", "127.0.0.1:1");
        policy.configure("west", MirrorSettings.usable(config));
    }

    private long put(Object... described) {
        return putWithGap(0, described);
    }

    private long putWithGap(long gap, Object... described) {
        responses.clear();
        responses.addAll(List.of(described));
        bridge.log(PARTITION.bridgeId()).end(LMO);
        long mark = ((Event.MarkPut)
                        marks.put(PARTITION, new Effect.PutMark(ID, LMO, gap)).join())
                .offset();
        assertThat(bridge.log(PARTITION.bridgeId()).end()).isEqualTo(mark + 1);
        return mark;
    }

    @Test
    void onlyStateLogsOmitTheMarkByDefault() {
        assertThat(put(STATE_LOG)).isEqualTo(OMITTED);
        assertThat(put(ORDINARY)).isEqualTo(LMO);
        configure(Map.of("unmarked.state.logs", "false"));
        assertThat(put(STATE_LOG)).isEqualTo(LMO);
    }

    @Test
    void aPlannedMoveOmitsTheMarkUnlessTheLogIsEmptyOrEndsWithAMarker() {
        assertThat(putWithGap(OffsetGaps.LOSSLESS, LAGGING, ORDINARY)).isEqualTo(OMITTED);
        assertThat(putWithGap(
                        OffsetGaps.LOSSLESS, new Response.StopFacts(LMO, LMO, false, true, false, Response.Marks.NONE)))
                .isEqualTo(LMO);
        lastBatch.putShort(ATTRIBUTES, (short) 0x30).putLong(PRODUCER_ID, 7);
        assertThat(putWithGap(OffsetGaps.LOSSLESS, ORDINARY)).isEqualTo(LMO);
    }

    @Test
    void aClientThatDeliversTheMarkPreventsItUnlessAGapNeedsIt() {
        StateView view = new StateView();
        StateRecord seen =
                new StateRecord(new RecordKey.MarkDelivery("west", "west.log"), new MarkDelivery("kafka-go", 1));
        view.apply(seen);
        policy.changed(view, List.of());
        assertThat(put(ORDINARY)).isEqualTo(OMITTED);

        StateRecord removed = new StateRecord(seen.key(), null);
        view.apply(removed);
        policy.changed(view, List.of(removed));
        assertThat(put(ORDINARY)).isEqualTo(LMO);

        view.apply(seen);
        policy.changed(view, List.of(seen));
        bridge.rule(request -> request instanceof Request.MarkGap
                ? new Response.Marks(LMO, LMO + 5_000)
                : request instanceof Request.DescribeStop ? ORDINARY : null);
        bridge.log(PARTITION.bridgeId()).end(LMO + 5_001);
        assertThat(marks.put(PARTITION, new Effect.PutMark(ID, LMO, 5_000)).join())
                .isEqualTo(new Event.MarkPut(ID, LMO + 5_000, 5_000));
    }

    @Test
    void theSettingSelectsByEitherName() {
        Map.of("west.log", OMITTED, "l.*", OMITTED, "other", LMO, "(", LMO).forEach((pattern, mark) -> {
            configure(Map.of("unmarked.topics", pattern, "topic.prefix", "west."));
            assertThat(put(ORDINARY)).as(pattern).isEqualTo(mark);
        });
    }

    @Test
    void emptyAndTransactionalLogsGetTheMark() {
        assertThat(put(new Response.StopFacts(LMO, LMO, true, true, false, Response.Marks.NONE)))
                .isEqualTo(LMO);
        assertThat(put(new Response.StopFacts(0, LMO + 1, true, true, true, Response.Marks.NONE)))
                .isEqualTo(LMO);
        lastBatch.putShort(ATTRIBUTES, (short) 0x30).putLong(PRODUCER_ID, 7);
        assertThat(put(STATE_LOG)).isEqualTo(LMO);
    }

    @Test
    void aStateLogThatKeepsTheMarkGetsNoGap() {
        long gap = OffsetGaps.UNKNOWN_RATE;
        assertThat(putWithGap(gap, new Response.StopFacts(LMO, LMO, true, true, false, Response.Marks.NONE)))
                .isEqualTo(LMO);
        lastBatch.putShort(ATTRIBUTES, (short) 0x30).putLong(PRODUCER_ID, 7);
        assertThat(putWithGap(gap, STATE_LOG)).isEqualTo(LMO);
    }

    @Test
    void anOmissionWaitsForTheReplicas() {
        assertThat(put(LAGGING, STATE_LOG)).isEqualTo(OMITTED);
        assertThat(responses).isEmpty();

        responses.add(LAGGING);
        assertThat(new MarkEffects(bridge, policy, Duration.ZERO).put(PARTITION, new Effect.PutMark(ID, LMO, 0)))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("min.insync.replicas");
    }

    @Test
    void onlyAControlBatchOrAnExpiredOffsetCountsAsTheMark() {
        Map.of(
                        STATE_LOG,
                        OMITTED,
                        new Response.StopFacts(0, LMO + 1, true, true, false, Response.Marks.NONE),
                        OMITTED,
                        new Response.StopFacts(0, LMO + 1, true, true, true, Response.Marks.NONE),
                        -1L,
                        new Response.StopFacts(LMO + 1, LMO + 1, true, true, false, Response.Marks.NONE),
                        -1L)
                .forEach((log, mark) -> {
                    responses.add(log);
                    assertThat(marks.find(PARTITION, new Effect.FindMark(ID, LMO)))
                            .isCompletedWithValue(new Event.MarkPut(ID, mark));
                });
    }

    @Test
    void marksThatAwaitOnlyASilentFollowerHoldNeitherATurnNorAThread() {
        List<CompletableFuture<Event>> results = markHundred(new ReplicaState(2, LMO + 1, NOW_MS, true), SILENT);
        assertThat(bridge.requests(Request.ResetMark.class)).hasSize(100);
        assertThat(results).as("each high watermark is still awaited").noneMatch(CompletableFuture::isDone);

        bridge.rule(_ -> null);
        CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)).join();
        assertThat(bridge.requests(Request.ResetMark.class)).hasSize(100);
        assertThat(bridge.requests(Request.Await.class))
                .filteredOn(await -> await.timeoutMs() > 0)
                .hasSize(100);
    }

    @Test
    void aFollowerThatFetchesKeepsTheLimitBesideASilentOne() {
        markHundred(new ReplicaState(2, LMO, NOW_MS - 1, true), SILENT);
        assertThat(bridge.requests(Request.ResetMark.class)).hasSize(MarkEffects.AT_ONCE);
    }

    @Test
    void aFollowerThatHasNotFetchedFromANewLeaderKeepsTheLimit() {
        markHundred(new ReplicaState(2, -1, 0, true), SILENT);
        assertThat(bridge.requests(Request.ResetMark.class)).hasSize(MarkEffects.AT_ONCE);
    }

    /** No turn expires. The first wait of a partition times out, and a later one that holds a thread does not end. */
    private List<CompletableFuture<Event>> markHundred(ReplicaState second, ReplicaState third) {
        Set<Object> waited = new HashSet<>();
        bridge.rule(request -> switch (request) {
            case Request.Await await
            when waited.add(await.partition()) || await.timeoutMs() == 0 ->
                new BridgeException(ErrorCode.TIMEOUT, "timed out");
            case Request.Await _ -> new CompletableFuture<>();
            case Request.Read _ -> new Response.Records(LMO, LMO, lastBatch);
            default -> null;
        });
        MarkEffects patient = new MarkEffects(bridge, policy, Duration.ofDays(1));
        return IntStream.rangeClosed(1, 100)
                .mapToObj(number -> {
                    MirrorPartition partition =
                            new MirrorPartition(new PartitionId("west", new UUID(1, 2), number), "orders");
                    bridge.log(partition.bridgeId()).end(LMO);
                    bridge.log(partition.bridgeId())
                            .replicas(new ReplicaState(1, LMO + 1, NOW_MS, true), second, third);
                    return patient.put(partition, new Effect.PutMark(ID, LMO, 0));
                })
                .toList();
    }

    @Test
    void onlyALastingFailureCausesAMark() {
        BridgeException overloaded = new BridgeException(ErrorCode.OVERLOADED, "retry later");
        assertThat(put(overloaded, STATE_LOG)).isEqualTo(OMITTED);

        responses.add(overloaded);
        assertThat(new MarkEffects(bridge, policy, Duration.ZERO).put(PARTITION, new Effect.PutMark(ID, LMO, 0)))
                .isCompletedWithValue(new Event.MarkPut(ID, LMO));
    }

    @Test
    void aWithdrawnGapThatWasWrittenIsRecordedIfTheBridgeDescribesIt() {
        configure(Map.of("unmarked.state.logs", "false"));
        long mark = LMO + 5_000;
        bridge.log(PARTITION.bridgeId()).end(mark);
        responses.add(new Response.StopFacts(0, mark + 1, false, true, true, new Response.Marks(LMO, mark)));
        responses.add(new BridgeException(ErrorCode.INVALID_REQUEST, "unknown type"));
        Effect.PutMark plain = new Effect.PutMark(ID, LMO, 0);
        assertThat(marks.put(PARTITION, plain).join()).isEqualTo(new Event.MarkPut(ID, mark, 5_000));
        assertThat(marks.put(PARTITION, plain).join()).isEqualTo(new Event.MarkPut(ID, mark + 1));
    }
}
