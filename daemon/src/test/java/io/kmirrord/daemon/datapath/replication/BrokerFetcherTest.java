// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.limits.Allowance;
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
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongToIntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lanes and failures of the fetches from one broker. */
final class BrokerFetcherTest {
    private static final TopicIdPartition HOT = new TopicIdPartition(new Uuid(1, 1), 0, "orders");
    private static final TopicIdPartition COLD = new TopicIdPartition(new Uuid(1, 1), 1, "orders");

    private final FakeSource source = new FakeSource();
    private final EventQueue queue = new EventQueue("kmirrord-shard-0");
    private final AtomicInteger refreshes = new AtomicInteger();
    private final AtomicInteger interruptions = new AtomicInteger();
    private final FetchPace pace = new FetchPace(System::nanoTime, queue::schedule);
    private BrokerFetcher fetcher = fetcher(0);

    private BrokerFetcher fetcher(int maxWaitMs) {
        return new BrokerFetcher(
                queue,
                source,
                1,
                new FetchOptions(maxWaitMs, 1, 1 << 20),
                pace.of("m"),
                new FetchRounds(pace.of("m").interval(), new FakeBridge()),
                refreshes::incrementAndGet,
                interruptions::incrementAndGet);
    }

    @AfterEach
    void close() {
        queue.post(fetcher::close);
        queue.close();
    }

    /** Reads a partition indefinitely, writing its next batch whenever one has been read. */
    private final class Reader implements FetchListener {
        final TopicIdPartition partition;
        final boolean endless;
        final AtomicLong next = new AtomicLong();
        final AtomicInteger failures = new AtomicInteger();

        /** The maximum size of the fetch at an offset. */
        LongToIntFunction maxBytes = offset -> 1000;

        boolean caughtUp;
        /** Runs after each response, while the partition has no fetch. */
        Runnable betweenFetches = () -> {};

        Reader(TopicIdPartition partition, boolean endless) {
            this.partition = partition;
            this.endless = endless;
        }

        void start() {
            queue.post(this::fetch);
        }

        private void fetch() {
            fetcher.fetch(new FetchTarget(
                    new FetchPosition(partition, next.get(), 3, -1, maxBytes.applyAsInt(next.get())),
                    this,
                    false,
                    caughtUp,
                    new Allowance()));
        }

        void write() {
            source.append(partition.topicPartition(), FakeBatch.of(next.get(), 5, 3));
        }

        @Override
        public void fetched(FetchedPartition answer) {
            var headers = RecordBatches.headers(answer.records());
            answer.close();
            assertThat(headers.get(0).baseOffset()).isEqualTo(next.get());
            next.set(headers.get(headers.size() - 1).nextOffset());
            betweenFetches.run();
            if (endless) {
                write();
            }
            fetch();
        }

