// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import org.junit.jupiter.api.Test;

/** A drill that ends without its source returns to its own stop, and never empties a log of mirrored records. */
final class DrillEndTest {
    private static final int E = EpochBlocks.BLOCK;

    private static Walk described(long lmo, LocalLog log) {
        return new Walk()
                .lead(E, new DesiredState(2, 0, Desired.MIRRORING, true, true))
                .position(new SourcePosition.Skipped(lmo), 5)
                .fenced()
                .described(log);
    }

    private static Walk drilled() {
        return described(60, Walk.log(70, new EpochStart(5, 0), new EpochStart(E, 60)));
    }

    @Test
    void theTestRecordsAreSalvagedAndTruncatedWithoutARequestToTheSource() {
        Walk walk = drilled();
        assertThat(walk.last().effects()).containsExactly(new Effect.MeasureCut(walk.id(), 60, 0, false, true));
        walk.result(id -> new Event.CutMeasured(id, 900, 0)).result(id -> new Event.Salvaged(id, 70, 9, 900));
        assertThat(walk.last().effects()).endsWith(new Effect.Truncate(walk.id(), 60, 70, 0));
        walk.result(id -> new Event.CutDone(id, 60)).result(Event.BarrierReached::new);
        assertThat(walk.state().name()).isEqualTo(StateName.MIRRORING);
    }

    @Test
    void consentDoesNotEmptyACompactedLog() {
        Walk walk = drilled().result(id -> new Event.CutMeasured(id, 900, 0, 0, "the cleaner has passed", 0));
        assertThat(((PartitionState.Failed) walk.state()).failure().code()).isEqualTo(FailureCode.CUT_TO_EMPTY);
    }

    @Test
    void aLogOfOnlyTestRecordsRestarts() {
        Walk walk = described(0, Walk.log(10, new EpochStart(E, 0)))
                .result(id -> new Event.CutMeasured(id, 900, 0))
                .result(id -> new Event.Salvaged(id, 10, 9, 900));
        assertThat(walk.last().effects()).endsWith(new Effect.RestartAt(walk.id(), 0, 10));
    }
}
