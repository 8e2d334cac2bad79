// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.model.assessment.Loss;
import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.FollowedStart;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OffsetGapsTest {
    private static final int E = 1 << 20;
    private static final long GAP = 1_000_000;
    private static final OffsetGaps AT_500 = OffsetGaps.NONE.withOwn(GAP).afterStop(500, GAP + 500);

    private static DesiredState stop(int revision, long gap) {
        return new DesiredState(1, revision, Desired.STOPPED, false, false, Map.of(), Map.of(), null, gap);
    }

    private static Walk marking(long gap) {
        return Walk.stopping().stopAt(60).lead(E, stop(2, gap)).stopAt(60).result(Event.OpenAborted::new);
    }

    private static void assertMarksWith(Walk restarted, long gap) {
        Walk walk = restarted.stopAt(60).result(Event.OpenAborted::new);
        assertThat(walk.last().effects()).containsExactly(new Effect.PutMark(walk.id(), 60, gap));
    }

    @Test
    void aMarkThatAnOlderDaemonRecordedDoesNotReplaceTheGap() {
        assertMarksWith(marking(GAP).result(id -> new Event.MarkPut(id, 60)).lead(E + 1, stop(2, GAP)), GAP);
    }

    @Test
    void aGapThatIsRequestedDuringTheMarkIsLeft() {
        assertMarksWith(marking(0).request(stop(3, GAP)), GAP);
    }

    @Test
    void aRejectedGapCanBeWithdrawn() {
        Walk failed =
                marking(GAP).result(id -> new Event.EffectFailed(id, new Failure(FailureCode.BRIDGE_REFUSED, "old")));
        assertThat(failed.recorded().state()).isEqualTo(StateName.FAILED);
        assertMarksWith(failed.request(stop(3, 0)), 0);
    }

    @Test
    void lagAndLossAreThoseOfAStopWithOneMark() {
        SourceEnd source = SourceEnd.live(0, GAP + 511, 1);
        assertThat(Loss.lag(source, 490, AT_500).lowerBound()).isEqualTo(21);
        assertThat(Loss.lag(source, 501, AT_500).lowerBound()).isEqualTo(11);
        assertThat(Loss.lag(source, GAP + 501, AT_500).lowerBound()).isEqualTo(10);
        assertThat(Loss.lag(SourceEnd.live(0, 900, 1), 800, AT_500).isExactlyZero())
                .isFalse();
        assertThat(Gaps.NONE.with(490, GAP + 511, AT_500).offsets()).isEqualTo(21);
    }

    @Test
    void aGapNeitherCausesNorHidesAShrink() {
        assertThat(new FollowedStart.Logs(400, GAP + 5_000, GAP + 600, GAP + 5_000, AT_500::without).shrink())
                .isFalse();
        assertThat(new FollowedStart.Logs(0, GAP + 510, 490, GAP + 510, AT_500::without).shrink())
                .isTrue();
    }

    @Test
    void aStopPassesOnOnlyTheGapsInItsOwnLog() {
        assertThat(AT_500.afterStop(GAP + 501, GAP + 501)).isEqualTo(AT_500);
        assertThat(AT_500.withOwn(GAP).afterStop(400, GAP + 400).source())
                .containsExactly(new OffsetGaps.Range(400, GAP + 400));
    }

    @Test
    void aGapIsZeroOrFitsIntoOneSegment() {
        assertThat(Stream.of("0", "1000", "2000000000").map(OffsetGaps::parse))
                .containsExactly(0L, 1_000L, 2_000_000_000L);
        for (String text : List.of("999", "2000000001", "-1", "", "1e6")) {
            assertThatThrownBy(() -> OffsetGaps.parse(text)).hasMessageStartingWith("'" + text + "'; accepted");
        }
    }
}
