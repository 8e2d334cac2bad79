// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates catch-ups and producers on one broker, second by second. */
final class CatchUpThrottleTest {
    private static final double MB = 1e6;

    private final CatchUpThrottle care = new CatchUpThrottle();
    private final Random random = new Random(7);
    /** The throughput that the catch-ups could reach without limits, in bytes per second. */
    private double possible = 200 * MB;
    /** Above this throughput, produce latency increases. */
    private double harmful = 120 * MB;

    /** The throughput of the followers. Each of many partitions can run ahead of them, so it does not slow down the fetches. */
    private double followers = Double.POSITIVE_INFINITY;

    private double alone = 2;
    /** The random variation of each second's request latency, as from other load on the machine. */
    private double chance = 0.1;

    private int requests = 500;
    private long limit;
    private double speed;

    /** Returns the mean throughput over a number of seconds. */
    private double run(int seconds) {
        double sum = 0;
        for (int second = 0; second < seconds; second++) {
            speed = limit == 0 ? possible : Math.min((double) limit, possible);
            double mean = alone * Math.max(1, speed / harmful) * Math.exp(chance * random.nextGaussian());
            long committed = Math.round(Math.min(speed, followers));
            limit = care.next(1, requests, Math.round(requests * mean * mean), Math.round(speed), 0, committed);
            sum += speed;
        }
        return sum / seconds;
    }

    @Test
    void catchUpsConvergeOnAThroughputThatDoesNotDelayProducers() {
        run(60);
        assertThat(run(600)).isBetween(0.7 * harmful, 1.4 * harmful);
    }

    @Test
    void latencyNoiseDoesNotSlowDownACatchUp() {
        chance = 0.6;
        harmful = 1_000 * MB;
        run(60);
        assertThat(run(600)).isGreaterThan(0.5 * possible);
    }

    @Test
    void nothingIsLimitedWithoutProducers() {
        requests = 3;
        run(1);
        assertThat(run(60)).isEqualTo(possible);
        assertThat(limit).isZero();
    }

