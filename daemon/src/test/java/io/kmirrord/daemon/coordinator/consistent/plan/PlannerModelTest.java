// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.BACK_TO_BACK;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.CUT;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.ELECTIONS;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.EXACTLY_ONCE_CONNECTOR;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.FIXED_RATE;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.GAPS;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.LAG;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.METRONOME;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.NO_TRANSACTIONS;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.ORDER;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.PAUSE;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.SLOW_MARKERS;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.SPARSE;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.STUCK;
import static io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait.SUBSET;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fails over seeded histories of a model at random moments, and checks each plan against the ground truth. {@code
 * -Dplanner.seeds=N} sets the number of histories of each scenario, and {@code -Dplanner.seed=N} the first seed.
 */
class PlannerModelTest {
    private static final long FIRST_SEED = Long.getLong("planner.seed", 0);
    private static final int SEEDS = Integer.getInteger("planner.seeds", 2);
    private static final int FAILOVERS = 20;

    static Stream<Scenario> healthy() {
        return Stream.of(
                new Scenario("version 2", 0, 5),
                new Scenario("version 1", 1, 5),
                new Scenario("version 1, clocks 15 ms", 1, 15),
                new Scenario("version 2, clocks 100 ms, back to back", 0, 100, BACK_TO_BACK),
                new Scenario("mixed, lag", 0.5, 15, LAG),
                new Scenario("mixed, sparse", 0.5, 15, SPARSE),
                new Scenario("mixed, subset", 0.5, 15, SUBSET),
                new Scenario("version 1, clocks 20 ms, elections", 1, 20, ELECTIONS),
                new Scenario("fixed rate, clocks 15 ms", 1, 15, METRONOME, FIXED_RATE),
                new Scenario("metronome, clocks 15 ms", 1, 15, METRONOME),
                new Scenario("order", 0.5, 15, ORDER, LAG),
                new Scenario("order, no transactions", 0, 5, ORDER, NO_TRANSACTIONS, LAG),
                new Scenario("order, exactly-once connector", 0.5, 15, ORDER, EXACTLY_ONCE_CONNECTOR),
                new Scenario("order, sparse subset", 0.5, 15, ORDER, SPARSE, SUBSET));
    }

    static Stream<Scenario> degraded() {
        return Stream.of(
                new Scenario("slow markers", 0.5, 15, SLOW_MARKERS),
                new Scenario("pause", 0.5, 15, PAUSE),
                new Scenario("gaps", 0.5, 15, GAPS, LAG),
                new Scenario("stuck recorder", 0.5, 15, STUCK),
                new Scenario("all faults", 0.5, 20, SLOW_MARKERS, PAUSE, GAPS, LAG, STUCK, SUBSET),
                new Scenario("all faults, sparse", 0.5, 20, SLOW_MARKERS, PAUSE, GAPS, LAG, STUCK, SUBSET, SPARSE),
                new Scenario("version 2, clocks 1 s", 0, 1_000, GAPS, LAG),
                new Scenario("version 1, back to back", 1, 15, BACK_TO_BACK),
                new Scenario("version 1, clocks 30 ms", 1, 30),
                new Scenario("version 1, clocks 100 ms", 1, 100),
                new Scenario("metronome, clocks 30 ms", 1, 30, METRONOME),
                new Scenario("metronome, clocks 100 ms", 1, 100, METRONOME),
                new Scenario(
                        "order, all faults",
                        0.5,
                        20,
                        ORDER,
                        EXACTLY_ONCE_CONNECTOR,
                        SLOW_MARKERS,
                        PAUSE,
                        GAPS,
                        LAG,
                        STUCK,
                        SUBSET),
                new Scenario("order, compaction", 0, 5, ORDER, NO_TRANSACTIONS, PAUSE, GAPS, LAG),
                new Scenario("order, stuck recorder", 0, 5, ORDER, NO_TRANSACTIONS, STUCK));
    }

