// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Fence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that mirrored producers are removed from the producer state, on the broker's own log. */
final class ProducerResetTest {
    private static final int SOURCE_EPOCH = 3;
    private static final int STOP_EPOCH = 1 << 20;
    private static final long LONG_AGO = 1_000;

    @TempDir
    private Path dir;

    private final LogLine line = TestedLine.create().log();
    private RealLog real;

    @BeforeEach
    void open() throws IOException {
        real = new RealLog(dir, "orders");
    }

    @AfterEach
    void close() {
        real.close();
    }

    private ProducerReset.Outcome reset() {
        return ProducerReset.run(
                real.log.producerStateManager(), ProducerReset.Boundary.of(real.log, stopped(STOP_EPOCH), line), line);
    }

    private static FenceEntry open(int stopEpoch) {
        String text = "v1;dr;1;STOPPED;" + stopEpoch + ";";
        return new FenceEntry(text, Fence.parse(text));
    }

    private static MirroredPart stopped(int stopEpoch) {
        return Objects.requireNonNull(MirroredPart.of(open(stopEpoch), 0, stopEpoch));
    }

    /** Leaves mirrored producer 50 and local producer 60 without records, on a replica that has never been reset. */
    private void deleteTheMark() throws IOException {
        real.mirrored(SOURCE_EPOCH, 50, 0);
        real.mark(STOP_EPOCH, LONG_AGO);
        real.mirrored(STOP_EPOCH, 60, 0);
        real.mirroredMarker(STOP_EPOCH, 81, (short) 5, LONG_AGO + 1);
        real.log.updateHighWatermark(8);
        for (long start : List.of(2L, 4L, 8L)) {
            new ResetKeeper(line).beforeLogStart(real.log, stopped(STOP_EPOCH), start);
            real.log.maybeIncrementLogStartOffset(start, LogStartOffsetIncrementReason.LeaderOffsetIncremented);
        }
    }

    @Test
    void localProducersOutliveTheDeletionOfTheMark() throws IOException {
        deleteTheMark();
        assertThat(reset()).isEqualTo(new ProducerReset.Outcome(3, 1, 0));
        assertThat(real.log.producerStateManager().activeProducers()).containsOnlyKeys(60L, 81L);
        assertThat(dir.resolve("orders-0/kmirrord-boundary")).content().isEqualTo("1048576 3 1000\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1048576 0 10", "1048576 0\n", "2097152 0 1000\n", "1048576 99 1000\n", "\0\0\0"})
    void anUnusableNoteKeepsNoMirroredProducer(String note) throws IOException {
        deleteTheMark();
        Files.writeString(dir.resolve("orders-0/kmirrord-boundary"), note);
        assertThat(reset()).isEqualTo(new ProducerReset.Outcome(8, 3, 0));
    }

    @Test
    void withoutAMarkLaterEntriesWithoutBatchesStay() {
        real.mirroredMarker(SOURCE_EPOCH, 80, (short) 5, LONG_AGO);
        assertThat(reset().forgotten()).isEqualTo(1);
        real.mirroredMarker(STOP_EPOCH, 81, (short) 5, System.currentTimeMillis() + 1);
        assertThat(reset().forgotten()).isZero();
    }

    @Test
    void aPartitionThatWasAddedAfterTheStopHasNoMirroredPart() {
        assertThat(MirroredPart.of(open(STOP_EPOCH), 6, 0)).isNull();
        assertThat(MirroredPart.of(open(2 * STOP_EPOCH), 6, 20)).isNull();
    }

    @Test
    void aBatchThatRepeatsAMirroredSequenceIsLostWithoutAReset() {
        real.mirrored(SOURCE_EPOCH, 50, 0);
        assertThat(real.client(STOP_EPOCH, 50, 0).firstOffset()).isEqualTo(0);
        assertThat(real.log.logEndOffset()).isEqualTo(3);
    }

    @Test
    void removesProducersOfTheMirroredPart() {
        real.mirrored(SOURCE_EPOCH, 50, 0);
        real.mirrored(SOURCE_EPOCH, 51, 0);
        real.mark(STOP_EPOCH, System.currentTimeMillis());
        assertThat(reset()).isEqualTo(new ProducerReset.Outcome(6, 2, 0));
        assertThat(real.log.producerIdCount()).isZero();
        assertThat(real.client(STOP_EPOCH, 50, 0).firstOffset()).isEqualTo(7);
    }