    @Test
    void producersThatStartLaterAlsoGetTheirBaselineLatency() {
        requests = 0;
        run(60);
        requests = 500;
        run(10);
        assertThat(run(600)).isBetween(0.7 * harmful, 1.4 * harmful);
        requests = 0;
        run(CatchUpThrottle.QUIET_SECONDS + UnthrottledRate.MEASURED_SECONDS + 1);
        assertThat(run(10)).isEqualTo(possible);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void producersThatAreSlowedToFewRequestsDoNotLiftTheLimit(int answered) {
        run(30);
        requests = answered;
        run(1);
        assertThat(run(2)).isLessThan(possible / 2);
        requests = 500;
        assertThat(run(1)).isLessThan(possible / 2);
        assertThat(run(600)).isBetween(0.7 * harmful, 1.4 * harmful);
    }

    @Test
    void catchUpsContinueIfLatencyIsHighForAnotherReason() {
        harmful = 1_000 * MB;
        run(60);
        alone = 40;
        run(1);
        for (int second = 0; second < 60; second++) {
            run(1);
            assertThat(speed).isGreaterThanOrEqualTo(0.4 * possible);
        }
        alone = 2;
        run(10);
        assertThat(run(60)).isGreaterThan(0.9 * possible);
    }

    @Test
    void aMirrorIsNeverStarved() {
        harmful = MB;
        possible = 20 * MB;
        run(60);
        for (int second = 0; second < 600; second++) {
            run(1);
            assertThat(speed).isGreaterThanOrEqualTo(CatchUpThrottle.LEAST_BYTES);
        }
    }

    @Test
    void aHarmlessCatchUpReachesFullThroughputInSevenSeconds() {
        chance = 0;
        harmful = 1_000 * MB;
        possible = 0;
        run(10);
        possible = 300 * MB;
        assertThat(run(7)).isLessThan(possible / 4);
        assertThat(run(1)).isEqualTo(possible);
    }

    @Test
    void theFastStartEndsWhenRequestsTakeLonger() {
        chance = 0;
        possible = 0;
        run(10);
        possible = 1_000 * MB;

        for (int second = 0; second < 10; second++) {
            assertThat(run(1)).isLessThan(2.5 * harmful);
        }
    }

    @Test
    void aHarmfulCatchUpIsUnthrottledForLessThanOnePercentOfTheTime() {
        harmful = MB;
        run(1);
        int unthrottled = 0;

        for (int second = 0; second < 6_000; second++) {
            unthrottled += run(1) > possible / 2 ? 1 : 0;
        }

        assertThat(unthrottled).isBetween(1, 40);
    }

    @Test
    void theShareFollowsAMachineThatBecomesSlowerOrFaster() {
        harmful = MB;
        for (double rate : new double[] {200 * MB, 120 * MB, 400 * MB}) {
            possible = rate;
            run(UnthrottledRate.VALID_SECONDS + 20);

            assertThat(run(60)).isBetween(0.4 * rate, 0.5 * rate);
        }
    }

    @Test
    void aLeaderThatRunsAheadOfItsFollowersDoesNotRaiseTheShare() {
        measureAt(600 * MB, 350 * MB, 200 * MB, 200 * MB);

        assertThat(run(60)).isEqualTo(CatchUpThrottle.LEAST_SHARE * possible);
    }

    @Test
    void aLeaderThatStaysAheadOfItsFollowersDoesNotRaiseTheShare() {
        followers = 200 * MB;
        measureAt(600 * MB, 600 * MB, 600 * MB, 600 * MB);

        assertThat(run(60)).isEqualTo(CatchUpThrottle.LEAST_SHARE * followers);
    }

    @Test
    void aLeaderThatRanAheadBeforeTheProducersArrivedDoesNotRaiseTheShare() {
        harmful = MB;
        followers = 200 * MB;
        possible = 600 * MB;
        requests = 0;
        run(3);
        requests = 500;
        run(1);

        assertThat(run(5)).isLessThanOrEqualTo(CatchUpThrottle.LEAST_SHARE * followers);
    }

    @Test
    void aMeasurementDuringWhichAFollowerIsFrozenIsRepeated() {
        measureAt();
        followers = 0;
        run(UnthrottledRate.MEASURED_SECONDS);
        followers = Double.POSITIVE_INFINITY;

        run(UnthrottledRate.HELD_SECONDS + UnthrottledRate.MEASURED_SECONDS);

        assertThat(run(60)).isEqualTo(CatchUpThrottle.LEAST_SHARE * possible);
    }

    /** The catch-up ends early or late in the last second of the measurement. */
    @ParameterizedTest
    @ValueSource(doubles = {5 * MB, 150 * MB})
    void aCatchUpThatEndsDuringTheMeasurementDoesNotLowerTheShareOfTheNext(double rest) {
        measureAt(200 * MB, 200 * MB, 200 * MB, rest, 0, 200 * MB);

        assertThat(run(60)).isEqualTo(CatchUpThrottle.LEAST_SHARE * possible);
    }

    /** The disk is slower than the share of the first measurement, or only a little faster. */
    @ParameterizedTest
    @ValueSource(doubles = {200 * MB, 500 * MB})
    void aMeasurementThatThePageCacheAbsorbedIsRepeated(double disk) {
        possible = 1_000 * MB;
        harmful = 10 * MB;
        assertThat(run(60)).isGreaterThan(0.3 * possible);

        // The page cache is full, and the unthrottled rate delays producers as much as before.
        harmful *= disk / possible;
        possible = disk;
        run(30);

        assertThat(run(600)).isBetween(0.4 * disk, 0.5 * disk);
    }

    @Test
    void latencyThatNoLimitLowersRepeatsTheMeasurementOnlyOnce() {
        harmful = 1_000 * MB;
        possible = 0;
        run(10);
        possible = 200 * MB;
        alone = 40;
        int lifted = 0;

        for (int second = 0; second < UnthrottledRate.VALID_SECONDS; second++) {
            run(1);
            lifted += limit == 0 ? 1 : 0;
        }

        assertThat(lifted).isEqualTo(2 * UnthrottledRate.MEASURED_SECONDS);
        assertThat(run(10)).isGreaterThanOrEqualTo(0.4 * possible);
    }

    @Test
    void aBurstBeforeTheProducersArriveDoesNotEndYielding() {
        harmful = MB;
        requests = 0;
        possible = 1_000 * MB;
        run(1);
        possible = 250 * MB;
        requests = 500;

        run(120);

        assertThat(run(60)).isBetween(0.4 * possible, 0.5 * possible);
    }

    @Test
    void shortCatchUpsAreNeverUnthrottled() {
        harmful = MB;
        for (int catchUp = 0; catchUp < 100; catchUp++) {
            possible = 0;
            run(2);
            possible = 200 * MB;

            assertThat(run(UnthrottledRate.HELD_SECONDS - 1)).isLessThan(10 * MB);
        }
    }

    @Test
    void aCatchUpThatStartsAtItsShareDoesNotOvershoot() {
        harmful = 0.4 * possible;
        run(60);
        possible = 0;
        run(20);
        possible = 200 * MB;
        for (int second = 0; second < 60; second++) {
            assertThat(run(1)).isBetween(0.4 * possible, 0.55 * possible);
        }
    }

    @Test
    void theNextCatchUpStartsSlowly() {
        double fetches = possible;
        possible = 0;
        run(10);
        possible = fetches;
        run(1);
        assertThat(speed).isEqualTo(CatchUpThrottle.LEAST_BYTES);
        run(20);
        assertThat(speed).isGreaterThan(harmful / 2);
    }

    /** Holds a catch-up back until its measurement starts, and then runs one second at each of these possible rates. */
    private void measureAt(double... rates) {
        harmful = MB;
        possible = 0;
        run(5);
        possible = 200 * MB;
        run(UnthrottledRate.HELD_SECONDS);
        assertThat(limit).as("the measurement starts").isZero();
        for (double rate : rates) {
            possible = rate;
            run(1);
        }
    }
}
