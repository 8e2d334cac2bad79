// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.FailureCode;
import org.junit.jupiter.api.Test;

final class UnmarkedStopTest {
    private static final int E = 1 << 20;
    private static final DesiredState STOP = Walk.desired(1, 1, Desired.STOPPED);

    private static Walk opening() {
        Walk walk = Walk.stopping().stopAt(60).lead(E, STOP).stopAt(60).result(Event.OpenAborted::new);
        assertThat(walk.last().effects()).containsExactly(new Effect.PutMark(walk.id(), 60, 0));
        return walk.result(id -> new Event.MarkPut(id, 59));
    }

    @Test
    void clientWritesFollowTheRecordedMarkAsOlderDaemonsExpect() {
        Recorded stop = opening().result(Event.PartitionOpened::new).recorded();

        assertThat(stop.state()).isEqualTo(StateName.STOPPED);
        assertThat(stop.isUnmarked()).isTrue();
        assertThat(stop.openedAt()).isEqualTo(stop.mark() + 1).isEqualTo(60);
        assertThat(Walk.stopped().recorded().isUnmarked()).isFalse();
    }

    @Test
    void theNextLeaderChecksItsOwnLog() {
        Walk walk = opening().lead(E + 1, STOP).stopAt(60);

        assertThat(walk.last().effects()).containsExactly(new Effect.AbortOpen(walk.id()));
    }

    @Test
    void aStopThatChangedNothingLooksForTheEarlierMark() {
        Walk walk = Walk.stoppedAgain().result(Event.PartitionOpened::new);

        assertThat(walk.last().effects()).containsExactly(new Effect.FindMark(walk.id(), 60));
        assertThat(walk.result(id -> new Event.MarkPut(id, 59)).recorded().openedAt())
                .isEqualTo(60);
    }

    @Test
    void stopsThatChangedNothingKeepTheOrderOfTheClusters() {
        Walk walk = Walk.stopped();
        for (int generation = 2; generation <= 4; generation++) {
            int stopEpoch = generation * E;
            DesiredState stop = Walk.desired(generation, 1, Desired.STOPPED);
            walk.request(stop)
                    .lead(stopEpoch, stop)
                    .result(id -> new Event.FencePut(id, stopEpoch))
                    .result(id -> new Event.HighWatermarkReached(id, 60, 5))
                    .result(Event.PartitionOpened::new)
                    .result(id -> new Event.MarkPut(id, 59));

            assertThat(walk.recorded().stopEpoch()).isEqualTo(stopEpoch);
            assertThat(walk.recorded().mirroredBelowEpoch()).isEqualTo(E);
        }
    }

    @Test
    void aFailedSearchEndsTheStopAndAssumesNoMark() {
        Recorded stop = Walk.stopping()
                .stopAt(60)
                .fail(FailureCode.ALREADY_OPEN)
                .fail(FailureCode.BRIDGE_REFUSED)
                .recorded();

        assertThat(stop.state()).isEqualTo(StateName.STOPPED);
        assertThat(stop.openedAt()).isEqualTo(60);
    }

    @Test
    void stopEpochsOrderTheStopsOfAnIdleLog() {
        Recorded stop = opening().result(Event.PartitionOpened::new).recorded();

        assertThat(stop.isReplicatedBy(5, 60, 2 * E)).as("a later stop").isTrue();
        assertThat(stop.isReplicatedBy(5, 60, E)).as("an independent stop").isFalse();
        assertThat(stop.isReplicatedBy(-1, 60, 0))
                .as("an earlier stop of an expired log")
                .isFalse();
        assertThat(stop.isReplicatedBy(5, 50, 2 * E)).as("a shorter log").isFalse();
        assertThat(stop.isReplicatedBy(5, 70, 2 * E)).as("a diverged log").isFalse();
        assertThat(stop.isReplicatedBy(E, 61, -1))
                .as("a replicated client record")
                .isTrue();
    }
}
