// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionId;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ProgressHistoryTest {
    private static final PartitionId PARTITION = new PartitionId("west", new UUID(1, 2), 0);

    private static PartitionProgress report(int epoch, long source, long local, long bytes, long atMs) {
        return new PartitionProgress(PARTITION, "orders", epoch, 0, source, local, local, 0, -1, bytes, "", atMs);
    }

    @Test
    void ratesAreThoseOfTheLastMinutesAndSizesThoseOfTheHour() {
        var history = ProgressHistory.of(report(1, 0, 0, 0, 0), false)
                .with(report(1, 1_000, 1_000, 100_000, 3_000_000), true)
                .with(report(1, 3_000, 2_000, 200_000, 3_010_000), true);
        assertThat(history.writtenPerSecond()).isEqualTo(200);
        assertThat(history.copiedPerSecond()).isEqualTo(100);
        assertThat(history.bytesPerRecord()).isEqualTo(100);
    }

    @Test
    void aCarriedOverEndOffsetKeepsItsTimeAndIsNotCurrent() {
        PartitionProgress confirmed = new PartitionProgress(
                PARTITION,
                "orders",
                1,
                0,
                90,
                90,
                90,
                0,
                -1,
                0,
                "",
                5_000,
                new PartitionProgress.Confirmation(1, 4_000, true));
        PartitionProgress carried = ProgressHistory.of(confirmed, true)
                .with(report(2, -1, -1, 0, 6_000), true)
                .with(report(2, -1, -1, 0, 900_000), true)
                .newest();
        assertThat(carried.sourceEnd()).isEqualTo(90);
        assertThat(carried.sourceEndAtMs()).isEqualTo(4_000);
        assertThat(carried.confirmation().current()).isFalse();
    }

    @Test
    void aSingleRecentWriteIsNoticed() {
        ProgressHistory idle =
                ProgressHistory.of(report(1, 10, 10, 0, 0), false).with(report(1, 11, 11, 9, 1_000), false);
        assertThat(idle.with(report(1, 11, 11, 9, 600_000), true).recentlyWritten())
                .isFalse();
        assertThat(idle.with(report(1, 12, 12, 18, 600_000), true).recentlyWritten())
                .isTrue();
    }

    @Test
    void anotherDaemonOrARestartBeginsAnew() {
        var before = ProgressHistory.of(report(1, 1_000, 1_000, 100_000, 0), true);
        for (var next :
                new PartitionProgress[] {report(2, 2_000, 2_000, 50, 10_000), report(1, 2_000, 2_000, 50, 10_000)}) {
            var after = before.with(next, true);
            assertThat(after.newest()).isEqualTo(next);
            assertThat(after.writtenPerSecond()).isEqualTo(ProgressHistory.UNKNOWN);
            assertThat(after.bytesPerRecord()).isEqualTo(ProgressHistory.UNKNOWN);
        }
    }

    @Test
    void aReportOfAnEarlierLeaderThatComesLateOnlyFillsWhatIsNotKnown() {
        var late = report(1, 900, 900, 10, 99_000);
        var history = ProgressHistory.of(report(2, -1, 1_000, 0, 10_000), true).with(late, true);
        assertThat(history.newest().leaderEpoch()).isEqualTo(2);
        assertThat(history.newest().sourceEnd()).isEqualTo(900);
    }
}
