// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.FollowedStart.Batch;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** A deletion is judged by the records that it removes, not by its offsets. */
final class RecordCountsTest {
    private static final long GAP = 2_000_000_000;

    /** By last offset. */
    private final TreeMap<Long, Batch> log = new TreeMap<>();

    private long end;
    private int reads;

    /** Appends batches of ten records, each followed by unused offsets. */
    private long append(int records, long unusedEach) {
        for (int i = 0; i < records; i += 10) {
            end += unusedEach;
            log.put(end + 9, new Batch(end, end + 10, 10));
            end += 10;
        }
        return end;
    }

    private boolean isLarge(long sourceStart) {
        reads = 0;
        return new FollowedStart.Logs(0, end, sourceStart, end, LongUnaryOperator.identity())
                .counted(offset -> {
                    reads++;
                    return log.tailMap(offset).values().stream().limit(5).toList();
                })
                .shrink();
    }

    @Test
    void anOffsetGapAmongTheRetainedRecordsDoesNotHideALargeDeletion() {
        append(1_000, 0);
        append(10, GAP);
        assertThat(new FollowedStart.Logs(0, end, 1_000, end, LongUnaryOperator.identity()).shrink())
                .isFalse();
        assertThat(isLarge(1_000)).isTrue();
        assertThat(isLarge(600)).isTrue();
        assertThat(isLarge(400)).isFalse();
    }

    @Test
    void theDeletionOfAnOffsetGapIsSmall() {
        append(10, 0);
        long afterGap = append(10, GAP);
        append(1_000, 0);
        assertThat(isLarge(afterGap)).isFalse();
        assertThat(isLarge(GAP / 2)).isFalse();
    }

    @Test
    void compactedOffsetsDoNotCountEither() {
        append(10_000, 0);
        append(2_000, 5_000);
        assertThat(isLarge(10_000)).isTrue();
        assertThat(isLarge(4_000)).isFalse();
    }

    @Test
    void aLargeLogTakesFewReads() {
        append(1_000_000, 0);
        assertThat(isLarge(499_000)).isFalse();
        assertThat(isLarge(501_000)).isTrue();
        assertThat(reads).isLessThan(35);
    }

    @Test
    void recordsInTieredStorageAreCountedByTheirOffsetsWithoutTheKnownGaps() {
        FollowedStart.Logs logs = new FollowedStart.Logs(
                0, GAP + 1_010, 900, GAP + 1_010, offset -> offset - Math.max(0, Math.min(GAP, offset - 1_000)));
        assertThat(logs.counted(offset -> List.of()).shrink()).isTrue();
        assertThat(new FollowedStart.Logs(0, 1_000, 400, 1_000, LongUnaryOperator.identity())
                        .counted(offset -> List.of())
                        .shrink())
                .isFalse();
    }

    @Test
    void theEstimateIsCloseWithUpToSixGaps() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            log.clear();
            end = 0;
            for (int gaps = random.nextInt(7); gaps >= 0; gaps--) {
                append(10, end == 0 ? 0 : 1_000 + random.nextLong(GAP));
                append(random.nextInt(5_000), 0);
            }
            List<Batch> batches = List.copyOf(log.values());
            assertThat(isLarge(batches.get(batches.size() * 2 / 3).nextOffset()))
                    .as("seed %d", seed)
                    .isTrue();
            assertThat(isLarge(batches.get(batches.size() / 3).baseOffset()))
                    .as("seed %d", seed)
                    .isFalse();
        }
    }
}
