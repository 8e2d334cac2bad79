// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.limits.Allowance;
import io.kmirrord.daemon.datapath.limits.FetchInterval;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.protocol.WireException;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Counts the requests of two shards to one source broker. Timers fire only when the test says so. */
@Timeout(120)
final class FetchRoundsTest {
    private static final FakeSource.Fetch PLAIN = new FakeSource.Fetch(0, 0, 1 << 20);

    private final FakeSource source = new FakeSource();
    private final List<EventQueue> queues = List.of(new EventQueue("shard-0"), new EventQueue("shard-1"));
    private final Queue<Timer> timers = new ConcurrentLinkedQueue<>();
    private final AtomicLong wallMs = new AtomicLong(1_030);
    private final FetchInterval interval =
            new FetchInterval(0, wallMs::get, (task, delay) -> timers.add(new Timer(task, delay.toMillis())));
    private final FetchPace pace = new FetchPace(System::nanoTime, queues.get(0)::schedule);
    private final AtomicInteger interruptions = new AtomicInteger();
    private final AtomicInteger appends = new AtomicInteger();
    private final List<Reader> readers =
            IntStream.range(0, 10).mapToObj(Reader::new).toList();
    private final Reader first = readers.get(0);
    private FetchRounds rounds = new FetchRounds(interval, new FakeBridge());
    private List<BrokerFetcher> fetchers = List.of();

    private record Timer(Runnable task, long delayMs) {}

    private final class Reader implements FetchListener {
        final TopicIdPartition partition;
        final AtomicLong next = new AtomicLong();
        final AtomicInteger failures = new AtomicInteger();
        long written;
        int maxBytes = 1 << 20;

        Reader(int index) {
            partition = new TopicIdPartition(new Uuid(1, 1), index, "orders");
        }

        int shard() {
            return partition.partition() % 2;
        }

        void fetch(boolean caughtUp) {
            FetchPosition position = new FetchPosition(partition, next.get(), 3, -1, maxBytes);
            fetchers.get(shard()).fetch(new FetchTarget(position, this, false, caughtUp, new Allowance()));
        }

        void write(int bytes) {
            source.append(partition.topicPartition(), new FakeBatch(written++, 1, 3, bytes, (byte) 2));
        }

        long lag() {
            return written - next.get();
        }

        @Override
        public void fetched(FetchedPartition answer) {
            try (answer) {
                if (answer.records().isReadable()) {
                    next.addAndGet(RecordBatches.headers(answer.records()).size());
                    rounds.append(appends::incrementAndGet, false);
                    fetch(next.get() == answer.highWatermark());
                }
            }
        }

        @Override
        public void failed(WireException problem) {
            failures.incrementAndGet();
        }
    }

    /** Runs the events of both shards, and the chains of events that they cause. */
    private void settle() {
        for (int pass = 0; pass < 40; pass++) {
            queues.forEach(FetchRoundsTest::drain);
        }
    }

    private static void drain(EventQueue queue) {
        CompletableFuture<Boolean> reached = new CompletableFuture<>();
        queue.post(() -> reached.complete(true));
        reached.join();
    }

    private void fire(long upToMs) {
        List.copyOf(timers).stream()
                .filter(timer -> timer.delayMs() <= upToMs && timers.remove(timer))
                .forEach(timer -> timer.task().run());
    }

    private void round() {
        wallMs.addAndGet(100);
        fire(100);
        settle();
    }

    private void rounds(int count) {
        for (int each = 0; each < count; each++) {
            round();
        }
    }

    private void busyRounds(int count) {
        for (int each = 0; each < count; each++) {
            first.write(40);
            settle();
            round();
        }
        source.takeFetches();
        appends.set(0);
    }

    /** Leaves all partitions in the active lane, directly after a round. */
    private void start(long intervalMs) {
        interval.set(intervalMs);
        fetchers = queues.stream()
                .map(queue -> new BrokerFetcher(
                        queue,
                        source,
                        1,
                        new FetchOptions(30_000, 1, 10 << 20),
                        pace.of("m"),
                        rounds,
                        () -> {},
                        interruptions::incrementAndGet))
                .toList();
        readers.forEach(reader -> queues.get(reader.shard()).post(() -> reader.fetch(false)));
        for (int warmUp = 0; warmUp < 5; warmUp++) {
            source.expire();
            settle();
            source.expire();
            settle();
            readers.forEach(reader -> reader.write(40));
            settle();
            round();
        }
        first.write(40);
        round();
        source.takeFetches();
        appends.set(0);
    }

    @AfterEach
    void close() {
        IntStream.range(0, fetchers.size()).forEach(shard -> queues.get(shard).post(fetchers.get(shard)::close));
        queues.forEach(EventQueue::close);
        assertThat(source.openSlices()).isZero();
    }

    @Test
    void aRoundIsOneRequestForAllShardsAndChangesNoSession() {
        start(100);
        for (long limit : new long[] {0, 0, 1L << 30, 1L << 30}) {
            pace.of("m").limit(limit);
            readers.forEach(reader -> reader.write(40));
            settle();
            assertThat(source.takeFetches()).isEmpty();
            assertThat(timers)
                    .as("until the next multiple on the wall clock")
                    .extracting(Timer::delayMs)
                    .contains(70L);

            round();

            assertThat(source.takeFetches()).containsExactly(PLAIN);
            assertThat(appends.getAndSet(0)).isEqualTo(readers.size());
        }
    }

    @Test
    void frequentRecordsAreFetchedOncePerRoundAndTheSourceHoldsNoRequest() {
        start(100);
        busyRounds(10);
        for (int record = 0; record < 10; record++) {
            busyRounds(3);
            round();
            first.write(40);
            settle();
            assertThat(first.lag()).isOne();
            round();
            assertThat(first.lag()).isZero();
            assertThat(source.takeFetches()).containsExactly(PLAIN, PLAIN);
        }
    }

