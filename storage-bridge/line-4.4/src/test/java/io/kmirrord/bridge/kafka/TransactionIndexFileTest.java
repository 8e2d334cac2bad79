// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.apache.kafka.common.record.internal.ControlRecordType.ABORT;
import static org.apache.kafka.common.record.internal.ControlRecordType.COMMIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AbortedTxn;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.storage.internals.log.TransactionIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transaction indexes that the broker's own class wrote. */
final class TransactionIndexFileTest {
    private static final int MANY = 10_000;
    private static final int EPOCH = 3;

    @TempDir
    private Path dir;

    private static AbortedTxn aborted(long first, long last, long stable) {
        return new AbortedTxn()
                .setProducerId(7)
                .setFirstOffset(first)
                .setLastOffset(last)
                .setLastStableOffset(stable);
    }

    @Test
    void indexesAreRepairedSoThatNoAbortedTransactionIsHidden() throws IOException {
        Path file = dir.resolve("00000000000000000000.txnindex");
        try (TransactionIndex index = new TransactionIndex(0, file.toFile())) {
            index.append(aborted(0, 1, 42));
            index.append(aborted(2, 44, 45));
            assertThat(index.collectAbortedTxns(2, 10).abortedTransactions())
                    .as("a fetch of offsets 2 to 9 does not get the aborted transaction that they belong to")
                    .isEmpty();
            byte[] before = Files.readAllBytes(file);
            assertThat(TransactionIndexFile.check(file)).isEqualTo(1);
            assertThat(file).hasBinaryContent(before);

            assertThat(TransactionIndexFile.repair(file)).isEqualTo(1);

            assertThat(index.allAbortedTxns()).containsExactly(aborted(0, 1, 2), aborted(2, 44, 45));
            assertThat(index.collectAbortedTxns(2, 10).abortedTransactions()).hasSize(1);
            assertThat(TransactionIndexFile.repair(file)).isZero();
        }
    }

    /** Reproduces the fault: writes in one append, as a follower and a mirror do, and batch by batch, as a leader does. */
    @Test
    void theIndexOfAReplicaWithMultiBatchAppendsIsRepairedToMatchTheLeaders() throws IOException {
        List<MemoryRecords> batches = List.of(
                records(0, 1, 1),
                marker(1, 1, ABORT),
                records(2, 1, 40),
                records(42, 2, 1),
                marker(43, 2, COMMIT),
                marker(44, 1, ABORT));
        ByteBuffer together = ByteBuffer.allocate(
                batches.stream().mapToInt(MemoryRecords::sizeInBytes).sum());
        batches.forEach(batch -> together.put(batch.buffer().duplicate()));
        try (RealLog leader = new RealLog(dir, "leader");
                RealLog follower = new RealLog(dir, "follower")) {
            batches.forEach(batch -> leader.log.appendAsFollower(batch, EPOCH));
            follower.log.appendAsFollower(MemoryRecords.readableRecords(together.flip()), EPOCH);
        }
        Path right = dir.resolve("leader-0/00000000000000000000.txnindex");
        Path repaired = dir.resolve("follower-0/00000000000000000000.txnindex");
        assertThat(TransactionIndexFile.check(right)).isZero();
        assertThat(TransactionIndexFile.repair(repaired)).isEqualTo(1);
        assertThat(repaired).hasSameBinaryContentAs(right);
    }

    private static MemoryRecords records(long offset, long producerId, int count) {
        SimpleRecord[] records = new SimpleRecord[count];
        Arrays.fill(records, new SimpleRecord(1_000, new byte[] {1}));
        int sequence = (int) offset; // The sequence is not validated during replication.
        return MemoryRecords.withTransactionalRecords(
                offset, Compression.NONE, producerId, (short) 0, sequence, EPOCH, records);
    }

    private static MemoryRecords marker(long offset, long producerId, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(
                offset, 1_000, EPOCH, producerId, (short) 0, new EndTransactionMarker(type, 0));
    }

    @Test
    void correctEntriesStayUnchanged() throws IOException {
        Path file = dir.resolve("00000000000000000000.txnindex");
        assertThat(TransactionIndexFile.repair(file)).as("no file").isZero();
        assertThat(file).doesNotExist();
        try (TransactionIndex index = new TransactionIndex(0, file.toFile())) {
            for (long i = 0; i < MANY; i++) {
                // Three cases: another producer's transaction is still open, none is open, and an incorrect value.
                index.append(aborted(10 * i, 10 * i + 3, 10 * i + new long[] {1, 4, 6}[(int) (i % 3)]));
            }
            assertThat(TransactionIndexFile.repair(file)).isEqualTo(MANY / 3);
            List<AbortedTxn> entries = index.allAbortedTxns();
            for (int i = 0; i < MANY; i++) {
                assertThat(entries.get(i).lastStableOffset()).isEqualTo(10L * i + (i % 3 == 0 ? 1 : 4));
            }
        }
    }
}