    @Test
    void removesTheMirroredBatchesOfAProducerThatAlsoWroteLocally() {
        real.mirrored(SOURCE_EPOCH, 50, 0);
        real.mirrored(SOURCE_EPOCH, 50, 3);
        real.mirrored(SOURCE_EPOCH, 50, 6);
        real.mark(STOP_EPOCH, System.currentTimeMillis());
        real.mirrored(STOP_EPOCH, 50, 0); // Appends the first local batch [10..12] as a follower does.
        assertThat(reset()).isEqualTo(new ProducerReset.Outcome(9, 0, 1));
        assertThat(real.client(STOP_EPOCH, 50, 3).firstOffset()).isEqualTo(13);
        assertThat(real.client(STOP_EPOCH, 50, 0).firstOffset()).isEqualTo(10);
    }

    @Test
    void liveLocalProducersAreNotRemoved() {
        real.mirrored(SOURCE_EPOCH, 50, 0);
        real.mark(STOP_EPOCH, System.currentTimeMillis());
        real.client(STOP_EPOCH, 60, 0);
        assertThat(reset().forgotten()).isEqualTo(1);
        assertThat(real.client(STOP_EPOCH, 60, 0).firstOffset()).isEqualTo(4);
        assertThat(real.log.logEndOffset()).isEqualTo(7);
    }

    @Test
    void aSecondResetChangesNothing() {
        real.mirrored(SOURCE_EPOCH, 50, 0);
        real.mark(STOP_EPOCH, System.currentTimeMillis());
        real.client(STOP_EPOCH, 50, 0);
        reset();
        assertThat(reset()).isEqualTo(new ProducerReset.Outcome(3, 0, 0));
    }

    @Test
    void aProducerWithAnOpenTransactionStays() {
        real.mark(STOP_EPOCH, LONG_AGO);
        real.mirroredTransaction(STOP_EPOCH, 70, (short) 1, false, 0);
        assertThat(reset().forgotten()).isZero();
        ProducerStateEntry entry = Objects.requireNonNull(
                real.log.producerStateManager().activeProducers().get(70L));
        assertThat(entry.currentTxnFirstOffset()).hasValue(1);
    }

    @Test
    void mirroredEntriesWithoutBatchesAreRemoved() {
        real.mirroredTransaction(SOURCE_EPOCH, 80, (short) 4, false, 0);
        real.mirroredMarker(SOURCE_EPOCH, 80, (short) 5, LONG_AGO);
        real.mark(STOP_EPOCH, LONG_AGO + 1);
        assertThat(reset().forgotten()).isEqualTo(1);
        assertThat(real.client(STOP_EPOCH, 80, 0).firstOffset()).isEqualTo(5);
    }

    @Test
    void localEntriesWithoutBatchesStay() {
        real.mark(STOP_EPOCH, LONG_AGO);
        real.mirroredTransaction(STOP_EPOCH, 81, (short) 4, false, 0);
        real.mirroredMarker(STOP_EPOCH, 81, (short) 5, LONG_AGO + 1);
        assertThat(reset().forgotten()).isZero();
        assertThat(real.log.producerStateManager().activeProducers()).containsKey(81L);
    }

    @Test
    void entriesWithoutBatchesAreRemovedIfTheMarkIsUnreadable() {
        real.mirroredTransaction(SOURCE_EPOCH, 80, (short) 4, false, 0);
        real.mirroredMarker(SOURCE_EPOCH, 80, (short) 5, System.currentTimeMillis());
        assertThat(reset()).isEqualTo(new ProducerReset.Outcome(4, 1, 0));
    }

    @Test
    void withoutAStopNothingIsRemoved() {
        assertThat(MirroredPart.of(open(-1), 0, 5)).isNull();
    }

    @Test
    void theMarksTimestampIsIndependentOfClientRecords() {
        assertThat(ProducerReset.newestMarkerTimestamp(real.log)).isEqualTo(-1);
        long ahead = System.currentTimeMillis() + 3_600_000;
        real.mirroredTransaction(SOURCE_EPOCH, 80, (short) 4, true, ahead + 1);
        real.mirrored(SOURCE_EPOCH, 50, 0);
        assertThat(ProducerReset.newestMarkerTimestamp(real.log)).isEqualTo(-1);
        real.mirroredMarker(SOURCE_EPOCH, 80, (short) 5, ahead);
        assertThat(ProducerReset.newestMarkerTimestamp(real.log)).isEqualTo(ahead);
    }
}
