// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A record that cannot be used changes nothing in the view. */
final class RecordIntakeTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final String FORGED =
            "{\"type\":\"Mirror\",\"v\":1,\"mirror\":\"x\",\"revision\":1,\"operationId\":null}";

    private static final StateRecord WEST = new StateRecord(
            new RecordKey.Mirror("west", 1, "op"),
            new RecordValue.Mirror(Map.of(), List.of(), List.of(), null, 1, false, 1));

    private final StateCodec codec = new StateCodec();
    private final RecordIntake intake = new RecordIntake();
    private long offset;

    private ConsumerRecord<byte[], byte[]> record(int partition, byte[] key, byte @Nullable [] value) {
        return new ConsumerRecord<>(
                "t",
                partition,
                offset++,
                NOW,
                TimestampType.LOG_APPEND_TIME,
                key.length,
                value == null ? 0 : value.length,
                key,
                value,
                new RecordHeaders(),
                Optional.empty());
    }

    private ConsumerRecord<byte[], byte[]> forged(@Nullable String value) {
        return record(7, bytes(FORGED), value == null ? null : bytes(value));
    }

    private ConsumerRecord<byte[], byte[]> of(StateRecord record, int partition) {
        return record(partition, codec.encode(record.key()), codec.encode(record.value()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void anUnusableRecordIsReportedAndAllOthersAreServed() {
        int place = StatePartitions.of("west");
        intake.take(List.of(forged(new String(codec.encode(WEST.value()), StandardCharsets.UTF_8)), of(WEST, place)));
        assertThat(intake.view().mirrors()).containsExactly("west");
        assertThat(intake.skipped().texts())
                .singleElement()
                .asString()
                .contains(FORGED, "partition 7, offset 0", "operationId is null");
        assertThat(intake.skipped().count()).isEqualTo(1);
    }

    private ConsumerRecord<byte[], byte[]> heartbeat(int node, long beat) {
        return of(
                new StateRecord(
                        new RecordKey.Heartbeat(node), new RecordValue.Heartbeat(beat, "host", "1", true, beat, "")),
                node);
    }

    @Test
    void aCommandSkipsSupersededHeartbeats() {
        ConsumerRecord<byte[], byte[]> west = of(WEST, StatePartitions.of("west"));
        ConsumerRecord<byte[], byte[]> other = heartbeat(2, 1);
        ConsumerRecord<byte[], byte[]> newest = heartbeat(1, 3);

        assertThat(intake.takeNewest(List.of(heartbeat(1, 1), west, other, heartbeat(1, 2), west, newest)))
                .isEqualTo(new RecordIntake().take(List.of(west, other, west, newest)))
                .hasSize(4);
    }

    @Test
    void aTombstoneReplacesOnlyThePartitionStatesOfItsKey() {
        RecordKey.MirrorPartitionState old = new RecordKey.MirrorPartitionState("west", new UUID(1, 2), 0, 1, 5);
        RecordKey.MirrorPartitionState next = new RecordKey.MirrorPartitionState("west", new UUID(1, 2), 0, 1, 6);
        int place = StatePartitions.of(old);
        StateRecord tombstone = new StateRecord(old, null);

        assertThat(intake.takeNewest(List.of(
                        record(place, codec.encode(old), bytes("{}")),
                        record(place, codec.encode(next), bytes("{}")),
                        of(tombstone, place))))
                .containsExactly(tombstone);
        assertThat(intake.read()).isEqualTo(2);
        assertThat(intake.skipped().texts()).singleElement().asString().contains("\"leaderEpoch\":6");
    }

    @Test
    void anUnusableHeartbeatSupersedesNoOther() {
        ConsumerRecord<byte[], byte[]> valid = heartbeat(1, 1);
        List<ConsumerRecord<byte[], byte[]>> records =
                List.of(valid, record(1, valid.key(), bytes("{}")), record(2, valid.key(), valid.value()));

        assertThat(intake.takeNewest(records)).hasSize(1);
        assertThat(intake.skipped().count()).isEqualTo(2);
    }

    @Test
    void aTombstoneClearsASkippedRecord() {
        intake.take(List.of(forged("{}"), forged("{}")));
        assertThat(intake.skipped().texts()).hasSize(1);
        intake.take(List.of(forged(null)));
        assertThat(intake.skipped().texts()).isEmpty();
        assertThat(intake.skipped().count()).isEqualTo(2);
    }

    @Test
    void aRecordInTheWrongPartitionIsSkipped() {
        int place = StatePartitions.of("west");
        int elsewhere = (place + 1) % StatePartitions.COUNT;
        intake.take(List.of(of(WEST, elsewhere)));
        assertThat(intake.view().mirrors()).isEmpty();
        assertThat(intake.skipped().texts())
                .singleElement()
                .asString()
                .endsWith("its key belongs in partition " + place);
    }

    @Test
    void manySkippedRecordsUseBoundedMemory() {
        for (int i = 0; i < 1_000; i++) {
            intake.take(List.of(record(0, bytes("x" + i), bytes("{}"))));
        }
        assertThat(intake.skipped().count()).isEqualTo(1_000);
        assertThat(intake.skipped().texts()).hasSize(20);
    }
}
