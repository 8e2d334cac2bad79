// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.ReplicaLog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AnchorTest {
    private static final LocalLog EMPTY_AT_200 =
            new LocalLog(200, 200, 200, List.of(), false, true, List.of(new ReplicaLog(1, -1)));

    private static Walk prepared(Walk walk, int sourceEpoch, long sourceStart, long sourceEnd, LocalLog log) {
        return walk.result(id -> new Event.PositionRead(
                        id, new SourcePosition.Absent(), "source-cluster", sourceEpoch, sourceStart, sourceEnd))
                .fenced()
                .described(log);
    }

    /** Starts at offset 200 under source epoch 5; then the source reports that this epoch ends at 100. */
    private static Walk afterAnUncleanElection(Map<Integer, Long> chosen, long sourceStart) {
        DesiredState desired = new DesiredState(1, 0, Desired.MIRRORING, false, false, Map.of(), chosen, null, 0);
        Walk walk = prepared(new Walk().lead(20, desired), 5, sourceStart, 200, Walk.EMPTY)
                .result(id -> new Event.CutDone(id, 200))
                .result(Event.BarrierReached::new)
                .tail(Tail.ABSENT);
        assertThat(walk.recorded().memory().anchor().epochAt(200)).isEqualTo(5);
        return walk.result(id -> new Event.SourceDiverged(id, Divergence.BELOW_START, "lost", 100, -1));
    }

    @Test
    void aLogStartedFromLatestRestartsWhereTheSourceDiverged() {
        Walk walk = prepared(afterAnUncleanElection(Map.of(3, 200L), 0), 6, 0, 250, EMPTY_AT_200);
        assertThat(walk.last().effects()).contains(new Effect.RestartAt(walk.id(), 100, 200));
        assertThat(walk.recorded().memory().gaps()).isEqualTo(Gaps.NONE);
        assertThat(walk.recorded().memory().anchor().epochAt(100))
                .as("another election may have happened before this restart")
                .isEqualTo(5);
    }

    @Test
    void aLogOfAnExpiredTopicRestartsAtTheNewLeadersLogStart() {
        Walk walk = prepared(afterAnUncleanElection(Map.of(), 200), 6, 40, 250, EMPTY_AT_200);
        assertThat(walk.last().effects()).contains(new Effect.RestartAt(walk.id(), 40, 200));
    }

    @Test
    void theNextGenerationKeepsTheAnchor() {
        Core next = afterAnUncleanElection(Map.of(3, 200L), 0).led().core().reborn(Position.NOTHING);
        assertThat(next.memory().anchor().wanted(200)).isEqualTo(100);
    }

    @Test
    void anotherChoiceOrAHigherStartReplacesTheAnchor() {
        Anchor anchor = new Anchor(200, 100, 5);
        assertThat(anchor.wanted(900)).isEqualTo(900);
        assertThat(anchor.restartedAt(900, 90, 8)).isEqualTo(new Anchor(900, 90, 8));
        assertThat(anchor.restartedAt(200, 300, 8)).isEqualTo(new Anchor(200, 300, 8));
    }
}