    @ParameterizedTest
    @MethodSource("healthy")
    void healthyFailoversAreConsistentAndRarelyRejected(Scenario scenario) {
        Tally tally = play(scenario);

        assertThat(tally.wrong).isEmpty();
        assertThat(tally.refused).as(tally.refusals.toString()).isLessThanOrEqualTo(tally.failovers() / 20);
        assertThat(tally.lossMs).isNotEmpty().allMatch(loss -> loss <= 2_000);
    }

    @ParameterizedTest
    @MethodSource("degraded")
    void degradedFailoversAreConsistentOrRejected(Scenario scenario) {
        Tally tally = play(scenario);

        assertThat(tally.wrong).isEmpty();
        assertThat(tally.reportedMs).allMatch(loss -> loss <= Scenario.WINDOW_MS);
        assertThat(tally.unconfirmedLossMs).allMatch(loss -> loss <= 2 * Scenario.WINDOW_MS);
    }

    static Stream<Scenario> interrupted() {
        return Stream.of(
                new Scenario("version 2, cut", 0, 5, CUT),
                new Scenario("mixed, cut", 0.5, 15, CUT, LAG),
                new Scenario("mixed, cut, stuck recorder", 0.5, 15, CUT, STUCK),
                new Scenario("mixed, cut, sparse", 0.5, 15, CUT, SPARSE),
                new Scenario("order, cut", 0.5, 15, ORDER, CUT, LAG));
    }

    @ParameterizedTest
    @MethodSource("interrupted")
    void aRecoveryPointOutlastsAnInterruptionOfAnyLength(Scenario scenario) {
        Tally tally = play(scenario);
        assertThat(tally.wrong).isEmpty();
        assertThat(tally.lostPoints).isEmpty();
        assertThat(tally.offers).isPositive();
    }

    @Test
    void theOracleRejectsMostPlainFailovers() {
        int wrong = 0;
        for (int seed = 0; seed < 5; seed++) {
            ModelMirror mirror = new ModelMirror(new Scenario("plain", 0.5, 5, LAG), seed);
            for (int failover = 1; failover <= FAILOVERS; failover++) {
                mirror.time.runUntil(failover * 500);
                wrong += mirror.checkPlainFailover().violations.isEmpty() ? 0 : 1;
            }
        }

        assertThat(wrong).isGreaterThan(5 * FAILOVERS / 2);
    }

