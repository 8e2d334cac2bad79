// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.wire.Fence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.image.ConfigurationImage;
import org.apache.kafka.image.ConfigurationsImage;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order of a producer's batches when a partition opens, on the broker's own log. */
final class RejectedBatchesTest {
    private static final long PRODUCER = 50;
    private static final int STOP_EPOCH = 1 << 20;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final BrokerLine line = TestedLine.create();
    private final FenceView fences = new FenceView();
    private long nowMs;
    private final RejectedBatches rejected = new RejectedBatches(line, () -> nowMs);
    private final Gate gate =
            new Gate(fences, new ResetKeeper(line.log()), new Refusals(line.log(), () -> nowMs), rejected);
    private final RealLog real;

    RejectedBatchesTest(@TempDir Path dir) throws IOException {
        real = new RealLog(dir, ORDERS.topic());
    }

    @AfterEach
    void close() {
        real.close();
    }

    private static MemoryRecords batch(long producerId, int epoch, int sequence) {
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE, producerId, (short) epoch, sequence, new SimpleRecord(new byte[1]));
    }

    private static MemoryRecords batch(int sequence) {
        return batch(PRODUCER, 0, sequence);
    }

    private void fence(String phase) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Fence.RESOURCE_NAME);
        Map<String, String> configs =
                Map.of(Fence.CONFIG_PREFIX + RealLog.TOPIC_ID, "v1;dr;1;" + phase + ";" + STOP_EPOCH + ";");
        fences.load(new ConfigurationsImage(Map.of(resource, new ConfigurationImage(resource, configs))));
    }

    private boolean passes(MemoryRecords records) {
        Object verdict = gate.decide(real.log, records, STOP_EPOCH, AppendOrigin.CLIENT);
        if (verdict != null) {
            assertThat(verdict).isInstanceOf(NotEnoughReplicasException.class);
        }
        return verdict == null;
    }

    @Test
    void kafkaAloneAppendsTheSecondBatchAndThenNeverTheFirst() {
        real.client(1, PRODUCER, 3);
        assertThatThrownBy(() -> real.client(1, PRODUCER, 0)).isInstanceOf(OutOfOrderSequenceException.class);
    }

    @Test
    void afterAFailoverTheRejectedBatchGoesFirstAlthoughTheProducerWasMirrored() {
        real.mirrored(3, PRODUCER, 0);
        fence("STOPPING");
        assertThat(passes(batch(3))).isFalse();
        assertThat(passes(batch(6))).isFalse();
        fence("STOPPED");
        assertThat(passes(batch(9))).isFalse();
        assertThat(passes(batch(6))).isFalse();
        assertThat(passes(batch(3))).isTrue();
        real.client(STOP_EPOCH, PRODUCER, 3);
        assertThat(passes(batch(6))).isTrue();
    }

    @Test
    void otherProducersEpochsAndPartitionsAreNotDelayed() {
        rejected.note(ORDERS, batch(0));
        rejected.note(new TopicPartition("orders", 1), batch(PRODUCER + 1, 0, 0));
        assertThat(passes(batch(PRODUCER + 1, 0, 3))).isTrue();
        assertThat(passes(batch(PRODUCER, 1, 3))).isTrue();
        assertThat(passes(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))))
                .isTrue();
        assertThat(passes(MemoryRecords.EMPTY)).isTrue();
    }

    @Test
    void transactionsAndWrappedSequencesKeepTheirOrder() {
        SimpleRecord record = new SimpleRecord(new byte[1]);
        rejected.note(ORDERS, MemoryRecords.withTransactionalRecords(Compression.NONE, 7, (short) 0, 0, record));
        assertThat(passes(MemoryRecords.withTransactionalRecords(Compression.NONE, 7, (short) 0, 1, record)))
                .isFalse();
        rejected.note(ORDERS, batch(Integer.MAX_VALUE));
        assertThat(passes(batch(0))).isFalse();
        assertThat(passes(batch(Integer.MAX_VALUE - 1))).isTrue();
    }

    @Test
    void aBatchThatWasAcknowledgedFromTheLogDelaysNothing() {
        rejected.note(ORDERS, batch(0));
        rejected.acknowledged(ORDERS, batch(1));
        assertThat(passes(batch(2))).isFalse();
        rejected.acknowledged(ORDERS, batch(0));
        assertThat(passes(batch(2))).isTrue();
    }

    @Test
    void aBatchThatIsNeverRetriedDelaysItsProducerOnlyBriefly() {
        rejected.note(ORDERS, batch(0));
        nowMs = RejectedBatches.KEEP_MS - 1;
        rejected.note(ORDERS, batch(1));
        assertThat(passes(batch(1))).isFalse();
        nowMs++;
        assertThat(passes(batch(1))).isTrue();
    }

    /** The producer retried batch 0 on the other cluster, and has been switched back. */
    @Test
    void theOrderIsKeptWhenTheWaitEndsBetweenTwoBatches() {
        rejected.note(ORDERS, batch(0));
        nowMs = RejectedBatches.KEEP_MS - 1;
        assertThat(passes(batch(7))).isFalse();

        nowMs++;
        rejected.expire();

        assertThat(passes(batch(8))).isFalse();
        assertThat(passes(batch(7))).isTrue();
    }

    @Test
    void theOrderIsKeptWhenTheFirstBatchIsAcknowledgedFromTheLog() {
        fence("STOPPING");
        assertThat(passes(batch(0))).isFalse();
        assertThat(passes(batch(1))).isFalse();
        fence("STOPPED");

        rejected.acknowledged(ORDERS, batch(0));

        assertThat(passes(batch(2))).isFalse();
        assertThat(passes(batch(1))).isTrue();
    }

    @Test
    void theFirstBatchIsKeptHoweverManyFollow() {
        for (int sequence = 0; sequence < 100; sequence++) {
            rejected.note(ORDERS, batch(sequence));
        }

        assertThat(passes(batch(1))).isFalse();
        assertThat(passes(batch(0))).isTrue();
    }

    @Test
    void theNumberOfProducersIsBoundedUntilTheyExpire() {
        for (int other = 1; other <= RejectedBatches.MOST; other++) {
            rejected.note(ORDERS, batch(PRODUCER + other, 0, 0));
        }
        rejected.note(ORDERS, batch(0));
        assertThat(passes(batch(1))).isTrue();
        nowMs = RejectedBatches.KEEP_MS;
        rejected.expire();
        rejected.note(ORDERS, batch(0));
        assertThat(passes(batch(1))).isFalse();
    }
}
