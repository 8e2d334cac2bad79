// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Frames;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.protocol.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests which calls are merged, retried and reported. */
final class ControllerCallsTest {
    private static final UUID TOPIC = new UUID(1, 2);
    private static final MirrorRef REF = new MirrorRef("dr", 7);
    private static final Duration LONG = Duration.ofSeconds(20);

    private final FakeBridge bridge = new FakeBridge();
    private final ControllerCalls calls =
            new ControllerCalls(bridge, new Backoff(Duration.ofMillis(1), Duration.ofMillis(2)));

    @SuppressWarnings("ReferenceEquality") // Futures are distinguished by identity.
    @Test
    void tenThousandPartitionsThatStopTogetherNeedFewCalls() {
        List<CompletableFuture<Response.FenceAdvanced>> stops = new ArrayList<>();
        bridge.rule(request -> {
            if (stops.isEmpty()) {
                // All other calls arrive while the first is in flight.
                stops.add(new CompletableFuture<>());
                IntStream.range(1, 10_000).forEach(partition -> stops.add(stop(partition)));
            }
            return null;
        });
        CompletableFuture<?> first = stop(0);
        assertThat(first).isCompleted();
        assertThat(stops).hasSize(10_000).allMatch(stop -> stop == stops.get(0) || stop.isDone());
        List<Request.AdvanceFence> asked = bridge.requests(Request.AdvanceFence.class);
        assertThat(asked).hasSize(21);
        assertThat(asked.stream().flatMap(each -> each.partitions().stream()))
                .hasSize(10_000)
                .doesNotHaveDuplicates();
    }

    private CompletableFuture<Response.FenceAdvanced> stop(int partition) {
        return calls.advanceFence(TOPIC, REF, Phase.STOPPING, partition, true);
    }

    @Test
    void aRejectedPartitionDoesNotBlockTheOthers() {
        List<CompletableFuture<Response.Written>> raised = new ArrayList<>();
        bridge.rule(request -> {
            if (raised.isEmpty()) {
                raised.add(new CompletableFuture<>());
                IntStream.range(1, 5).forEach(partition -> raised.add(calls.raiseEpoch(TOPIC, REF, partition, 9)));
            }
            return request instanceof Request.EnsureEpoch it && it.minEpochs().containsKey(3)
                    ? new BridgeException(ErrorCode.NOT_FENCED, "partition 3 is open")
                    : null;
        });
        assertThat(calls.raiseEpoch(TOPIC, REF, 0, 9)).isCompleted();
        assertThat(raised.get(3))
                .failsWithin(LONG)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("partition 3 is open");
        assertThat(List.of(raised.get(1), raised.get(2), raised.get(4)))
                .allMatch(one -> !one.isCompletedExceptionally());
    }

    @Test
    void theHighestOfSeveralEpochsForAPartitionIsRequested() {
        List<CompletableFuture<?>> others = new ArrayList<>();
        bridge.rule(request -> {
            if (others.isEmpty()) {
                others.add(calls.raiseEpoch(TOPIC, REF, 1, 30));
                others.add(calls.raiseEpoch(TOPIC, REF, 1, 20));
            }
            return null;
        });
        assertThat(calls.raiseEpoch(TOPIC, REF, 0, 9)).isCompleted();
        assertThat(bridge.requests(Request.EnsureEpoch.class).get(1).minEpochs())
                .isEqualTo(Map.of(1, 30));
    }

    @Test
    void retriableErrorsAreRetriedAndOthersAreReported() throws Exception {
        List<Exception> failures = new ArrayList<>(List.of(
                new IOException("connection lost"),
                new BridgeException(ErrorCode.TIMEOUT, "no controller"),
                new BridgeException(ErrorCode.NOT_CONTROLLER, "moving"),
                new BridgeException(ErrorCode.NOT_MONOTONIC, 3, "another mirror owns partition 0: stop it first")));
        bridge.rule(request -> failures.isEmpty() ? null : failures.remove(0));
        assertThat(stop(0).get(LONG.toSeconds(), TimeUnit.SECONDS).stopEpoch()).isEqualTo(1 << 20);
        assertThat(bridge.requests()).hasSize(5);

        bridge.rule(request -> new BridgeException(ErrorCode.UNSUPPORTED_BROKER, "node 3 runs without"));
        assertThat(stop(0))
                .failsWithin(LONG)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("node 3 runs without");
        assertThat(bridge.requests()).hasSize(6);
    }

    @Test
    void aRejectedCheckIsAProblemOfEveryController() {
        bridge.rule(request -> new BridgeException(ErrorCode.INVALID_REQUEST, "rejected"));
        assertThat(calls.check(Set.of(1, 2))).containsOnlyKeys(1, 2);
    }

