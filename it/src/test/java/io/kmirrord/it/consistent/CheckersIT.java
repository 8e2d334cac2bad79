// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.ClusterOffsets;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The checkers accept applications that lost nothing, and reject what a plain failover leaves of them. */
@Tag("consistent")
final class CheckersIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void aRestartWithoutFailoverIsCorrect() {
        Names names = new Names("control");
        try (Testbed testbed = new Testbed(CLUSTERS);
                KafkaCluster cluster = testbed.startSource();
                ClusterOffsets offsets = new ClusterOffsets(cluster.bootstrapServers());
                Applications first = Applications.start(cluster, names, testbed.dir(), false)) {
            first.feed(1);
            first.awaitProgress(60);
            first.stop();

            requireCorrect(Applications.restartAndCheck(cluster, offsets, names, testbed.dir(), 2));
        }
    }

    @Test
    void aRestartAfterALosslessPromotionIsCorrect() {
        try (Testbed testbed = new Testbed(CLUSTERS)) {
            MirrorFixture fixture = testbed.newMirror(Scenario.simple(0, Scenario.Lag.NONE), Mode.PLAIN);
            Names names = new Names(fixture.mirror());
            try (KafkaCluster source = fixture.source();
                    Applications first = Applications.start(source, names, testbed.dir(), false)) {
                Testbed.startMirroring(fixture, names.topics());
                first.feed(1);
                first.awaitProgress(60);
                first.stop();
                fixture.awaitMirrored(names.topics());
                Console promotion = Console.at(fixture.destination(), "promote", names.mirror(), "--yes");
                assertThat(promotion.exitCode()).as(promotion::toString).isZero();
            }

            requireCorrect(Applications.restartAndCheck(
                    fixture.destination(), fixture.destinationOffsets(), names, testbed.dir(), 2));
        }
    }

    private static void requireCorrect(List<Verdict> verdicts) {
        System.out.println("CONTROL " + verdicts);
        assertThat(verdicts).hasSize(2).allSatisfy(verdict -> {
            assertThat(verdict.faults()).isEmpty();
            assertThat(verdict.survivors()).isPositive().isLessThan(verdict.inputs());
        });
    }

    @Test
    void aPlainFailoverWithPausedTopicsBreaksBothApplications() {
        try (Testbed testbed = new Testbed(CLUSTERS)) {
            Outcome outcome =
                    Round.play(testbed, Scenario.simple(0, Scenario.Lag.PAUSED), Mode.PLAIN, Optional.empty());

            assertThat(outcome.verdicts().get(0).faults()).containsKey(Verdict.Fault.BROKEN_SEQUENCE);
            assertThat(outcome.verdicts().get(1).faults())
                    .containsKeys(Verdict.Fault.HALF_APPLIED, Verdict.Fault.BOOKED_WITHOUT_INPUT);
        }
    }
}
