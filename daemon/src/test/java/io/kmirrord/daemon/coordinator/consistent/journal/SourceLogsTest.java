// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static io.kmirrord.daemon.coordinator.consistent.journal.Encoded.COMPLETE_COMMIT;
import static io.kmirrord.daemon.coordinator.consistent.journal.Encoded.ONGOING;
import static io.kmirrord.daemon.coordinator.consistent.journal.Encoded.PREPARE_ABORT;
import static io.kmirrord.daemon.coordinator.consistent.journal.Encoded.PREPARE_COMMIT;
import static io.kmirrord.daemon.coordinator.consistent.journal.Encoded.offset;
import static io.kmirrord.daemon.coordinator.consistent.journal.Encoded.transaction;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.consistent.plan.History;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Commit;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.statemachine.Desired;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mirror adds the prefix "w.", selects "w.app-.*", and replicates two partitions of "w.app-a". */
class SourceLogsTest {
    private static final UUID ID = new UUID(1, 1);
    private static final TopicPartition A1 = new TopicPartition("app-a", 1);
    private static final TopicPartition OTHER = new TopicPartition("other", 0);
    private static final TopicPartition LOG = new TopicPartition(InternalRecords.OFFSETS, 1);

    private final Coverage coverage = coverage("w.app-a");
    private final TransactionLog transactions = new TransactionLog(coverage, 2);
    private final OffsetsLog offsets = new OffsetsLog(coverage, "g"::equals, List.of(new Offset("g", 1, 5, "meta")));

    private static Coverage coverage(String... onSource) {
        FakeStateTopic topic = new FakeStateTopic();
        States states = new States(topic);
        states.configure(
                "m",
                "source",
                Map.of("source.bootstrap.servers", "localhost:1", "topic.prefix", "w."),
                List.of("w.app-.*"));
        states.desired("m", "w.app-a", ID, 1, 0, Desired.MIRRORING);
        SourceTopic.Partition led = new SourceTopic.Partition(1, 0);
        Map<String, SourceTopic> topics = new HashMap<>();
        List.of(onSource).forEach(name -> topics.put(name, new SourceTopic(name, ID, true, Map.of(0, led, 1, led))));
        return Coverage.starting(
                topic.ask(view -> Scope.read(view, "m")).orElseThrow(),
                new SourceTopics("source", topics, Map.of(), Set.of(), Map.of(), Map.of(), Set.of()));
    }

    private static RecordBatch batch(MemoryRecords records) {
        return records.batches().iterator().next();
    }

    private static RecordBatch plain(SimpleRecord... records) {
        return batch(MemoryRecords.withRecords(Compression.NONE, records));
    }

    private static RecordBatch transactional(SimpleRecord... records) {
        return batch(MemoryRecords.withTransactionalRecords(10, Compression.NONE, 7, (short) 2, 0, 0, records));
    }

    private static RecordBatch marker(ControlRecordType type) {
        return batch(
                MemoryRecords.withEndTransactionMarker(20, 99, 0, 7, (short) 3, new EndTransactionMarker(type, 0)));
    }

    @Test
    void onlyCommitsThatConcernTheMirrorAreRecorded() {
        transactions.take(
                0,
                plain(
                        transaction(1, "prepared-before-the-start", COMPLETE_COMMIT, 1),
                        transaction(1, "t", ONGOING, 2, A1),
                        transaction(1, "t", PREPARE_COMMIT, 3, A1, OTHER, LOG),
                        transaction(1, "t", PREPARE_COMMIT, 4, A1, OTHER, LOG),
                        transaction(1, "aborted", PREPARE_ABORT, 5, A1),
                        transaction(1, "unrelated", PREPARE_COMMIT, 6, OTHER)));
        Round.Transaction expected =
                new Round.Transaction(0, "t", 7, (short) 3, true, 3, List.of(1), List.of(1), List.of("other"));
        assertThat(transactions.drain().prepared()).containsExactly(expected);
        assertThat(transactions.pending()).containsExactly(expected);

        transactions.take(0, plain(transaction(1, "t", COMPLETE_COMMIT, 8)));
        assertThat(transactions.drain().completed()).containsExactly(new Round.Completion(0, 8));
        assertThat(transactions.pending()).isEmpty();
    }

    private Round stored(Redaction redaction) {
        Round round =
                new Round(0, List.of(), transactions.drain().prepared(), List.of(), offsets.drain(), List.of(), null);
        return redaction.of(round, offsets.consuming());
    }

