// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The check of the loss can fail. */
final class LossTest {
    private static final Scenario SCENARIO = Scenario.simple(0, Scenario.Lag.PAUSED);

    private final LogTimes times = new LogTimes(Map.of(
            new TopicPartition("fast", 0), new TreeMap<>(Map.of(0L, 0L, 1L, 1_000L, 2L, 90_000L)),
            new TopicPartition("slow", 0), new TreeMap<>(Map.of(0L, 0L, 1L, 85_000L))));

    @Test
    void truncatingToTheSlowestPartitionIsNoExtraLoss() {
        assertThat(times.extraLossMs(partition -> 2)).isZero();
    }

    @Test
    void anOldPointNeedsBothALongDisturbanceAndAConfirmation() {
        long lossMs = times.extraLossMs(partition -> 1);

        assertThat(lossMs)
                .isEqualTo(84_000)
                .isGreaterThan(new Loss(lossMs, 20_000).boundMs(SCENARIO, true))
                .isGreaterThan(new Loss(lossMs, 80_000).boundMs(SCENARIO, false))
                .isLessThan(new Loss(lossMs, 80_000).boundMs(SCENARIO, true));
    }
}
