// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded disasters. {@code -Drpo.rounds} sets their number, {@code -Drpo.seed} the first seed, and {@code -Drpo.standby} the destination's brokers. */
@Tag("rpo")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class RpoDisasterIT {

    private static final int CONCURRENT_SEEDS = 5;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final List<DisasterRound> PLAYED = new ArrayList<>();

    private static TwoSites sites;

    @BeforeAll
    static void start() {
        // With the fixture's short interval, the discovery of five mirrors alone would occupy the machine.
        sites = TwoSites.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(2),
                KafkaCluster.builder().brokers(Integer.getInteger("rpo.standby", 2)),
                Map.of(
                        "discovery.interval.ms",
                        "30000",
                        "summary.interval.ms",
                        "30000",
                        "heartbeat.interval.ms",
                        "5000"));
    }

    static Stream<List<Long>> seeds() {
        long first = Long.getLong("rpo.seed", 1);
        long end = first + Long.getLong("rpo.rounds", 5);
        return Stream.iterate(first, seed -> seed < end, seed -> seed + CONCURRENT_SEEDS)
                .map(seed -> LongStream.range(seed, Math.min(end, seed + CONCURRENT_SEEDS))
                        .boxed()
                        .toList());
    }

    /** Several seeds share the death and restart of the source, which take most of the time. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aDisasterLosesAtMostTheLimit(List<Long> seeds) throws Exception {
        List<DisasterRound> rounds = seeds.stream()
                .map(seed -> new DisasterRound(CLUSTERS, sites, seed))
                .toList();
        try {
            together(rounds, DisasterRound::setLimits);
            together(rounds, DisasterRound::injectFaults);
            together(rounds, DisasterRound::beforeTheKill);
            together(rounds, DisasterRound::atTheKill);
            sites.cluster("west").brokers().forEach(KafkaNode::kill);
            try {
                together(rounds, DisasterRound::afterTheKill);
            } finally {
                sites.cluster("west").startAll();
            }
            together(rounds, DisasterRound::afterTheRestart);
            PLAYED.addAll(rounds);
            together(rounds, DisasterRound::remove);
        } finally {
            rounds.forEach(DisasterRound::close);
        }
    }

    /** Timing decides what a single seed shows. */
    @AfterAll
    static void manySeedsIncludeAnInheritedTimeAndABoundUnderAnAutomaticRelease() {
        if (PLAYED.size() >= 20) {
            assertThat(PLAYED).anyMatch(DisasterRound::hasInherited).anyMatch(DisasterRound::hasBoundUntilRelease);
        }
    }

    private static void together(List<DisasterRound> rounds, Consumer<DisasterRound> step) throws Exception {
        CompletableFuture.allOf(rounds.stream()
                        .map(round ->
                                CompletableFuture.runAsync(() -> step.accept(round), task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .get();
    }
}
