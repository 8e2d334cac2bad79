// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures how often a healthy mirror of a Kafka Streams application with default settings has no recovery point.
 * {@code -Dconsistent.seconds=600} sets the duration for each round-trip time.
 */
@Tag("consistent")
final class RejectionRateIT {
    /** Streams purges at its first commit and then every 30 s. */
    private static final int MIN_PURGES = 3;

    private static final long SECONDS = Long.getLong("consistent.seconds", 95);
    private static final int MAX_EVENTS_BETWEEN_PLANS = 100;
    private static final double MAX_REFUSED_PERCENT = 5;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @ParameterizedTest(name = "{0} ms round trip")
    @ValueSource(ints = {0, 100})
    void fewPlansAreRejected(int roundTripMs) {
        Mode mode = Mode.selected();
        try (Testbed testbed = new Testbed(CLUSTERS)) {
            MirrorFixture fixture = testbed.newMirror(Scenario.simple(roundTripMs, Scenario.Lag.NONE), mode);
            Names names = new Names(fixture.mirror());
            try (KafkaCluster source = fixture.source();
                    Applications applications = Applications.start(source, names, testbed.dir(), false)) {
                applications.bank().stop();
                Testbed.startMirroring(
                        fixture, List.of(names.events(), names.repartition(), names.changelog(), names.counts()));
                applications.counting().feed(1);
                applications.await(
                        "events are counted", () -> applications.counting().counted() > 0);
                Testbed.awaitRecoveryPoint(fixture, mode);

                Tally tally = measure(fixture, mode, applications, new TopicPartition(names.repartition(), 0));

                System.out.println("REFUSALS rtt=" + roundTripMs + " " + tally);
                assertThat(tally.refusedPercent()).as(tally::toString).isLessThanOrEqualTo(MAX_REFUSED_PERCENT);
            }
        }
    }

    private static Tally measure(
            MirrorFixture fixture, Mode mode, Applications applications, TopicPartition repartition) {
        Tally tally = new Tally();
        SplittableRandom random = new SplittableRandom(1);
        Set<Long> logStarts = new HashSet<>();
        long start = System.nanoTime();
        Duration duration = Duration.ofSeconds(SECONDS);
        boolean finished = Poll.until(duration.plus(Await.TIMEOUT.multipliedBy(2)), () -> {
            // A random distance keeps the samples independent of the commit and purge intervals.
            long target = applications.counting().counted() + 1 + random.nextInt(MAX_EVENTS_BETWEEN_PLANS);
            applications.await(
                    "events are counted", () -> applications.counting().counted() >= target);
            tally.add(mode.plan(fixture));
            logStarts.add(fixture.sourceOffsets().require(repartition).logStart());
            return System.nanoTime() - start >= duration.toNanos() && logStarts.size() > MIN_PURGES;
        });
        assertThat(finished)
                .as("the source purged %s repeatedly: log start offsets %s", repartition, logStarts)
                .isTrue();
        return tally;
    }
}