    @Test
    void recordsInEverySecondRoundCauseNoEmptyFetch() {
        start(100);
        rounds(10);
        source.takeFetches();
        for (int record = 0; record < 10; record++) {
            first.write(40);
            settle();
            assertThat(first.lag()).isZero();
            rounds(2);
            assertThat(source.takeFetches()).containsExactly(PLAIN);
        }
    }

    @Test
    void aClockThatIsSetBackCausesNoPolling() {
        start(100);
        busyRounds(10);
        wallMs.addAndGet(-3_600_000);
        rounds(5);
        assertThat(source.takeFetches()).containsExactly(PLAIN);
    }

    @Test
    void aQuietSourceHoldsOneRequestAndItsNextRecordDoesNotWait() {
        start(100);
        busyRounds(10);
        rounds(5);
        source.takeFetches();
        rounds(10);
        assertThat(source.takeFetches()).isEmpty();
        first.write(40);
        settle();
        assertThat(appends).hasValue(1);
    }

    @Test
    void withoutAnIntervalEachRecordTakesOneRequest() {
        start(0);
        for (Reader reader : readers) {
            reader.write(40);
            settle();
            assertThat(reader.lag()).isZero();
            assertThat(source.takeFetches()).containsExactly(PLAIN);
        }
        assertThat(timers).isEmpty();
    }

    @Test
    void appendsWaitForASlowShardOnlyUntilTheTimer() {
        start(100);
        CompletableFuture<Boolean> free = new CompletableFuture<>();
        queues.get(1).post(free::join);
        readers.forEach(reader -> reader.write(40));
        fire(100);
        drain(queues.get(0));
        assertThat(appends).hasValue(0);
        fire(5);
        assertThat(appends).hasValue(5);
        free.complete(true);
        settle();
        assertThat(appends).hasValue(10);
    }

    @Test
    void aLargeResponseIsFollowedImmediatelyByALargerRequest() {
        start(100);
        first.write(FetchLane.LARGE_BYTES);
        round();
        assertThat(source.takeFetches()).hasSize(2).last().matches(fetch -> fetch.maxBytes() > 2 << 20);

        first.write(3 << 20);
        settle();
        assertThat(source.fetched())
                .as("a saturated lane hands over to the shard's own")
                .contains(Set.of(first.partition));
    }

    @Test
    void aCatchUpDoesNotWait() {
        // Reads ahead would bypass the lanes, and the fake delays them in real time.
        source.spare(0);
        first.maxBytes = 1;
        start(100);
        IntStream.range(0, 8).forEach(batch -> first.write(40));
        round();
        assertThat(first.lag()).isZero();
    }

    @Test
    void aPlannedMoveAndAnIntervalOfZeroEndTheWait() {
        start(100);
        for (Runnable change :
                List.<Runnable>of(() -> interval.suspend(Duration.ofSeconds(60)), () -> interval.set(0))) {
            first.write(40);
            settle();
            assertThat(first.lag()).isOne();
            change.run();
            fire(0);
            settle();
            first.write(40);
            settle();
            assertThat(first.lag()).isZero();
            fire(60_000);
            first.write(40);
            settle();
        }
    }

    @Test
    void aRestartBetweenTwoRoundsInterruptsEveryShard() {
        start(100);
        source.expire();
        settle();
        source.restore(first.partition.topicPartition(), List.of());
        first.write(40);
        round();
        assertThat(interruptions).hasValue(2);
    }

    @Test
    void anUnreachableBrokerEndsTheTargetsOfEveryShard() {
        start(100);
        source.failNext(Integer.MAX_VALUE);
        round();
        assertThat(readers).allMatch(reader -> reader.failures.get() == 1);
    }

    @Test
    void partitionsWithoutRecordsLeaveTheActiveLaneAndAreStillFetched() {
        rounds = new FetchRounds(interval, new FakeBridge(), Duration.ofSeconds(2));
        start(0);
        assertThat(Poll.until(Duration.ofSeconds(60), () -> {
                    source.expire();
                    first.write(40);
                    settle();
                    return source.fetched().contains(Set.of(first.partition));
                }))
                .isTrue();
        readers.forEach(reader -> reader.write(40));
        settle();
        assertThat(readers).allMatch(reader -> reader.lag() == 0);
    }

    @Test
    void aBusyPartitionJoinsTheRoundsWhenTheLongPollOfQuietOnesEnds() {
        start(100);
        queues.get(0).post(() -> first.fetch(false));
        settle();
        wallMs.addAndGet(1_000);
        round();
        for (int record = 0; record < 3; record++) {
            first.write(40);
            settle();
            assertThat(first.lag()).as("in the catch-up lane").isZero();
        }

        source.expireFetchesOf(readers.get(1).partition);
        settle();
        for (int record = 0; record < 3; record++) {
            first.write(40);
            settle();
        }

        assertThat(first.lag()).as("only the first record ends a long poll").isEqualTo(2);
        round();
        assertThat(first.lag()).isZero();
        assertThat(appends).hasValue(5);
    }

    @Test
    void theDaemonsOfAClusterStartTheirRoundsAtDifferentTimes() {
        List<Long> delaysMs = new ArrayList<>();
        for (int nodeId = 1; nodeId <= 3; nodeId++) {
            FetchInterval own = new FetchInterval(nodeId, () -> 1_000, (task, delay) -> delaysMs.add(delay.toMillis()));
            own.set(100);
            own.atNextRound(() -> {});
        }

        assertThat(delaysMs).containsExactly(61L, 23L, 85L);
    }
}
