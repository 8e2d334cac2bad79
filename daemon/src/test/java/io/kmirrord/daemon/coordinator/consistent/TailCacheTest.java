// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.consistent.plan.NoRecoveryPoint;
import io.kmirrord.daemon.coordinator.consistent.plan.Tail;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.PartitionLeader;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.statemachine.Cuts;
import io.netty.buffer.Unpooled;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Test;

/** Repeated searches in a log whose broker returns one batch for each fetch. */
final class TailCacheTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final ClusterMetadata METADATA = new ClusterMetadata(
            "east",
            Map.of(),
            List.of(new ClusterMetadata.Topic(PARTITION.topic(), Uuid.ONE_UUID, Errors.NONE, false, List.of())));

    /** By the offset after the batch. */
    private final NavigableMap<Long, RecordBatch> log = new TreeMap<>();

    private final Random random = new Random(1);
    private TailCache cache = new TailCache(TailCache.MOST_BATCHES);
    private Cuts cuts = Cuts.NONE;
    private int fetches;

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static <T> T responding(Class<T> type, Map<String, Object> results) {
        return proxy(type, (self, method, arguments) -> results.get(method.getName()));
    }

    private RecordBatch batchAt(long offset) {
        return Objects.requireNonNull(log.higherEntry(offset)).getValue();
    }

    private CompletableFuture<FetchResult> fetch(FetchPosition position) {
        fetches++;
        RecordBatch batch = batchAt(position.fetchOffset());
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        batch.writeTo(bytes);
        FetchedPartition partition = responding(
                FetchedPartition.class,
                Map.of(
                        "position",
                        position,
                        "error",
                        Errors.NONE,
                        "highWatermark",
                        log.lastKey(),
                        "records",
                        Unpooled.wrappedBuffer(bytes.flip())));
        return CompletableFuture.completedFuture(
                responding(FetchResult.class, Map.of("partitions", List.of(partition))));
    }

    /** Producer 0 never ends its transaction. Some offsets are missing, in and between batches. */
    private void append(int batches) {
        for (int count = 0; count < batches; count++) {
            long base = (log.isEmpty() ? 0 : log.lastKey()) + random.nextInt(21) / 20;
            int producer = log.isEmpty() ? 0 : 1 + random.nextInt(3);
            RecordBatch batch = producer > 0 && random.nextInt(3) == 0
                    ? TailReaderTest.marker(
                            producer, base, random.nextBoolean() ? ControlRecordType.COMMIT : ControlRecordType.ABORT)
                    : TailReaderTest.records(producer, 9, base, base, base + 1 + random.nextInt(21) / 20);
            log.put(batch.nextOffset(), batch);
        }
    }

    private int search(long from) throws NoRecoveryPoint {
        return search(new Tail.Range(from, log.lastKey(), 0, 0, false));
    }

    /** Asserts that the result equals that of a read without a cache, and returns the number of fetches. */
    private int search(Tail.Range range) throws NoRecoveryPoint {
        FetchSession session = proxy(
                FetchSession.class,
                (self, method, arguments) -> method.getName().equals("close")
                        ? null
                        : fetch((FetchPosition) ((List<?>) arguments[0]).get(0)));
        WireClient client = responding(
                WireClient.class,
                Map.of(
                        "leader",
                        Optional.of(new PartitionLeader(1, 0)),
                        "openSession",
                        session,
                        "listOffsets",
                        CompletableFuture.completedFuture(Map.of())));
        fetches = 0;
        cache.start(Map.of(PARTITION, new TailCache.Version(new UUID(1, 1), 1, 0, cuts)));
        assertThat(new TailReader(client, METADATA, Map.of(PARTITION, log.lastKey()), cache)
                        .read(Map.of(PARTITION, range)))
                .containsEntry(PARTITION, Tails.read(0, range, log.lastKey(), offset -> Optional.of(batchAt(offset))));
        return fetches;
    }

    @Test
    void eachBatchBehindAnOpenTransactionIsFetchedOnce() throws NoRecoveryPoint {
        append(300);
        assertThat(search(0)).isEqualTo(300);
        assertThat(search(0)).isZero();
        append(7);
        assertThat(search(0)).isEqualTo(7);
    }

    @Test
    void batchesBelowTheLastSearchAreForgottenAndOnlyTheyAreFetchedAgain() throws NoRecoveryPoint {
        append(30);
        long later = log.lastKey();
        append(70);
        search(0);
        assertThat(search(later)).isZero();
        assertThat(search(0)).isEqualTo(30);
    }

    @Test
    void aTruncatedLogIsFetchedAgain() throws NoRecoveryPoint {
        append(50);
        search(0);
        log.clear();
        append(60);
        cuts = new Cuts(1, 50, 5_000, List.of());
        assertThat(search(0)).isEqualTo(60);
    }

    @Test
    void batchesBeyondTheCapacityAreFetchedAgain() throws NoRecoveryPoint {
        cache = new TailCache(40);
        append(50);
        search(0);
        assertThat(search(0)).isEqualTo(10);
    }

    @Test
    void aTailThatAFailoverMayNotReadInTimeIsFetchedAgain() throws NoRecoveryPoint {
        append(50);
        search(0);
        cache.add(PARTITION, 0, BatchSummary.of(PARTITION, batchAt(0)), TailReader.MOST_TIME.toNanos());
        assertThat(search(0)).isEqualTo(50);
        assertThat(search(0)).isZero();
    }

    @Test
    void anySequenceOfRangesGivesTheTailsOfTheLog() throws NoRecoveryPoint {
        for (int round = 0; round < 300; round++) {
            append(1);
            long from = random.nextLong(log.lastKey());
            long needed = from + random.nextInt(40);
            assertThat(search(new Tail.Range(
                            from,
                            needed,
                            random.nextInt(20) - 1,
                            needed + random.nextInt(40) - 20,
                            random.nextBoolean())))
                    .isLessThanOrEqualTo(log.size());
        }
    }
}
