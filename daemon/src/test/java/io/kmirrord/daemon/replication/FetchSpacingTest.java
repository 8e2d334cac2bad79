// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pauses between the requests of a lane. */
final class FetchSpacingTest {
    private static final TopicIdPartition FIRST = new TopicIdPartition(new Uuid(1, 1), 0, "payments");
    private static final TopicIdPartition SECOND = new TopicIdPartition(new Uuid(1, 1), 1, "payments");

    private record Timer(Runnable event, Duration delay) {}

    private final List<Timer> timers = new ArrayList<>();
    private final AtomicInteger resumed = new AtomicInteger();
    private final FetchSpacing spacing =
            new FetchSpacing((event, delay) -> timers.add(new Timer(event, delay)), resumed::incrementAndGet);

    @ParameterizedTest
    @CsvSource({
        "many partitions, 500, 30, 2, 10",
        "at most 25 ms, 500, 50000, 2, 23",
        "few partitions, 500, 2, 0, 0",
        "a distant source, 500, 50000, 25, 0",
        "a catch-up, 65536, 50000, 0, 0"
    })
    void onlyATrickleOverManyPartitionsPauses(String load, long bytes, int partitions, long requestMs, long pauseMs) {
        spacing.responded(bytes, partitions, Duration.ofMillis(requestMs).toNanos());

        assertThat(spacing.delays()).as(load).isEqualTo(pauseMs > 0);
        assertThat(timers.stream().mapToLong(timer -> timer.delay().toMillis()).sum())
                .as(load)
                .isEqualTo(pauseMs);
    }

    @Test
    void theLaneResumesOnceWhenThePauseEnds() {
        spacing.responded(500, 1_000, 0);
        spacing.responded(500, 1_000, 0);

        timers.forEach(timer -> timer.event().run());

        assertThat(spacing.delays()).isFalse();
        assertThat(resumed).hasValue(1);
    }

    @Test
    void aPauseDoesNotApplyWhileTheSourcesProducersWaitForAnyPartition() {
        spacing.responded(500, 1_000, 0);
        spacing.synchronous(FIRST, true);
        spacing.synchronous(SECOND, true);
        assertThat(spacing.delays()).isFalse();

        spacing.synchronous(FIRST, false);
        assertThat(spacing.delays()).isFalse();

        spacing.synchronous(SECOND, false);
        assertThat(spacing.delays()).isTrue();
    }
}
