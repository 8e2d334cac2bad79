// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.decision.EpochBlocks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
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

    /** @param active the log of the active cluster */
    private static LostRecords read(RecordValue.Salvage salvage, long lmo, AbortedAtStop stop, RecordBatch... active)
            throws IOException {
        ActiveLog log = new ActiveLog((offset, _) -> Stream.of(active)
                .filter(batch -> batch.lastOffset() >= offset)
                .limit(2)
                .toList());
        return LostRecords.of(
                new SelectedSalvage("id", salvage, Optional.empty(), List.of(), false, LostRecords.ALL_EPOCHS),
                LostRange.of(lmo, new Position("west", 0, lmo, STOP, 0)),
                LostRecords.ALL_EPOCHS,
                log::has,
                stop,
                line -> {});
    }

    private RecordBatch batch(int index) {
        return Utils.toList(MemoryRecords.readableRecords(ByteBuffer.wrap(log.toByteArray()))
                        .batches())
                .get(index);
    }

    private static RecordBatch other(long offset, int leaderEpoch) {
        return MemoryRecords.withRecords(offset, Compression.NONE, leaderEpoch, new SimpleRecord(2, new byte[2]))
                .firstBatch();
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
        assertThat(read(saved(), 10, new AbortedAtStop(Map.of(1L, 4L), true)).withheld())
                .isEqualTo(2);
        requireResult(
                read(saved(), 10, AbortedAtStop.UNKNOWN),
                List.of(10L, 13L, 15L),
                "POSSIBLY_TORN 1:0-10",
                "POSSIBLY_TORN 2:0-9",
                "UNKNOWN 3:18-18");
    }

    @Test
    void aTransactionThatAConsistentFailoverHasUndoneIsNotTornAndCountsOnce() throws IOException {
        first = 10;
        next = first;
        data(1, 5);
        marker(1, ControlRecordType.COMMIT);
        LostRecords lost = read(saved(), 10, new AbortedAtStop(Map.of(1L, 4L), true));
        TransactionReview review = new TransactionReview();
        for (int partition = 0; partition < 4; partition++) {
            review.add(lost, true);
        }

        List<String> none = List.of();
        assertThat(ReplayReport.of("m", false, List.of(), review.rows(), none, none, none, none, none, List.of())
                        .print())
                .contains("undone transactions of 1 producer", "UNDONE")
                .doesNotContain("TORN", "to review");
        assertThat(lost.withheld()).isOne();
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

        requireResult(read(saved(), 1, new AbortedAtStop(Map.of(1L, 0L), true), batch(1), batch(2)), List.of());
    }

    @Test
    void aBatchOfThePeersStopEpochIsReplayedUnlessTheActiveClusterHasIt() throws IOException {
        plain();
        epoch = STOP;
        for (int i = 0; i < 5; i++) {
            plain();
        }

        requireResult(read(saved(), 0, NONE_OPEN), List.of(0L, 1L, 2L, 3L, 4L, 5L));
        LostRecords lost =
                read(saved(), 0, NONE_OPEN, other(0, STOP), other(1, STOP), batch(3), batch(4), other(5, STOP + 1));
        requireResult(lost, List.of(0L, 1L, 2L, 5L));
        assertThat(lost.mirrored()).isEqualTo(2);
        assertThat(lost.present()).isEqualTo(Map.of(3L, 5L));
    }

    @Test
    void recordsBeforeLmoAreWithheldUntilTheyAreCompared() throws IOException {
        for (int i = 0; i < 4; i++) {
            plain();
        }
        LostRecords fromLmo = read(saved(), 3, NONE_OPEN, batch(2));
        requireResult(fromLmo, List.of(3L));
        assertThat(fromLmo.withheld()).isEqualTo(3);

        LostRecords whole = read(saved(), 0, NONE_OPEN, batch(2));
        requireResult(whole, List.of(0L, 1L, 3L));
        assertThat(whole.withheld()).isZero();
    }

    @Test
    void transactionsThatSpanEitherEndOfTheActiveClustersRecordsKeepTheirOutcome() throws IOException {
        data(1, 0);
        data(2, 0);
        marker(1, ControlRecordType.COMMIT);
        marker(2, ControlRecordType.ABORT);
        data(3, 0);
        data(3, 1);
        marker(3, ControlRecordType.COMMIT);
        data(1, 1);
        marker(1, ControlRecordType.ABORT);
        data(2, 1);
        marker(2, ControlRecordType.COMMIT);

        LostRecords lost = read(saved(), 0, NONE_OPEN, batch(2), batch(3), batch(4));
        requireResult(lost, List.of(0L, 9L), "TORN 3:4-5");
        assertThat(lost.withheld()).isOne();
    }

    @Test
    void aSalvageContainsAnotherOnlyIfTheBytesAreEqual() throws IOException {
        plain();
        plain();
        SalvageContent prefix = SalvageContent.of(saved());
        SalvageContent sameOffsets =
                new SalvageContent(prefix.topicId(), 0, 0, 2, prefix.bytes(), prefix.crc32c() ^ 1, 0);
        plain();

        assertThat(SalvageContent.within(new SalvageFile(saved(), _ -> {}), List.of(prefix, sameOffsets)))
                .containsExactly(prefix);
        ReplayEntry entry = new ReplayEntry(2, true, 3, "orders-0/1-2-3", Optional.of(prefix));
        assertThat(ReplayEntry.parse(entry.text())).contains(entry);
    }

    @Test
    void aCursorFindsRecordsInAnyOrder() throws IOException {
        for (int i = 0; i < 10; i++) {
            append(MemoryRecords.withRecords(
                    next,
                    Compression.NONE,
                    7,
                    new SimpleRecord(i, new byte[50_000]),
                    new SimpleRecord(i, new byte[50_000])));
            next += 2;
        }
        try (SalvageCursor cursor = new SalvageCursor(new SalvageFile(saved(), _ -> {}))) {
            for (long offset : List.of(1L, 1L, 0L, 2L, 28L, 29L, 15L, 16L, 3L, 27L)) {
                assertThat(cursor.find(7, offset).map(record -> record.timestamp()))
                        .isEqualTo(offset % 3 == 2 ? Optional.empty() : Optional.of(offset / 3));
            }
            assertThat(cursor.find(8, 27)).isEmpty();
        }
    }

    @Test
    void recordsOfAnUncleanLeaderBelowLmoAreReplayed() throws IOException {
        plain();
        epoch = 1;
        plain();

        requireResult(read(saved(), 5, NONE_OPEN), List.of(1L));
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
                true,
                new TreeMap<>());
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
        SelectedSalvage selected = new SelectedSalvage(
                "id", salvage, Optional.of(LostRange.startingAt(0)), List.of(), false, LostRecords.ALL_EPOCHS);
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

    @Test
    void theTestRecordsOfADrillAreLeftOutUnlessEveryEpochIsChosen() throws IOException {
        plain();
        plain();
        epoch = STOP;
        plain();
        SelectedSalvage selected = new SelectedSalvage("id", saved(), Optional.empty(), List.of(), false, STOP);
        LostRange range = LostRange.startingAt(0);

        requireResult(LostRecords.of(selected, range, STOP, _ -> false, NONE_OPEN, _ -> {}), List.of(0L, 1L));
        requireResult(
                LostRecords.of(selected, range, LostRecords.ALL_EPOCHS, _ -> false, NONE_OPEN, _ -> {}),
                List.of(0L, 1L, 2L));
    }
}
