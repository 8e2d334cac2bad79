// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SpeedTest {
    private static final Topic TOPIC = new Topic("small", 1, 1_000, 1_000_000);

    /** Reports a complete replication at every check. */
    private static final class Instantaneous implements Copier {
        @Override
        public String name() {
            return "instantaneous";
        }

        @Override
        public void start(Topic topic) {
            throw new AssertionError("A measurement starts nothing");
        }

        @Override
        public double copied(Topic topic) {
            return 1;
        }

        @Override
        public void remove(Topic topic) {
            throw new AssertionError("A measurement removes nothing");
        }

        @Override
        public Map<String, Long> processes() {
            return Map.of();
        }
    }

    @Test
    void aTopicThatIsCompleteAtTheFirstCheckIsTimedFromItsStart() {
        Copier copier = new Instantaneous();
        Speed.Sample now = Speed.Sample.beforeStart(copier);
        Speed.Sample twoSecondsAgo = new Speed.Sample(now.seconds() - 2, now.copied(), now.cpuSeconds(), now.total());

        Speed speed = Speed.measure(copier, TOPIC, twoSecondsAgo, Duration.ofSeconds(1), Duration.ofSeconds(1));

        assertThat(speed.megabytesPerSecond()).isPositive().isLessThanOrEqualTo(0.5);
    }
}
