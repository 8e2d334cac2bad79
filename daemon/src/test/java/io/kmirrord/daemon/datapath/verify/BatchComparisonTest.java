// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import static io.kmirrord.daemon.datapath.verify.Batches.HIGH_WATERMARK;
import static io.kmirrord.daemon.datapath.verify.Batches.batch;
import static io.kmirrord.daemon.datapath.verify.Batches.part;
import static io.kmirrord.daemon.datapath.verify.Batches.ten;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BatchComparisonTest {
    private static final int NODE = 2;
    private static final int LEADER_EPOCH_AT = 12;
    private static final int CRC_AT = 17;
    private static final int CRC_FROM = 21;
    private static final int HEADER_BYTES = 61;

    private static byte[] flipped(byte[] batch, int at) {
        byte[] other = batch.clone();
        other[at] ^= 1;
        return other;
    }

    private static byte[] withChecksum(byte[] batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch, CRC_FROM, batch.length - CRC_FROM);
        ByteBuffer.wrap(batch).putInt(CRC_AT, (int) crc.getValue());
        return batch;
    }

    private static BatchComparison.Result compare(LogPart source, LogPart copy, boolean compacted) {
        return BatchComparison.of(NODE, source, copy, 100, Long.MAX_VALUE, compacted);
    }

    /** Returns one line for each difference, and the offset that the comparison reached. */
    private static List<String> differences(LogPart source, LogPart copy) {
        return lines(compare(source, copy, false));
    }

    private static List<String> lines(BatchComparison.Result result) {
        assertThat(result.differences()).allMatch(one -> one.nodeId() == NODE);
        List<String> lines = new ArrayList<>(result.differences().stream()
                .map(one -> one.first() + "-" + one.last() + " " + one.text())
                .toList());
        lines.add("to " + result.next());
        return lines;
    }

    @Test
    void equalBatchesAreComparedUpToTheEndOfTheShorterResponse() {
        assertThat(differences(part(ten(100), ten(110)), part(ten(100), ten(110))))
                .containsExactly("to 120");
        assertThat(differences(part(ten(100), ten(110), ten(120)), part(ten(100))))
                .as("a segment ends at offset 110")
                .containsExactly("to 110");
        assertThat(differences(part(ten(100)), part(ten(100), ten(110), ten(120))))
                .containsExactly("to 110");
    }

    @Test
    void aFlippedBitInARecordIsFoundByTheChecksumAndComparisonContinues() {
        byte[] damaged = flipped(ten(110), HEADER_BYTES + 7);
        assertThat(differences(part(ten(100), ten(110), ten(120)), part(ten(100), damaged, ten(120))))
                .containsExactly("110-119 damaged: the batch checksum does not match", "to 120");
        assertThat(differences(part(ten(100), damaged, ten(120)), part(ten(100), ten(110), ten(120))))
                .containsExactly("110-119 on the source damaged: the batch checksum does not match", "to 120");
    }

    @ParameterizedTest
    @CsvSource({"0", "7", "8", "11", "16", "17", "22", "23", "26", "30", "57", "60"})
    void anyFlippedBitOfAHeaderIsFoundAtItsBatch(int at) {
        for (int bit = 0; bit < 8; bit++) {
            byte[] damaged = ten(110);
            damaged[at] ^= (byte) (1 << bit);
            BatchComparison.Result result =
                    compare(part(ten(100), ten(110), ten(120)), part(ten(100), damaged, ten(120)), false);
            if (result.next() == 110) {
                // A malformed batch ends the response, and is the start of the next one.
                assertThat(result.differences()).isEmpty();
                result = BatchComparison.of(
                        NODE, part(ten(110), ten(120)), part(damaged, ten(120)), 110, Long.MAX_VALUE, false);
            }
            assertThat(result.differences()).as("byte %s, bit %s", at, bit).hasSize(1);
            assertThat(result.differences().get(0).first()).isEqualTo(110);
            assertThat(result.differences().get(0).last()).isBetween(119L, 128L);
            assertThat(result.next()).as("byte %s, bit %s", at, bit).isBetween(120L, 130L);
        }
    }

    @Test
    void aBatchWithWrongOffsetsIsNotMistakenForALaterBatch() {
        byte[] jumped = ten(110);
        ByteBuffer.wrap(jumped).putLong(0, 366);
        assertThat(lines(BatchComparison.of(
                        NODE, part(ten(120), ten(130)), part(jumped, ten(120), ten(130)), 120, Long.MAX_VALUE, false)))
                .as("the response to a fetch at offset 120 starts at that offset")
                .containsExactly("to 140");
    }

    @Test
    void theLeaderEpochIsComparedAlthoughTheChecksumDoesNotCoverIt() {
        byte[] other = flipped(ten(110), LEADER_EPOCH_AT + 3);
        assertThat(differences(part(ten(100), ten(110)), part(ten(100), other)))
                .containsExactly("110-119 leader epoch 2, on the source 3", "to 120");
        assertThat(lines(compare(part(ten(110)), part(other), true)))
                .as("compaction changes none")
                .containsExactly("110-119 leader epoch 2, on the source 3", "to 120");
    }

    @Test
    void aRecordChangedTogetherWithItsChecksumIsReported() {
        byte[] bytes = ten(110);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        byte[] value = withChecksum(flipped(bytes, text.indexOf("value", text.indexOf("k113"))));
        byte[] key = withChecksum(flipped(bytes, text.indexOf("k114")));
        assertThat(differences(part(ten(110)), part(value)))
                .containsExactly("110-119 record 113 has a different value", "to 120");
        assertThat(lines(compare(part(ten(110)), part(key), true)))
                .containsExactly("110-119 record 114 has a different key", "to 120");
    }

    @Test
    void aMissingBatchIsReportedAtAnyPosition() {
        LogPart source = part(ten(100), ten(110), ten(120));
        assertThat(differences(source, part(ten(110), ten(120)))).containsExactly("100-109 missing", "to 130");
        assertThat(differences(source, part(ten(100), ten(120)))).containsExactly("110-119 missing", "to 130");
        assertThat(differences(source, part(ten(100), ten(110))))
                .as("the response ends at offset 120, but the log may continue")
                .containsExactly("to 120");
        LogPart atItsEnd = new LogPart(ByteBuffer.allocate(0), 0, 130, "");
        assertThat(lines(BatchComparison.of(NODE, part(ten(120)), atItsEnd, 120, Long.MAX_VALUE, false)))
                .containsExactly("120-129 missing", "to 130");
        LogPart behind = new LogPart(ByteBuffer.allocate(0), 0, 120, "");
        assertThat(lines(BatchComparison.of(NODE, part(ten(120)), behind, 120, Long.MAX_VALUE, false)))
                .as("a lagging follower has no difference")
                .containsExactly("to 120");
    }

    @Test
    void aBatchThatTheSourceDoesNotHaveIsReported() {
        LogPart copy = part(ten(100), ten(110), ten(120));
        assertThat(differences(part(ten(100), ten(120)), copy)).containsExactly("110-119 not on the source", "to 130");
        assertThat(differences(part(ten(110), ten(120)), copy)).containsExactly("100-109 not on the source", "to 130");
    }

    @Test
    void differentBatchBoundariesAreReportedAndTheRestIsReadAgain() {
        assertThat(differences(part(ten(100), batch(110, 124), ten(125)), part(ten(100), ten(110), batch(120, 124))))
                .containsExactly("110-124 a batch with offsets 110 to 119, on the source 110 to 124", "to 125");
    }

    @Test
    void batchesOutsideTheOffsetRangeAreNotCompared() {
        LogPart source = part(ten(90), ten(100), ten(110));
        LogPart copy = part(flipped(ten(90), LEADER_EPOCH_AT), ten(100), flipped(ten(110), LEADER_EPOCH_AT));
        assertThat(lines(BatchComparison.of(NODE, source, copy, 100, 110, false)))
                .containsExactly("to 110");
    }

    @Test
    void recordsMissingOnOneSideOfACompactedLogAreToleratedAndCounted() {
        LogPart source = part(ten(100), ten(110), ten(120));
        assertThat(compare(source, part(ten(100), ten(120)), true))
                .isEqualTo(new BatchComparison.Result(130, List.of(), 10));
        assertThat(compare(part(ten(100), ten(120)), source, true))
                .isEqualTo(new BatchComparison.Result(130, List.of(), 10));
        LogPart cleaned = part(batch(100, 109, 101, 103, 107), ten(110), ten(120));
        assertThat(compare(source, cleaned, true)).isEqualTo(new BatchComparison.Result(130, List.of(), 3));
        assertThat(compare(cleaned, source, true)).isEqualTo(new BatchComparison.Result(130, List.of(), 3));
        assertThat(lines(compare(source, cleaned, false)))
                .as("of a topic that is not compacted nothing is excused")
                .containsExactly("100-109 3 records present on only one side", "to 130");
    }

    @Test
    void corruptionIsReportedInACompactedLogToo() {
        byte[] damaged = flipped(batch(100, 109, 104), HEADER_BYTES + 7);
        assertThat(lines(compare(part(ten(100), ten(110)), part(damaged, ten(110)), true)))
                .containsExactly("100-109 damaged: the batch checksum does not match", "to 110");
    }

    @Test
    void anUnreadableLogIsReportedAsADifferenceForEachBatch() {
        LogPart unread = new LogPart(ByteBuffer.allocate(0), 0, HIGH_WATERMARK, "damaged: CORRUPT_MESSAGE");
        assertThat(differences(part(ten(100), ten(110)), unread))
                .containsExactly("100-109 damaged: CORRUPT_MESSAGE", "to 110");
        assertThat(differences(unread, part(ten(100), ten(110))))
                .containsExactly("100-109 on the source damaged: CORRUPT_MESSAGE", "to 110");
        assertThat(differences(unread, unread))
                .as("the start of the next batch is unknown")
                .containsExactly("100-100 damaged: CORRUPT_MESSAGE", "to 101");
    }
}
