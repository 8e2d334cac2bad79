// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.DaemonRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class QuietPeriodTest {
    private static final TopicPartition A0 = new TopicPartition("a", 0);
    private static final long SECOND = 1_000_000_000L;

    private final QuietPeriod quiet =
            new QuietPeriod(Duration.ofSeconds(DaemonRequest.PromotionCheck.DEFAULT_QUIET_SECONDS));

    @Test
    void aProducerThatWritesEveryThreeSecondsIsNeverQuietByDefault() {
        for (long second = 0; second < 60; second++) {
            Set<TopicPartition> written = quiet.take(Map.of(A0, second / 3), second * SECOND, second * SECOND);
            assertThat(written.contains(A0)).isEqualTo(second > 0 && second % 3 == 0);
            assertThat(quiet.elapsed()).isFalse();
        }
        quiet.take(Map.of(A0, 19L), 67 * SECOND, 67 * SECOND);
        assertThat(quiet.elapsed()).isTrue();
    }

    @Test
    void theTimeThatReadingsTakeDoesNotCount() {
        quiet.take(Map.of(A0, 1L), 0, 20 * SECOND);
        quiet.take(Map.of(A0, 1L), 21 * SECOND, 50 * SECOND);
        assertThat(quiet.elapsed()).isFalse();
    }

    @Test
    void aNewPartitionRestartsThePeriod() {
        quiet.take(Map.of(A0, 1L), 0, 0);
        quiet.take(Map.of(A0, 1L, new TopicPartition("b", 0), 0L), 60 * SECOND, 60 * SECOND);
        assertThat(quiet.elapsed()).isFalse();
    }
}
