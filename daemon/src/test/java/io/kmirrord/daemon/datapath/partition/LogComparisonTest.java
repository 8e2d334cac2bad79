// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.replication.LastBatch;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.statemachine.Tail;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Logs with the same leader epoch throughout, as a restore leaves them. */
final class LogComparisonTest {
    private static final int OLD = 1;
    private static final int NEW = 2;

    private long sourceStart;
    private long localStart;
    private int fetches;
    private Optional<BatchHeader> recorded = Optional.empty();

    private static BatchHeader batch(long base, int records, int history) {
        return new BatchHeader(
                0, 100, base, 3, history, (short) 0, records - 1, 0, history, -1, (short) -1, -1, records);
    }

    private static BatchHeader cleaned(BatchHeader batch, int records, int attributes, long maxTimestamp) {
        return new BatchHeader(
                0,
                80,
                batch.baseOffset(),
                3,
                77,
                (short) attributes,
                batch.lastOffsetDelta(),
                0,
                maxTimestamp,
                -1,
                (short) -1,
                -1,
                records);
    }

    private static List<BatchHeader> batches(long from, long end, int records, int history) {
        return LongStream.iterate(from, base -> base < end, base -> base + records)
                .mapToObj(base -> batch(base, records, history))
                .toList();
    }

    private static List<BatchHeader> join(List<BatchHeader> first, List<BatchHeader> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static Optional<BatchHeader> first(List<BatchHeader> log, long start, long offset) {
        return log.stream()
                .filter(batch -> offset >= start && batch.lastOffset() >= offset)
                .findFirst();
    }

    private LastBatch compare(List<BatchHeader> local, List<BatchHeader> source) {
        return logs(local, source)
                .between(0, local.get(local.size() - 1).nextOffset())
                .join();
    }

    private LogComparison logs(List<BatchHeader> local, List<BatchHeader> source) {
        return new LogComparison(
                offset -> completedFuture(first(local, localStart, offset)),
                offset -> {
                    fetches++;
                    return completedFuture(first(source, sourceStart, offset));
                },
                () -> completedFuture(sourceStart),
                () -> completedFuture(recorded));
    }

    private void require(List<BatchHeader> local, List<BatchHeader> source, Tail tail, long commonEnd) {
        assertThat(compare(local, source))
                .extracting(LastBatch::tail, LastBatch::commonEnd)
                .containsExactly(tail, commonEnd);
    }

    @Test
    void theBatchThatAStopRecordedSubstitutesForACompactedOne() {
        List<BatchHeader> source = join(batches(0, 150, 10, OLD), batches(201, 300, 10, NEW));
        require(batches(0, 200, 10, OLD), source, Tail.EQUAL, 150);

        recorded = Optional.of(batch(190, 10, OLD));
        fetches = 0;
        require(batches(0, 200, 10, OLD), source, Tail.EQUAL, 200);
        assertThat(fetches).isOne();
    }

    @Test
    void aRestoredFormerSourceDiffersFromTheRecordedBatch() {
        recorded = Optional.of(batch(190, 10, OLD));
        require(
                join(batches(0, 170, 10, OLD), batches(170, 200, 10, NEW)),
                join(batches(0, 150, 10, OLD), batches(201, 300, 10, NEW)),
                Tail.DIFFERENT,
                150);
    }

    @Test
    void theRecordedBatchProvesNothingAboutAShorterOrLongerLog() {
        recorded = Optional.of(batch(190, 10, OLD));
        List<BatchHeader> source = join(batches(0, 150, 10, OLD), batches(250, 300, 10, OLD));
        require(batches(0, 180, 10, OLD), source, Tail.EQUAL, 150);
        require(batches(0, 220, 10, OLD), source, Tail.EQUAL, 150);
    }

    @Test
    void logsThatAgreeCostOneFetch() {
        assertThat(compare(batches(0, 200, 10, OLD), batches(0, 300, 10, OLD)))
                .isEqualTo(new LastBatch(Tail.EQUAL, batch(190, 10, OLD), 200));
        assertThat(fetches).isOne();
    }

    @Test
    void theDivergenceOfALongLogIsFoundInFewFetches() {
        require(
                batches(0, 100_000, 1, OLD),
                join(batches(0, 1_234, 1, OLD), batches(1_234, 120_000, 1, NEW)),
                Tail.DIFFERENT,
                1_234);
        assertThat(fetches).isLessThan(30);
    }

    @Test
    void theDivergenceIsExactForAnyBatchSizesAndLengths() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            List<BatchHeader> common = randomBatches(random, 0, random.nextInt(40), OLD);
            long end = common.isEmpty() ? 0 : common.get(common.size() - 1).nextOffset();
            List<BatchHeader> local = join(common, randomBatches(random, end, 1 + random.nextInt(40), OLD));
            List<BatchHeader> source = join(common, randomBatches(random, end, 1 + random.nextInt(40), NEW));
            require(local, source, Tail.DIFFERENT, common.isEmpty() ? -1 : end);
        }
    }

    private static List<BatchHeader> randomBatches(Random random, long from, int count, int history) {
        List<BatchHeader> log = new ArrayList<>();
        long next = from;
        for (int i = 0; i < count; i++) {
            log.add(batch(next, 1 + random.nextInt(9), history));
            next = log.get(i).nextOffset();
        }
        return log;
    }

    @Test
    void compactionOfOneHistoryIsNeverADifference() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            List<BatchHeader> log = randomBatches(random, 0, 60, OLD);
            List<BatchHeader> local = join(compacted(random, log.subList(0, 49)), log.subList(49, 50));
            assertThat(compare(local, compacted(random, log)).tail())
                    .as("seed %d", seed)
                    .isNotEqualTo(Tail.DIFFERENT);
        }
    }

    private static List<BatchHeader> compacted(Random random, List<BatchHeader> log) {
        return log.stream()
                .filter(batch -> random.nextBoolean())
                .map(batch -> switch (random.nextInt(3)) {
                    case 0 -> cleaned(batch, random.nextInt(batch.recordCount()), 0, random.nextInt(2));
                    case 1 -> cleaned(batch, batch.recordCount(), 0x40, OLD);
                    default -> batch;
                })
                .toList();
    }

    @Test
    void aDivergenceBelowBatchesThatTheSourceCompactedAwayIsFound() {
        List<BatchHeader> source =
                join(join(batches(0, 100, 10, OLD), batches(120, 130, 10, NEW)), batches(250, 300, 10, NEW));
        require(batches(0, 200, 10, OLD), source, Tail.DIFFERENT, 100);
    }

    @Test
    void aCompactedBatchWithOtherOffsetsDiffers() {
        List<BatchHeader> source = join(batches(0, 100, 100, OLD), List.of(cleaned(batch(100, 150, NEW), 3, 0, NEW)));
        require(batches(0, 200, 100, OLD), source, Tail.DIFFERENT, 100);
    }

    @Test
    void aCompactedBatchWithAnotherTimestampProvesNothing() {
        require(batches(0, 100, 100, OLD), List.of(cleaned(batch(0, 100, NEW), 3, 0, NEW)), Tail.ABSENT, -1);
    }

    @Test
    void offsetsThatTheSourceDeletedAreNotCompared() {
        List<BatchHeader> source = join(batches(0, 100, 10, OLD), batches(100, 300, 10, NEW));
        sourceStart = 90;
        require(batches(0, 200, 10, OLD), source, Tail.DIFFERENT, 100);
        sourceStart = 150;
        require(batches(0, 200, 10, OLD), source, Tail.DIFFERENT, -1);
        sourceStart = 200;
        require(batches(0, 200, 10, OLD), source, Tail.ABSENT, -1);
    }

    @Test
    void offsetsThatAreOnlyInTieredStorageAreNotCompared() {
        List<BatchHeader> source = join(batches(0, 100, 10, OLD), batches(100, 300, 10, NEW));
        localStart = 90;
        require(batches(0, 200, 10, OLD), source, Tail.DIFFERENT, 100);
        localStart = 200;
        require(batches(0, 200, 10, OLD), source, Tail.ABSENT, -1);
    }

    /** The source lacks the local epoch of offsets 100 to 199, and its next epoch starts at 250. */
    private boolean isCompacted(List<BatchHeader> below) {
        return logs(batches(0, 200, 10, OLD), join(below, batches(250, 300, 10, NEW)))
                .isCompacted(0, 100, 250)
                .join();
    }

    @Test
    void aMissingEpochCountsAsCompactedOnlyAboveAnEqualBatch() {
        assertThat(isCompacted(batches(0, 100, 10, OLD))).isTrue();
        assertThat(isCompacted(batches(0, 10, 10, OLD))).isTrue();
        assertThat(isCompacted(join(batches(0, 90, 10, OLD), batches(90, 100, 10, NEW))))
                .as("restored")
                .isFalse();
        assertThat(isCompacted(List.of())).as("nothing to compare").isFalse();
    }

    @Test
    void anOlderEpochThatContinuesOnTheSourceIsNoCompaction() {
        assertThat(isCompacted(join(batches(0, 100, 10, OLD), batches(150, 160, 10, NEW))))
                .isFalse();
        assertThat(isCompacted(join(batches(0, 100, 10, OLD), batches(210, 220, 10, NEW))))
                .isFalse();
    }
}
