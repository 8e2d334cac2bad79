// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.junit.Extent;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays random histories on two clusters, and checks each claim of {@code mirrorctl}. A seed determines the clusters, the mirrors and
 * the steps, but not their timing. {@code -Dclaims.seeds=1,2} selects seeds, and {@code -Dclaims.minutes=60} plays new seeds for that long,
 * on all layouts or those of {@code -Dclaims.layouts=ONE_TO_ONE,THREE_TO_ONE}. The seeds of {@code THREE_TO_THREE} have a cluster operator.
 */
@Tag("claims")
final class ClaimsIT {
    /** {@link ScenarioTest} shows that these contain each known cause of a false claim. They are ordered by layout. */
    static final String SEEDS =
            "18760,92480,50334,320536070,608727818,423381,172155,259587,61104,54,52525,22258,51604,11103,91895,15398,87925";

    /** The same for {@link AdminScenarioTest}. */
    static final String ADMIN_SEEDS =
            "1002433705,1002726149,1002258967,1000330868,1003058076,1000020284,1000000497,1451571304,1819343408,1820054370,1906101951,1380456744,1639672045,1091039583,1515954194,1312946885";

    /** The same for {@link OutageScenarioTest}. */
    static final String OUTAGE_SEEDS = "2000009483,2000159834,2000000871,2000409614,2001506652,2000003321";

    /** The same for {@link TwoOperatorScenarioTest}. */
    static final String TWO_OPERATOR_SEEDS =
            "3000069034,3000238823,3000018556,3000015956,3000001913,3000001476,3000145417";

    /** New seeds come in runs of one layout, because a change of layout starts new clusters. Of each, five have another administrator and four a second operator. */
    private static final int RUN = 10;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static @Nullable Testbed reusable;
    private static int testbeds;

    static Stream<Long> seeds() {
        Long minutes = Long.getLong("claims.minutes");
        String pinned = minutes == null
                ? String.join(",", share(SEEDS), share(ADMIN_SEEDS), share(OUTAGE_SEEDS), share(TWO_OPERATOR_SEEDS))
                : "";
        Stream<Long> selected = Stream.of(
                        System.getProperty("claims.seeds", pinned).split(","))
                .filter(seed -> !seed.isEmpty())
                .map(Long::valueOf)
                .sorted(Comparator.comparing(ClaimsIT::layout));
        return minutes == null ? selected : Stream.concat(selected, newSeeds(minutes));
    }

    private static String share(String seeds) {
        return String.join(",", Extent.current().share(List.of(seeds.split(",", -1)), 3));
    }

    private static Stream<Long> newSeeds(long minutes) {
        long deadline = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
        SplittableRandom random = new SplittableRandom();
        String selected = System.getProperty("claims.layouts");
        List<Layout> layouts = selected == null
                ? List.of(Layout.values())
                : Stream.of(selected.split(",")).map(Layout::valueOf).toList();
        int first = random.nextInt(layouts.size());
        return Stream.iterate(first * RUN, round -> round + 1)
                .takeWhile(round -> System.nanoTime() - deadline < 0)
                .map(round -> newSeed(random, layouts.get(round / RUN % layouts.size()), round % RUN));
    }

    private static long newSeed(SplittableRandom random, Layout layout, int place) {
        if (layout == Layout.THREE_TO_THREE) {
            return OutageScenario.FIRST_SEED + random.nextLong(AdminScenario.FIRST_SEED);
        }
        long lowest = place == RUN - 1 ? 0 : AdminScenario.FIRST_SEED;
        long first = place % 2 == 1 && lowest > 0 && layout != Layout.ONE_TO_TIERED
                ? TwoOperatorScenario.FIRST_SEED
                : lowest;
        return LongStream.generate(() -> first + random.nextLong(AdminScenario.FIRST_SEED))
                .filter(seed -> layout(seed) == layout)
                .findFirst()
                .orElseThrow();
    }

    private static Layout layout(long seed) {
        if (seed >= TwoOperatorScenario.FIRST_SEED) {
            return TwoOperatorScenario.of(seed).layout();
        }
        return seed >= OutageScenario.FIRST_SEED
                ? Layout.THREE_TO_THREE
                : Scenario.of(seed).layout();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyClaimIsTrue(long seed) {
        boolean fillsDisk =
                layout(seed) == Layout.THREE_TO_THREE && OutageScenario.of(seed).has(OutageScenario.Trouble.FULL_DISK);
        assumeTrue(!fillsDisk || Volume.canMount(), "only root can mount the volume that this seed fills");
        Testbed testbed = take(layout(seed));
        History history = new History(seed);
        try {
            play(seed, testbed, history);
        } catch (RuntimeException | AssertionError e) {
            history.abort(e);
            // The round has left its mirrors and faults behind.
            testbed.close();
            throw new AssertionError(history.violations() + "\n" + history + "\n" + testbed.daemonLogs(), e);
        }
        history.end();
        reusable = testbed;
        assertThat(history.violations()).as(history::toString).isEmpty();
    }

    private static void play(long seed, Testbed testbed, History history) {
        testbed.connect();
        if (seed >= TwoOperatorScenario.FIRST_SEED) {
            try (TwoOperatorRound round = new TwoOperatorRound(TwoOperatorScenario.of(seed), testbed, history)) {
                round.play();
            }
            return;
        }
        if (seed >= OutageScenario.FIRST_SEED) {
            try (OutageRound round = new OutageRound(OutageScenario.of(seed), testbed, history)) {
                round.play();
            }
            return;
        }
        if (seed >= AdminScenario.FIRST_SEED) {
            new AdminRound(AdminScenario.of(seed), testbed, history).play();
            return;
        }
        try (Round round = new Round(Scenario.of(seed), testbed, history)) {
            round.play();
        }
    }

    private static Testbed take(Layout layout) {
        Testbed previous = reusable;
        reusable = null;
        if (previous != null && previous.layout() == layout) {
            return previous;
        }
        if (previous != null) {
            previous.close();
        }
        return Testbed.start(CLUSTERS, "testbed-" + ++testbeds, layout);
    }
}
