// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static io.kmirrord.statemachine.Walk.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.assessment.Loss;
import io.kmirrord.statemachine.assessment.Quantity;
import io.kmirrord.statemachine.assessment.SourceEnd;
import io.kmirrord.statemachine.decision.CutDecision;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.PlannedCut;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Epoch 0, offset 0 and equal values in the decisions that truncate or open a partition, or report a loss. */
final class BoundariesTest {
    private static Walk rewinding(long end, int lastEpoch, LocalLog log) {
        Rewind rewind =
                new Rewind(Map.of(Walk.PARTITION.partition(), new Rewind.Target(end, lastEpoch, List.of())), false);
        return Walk.mirroring()
                .request(new DesiredState(1, 1, Desired.STOPPED, false, false, Map.of(), Map.of(), rewind))
                .stopAt(log.leo())
                .described(log);
    }

    private static void assertFailed(Walk walk, FailureCode code) {
        assertThat(walk.state())
                .isInstanceOfSatisfying(
                        PartitionState.Failed.class,
                        failed -> assertThat(failed.failure().code()).isEqualTo(code));
    }

    @Test
    void aRewindWithinEpochZeroTruncatesAndDoesNotEmptyTheLog() {
        Walk walk = rewinding(50, 0, log(80, new EpochStart(0, 0)));
        assertThat(walk.led().core().memory().plannedCut()).isEqualTo(new PlannedCut(50, false, 0, 1 << 20));
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "5, 0"})
    void aRewindIsRejectedIfOnlyTheTargetOrOnlyTheLogHasEpochZero(int ofTarget, int ofLog) {
        assertFailed(rewinding(50, ofTarget, log(80, new EpochStart(ofLog, 0))), FailureCode.REWIND_REJECTED);
    }

    @Test
    void aTruncationWithinEpochZeroNeedsNoConsent() {
        CutDecision decision =
                CutDecision.decide(log(80, new EpochStart(0, 0)), 50, 0, new CutDecision.Consent(false, false, false));
        assertThat(decision).isEqualTo(new CutDecision.Cut(new PlannedCut(50, false, 0, -1)));
    }

    @Test
    void aPartitionDoesNotOpenInTheEpochOfItsLastMirroredBatch() {
        Walk walk = Walk.stopping()
                .result(id -> new Event.FencePut(id, 1 << 20))
                .result(id -> new Event.HighWatermarkReached(id, 60, 1 << 20));
        assertFailed(walk, FailureCode.EPOCH_LIMIT);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "7, 0, 7"})
    void theLagOfAnEmptyLogIsExact(long sourceEnd, long destinationEnd, long lag) {
        SourceEnd source = new SourceEnd(0, sourceEnd, 1_000, SourceEnd.Basis.LIVE);
        assertThat(Loss.lag(source, destinationEnd)).isEqualTo(new Quantity.Exact(lag, 1_000));
        assertThat(Loss.lag(source, destinationEnd, OffsetGaps.NONE)).isEqualTo(new Quantity.Exact(lag, 1_000));
    }
}