        @Override
        public void failed(WireException problem) {
            failures.incrementAndGet();
        }
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Poll.until(Duration.ofSeconds(20), condition)).isTrue();
    }

    @Test
    void aColdPartitionGetsALaneOfItsOwnAndIsReadWhileAHotOneNeverPauses() {
        Reader hot = new Reader(HOT, true);
        Reader cold = new Reader(COLD, false);
        hot.write();
        hot.start();
        cold.start();
        await(() -> hot.next.get() > 500 && source.fetched().contains(Set.of(COLD)));
        for (int round = 1; round <= 3; round++) {
            cold.write();
            long wanted = 5L * round;
            await(() -> cold.next.get() == wanted);
        }
        long before = hot.next.get();
        await(() -> hot.next.get() > before);
        assertThat(source.openSlices()).isBetween(0, 2);
    }

    @Test
    void readsAheadGrowWithTheFetchesOfTheirPartition() {
        source.roundTrip(Duration.ofMillis(100));
        int batches = 5_000;
        for (int batch = 0; batch < batches; batch++) {
            source.append(HOT.topicPartition(), FakeBatch.of(5L * batch, 5, 3));
        }
        int batchBytes = FakeBatch.of(0, 5, 3).size();
        Reader reader = new Reader(HOT, false);
        reader.maxBytes = offset -> (offset < 200 ? 10 : 500) * batchBytes;
        reader.start();

        await(() -> reader.next.get() == 5L * batches);
        assertThat(source.readsAhead()).as("500 reads of the first size").isBetween(1, 100);
    }

    private static void writeAndAwait(Reader reader) {
        long next = reader.next.get() + 5;
        reader.write();
        await(() -> reader.next.get() == next);
    }

    @Test
    void oneFailedRequestIsRetriedSilentlyAndASecondInARowIsReported() {
        Reader reader = new Reader(COLD, false);
        source.failNext(1);
        reader.start();
        reader.write();
        await(() -> reader.next.get() == 5);
        assertThat(reader.failures.get()).isZero();
        assertThat(interruptions).hasValue(1);
        source.failNext(Integer.MAX_VALUE);
        reader.write();
        await(() -> reader.failures.get() == 1);
        assertThat(refreshes.get()).isGreaterThanOrEqualTo(2);
        assertThat(size()).as("the target is done").isZero();
    }

    @Test
    void aConnectionThatWasReplacedBetweenTwoFetchesIsAnInterruption() {
        fetcher = fetcher(Integer.MAX_VALUE);
        Reader reader = new Reader(HOT, false);
        reader.start();
        writeAndAwait(reader);
        await(() -> source.fetched().contains(Set.of(HOT)));
        queue.post(() -> fetcher.stop(HOT));
        await(() -> size() == 0);
        source.expire();
        assertThat(interruptions).hasValue(0);

        source.restore(HOT.topicPartition(), List.of());
        reader.write();
        reader.start();
        await(() -> reader.next.get() == 10);
        assertThat(interruptions).hasValue(1);
        assertThat(refreshes).as("failed fetches").hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstConnectionOfALaneIsAnInterruptionOnlyAfterARestart(boolean restart) {
        Reader reader = new Reader(HOT, false);
        reader.caughtUp = true;
        assertThat(interruptionsAfterResponse(1, reader, restart)).isEqualTo(restart ? 1 : 0);
        assertThat(source.fetched()).as("sessions").hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theConnectionOfAReadAheadIsAnInterruptionOnlyAfterARestart(boolean restart) {
        source.roundTrip(Duration.ofMillis(100));
        int responsesBeforeReadAhead = 2;
        assertThat(interruptionsAfterResponse(responsesBeforeReadAhead, new Reader(HOT, false), restart))
                .isEqualTo(restart ? 1 : 0);
        assertThat(source.readsAhead()).isPositive();
    }

    /** Returns the interruptions that were reported before the data of the following response. */
    private int interruptionsAfterResponse(int number, Reader reader, boolean restart) {
        fetcher = fetcher(Integer.MAX_VALUE);
        List<FakeBatch> log = IntStream.range(0, 3_000)
                .mapToObj(i -> FakeBatch.of(5L * i, 5, 3))
                .toList();
        source.restore(HOT.topicPartition(), log);
        List<Integer> counts = new CopyOnWriteArrayList<>();
        reader.maxBytes = offset -> 20_000;
        reader.betweenFetches = () -> {
            counts.add(interruptions.get());
            if (restart && counts.size() == number) {
                source.restore(HOT.topicPartition(), log);
            }
        };
        reader.start();
        await(() -> reader.next.get() == 5L * log.size());
        assertThat(refreshes).as("failed fetches").hasValue(0);
        return counts.get(number);
    }

    @Test
    void aStoppedTargetIsNotNotifiedAndItsResponseIsReleased() {
        Reader reader = new Reader(COLD, false);
        reader.start();
        await(() -> source.fetched().contains(Set.of(COLD)));
        queue.post(() -> {
            reader.write();
            fetcher.stop(COLD);
        });
        await(() -> source.openSlices() == 0 && size() == 0);
        assertThat(reader.next.get()).isZero();
    }

    private int size() {
        CompletableFuture<Integer> size = new CompletableFuture<>();
        queue.post(() -> size.complete(fetcher.size()));
        return size.join();
    }
}
