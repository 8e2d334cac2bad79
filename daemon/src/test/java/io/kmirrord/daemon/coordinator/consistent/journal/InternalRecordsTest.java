// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.OffsetKey;
import io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.OffsetValue;
import io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.Status;
import io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords.TransactionState;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.Mutations;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InternalRecordsTest {
    private static final TopicPartition A = new TopicPartition("a", 4);
    private static final TopicPartition B = new TopicPartition("b", 0);

    private static Record stored(SimpleRecord record) {
        return MemoryRecords.withRecords(41, Compression.NONE, record)
                .records()
                .iterator()
                .next();
    }

    private static TransactionState transaction(SimpleRecord record) {
        return InternalRecords.transaction(3, stored(record));
    }

    private static Optional<OffsetKey> key(SimpleRecord record, boolean transactional) {
        return InternalRecords.offsetKey(3, stored(record), transactional);
    }

    private static OffsetValue value(SimpleRecord record) {
        return InternalRecords.offsetValue(3, stored(record));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void decodesEveryVersionOfATransaction(int version) {
        assertThat(transaction(Encoded.transaction(version, "zählen", Encoded.PREPARE_COMMIT, 0, A, B)))
                .isEqualTo(new TransactionState(
                        "zählen", Status.PREPARE_COMMIT, 7, (short) 3, 2 * version, List.of(A, B)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void decodesEveryVersionOfAnOffset(int version) {
        SimpleRecord record = Encoded.offset(Math.min(1, version), version, "g", A, 12);
        assertThat(key(record, true)).contains(new OffsetKey("g", A));
        assertThat(value(record)).isEqualTo(new OffsetValue(12, "meta"));
    }

    @Test
    void anUnknownVersionIsNeverInterpreted() {
        assertThatThrownBy(() -> transaction(Encoded.transaction(2, "t", Encoded.PREPARE_COMMIT, 0, A)))
                .isInstanceOf(UnreadableRecord.class)
                .hasMessageContainingAll(
                        "offset 41 of partition __transaction_state-3",
                        "value version 2; accepted: 0 to 1",
                        "Upgrade kmirrord");
        assertThatThrownBy(() -> transaction(Encoded.transaction(1, "t", 8, 0, A)))
                .hasMessageContaining("transaction status 8");
        assertThatThrownBy(() -> transaction(Encoded.offset(1, 0, "t", A, 1))).hasMessageContaining("key version 1");
        assertThatThrownBy(() -> value(Encoded.offset(1, 5, "g", A, 1)))
                .isInstanceOf(UnreadableRecord.class)
                .hasMessageContainingAll("offset 41 of partition __consumer_offsets-3", "value version 5");
        assertThatThrownBy(() -> key(Encoded.offset(2, 4, "g", A, 1), true)).hasMessageContaining("key version 2");
        assertThatThrownBy(() -> key(Encoded.offset(24, 4, "g", A, 1), false)).hasMessageContaining("key version 24");
    }

    @Test
    void damagedValuesGiveAClearError() {
        SimpleRecord transaction = Encoded.transaction(1, "t", Encoded.PREPARE_COMMIT, 0, A, B);
        SimpleRecord offset = Encoded.offset(1, 4, "g", A, 1);
        HostileInput input = new HostileInput("records of internal topics", 2_000, 4 << 20);
        assertThat(input.feed(
                        random -> ByteBuffer.wrap(Mutations.of(Utils.toArray(transaction.value()), random)),
                        value -> decodes(() -> transaction(new SimpleRecord(0, transaction.key(), value)))))
                .isPositive();
        assertThat(input.feed(
                        random -> ByteBuffer.wrap(Mutations.of(Utils.toArray(offset.key()), random)),
                        key -> decodes(() -> key(new SimpleRecord(0, key, offset.value()), true))))
                .isPositive();
        assertThat(input.feed(
                        random -> ByteBuffer.wrap(Mutations.of(Utils.toArray(offset.value()), random)),
                        value -> decodes(() -> value(new SimpleRecord(0, offset.key(), value)))))
                .isPositive();
    }

    private static boolean decodes(Supplier<?> decoding) {
        try {
            return decoding.get() != null;
        } catch (UnreadableRecord e) {
            assertThat(e).hasMessageContaining("cannot be decoded");
            return false;
        }
    }
}
