// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.Response.ReplicaState;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TruncationPacerTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final long NOW_MS = 1_000_000;
    private static final ReplicaState BUSY = new ReplicaState(2, 8, NOW_MS, true);
    private static final ReplicaState TRUNCATED = new ReplicaState(2, 4, NOW_MS, true);

    private final FakeBridge bridge = new FakeBridge();
    private final List<Runnable> timers = new CopyOnWriteArrayList<>();
    private TruncationPacer pacer = new TruncationPacer(new BridgeEffects(bridge), timers::add, Duration.ZERO);
    private volatile IntFunction<ReplicaState> follower = partition -> BUSY;

    @BeforeEach
    void respond() {
        bridge.rule(request -> request instanceof Request.DescribeLight describe
                ? described(describe.partitions().get(0))
                : new Response.Cut(4, 1));
    }

    @AfterEach
    void releaseThreads() {
        follower = partition -> TRUNCATED;
    }

    private Response described(TopicIdPartition id) {
        List<ReplicaState> replicas = List.of(new ReplicaState(1, 4, NOW_MS, true), follower.apply(id.partition()));
        return new Response.Description(
                1,
                Map.of(),
                List.of(new Response.PartitionDescription(
                        id, "orders", true, 1, 1, 0, 4, 4, 4, List.of(), replicas, -1, 0, 1 << 20, false, false, true,
                        List.of())));
    }

    private static MirrorPartition partition(int number) {
        return new MirrorPartition(new PartitionId("west", new UUID(1, 2), number), "orders");
    }

    private CompletableFuture<Event> truncate(int number, long logEnd) {
        return pacer.truncate(partition(number), new Effect.Truncate(new EffectId(1, 1, 1), 4, logEnd, 2));
    }

    private List<CompletableFuture<Event>> truncateMany(int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(number -> truncate(number, 8))
                .toList();
    }

    /** Requires that the number stays the same while the followers are polled. */
    private void requireSent(int truncations) {
        assertThat(Poll.until(
                        SOON, () -> bridge.requests(Request.Truncate.class).size() >= truncations))
                .isTrue();
        int requests = bridge.requests().size();
        assertThat(Poll.until(SOON, () -> bridge.requests().size() > requests + 20))
                .isTrue();
        assertThat(bridge.requests(Request.Truncate.class)).hasSize(truncations);
    }

    @Test
    void eachTruncationOfTheFollowerAdmitsOneMore() {
        truncateMany(10);
        requireSent(4);
        follower = partition -> partition == 2 ? TRUNCATED : BUSY;
        requireSent(5);
        assertThat(truncate(10, 4)).as("removes nothing").isCompleted();
    }

    @Test
    void shortTruncationsAreSentInSeriesOfSixteen() {
        pacer = new TruncationPacer(new BridgeEffects(bridge), timers::add, Duration.ofDays(1));
        // No series may find the queue empty.
        TruncationPacer locked = pacer;
        synchronized (locked) {
            truncateMany(160);
        }
        requireSent(64);

        follower = partition -> partition > 0 && partition < 64 ? TRUNCATED : BUSY;

        requireSent(112);
    }

    /** Returns five truncations that were queued together behind four others, and of which only the first two have been sent. */
    private List<CompletableFuture<Event>> partlySent(boolean stopping) {
        truncateMany(4).forEach(result -> assertThat(result).succeedsWithin(SOON));
        List<CompletableFuture<Event>> results =
                IntStream.range(4, 9).mapToObj(number -> truncate(number, 8)).toList();
        if (stopping) {
            IntStream.range(4, 9).forEach(number -> pacer.expedite(partition(number)));
        }
        follower = partition -> partition < 2 ? TRUNCATED : BUSY;
        requireSent(6);
        assertThat(results).noneMatch(CompletableFuture::isDone);
        return results;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resultsAreWithheldUntilTheLastTruncationIsSent(boolean stopping) {
        List<CompletableFuture<Event>> results = partlySent(stopping);

        follower = partition -> partition < 5 ? TRUNCATED : BUSY;

        results.forEach(result -> assertThat(result).succeedsWithin(SOON));
    }

    @Test
    void onlyTheTimerOfItsOwnWaveReleasesAResult() {
        List<CompletableFuture<Event>> results = partlySent(false);

        timers.get(0).run();
        assertThat(results).noneMatch(CompletableFuture::isDone);
        timers.get(timers.size() - 1).run();

        assertThat(results.get(1)).succeedsWithin(SOON);
        assertThat(results.get(2)).isNotDone();
    }

    @Test
    void aStopOrTheWithdrawalOfTheRestReleasesAResult() {
        List<CompletableFuture<Event>> results = partlySent(false);

        pacer.expedite(partition(4));
        assertThat(results.get(0)).succeedsWithin(SOON);
        assertThat(results.get(1)).isNotDone();

        IntStream.range(6, 9).forEach(number -> pacer.withdraw(partition(number)));
        assertThat(results.get(1)).succeedsWithin(SOON);
    }

    static Stream<ReplicaState> followersThatAreNotAwaited() {
        return Stream.of(
                TRUNCATED,
                new ReplicaState(2, 8, NOW_MS, false),
                new ReplicaState(2, 8, NOW_MS - BridgeEffects.SILENCE_MS, true),
                new ReplicaState(2, 8, NOW_MS + BridgeEffects.SILENCE_MS, true));
    }

    @ParameterizedTest
    @MethodSource("followersThatAreNotAwaited")
    void aThousandPartitionsWaitOnlyOnceForAFollower(ReplicaState later) {
        List<CompletableFuture<Event>> results = truncateMany(1_000);
        requireSent(4);
        follower = partition -> later;
        assertThat(CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)))
                .succeedsWithin(SOON);
    }

    @Test
    void aWithdrawnTruncationIsNeverSentButItsSuccessorIs() {
        CompletableFuture<Event> withdrawn = truncateMany(5).get(4);
        requireSent(4);
        pacer.withdraw(partition(4));
        CompletableFuture<Event> successor = truncate(4, 9);
        follower = partition -> partition == 0 ? TRUNCATED : BUSY;

        assertThat(successor).succeedsWithin(SOON);
        assertThat(withdrawn).isCompletedExceptionally();
        assertThat(bridge.requests(Request.Truncate.class))
                .extracting(Request.Truncate::expectedEndOffset)
                .containsExactly(8L, 8L, 8L, 8L, 9L);
    }

    @Test
    void theTruncationOfAStopIsNext() {
        List<CompletableFuture<Event>> results = truncateMany(10);
        requireSent(4);
        List.of(0, 8, 9).forEach(number -> pacer.expedite(partition(number)));
        pacer.withdraw(partition(8));
        follower = partition -> partition == 0 ? TRUNCATED : BUSY;

        assertThat(results.get(9)).succeedsWithin(SOON);
        requireSent(5);
    }

    @Test
    void aLostLeadershipEndsTheWaitAndFailsTheQueuedTruncations() {
        CompletableFuture<Event> last = truncateMany(20).get(19);
        requireSent(4);
        bridge.rule(request -> new BridgeException(ErrorCode.NOT_LEADER, "another broker leads"));
        assertThat(last).failsWithin(SOON).withThrowableThat().withCauseInstanceOf(BridgeException.class);
    }

    @ParameterizedTest
    @CsvSource({"true, 8, false, 4", "false, 8, false, 1", "true, 4, false, 1", "true, 8, true, 1"})
    void aBarrierWaitsAsLongAsKafkaKeepsATruncatingFollowerInSync(
            boolean inSync, long end, boolean stopped, int waits) {
        follower = partition -> new ReplicaState(2, end, NOW_MS, inSync);
        bridge.rule(request -> request instanceof Request.DescribeLight describe
                ? described(describe.partitions().get(0))
                : bridge.requests(Request.Await.class).size() < 4
                        ? new BridgeException(ErrorCode.TIMEOUT, "lagging replicas: [2]")
                        : null);
        Cancellation cancellation = new Cancellation();
        if (stopped) {
            cancellation.cancel();
        }
        CompletableFuture<Event> barrier = new BridgeEffects(bridge)
                .awaitBarrier(partition(0), new Effect.AwaitBarrier(new EffectId(1, 1, 1), 4, true), cancellation);
        assertThat(bridge.requests(Request.Await.class)).hasSize(waits);
        assertThat(barrier.isCompletedExceptionally()).isEqualTo(waits == 1);
    }
}
