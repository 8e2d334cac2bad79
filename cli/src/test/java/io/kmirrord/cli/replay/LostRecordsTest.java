// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.view.RecordValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LostRecordsTest {
    private static final int STOP = EpochBlocks.BLOCK;
    private static final AbortedAtStop NONE_OPEN = new AbortedAtStop(Map.of(), true);

    @TempDir
    Path dir;

    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private long first;
    private long next;
    private int epoch;
    private short producerEpoch;

    private void append(MemoryRecords batch) {
        log.writeBytes(Utils.toArray(batch.buffer()));
        next++;
    }

    private void plain() {
        append(MemoryRecords.withRecords(next, Compression.gzip().build(), epoch, new SimpleRecord(1, new byte[1])));
    }

    private void data(long producer, int sequence) {
        append(MemoryRecords.withTransactionalRecords(
                next, Compression.NONE, producer, producerEpoch, sequence, epoch, new SimpleRecord(1, new byte[1])));
    }

    private void marker(long producer, ControlRecordType type) {
        append(MemoryRecords.withEndTransactionMarker(
                next, 1, epoch, producer, producerEpoch, new EndTransactionMarker(type, 0)));
    }

    private RecordValue.Salvage saved() throws IOException {
        CRC32C crc = new CRC32C();
        crc.update(log.toByteArray());
        return new RecordValue.Salvage(
                "orders",
                new UUID(1, 1),
                0,
                1,
                0,
                SalvageReason.FULL_COPY,
                "east",
                first,
                next,
                0,
                0,
                log.size(),
                crc.getValue(),
                1,
                "host",
                Files.write(dir.resolve(next + ".log"), log.toByteArray()).toString(),
                0,
                SalvageOrigin.NONE);
    }

    private static LostRecords read(
            RecordValue.Salvage salvage, long lmo, AbortedAtStop stop, RecordValue.Salvage... earlier)
            throws IOException {
        return LostRecords.of(
                new SelectedSalvage("id", salvage, Optional.empty(), List.of(earlier), false),
                new LostRange(lmo, 0, STOP),
                stop,
                line -> {});
    }

    private static void requireResult(LostRecords lost, List<Long> offsets, String... transactions) throws IOException {
        List<Long> replayed = new ArrayList<>();
        lost.forEach(line -> {}, (record, leaderEpoch) -> replayed.add(record.offset()));
        assertThat(replayed).isEqualTo(offsets).hasSize((int) lost.count());
        assertThat(lost.transactions())
                .map(one -> one.kind() + " " + one.producerId() + ":" + one.firstOffset() + "-" + one.lastOffset())
                .containsExactly(transactions);
    }

    @Test
    void aTailNamesTornTransactionsWithAndWithoutTheEvidenceOfTheStop() throws IOException {
        first = 10;
        next = first;
        data(1, 5);
        marker(1, ControlRecordType.COMMIT);
        marker(2, ControlRecordType.COMMIT);
        data(1, 6);
        data(3, 0);
        plain();
        marker(3, ControlRecordType.ABORT);
        marker(1, ControlRecordType.COMMIT);
        data(3, 1);

        requireResult(
                read(saved(), 10, new AbortedAtStop(Map.of(1L, 4L, 2L, 6L, 4L, 8L), true)),
                List.of(13L, 15L),
                "TORN 1:4-10",
                "TORN 2:6-9",
                "UNKNOWN 3:18-18",
                "UNKNOWN 4:8-9");
        requireResult(
                read(saved(), 10, AbortedAtStop.UNKNOWN),
                List.of(10L, 13L, 15L),
                "POSSIBLY_TORN 1:0-10",
                "POSSIBLY_TORN 2:0-9",
                "UNKNOWN 3:18-18");
    }

    @Test
    void aWholeLogShowsItsOwnTornTransactions() throws IOException {
        data(1, 0);
        marker(1, ControlRecordType.COMMIT);
        data(2, 0);
        data(1, 1);
        marker(2, ControlRecordType.COMMIT);
        marker(1, ControlRecordType.COMMIT);

        requireResult(read(saved(), 3, AbortedAtStop.UNKNOWN), List.of(3L), "TORN 2:2-2");
    }

    @Test
    void recordsOfTheActiveClusterAreLeftOut() throws IOException {
        data(1, 0);
        epoch = STOP;
        marker(1, ControlRecordType.ABORT);
        plain();

        requireResult(read(saved(), 1, new AbortedAtStop(Map.of(1L, 0L), true)), List.of());
    }

    @Test
    void recordsOfAnUncleanLeaderBelowLmoAreReplayedFromOneSalvage() throws IOException {
        plain();
        epoch = 1;
        plain();

        requireResult(read(saved(), 5, NONE_OPEN), List.of(1L));
        requireResult(read(saved(), 5, NONE_OPEN, saved()), List.of());
    }

    @Test
    void everyCorruptByteIsDetected() throws IOException {
        plain();
        RecordValue.Salvage salvage = saved();
        for (int at = 0; at < log.size(); at++) {
            byte[] damaged = log.toByteArray();
            damaged[at] ^= 0x42;
            Files.write(Path.of(salvage.path()), damaged);
            assertThatThrownBy(() -> read(salvage, 0, NONE_OPEN)).hasMessageContaining("is damaged");
        }
    }

    @Test
    void aReceiptKeepsItsFormatAndSurvivesAnUnfinishedLine() throws IOException {
        String released = Files.readString(Path.of("../it/src/test/resources/releases/bdbdbe06/replay-receipt.jsonl"));
        Files.writeString(Path.of(saved().path() + ".replayed"), released + "{\"crc");
        ReplayReceipt.Line line = new ReplayReceipt.Line(
                7,
                false,
                new LostRange(3, 0, 9),
                new AbortedAtStop(Map.of(1L, 2L), true),
                4,
                "east",
                "t",
                "i",
                5,
                false,
                true);
        assertThat(line.appliesTo(Optional.of(3L))).isTrue();
        assertThat(line.appliesTo(Optional.empty())).isFalse();
        try (ReplayReceipt receipt = new ReplayReceipt(saved(), false)) {
            assertThat(receipt.lockAndRead()).containsExactly(line);
            receipt.append(line.completed());
        }
        try (ReplayReceipt receipt = new ReplayReceipt(saved(), true)) {
            assertThat(receipt.lockAndRead()).containsExactly(line.completed(), line);
        }
    }

    /** With transaction version 2, a marker has the epoch of the next transaction. */
    private void transaction(long producer, ControlRecordType outcome) {
        data(producer, 0);
        producerEpoch++;
        marker(producer, outcome);
    }

    private List<String> otherParts(RecordValue.Salvage salvage, IncompleteTransaction incomplete) throws IOException {
        SelectedSalvage selected =
                new SelectedSalvage("id", salvage, Optional.of(LostRange.startingAt(0)), List.of(), false);
        return new TransactionParts(selected, List.of(incomplete), List.of())
                .read(line -> {}).stream()
                        .map(one -> one.kind() + " " + one.firstOffset() + "-" + one.lastOffset())
                        .toList();
    }

    @Test
    void theWholePartOfATornOrUnknownTransactionIsFoundByItsProducerEpoch() throws IOException {
        transaction(1, ControlRecordType.COMMIT);
        transaction(1, ControlRecordType.COMMIT);
        transaction(1, ControlRecordType.ABORT);
        transaction(1, ControlRecordType.COMMIT);
        RecordValue.Salvage salvage = saved();

        assertThat(otherParts(salvage, new IncompleteTransaction(1, 2, true))).containsExactly("OTHER_PART 2-2");
        assertThat(otherParts(salvage, new IncompleteTransaction(1, 3, false))).containsExactly("OTHER_PART 6-6");
        assertThat(otherParts(salvage, new IncompleteTransaction(1, 3, true)))
                .as("aborted")
                .isEmpty();
        assertThat(otherParts(salvage, new IncompleteTransaction(2, 2, true))).isEmpty();
        assertThat(otherParts(salvage, new IncompleteTransaction(1, -1, false))).containsExactly("OTHER_PART 0-6");
    }

    @Test
    void withTransactionVersion1EveryTransactionOfTheProducerMayBeTheTornOne() throws IOException {
        for (int sequence = 0; sequence < 2; sequence++) {
            data(1, sequence);
            marker(1, ControlRecordType.COMMIT);
        }
        RecordValue.Salvage salvage = saved();
        IncompleteTransaction torn = read(salvage, 1, NONE_OPEN).incomplete().get(0);
        assertThat(IncompleteTransaction.parse(torn.detail())).contains(new IncompleteTransaction(1, 0, true));
        assertThat(otherParts(salvage, torn)).containsExactly("OTHER_PART 0-2");
    }
}