    @Test
    void theOracleFindsBothViolationsOfTheOrderInPlainFailovers() {
        List<String> violations = new ArrayList<>();
        for (List<Integer> lagging : List.of(ModelSource.SCHEMAS, ModelSource.INPUTS)) {
            violations.add(connectorAfterCut(lagging.get(0), 2_000)
                    .checkPlainFailover()
                    .violations
                    .get(0));
        }

        assertThat(violations.get(0)).startsWith(Oracle.DATA_AHEAD);
        assertThat(violations.get(1)).startsWith(Oracle.OFFSETS_AHEAD);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 12})
    void aPartitionThatLagsForManyWindowsCostsOtherDataAtMostHalfAWindow(int partition) throws NoRecoveryPoint {
        ModelMirror mirror = connectorAfterCut(partition, 5 * Scenario.WINDOW_MS);

        Oracle oracle = mirror.check(mirror.plan());

        assertThat(oracle.violations).isEmpty();
        assertThat(oracle.truncatedMs(ModelSource.INPUTS)).isLessThan(Scenario.WINDOW_MS / 2 + 1_000);
    }

    @Test
    void truncatingRecordsBeyondAStuckJournalNeedsAConfirmation() throws NoRecoveryPoint {
        ModelMirror mirror = new ModelMirror(new Scenario("stuck", 0, 5, ORDER, NO_TRANSACTIONS, STUCK), FIRST_SEED);
        mirror.time.runUntil(ModelMirror.DURATION_MS + 2 * Scenario.WINDOW_MS);

        assertThat(mirror.plan())
                .singleElement()
                .satisfies(point -> assertThat(point.caveat().orElseThrow()).startsWith("the recording ends at"));
    }

    @Test
    void offsetsThatTheSourceHasCompactedAreTruncatedBeforeTheFirstMissingOne() throws NoRecoveryPoint {
        ModelMirror mirror = new ModelMirror(new Scenario("compacted", 0, 5, ORDER, NO_TRANSACTIONS, GAPS), FIRST_SEED);
        mirror.time.after(5_000, () -> mirror.pause(ModelSource.OFFSETS.get(0), 12_000));
        mirror.time.after(7_000, () -> mirror.pause(ModelSource.INPUTS.get(0), 12_000));
        mirror.time.runUntil(18_000);

        assertThat(mirror.check(mirror.plan()).violations).isEmpty();
    }

    private static ModelMirror connectorAfterCut(int partition, double lagMs) {
        ModelMirror mirror = new ModelMirror(new Scenario("cut", 0, 5, ORDER, NO_TRANSACTIONS), FIRST_SEED);
        mirror.time.runUntil(5_000);
        mirror.pause(partition, lagMs);
        mirror.time.runUntil(5_000 + lagMs);
        return mirror;
    }

    private static Tally play(Scenario scenario) {
        Tally tally = new Tally();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            ModelMirror mirror = new ModelMirror(scenario, seed);
            for (int failover = 0; failover < FAILOVERS; failover++) {
                double elapsed = (failover + mirror.time.between(0, 1)) / FAILOVERS;
                mirror.time.runUntil(3_000 + elapsed * (ModelMirror.DURATION_MS - 3_000));
                if (mirror.isRecording()) {
                    tally.failOver(
                            mirror,
                            "'" + scenario + "' at " + (long) mirror.time.now() + " ms; repeat with -Dplanner.seed="
                                    + seed + " -Dplanner.seeds=1");
                }
            }
        }
        System.out.println("| " + scenario + " | " + tally);
        return tally;
    }

    private static final class Tally {
        final List<String> wrong = new ArrayList<>();
        /** The first example of each kind of rejection. */
        final Map<String, String> refusals = new TreeMap<>();

        final List<Long> lossMs = new ArrayList<>();
        final List<Long> reportedMs = new ArrayList<>();
        final List<Long> unconfirmedLossMs = new ArrayList<>();
        /** The rejections after the coordinator had found a point. */
        final List<String> lostPoints = new ArrayList<>();

        int refused;
        int offers;

        void failOver(ModelMirror mirror, String where) {
            try {
                List<Verdict.Point> points = mirror.plan();
                Oracle oracle = mirror.check(points);
                oracle.violations.stream().limit(1).forEach(violation -> wrong.add(violation + " in " + where));
                lossMs.add(oracle.extraLossMs());
                if (points.stream().anyMatch(point -> point.caveat().isPresent())) {
                    offers++;
                } else {
                    points.forEach(point -> reportedMs.add(point.plan().point().extraLossMs()));
                    unconfirmedLossMs.add(oracle.extraLossMs());
                }
            } catch (NoRecoveryPoint e) {
                refused++;
                if (mirror.hadPoint()) {
                    lostPoints.add(e.reason() + " in " + where);
                }
                refusals.putIfAbsent(e.reason().replaceAll("'.*'|\\S*\\d+", "_"), where);
            } catch (RuntimeException e) {
                throw new AssertionError("The planner failed in " + where, e);
            }
        }

        int failovers() {
            return refused + lossMs.size();
        }

        private static String percentiles(List<Long> values) {
            List<Long> sorted = values.stream().sorted().toList();
            int last = sorted.size() - 1;
            return last < 0 ? "-" : sorted.get(last / 2) + "/" + sorted.get(last * 99 / 100) + "/" + sorted.get(last);
        }

        @Override
        public String toString() {
            return "%d failovers | %d wrong | %d refused | %d offers | extra loss p50/p99/max %s ms | reported %s ms |"
                    .formatted(
                            failovers(), wrong.size(), refused, offers, percentiles(lossMs), percentiles(reportedMs));
        }
    }
}
