// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Tail;
import io.kmirrord.statetopic.StateTopicConfig;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A comparison reads one batch of each log, however much follows it. */
final class ComparisonBytesTest {
    private static final MirrorPartition PARTITION =
            new MirrorPartition(new PartitionId("m", new UUID(1, 2), 0), "orders");
    private static final EffectId ID = new EffectId(1, 9, 1);
    private static final int RECORDS = 10;
    private static final int BATCH_BYTES = batch(0, 1).size();
    private static final int COMMON_BATCHES = 100;
    private static final long COMMON_END = (long) COMMON_BATCHES * RECORDS;
    /** Of each log; those after the common ones exceed 1 MiB. */
    private static final int BATCHES = 200;

    private final FakeSource client = new FakeSource();
    private final FakeBridge bridge = new FakeBridge();
    private final AtomicLong readBytes = new AtomicLong();
    private final MirrorSource source = new MirrorSource(
            client,
            new FakeAdmin(),
            new SourcePositions(client, StateTopicConfig.of("127.0.0.1:1"), "destination"),
            SourcePolicy.EVERYTHING);
    private final SourceEffects effects =
            new SourceEffects(new BridgeEffects(bridge), mirror -> CompletableFuture.completedFuture(source));

    private static FakeBatch batch(int index, int epoch) {
        return new FakeBatch((long) index * RECORDS, RECORDS, epoch, 16_000, (byte) 2);
    }

    private static List<FakeBatch> log(int batches, int laterEpoch) {
        return IntStream.range(0, batches)
                .mapToObj(index -> batch(index, index < COMMON_BATCHES ? 1 : laterEpoch))
                .toList();
    }

    @BeforeEach
    void fillTheSource() {
        client.metadata(EngineFixture.orders(1));
        client.recreate(new TopicPartition("orders", 0), log(BATCHES, 3));
    }

    /** Serves reads as a broker does: up to the limit, and the first batch whole. */
    private void localLog(int batches) {
        List<FakeBatch> log = log(batches, 2);
        long end = (long) batches * RECORDS;
        bridge.log(PARTITION.bridgeId()).end(end);
        bridge.rule(request -> {
            if (!(request instanceof Request.Read read)) {
                return null;
            }
            List<FakeBatch> found = log.stream()
                    .filter(batch -> batch.nextOffset() > read.offset())
                    .limit(Math.max(1, read.maxBytes() / BATCH_BYTES))
                    .toList();
            ByteBuffer records = ByteBuffer.allocate(found.size() * BATCH_BYTES);
            found.forEach(batch -> records.put(batch.bytes()));
            readBytes.addAndGet(records.position());
            return new Response.Records(end, end, records.flip());
        });
    }

    private Event compareBelow(long end) {
        return effects.compareTail(PARTITION, new Effect.CompareTail(ID, end)).join();
    }

    @Test
    void confirmingATruncationOffsetReadsOneBatchOfEachLog() {
        localLog(BATCHES);
        assertThat(compareBelow(COMMON_END)).isEqualTo(new Event.TailCompared(ID, Tail.EQUAL, COMMON_END));
        assertThat(client.fetchedBytes()).isEqualTo(BATCH_BYTES);
        assertThat(readBytes).hasValue(BATCH_BYTES);
    }

    @Test
    void theCheckBeforeReplicationContinuesReadsOneBatchOfEachLog() {
        localLog(COMMON_BATCHES);
        assertThat(effects.lastBatch(PARTITION).join().tail()).isEqualTo(Tail.EQUAL);
        assertThat(client.fetchedBytes()).isEqualTo(BATCH_BYTES);
        assertThat(readBytes).hasValue(BATCH_BYTES);
    }

    @Test
    void theEpochAfterATruncationCostsOneBatch() {
        assertThat(effects.nextEpoch(PARTITION, COMMON_END).join()).isEqualTo(3);
        assertThat(client.fetchedBytes()).isEqualTo(BATCH_BYTES);
    }

    @Test
    void aSearchForTheLastCommonBatchReadsOneBatchOfEachLogPerComparison() {
        localLog(BATCHES);
        assertThat(compareBelow(Effect.CompareTail.LOG_END))
                .isEqualTo(new Event.TailCompared(ID, Tail.DIFFERENT, COMMON_END));
        long comparisons = bridge.requests(Request.Read.class).size();
        assertThat(comparisons).isBetween(2L, 16L);
        assertThat(client.fetchedBytes()).isEqualTo(comparisons * BATCH_BYTES);
        assertThat(readBytes).hasValue(comparisons * BATCH_BYTES);
    }
}
