// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.LocalLog;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader epoch with which PREPARING moves an existing log to the mirror's replica fetchers. */
final class ReplicaFetchersTest {
    private static final DesiredState START = Walk.desired(1, 0, Desired.MIRRORING);

    private static List<Effect> afterDescribing(Walk led, long lmo, int sourceEpoch, LocalLog log) {
        return led.position(new SourcePosition.Known(5, lmo, 0), sourceEpoch)
                .fenced()
                .described(log)
                .last()
                .effects();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"failback, 60, 1048576", "end of a drill, 60, 5", "no truncation and no later raise, 80, 5"})
    void theEpochRisesOnceBeforeTheLogIsCompared(String name, long lmo, int sourceEpoch) {
        Walk walk = new Walk().lead(20, START);
        assertThat(afterDescribing(walk, lmo, sourceEpoch, Walk.REPLICATED))
                .as(name)
                .endsWith(new Effect.RaiseEpoch(walk.id(), 21));

        Walk successor = new Walk().lead(21, START, Walk.SETTINGS, walk.recorded(), null);
        for (Walk next : List.of(successor, walk.result(Event.EpochRaised::new).lead(21, START))) {
            assertThat(afterDescribing(next, lmo, sourceEpoch, Walk.REPLICATED))
                    .containsExactly(new Effect.AskSourceEpoch(next.id(), 5));
        }
    }

    @Test
    void aSwitchoverANewTopicASingleReplicaAndTheLastEpochHaveNoAdditionalRaise() {
        LocalLog created =
                new LocalLog(0, 0, 0, List.of(new EpochStart(20, 0)), false, true, Walk.REPLICATED.replicas());
        LocalLog alone = new LocalLog(0, 80, 80, Walk.REPLICATED.epochs(), false, true, Walk.EMPTY.replicas());
        assertThat(List.of(
                        afterDescribing(new Walk().lead(20, START), 80, EpochBlocks.BLOCK, Walk.REPLICATED),
                        afterDescribing(new Walk().lead(20, START), 0, 5, created),
                        afterDescribing(new Walk().lead(20, START), 60, 5, alone),
                        afterDescribing(new Walk().lead(EpochBlocks.MAX_MIRRORED, START), 60, 5, Walk.REPLICATED)))
                .allSatisfy(effects -> assertThat(effects).isNotEmpty().noneMatch(Effect.RaiseEpoch.class::isInstance));
    }
}
