// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionId;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ActivityMeterTest {
    private static final PartitionId PARTITION = new PartitionId("west", new UUID(1, 2), 0);

    private final ActivityMeter meter = new ActivityMeter();

    private static PartitionProgress report(int epoch, long source, long local, long bytes, long atMs) {
        return new PartitionProgress(PARTITION, "orders", epoch, 0, source, local, local, 0, -1, bytes, "", atMs);
    }

    @Test
    void oneReportHasNoRateAndTwoHave() {
        assertThat(meter.add(report(1, 1_000, 1_000, 100_000, 0))).isEqualTo(Activity.UNKNOWN);
        assertThat(meter.add(report(1, 3_000, 2_000, 200_000, 10_000))).isEqualTo(new Activity(200, 100, 100, true));
    }

    @Test
    void aSingleWriteCountsForFiveMinutesAndItsSizeStays() {
        meter.add(report(1, 10, 10, 0, 0));
        Activity activity = Activity.UNKNOWN;
        for (long atMs = 2_000; atMs <= 300_000; atMs += 2_000) {
            activity = meter.add(report(1, 11, 11, 9, atMs));
            assertThat(activity.grew()).isTrue();
            assertThat(activity.written()).isPositive();
        }
        for (long atMs = 302_000; atMs <= 3_600_000; atMs += 2_000) {
            activity = meter.add(report(1, 11, 11, 9, atMs));
        }
        assertThat(activity).isEqualTo(new Activity(0, 0, 9, false));
    }

    @Test
    void thePeakNeedsAMinuteOfConfirmedOffsetsAndOutlastsTheSource() {
        PartitionProgress.Confirmation current = new PartitionProgress.Confirmation(1, 0, true);
        for (long atMs = 0; atMs <= 60_000; atMs += 2_000) {
            assertThat(meter.add(report(1, atMs, atMs, atMs, atMs).withSourceEnd(atMs, current))
                            .peak())
                    .isEqualTo(atMs < 60_000 ? -1 : 1_000);
        }
        Activity later = meter.add(report(1, 60_000, 60_000, 60_000, 86_400_000));
        assertThat(later.peak()).isEqualTo(1_000);
        PartitionProgress restarted = report(2, -1, -1, 0, 86_500_000);
        assertThat(restarted
                        .after(report(1, 60_000, 60_000, 0, 86_400_000).with(later))
                        .activity()
                        .peak())
                .isEqualTo(1_000);
    }

    @Test
    void anEarlierRateLeavesTheWindow() {
        Activity activity = Activity.UNKNOWN;
        long end = 0;
        for (long atMs = 0; atMs <= 900_000; atMs += 2_000) {
            end += atMs <= 590_000 ? 2_000 : 20;
            activity = meter.add(report(1, end, end, 50 * end, atMs));
        }
        assertThat(activity).isEqualTo(new Activity(10, 10, 50, true));
    }

    @Test
    void figuresThatAreNotComparableStartANewMeasurement() {
        for (PartitionProgress next : List.of(
                report(2, 2_000, 2_000, 200_000, 20_000),
                report(1, 2_000, 2_000, 50, 20_000),
                report(1, 2_000, 900, 200_000, 20_000),
                report(1, 2_000, 2_000, 200_000, 5_000))) {
            ActivityMeter fresh = new ActivityMeter();
            fresh.add(report(1, 1_000, 1_000, 100_000, 10_000));
            assertThat(fresh.add(next)).as("%s", next).isEqualTo(new Activity(-1, -1, -1, true));
        }
    }

    @Test
    void unknownOffsetsAreNotCountedAsZero() {
        assertThat(meter.add(report(1, -1, -1, 0, 0))).isEqualTo(Activity.UNKNOWN);
        assertThat(meter.add(report(1, 5_000, 5_000, 0, 2_000))).isEqualTo(Activity.UNKNOWN);
        assertThat(meter.add(report(1, 5_000, 5_000, 0, 4_000))).isEqualTo(new Activity(0, 0, -1, false));
    }
}