    @Test
    void anApplicationIsNamedOnlyOnceItUsesTheMirrorsTopics() {
        Redaction redaction = new Redaction("g"::equals);
        transactions.take(
                0,
                plain(
                        transaction(1, "payroll", PREPARE_COMMIT, 1, OTHER, LOG),
                        transaction(1, "payroll", COMPLETE_COMMIT, 2)));
        offsets.take(1, transactional(offset(1, 4, "payroll", OTHER, 9)));
        offsets.take(1, marker(ControlRecordType.COMMIT));
        Round unrelated = stored(redaction);
        assertThat(unrelated.prepared()).hasSize(1);
        assertThat(unrelated.commits()).hasSize(1);
        assertThat(JournalFormat.records(ID, 0, unrelated).values())
                .singleElement()
                .satisfies(json -> assertThat(new String(json, UTF_8)).doesNotContain("payroll", "other"));

        offsets.take(1, transactional(offset(1, 4, "payroll", A1, 8)));
        transactions.take(0, plain(transaction(1, "payroll", PREPARE_COMMIT, 3, OTHER, LOG)));
        assertThat(stored(redaction).prepared())
                .singleElement()
                .returns("payroll", Round.Transaction::label)
                .returns(List.of("other"), Round.Transaction::outside)
                .returns(unrelated.prepared().get(0).id(), Round.Transaction::id);
        offsets.take(1, marker(ControlRecordType.COMMIT));
        assertThat(stored(redaction).commits())
                .flatMap(Commit::offsets)
                .containsExactly(new Offset("payroll", 1, 8, ""));
    }

    @Test
    void transactionsThatNeverEndAreBoundedAndOthersAreNot() {
        String name = "x".repeat(400);
        RecordBatch open = transactional(IntStream.range(0, 1_000)
                .mapToObj(number -> offset(1, 4, name, A1, number))
                .toArray(SimpleRecord[]::new));
        for (int round = 0; round < 200; round++) {
            offsets.take(1, open);
            offsets.take(1, marker(ControlRecordType.COMMIT));
            assertThat(offsets.drain()).hasSize(1);
        }
        assertThatThrownBy(() -> IntStream.range(0, 200).forEach(round -> offsets.take(1, open)))
                .isInstanceOf(Discontinuity.class);
        assertThatThrownBy(() -> IntStream.range(0, 200_000).forEach(number -> {
                    transactions.take(0, plain(transaction(0, name + number, PREPARE_COMMIT, 1, A1)));
                    transactions.drain();
                }))
                .isInstanceOf(Discontinuity.class);
    }

    @Test
    void aBatchThatWouldExhaustMemoryIsNotIterated() {
        assertThat(LogScanner.damage(plain(offset(1, 4, "g", A1, 5)))).isEmpty();
        assertThat(LogScanner.damage(marker(ControlRecordType.COMMIT))).isEmpty();
        assertThat(LogScanner.damage(batch(
                        MemoryRecords.withRecords(Compression.lz4().build(), new SimpleRecord(new byte[33 << 20])))))
                .isPresent();
        MemoryRecords miscounted = MemoryRecords.withRecords(Compression.gzip().build(), new SimpleRecord(new byte[1]));
        // The record count is the last field of the batch header.
        miscounted.buffer().putInt(57, Integer.MAX_VALUE);
        assertThat(LogScanner.damage(batch(miscounted))).isPresent();
    }

    @Test
    void aNegativePartitionIsUnreadable() {
        TopicPartition negative = new TopicPartition(InternalRecords.OFFSETS, -1);
        assertThatThrownBy(() -> transactions.take(0, plain(transaction(1, "t", PREPARE_COMMIT, 1, negative))))
                .isInstanceOf(UnreadableRecord.class);
    }

    @Test
    void aRevokedCommitEndsTheRecording() {
        assertThatThrownBy(() -> transactions.take(
                        0,
                        plain(transaction(0, "t", PREPARE_COMMIT, 1, A1), transaction(0, "t", PREPARE_ABORT, 2, A1))))
                .hasMessageContaining("revoked the commit of transactional id 't'");
    }