    @Test
    void aReservationSucceedsIfHigherProducerIdsAreAlreadyReserved() {
        bridge.rule(request -> new BridgeException(ErrorCode.NOT_MONOTONIC, 9_000, "below the present"));
        assertThat(calls.reserveProducerIds(5_000, LONG)).isEqualTo(9_000L);
    }

    @Test
    void aReservationWithoutAResponseTimesOut() {
        bridge.rule(request -> new CompletableFuture<Response>());
        assertThatThrownBy(() -> calls.reserveProducerIds(5_000, Duration.ofMillis(1)))
                .hasCauseInstanceOf(TimeoutException.class);
    }

    @Test
    void aFailedCallLeavesThoseBehindItToBeSent() {
        CompletableFuture<Response> silent = new CompletableFuture<>();
        bridge.rule(request -> silent);
        List<CompletableFuture<Response.FenceAdvanced>> stops = List.of(stop(0), stop(1));
        bridge.rule(request -> null);
        silent.completeExceptionally(new BridgeException(ErrorCode.NOT_FENCED, "partition 0 is open"));
        assertThat(stops.getFirst()).isCompletedExceptionally();
        assertThat(stops.getLast()).succeedsWithin(LONG);
    }

    @Test
    void cancelledCallsOfManyTopicsAreNeitherSentNorRetried() {
        CompletableFuture<Response> silent = new CompletableFuture<>();
        bridge.rule(request -> silent);
        List<CompletableFuture<Response.Written>> abandoned = IntStream.range(0, 1_000)
                .mapToObj(topic -> calls.raiseEpoch(new UUID(2, topic), REF, 0, 9))
                .toList();
        int inFlight = bridge.requests().size();
        CompletableFuture<?> wanted = stop(0);

        abandoned.forEach(call -> call.cancel(false));
        bridge.rule(request -> null);
        silent.completeExceptionally(new IOException("no response in time"));

        assertThat(wanted).succeedsWithin(LONG);
        assertThat(bridge.requests(Request.EnsureEpoch.class)).hasSize(inFlight).hasSizeLessThan(100);
    }

    @Test
    void aCancelledPartitionLeavesItsMergedCallToTheOthers() {
        CompletableFuture<Response> silent = new CompletableFuture<>();
        bridge.rule(request -> silent);
        List<CompletableFuture<Response.FenceAdvanced>> stops =
                IntStream.range(0, 4).mapToObj(this::stop).toList();
        CompletableFuture<Response> second = new CompletableFuture<>();
        bridge.rule(request -> second);

        stops.get(1).cancel(false);
        silent.complete(new Response.FenceAdvanced(-1, 7));
        stops.get(2).cancel(false);
        second.complete(new Response.FenceAdvanced(-1, 7));

        assertThat(stops.get(3)).isCompleted();
        assertThat(bridge.requests(Request.AdvanceFence.class))
                .extracting(Request.AdvanceFence::partitions)
                .containsExactly(List.of(0), List.of(2, 3));
    }

    @Test
    void partitionsThatComeBeforeTheFirstCallJoinIt() {
        List<Runnable> delayed = new ArrayList<>();
        ControllerCalls gathered =
                new ControllerCalls(bridge, new Backoff(Duration.ofMillis(1), Duration.ofMillis(2)), delayed::add);
        List<CompletableFuture<Response.Written>> raised =
                List.of(gathered.raiseEpoch(TOPIC, REF, 0, 9), gathered.raiseEpoch(TOPIC, REF, 1, 9));

        delayed.forEach(Runnable::run);

        assertThat(raised).allSatisfy(one -> assertThat(one).isCompleted());
        assertThat(bridge.requests(Request.EnsureEpoch.class))
                .extracting(Request.EnsureEpoch::minEpochs)
                .containsExactly(Map.of(0, 9, 1, 9));
    }

    @Test
    void theCleanerLimitsOfManyPartitionsAreReadInRequestsThatTheBridgeAccepts() {
        bridge.rule(request -> new Response.CleanerLimits(((Request.DescribeCleanerLimits) request)
                .partitions().stream().map(id -> (long) id.partition()).toList()));
        List<TopicIdPartition> partitions = IntStream.range(0, 60_001)
                .mapToObj(n -> new TopicIdPartition(TOPIC, n))
                .toList();
        assertThat(calls.cleanerLimits(partitions))
                .isEqualTo(LongStream.range(0, 60_001).boxed().toList());
        assertThat(bridge.requests(Request.DescribeCleanerLimits.class))
                .allMatch(request -> Frames.encode(1, 1, request).remaining() < 1 << 20);
    }
}
