// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

import static io.kmirrord.daemon.datapath.limits.YieldingModel.MB;
import static io.kmirrord.daemon.datapath.limits.YieldingModel.lag;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.limits.YieldingModel.Partition;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lag of a mirror that yields, on a broker whose producers are always busy. */
final class YieldingTest {
    private static final double CAPACITY = 313 * MB;
    private static final double WRITTEN = 50 * MB;
    private static final double OLD_DATA = 1e12;
    private static final int OUTAGE = 300;
    private static final int NEVER = 2_000;

    private final YieldingModel model = new YieldingModel(CAPACITY);

    @BeforeEach
    void measureTheProducers() {
        model.run(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 24, 1_000})
    void aMirrorKeepsUpWithASteadySource(int count) {
        List<Partition> partitions = model.add(count, 0, WRITTEN);
        model.run(10);
        for (int second = 0; second < 130; second++) {
            model.run(1);
            assertThat(lag(partitions)).as("after %d s", second).isLessThan(1.5 * WRITTEN);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 24, 1_000})
    void theRecoveryTakesNoLongerThanTheOutageAndStillYields(int count) {
        List<Partition> partitions = model.add(count, 0, WRITTEN);
        model.run(10);
        model.outage(OUTAGE);
        int atFullSpeed = (int) (OUTAGE * WRITTEN / (CAPACITY - WRITTEN));
        assertThat(model.recover(partitions, NEVER)).isBetween(3 * atFullSpeed / 2, OUTAGE);
    }

    @Test
    void aShortInterruptionLeavesNoLastingLag() {
        List<Partition> partitions = model.add(4, 0, WRITTEN);
        model.run(10);
        model.outage(5);
        assertThat(model.recover(partitions, NEVER)).isLessThanOrEqualTo(5);
    }

    @Test
    void theOldDataOfOtherPartitionsDoesNotDelayARecovery() {
        model.add(100, OLD_DATA, 0);
        List<Partition> busy = model.add(1, 0, WRITTEN);
        model.run(10);
        model.outage(OUTAGE);
        assertThat(model.recover(busy, NEVER)).isLessThanOrEqualTo(OUTAGE + 2 + UnthrottledRate.MEASURED_SECONDS);
    }

    @Test
    void aRestartedDaemonRecoversAsFast() {
        List<Partition> partitions = model.add(4, OUTAGE * WRITTEN, WRITTEN);
        assertThat(model.recover(partitions, NEVER)).isLessThanOrEqualTo(OUTAGE);
    }

    @Test
    void aSourceThatIsIdleAfterTheOutageIsRecoveredAsFast() {
        List<Partition> partitions = model.add(4, seconds -> WRITTEN * (Math.min(seconds, 20 + OUTAGE) - 10));
        model.run(10);
        model.outage(OUTAGE);
        assertThat(model.recover(partitions, NEVER)).isLessThanOrEqualTo(OUTAGE);
    }

    @Test
    void burstsThatExceedTheMachineDoNotAccumulate() {
        // A burst of 10 GB every 200 s.
        List<Partition> partitions = model.add(4, seconds -> 200 * WRITTEN * Math.floor(seconds / 200));
        model.run(189);
        for (int burst = 0; burst < 4; burst++) {
            model.run(200);
            assertThat(lag(partitions)).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void aSourceThatIsFasterThanTheMachineIsNotThrottled(int count) {
        List<Partition> partitions = model.add(count, 0, 400 * MB);
        model.run(5);
        assertThat(model.run(130)).isGreaterThan(0.99 * CAPACITY);
        assertThat(partitions).noneMatch(Partition::isYielding);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1 * MB})
    void oldDataOfAQuietSourceStartsSlowlyAndSettlesBelowHalfOfTheUnthrottledRate(double written) {
        model.add(4, OLD_DATA, written);
        model.run(2);
        assertThat(model.run(1)).isLessThan(10 * MB);
        assertThat(model.run(UnthrottledRate.HELD_SECONDS - 3)).isLessThan(35 * MB);
        model.run(UnthrottledRate.MEASURED_SECONDS + 2);
        for (int second = 0; second < 300; second++) {
            assertThat(model.run(1)).as("after %d s", second).isBetween(0.4 * CAPACITY, 0.5 * CAPACITY);
        }
    }

    private void assertYielding(List<Partition> partitions, boolean expected) {
        model.run(40);
        for (int second = 0; second < 70; second++) {
            model.run(1);
            assertThat(partitions).as("after %d s", second).allMatch(one -> one.isYielding() == expected);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void yieldingIsNamedAsTheCauseUntilItIsTurnedOff(int count) {
        List<Partition> partitions = model.add(count, OLD_DATA, WRITTEN);
        assertYielding(partitions, true);
        model.stopYielding();
        model.run(7);
        assertThat(partitions).noneMatch(Partition::isYielding);
    }

    @Test
    void onlyThePartitionsThatWaitForProducersAreNamed() {
        List<Partition> old = model.add(4, OLD_DATA, 0);
        assertYielding(model.add(1, 0, WRITTEN), false);
        assertThat(old).allMatch(Partition::isYielding);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void aLowerLimitOfTheOperatorIsNotBlamedOnYielding(int count) {
        model.pace().of("m").limit((long) (10 * MB));
        assertYielding(model.add(count, OLD_DATA, 0), false);
    }

    @Test
    void aHigherLimitOfTheOperatorDoesNotHideYielding() {
        model.pace().limitAll((long) (60 * MB));
        assertYielding(model.add(4, OLD_DATA, 0), true);
    }

    @Test
    void aSlowMachineIsNotBlamedOnYielding() {
        YieldingModel slow = new YieldingModel(15 * MB);
        List<Partition> partitions = slow.add(4, OLD_DATA, 0);
        slow.run(40);
        for (int second = 0; second < 130; second++) {
            slow.run(1);
            assertThat(partitions).noneMatch(Partition::isYielding);
        }
    }

    @Test
    void theLimitsOfTheOperatorAlsoApplyToTheAllowance() {
        model.add(4, 0, WRITTEN);
        model.pace().of("m").limit((long) (30 * MB));
        model.run(10);
        assertThat(model.run(60)).isBetween(29 * MB, 31 * MB);
        model.pace().limitAll((long) (10 * MB));
        assertThat(model.run(60)).isBetween(9 * MB, 11 * MB);
    }
}