    @Test
    void partitionsThatTheMirrorSelectsGetTheNextNumbersWhenTheyAreFirstUsed() {
        transactions.take(0, plain(transaction(1, "t", PREPARE_COMMIT, 1, A1, new TopicPartition("app-new", 0))));
        offsets.take(0, transactional(offset(1, 4, "g", new TopicPartition("app-a", 2), 1)));
        assertThat(coverage.partitions())
                .map(TopicPartition::toString)
                .containsExactly("w.app-a-0", "w.app-a-1", "w.app-new-0", "w.app-a-2");
        assertThat(History.partitions(coverage.topics())).isEqualTo(coverage.partitions());
        assertThat(transactions.drain().prepared())
                .flatMap(Round.Transaction::partitions)
                .containsExactlyInAnyOrder(1, 2);
        assertThat(offsets.open())
                .flatMap(Commit::offsets)
                .map(Offset::partition)
                .containsExactly(3);
        assertThat(coverage("w.app-a", "w.app-new").topics())
                .map(Round.Topic::name)
                .containsExactlyInAnyOrder("w.app-a", "w.app-new");
    }

    @Test
    void transactionalOffsetsTakeEffectWithTheirCommitMarker() {
        offsets.take(1, transactional(offset(1, 4, "g", A1, 6)));
        offsets.take(1, marker(ControlRecordType.ABORT));
        offsets.take(
                1,
                transactional(offset(1, 4, "g", A1, 7), offset(1, 4, "unsynced", A1, 8), offset(1, 4, "g", OTHER, 9)));
        assertThat(offsets.drain()).isEmpty();
        assertThat(offsets.open()).map(Commit::producerId).containsExactly(7L);

        offsets.take(1, marker(ControlRecordType.COMMIT));
        offsets.take(1, marker(ControlRecordType.COMMIT));
        Offset synced = new Offset("g", 1, 7, "meta");
        assertThat(offsets.drain())
                .containsExactly(new Commit(
                        1, 7, (short) 3, 99, List.of(synced, new Offset("unsynced", 1, 8, "meta")), List.of("other")));
        assertThat(offsets.offsets()).containsExactly(synced);
    }

    @Test
    void anUnknownVersionMattersOnlyIfTheRecordMayConcernTheMirror() {
        offsets.take(0, plain(offset(1, 9, "unsynced", A1, 8), offset(1, 9, "g", OTHER, 9)));
        offsets.take(0, plain(offset(2, 9, "g", A1, 1), offset(23, 9, "g", A1, 1)));
        offsets.take(1, transactional(offset(1, 9, "g", OTHER, 9)));
        offsets.take(1, marker(ControlRecordType.COMMIT));
        assertThat(offsets.drain()).containsExactly(new Commit(1, 7, (short) 3, 99, List.of(), List.of("other")));

        for (RecordBatch batch : List.of(
                plain(offset(1, 9, "g", A1, 8)),
                plain(offset(24, 4, "unsynced", OTHER, 8)),
                transactional(offset(1, 9, "unsynced", A1, 8)))) {
            assertThatThrownBy(() -> offsets.take(1, batch)).isInstanceOf(UnreadableRecord.class);
        }
        assertThatThrownBy(() -> transactions.take(1, plain(transaction(2, "unrelated", ONGOING, 1, OTHER))))
                .isInstanceOf(UnreadableRecord.class);
    }

    @ParameterizedTest
    @CsvSource({"true, 0, key version", "true, 2, type", "false, 0, value version"})
    void anUnknownControlRecordMattersOnlyIfItMayEndATransaction(boolean inKey, int position, String field) {
        RecordBatch marker = marker(ControlRecordType.COMMIT);
        Record record = marker.iterator().next();
        (inKey ? record.key() : record.value()).putShort(position, (short) 9);
        offsets.take(1, marker);

        offsets.take(1, transactional(offset(1, 4, "g", A1, 6)));
        assertThatThrownBy(() -> offsets.take(1, marker))
                .isInstanceOf(UnreadableRecord.class)
                .hasMessageContainingAll("offset 20 of partition " + LOG, "control record " + field + " 9");
    }

    @Test
    void onlyPlainCommitsThatChangeSyncedGroupsAreRecorded() {
        offsets.take(0, plain(offset(1, 4, "g", A1, 5), offset(1, 4, "unsynced", A1, 8), offset(1, 4, "g", OTHER, 9)));
        assertThat(offsets.drain()).isEmpty();
        offsets.take(0, plain(offset(1, 4, "g", A1, -1)));
        assertThat(offsets.drain()).flatMap(Commit::offsets).containsExactly(new Offset("g", 1, Offset.DELETED, ""));
        assertThat(offsets.offsets()).isEmpty();
    }
}
