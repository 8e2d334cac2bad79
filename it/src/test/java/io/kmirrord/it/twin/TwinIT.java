// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kmirrord.it.claims.Volume;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.junit.Extent;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After a move, a topic behaves like one that was never mirrored (I25). A seed determines the steps, but not their timing.
 * {@code -Dtwin.seeds=1,2} selects seeds, and {@code -Dtwin.minutes=30} starts new seeds for that long. To shorten a failed history,
 * {@code -Dtwin.steps=LOW_DISK:2,REASSIGNMENT:2} replaces its steps.
 */
@Tag("twin")
final class TwinIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    static LongStream seeds() {
        String selected = System.getProperty("twin.seeds");
        if (selected != null) {
            return Stream.of(selected.split(",", -1)).mapToLong(Long::parseLong);
        }
        Long minutes = Long.getLong("twin.minutes");
        if (minutes == null) {
            return Extent.current().share(TwinScenario.PINNED_SEEDS, 3).stream().mapToLong(Long::longValue);
        }
        long deadline = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
        return new SplittableRandom().longs(0, 1_000_000_000).takeWhile(seed -> System.nanoTime() - deadline < 0);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyKindOfTopicAgreesWithItsTwin(long seed) throws IOException {
        play("seed-" + seed, TwinScenario.of(seed));
    }

    @Test
    @Tag("push")
    void movedTopicsAgreeWithTheirTwin() throws IOException {
        play(
                "short",
                new TwinScenario(
                        List.of(Kind.NEVER_MIRRORED, Kind.PROMOTED_DETACHED, Kind.FAILED_OVER, Kind.SWITCHED_BACK),
                        TwinScenario.Stop.MARKED,
                        Step.parse("ADD_PARTITION,ELECTIONS,LOW_DISK:2,REASSIGNMENT:2,COMPACTION,DELETE_ALL")));
    }

    private static void play(String name, TwinScenario scenario) throws IOException {
        assumeTrue(Volume.canMount(), "only root can mount the volumes that a history fills");
        List<Step> steps = Optional.ofNullable(System.getProperty("twin.steps"))
                .map(Step::parse)
                .orElse(scenario.steps());
        System.out.println(Instant.now() + " twin: " + name + ", " + scenario.stop() + ", " + steps);
        try (Moves moves = Moves.start(CLUSTERS, name)) {
            scenario.kinds().forEach(kind -> moves.prepare(kind, scenario.stop()));
            try (History history = new History(moves.east(), scenario.topics())) {
                history.play(scenario.stop(), steps);
            }
        }
    }
}
