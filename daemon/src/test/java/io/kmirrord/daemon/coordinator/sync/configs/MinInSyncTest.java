// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The minimum of in-sync replicas through moves in both directions. */
final class MinInSyncTest extends TwoClusters {
    private void mirrorToEast() {
        east.create(true);
        east.settled();
    }

    @ParameterizedTest(name = "source {0}, default {1}, {2} replicas: {3}")
    @CsvSource({"2, 1, 3, 2", "3, 1, 3, 2", "3, 2, 5, 3", "2, 1, 2,", "2, 1, 1,", "2, 2, 3,", "2, 3, 5,", "1, 1, 3,"})
    void anOpenTopicGetsTheMinimumOfItsLostSource(
            String source, String inherited, int replicas, @Nullable String expected) {
        west.configs.inherit(MIN_IN_SYNC, source);
        east.configs.inherit(MIN_IN_SYNC, inherited);
        mirrorToEast();
        assertThat(east.minInSync(replicas, replicas)).isNull();
        east.desire(1, Desired.STOPPED);
        assertThat(east.minInSync(replicas, replicas)).as("not open yet").isNull();
        east.failOver();
        assertThat(east.minInSync(replicas, 1)).as("too few in sync").isNull();
        assertThat(east.minInSync(replicas, replicas)).isEqualTo(expected);

        east.configs.set("t", MIN_IN_SYNC, null);
        assertThat(east.minInSync(replicas, replicas))
                .as("removed by the administrator")
                .isNull();
    }

    @Test
    void anExplicitMinimumStays() {
        west.configs.set("t", MIN_IN_SYNC, "2");
        east.configs.set("t", MIN_IN_SYNC, "1");
        mirrorToEast();
        east.failOver();
        assertThat(east.minInSync(3, 3)).isEqualTo("1");
    }

    @Test
    void anExcludedMinimumIsNotApplied() {
        west.configs.set("t", MIN_IN_SYNC, "2");
        east.define(Map.of("topic.properties.exclude", MIN_IN_SYNC));
        mirrorToEast();
        east.failOver();
        assertThat(east.minInSync(3, 3)).isNull();
    }

    @Test
    void aDrillGetsNoMinimumButAFailoverBeforeTheNextSyncDoes() {
        west.configs.set("t", MIN_IN_SYNC, "2");
        mirrorToEast();
        east.state.put(new RecordKey.Drill("m", "t"), new RecordValue.Drill(east.generation, List.of(), 0));
        east.failOver();
        assertThat(east.minInSync(3, 3)).isNull();

        east.follow();
        east.failOver();
        assertThat(east.minInSync(3, 3)).isEqualTo("2");
    }

    @Test
    void aRejectedMinimumIsRetried() {
        west.configs.set("t", MIN_IN_SYNC, "2");
        mirrorToEast();
        east.failOver();
        east.configs.refuseChanges("t", new ConfigRefusal(ConfigRefusal.Kind.NOT_NOW, "no leader"));
        assertThat(east.minInSync(3, 3)).isNull();
        assertThat(east.origins().minInSync().source()).isEqualTo(2);
    }

    @Test
    void aRoundTripRestoresTheMinimumOfTheStandbyAndTheNextMoveRaisesItAgain() {
        west.configs.inherit(MIN_IN_SYNC, "2");
        mirrorToEast();
        for (int trip = 0; trip < 2; trip++) {
            east.failOver();
            assertThat(east.minInSync(3, 3)).isEqualTo("2");
            west.follow();
            west.settled();
            west.failOver();
            assertThat(west.minInSync(3, 3)).isNull();
            east.follow();
            assertThat(east.settled()).isEmpty();
        }
    }

    @ParameterizedTest(name = "default {0}, own {1}, after the failover {2}: {3}")
    @CsvSource({"2, , ,", "1, 2, 2,", "1, , 2, 2"})
    void theFirstSourceTakesOnlyAMinimumThatWasSetAfterTheFailover(
            String inherited, @Nullable String own, @Nullable String later, @Nullable String expected) {
        east.configs.inherit(MIN_IN_SYNC, inherited);
        east.configs.set("t", MIN_IN_SYNC, own);
        mirrorToEast();
        east.failOver();
        east.configs.set("t", MIN_IN_SYNC, later);
        west.follow();
        west.settled();
        west.failOver();
        assertThat(west.minInSync(3, 3)).isEqualTo(expected);
    }
}
