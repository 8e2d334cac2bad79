// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The source's log start offset at or above the end of the local log, which then restarts there. */
final class SourceStartTest {
    private static final LocalLog MIRRORED = Walk.log(80, new EpochStart(5, 0));

    private static Settings settings(String key, String value) {
        return MirrorSettings.usable(Map.of("source.profile", "east", key, value))
                .orElseThrow()
                .forTopic(false);
    }

    private static Walk described(Walk walk, SourcePosition position, long sourceStart, LocalLog log) {
        return walk.result(id -> new Event.PositionRead(id, position, "source-cluster", 5, sourceStart, 10_000))
                .fenced()
                .described(log);
    }

    /** Prepares a mirror partition again, as after a gap that the fetcher has found. */
    private static Walk prepared(Walk mirroring, long sourceStart) {
        Walk walk = mirroring.result(id -> new Event.GapFound(id, 80, 100));
        return described(walk, new SourcePosition.Absent(), sourceStart, MIRRORED)
                .result(id -> new Event.EpochAnswered(id, 5, 10_000));
    }

    private static Walk failedBack(Settings settings, long sourceStart) {
        Walk walk = new Walk().lead(20, Walk.desired(1, 0, Desired.MIRRORING), settings, null, null);
        return described(walk, new SourcePosition.Known(5, 80, 0), sourceStart, MIRRORED)
                .result(id -> new Event.EpochAnswered(id, 5, 10_000));
    }

    private static List<Effect> gapReports(Walk walk) {
        return walk.last().effects().stream()
                .filter(Effect.ReportGap.class::isInstance)
                .toList();
    }

    @Test
    void aSourceThatStartsAtTheLogEndLeavesNoGap() {
        Walk walk = prepared(Walk.mirroring(), 80).tail(Tail.ABSENT);

        assertThat(walk.state().name()).isEqualTo(StateName.MIRRORING);
        assertThat(walk.memory().gaps()).isEqualTo(Gaps.NONE);
        assertThat(failedBack(Walk.SETTINGS, 80).tail(Tail.ABSENT).state().name())
                .isEqualTo(StateName.MIRRORING);
    }

    @Test
    void aGapIsReportedOnceAndAgainOnlyForWhatItGrows() {
        Walk walk = prepared(Walk.mirroring(), 100);
        assertThat(gapReports(walk)).singleElement().hasFieldOrPropertyWithValue("fromOffset", 80L);

        for (long sourceStart : new long[] {100, 130}) {
            walk.lead(walk.led().core().leaderEpoch() + 1, Walk.desired(1, 0, Desired.MIRRORING));
            described(walk, new SourcePosition.Absent(), sourceStart, MIRRORED)
                    .result(id -> new Event.EpochAnswered(id, 5, 10_000));
            if (walk.last().effects().get(0) instanceof Effect.CompareTail) {
                walk.tail(Tail.ABSENT);
            }
            assertThat(walk.memory().gaps()).isEqualTo(new Gaps(1, sourceStart - 80, 80, sourceStart));
            assertThat(gapReports(walk)).hasSize(sourceStart == 100 ? 0 : 1);
        }
    }

    @Test
    void aGapThatAStartFindsFailsThePartitionIfGapsAreForbidden() {
        Walk walk = failedBack(settings("on.gap", "fail"), 81).tail(Tail.ABSENT);

        assertThat(walk.failure()).isEqualTo(FailureCode.GAP);
        assertThat(walk.memory().touch()).isEqualTo(Touch.UNTOUCHED);
    }

    @Test
    void aFormerSourceWithALongerRetentionSalvagesItsLogAtALaterGapToo() {
        Settings kept = settings("source.shrink.delay.ms", "0");
        SourcePosition reversed = new SourcePosition.Known(5, 0, 0);

        assertThat(effectsAtGap(kept.withOwnRetention(), reversed))
                .hasAtLeastOneElementOfType(Effect.MeasureCut.class)
                .doesNotHaveAnyElementsOfTypes(Effect.RestartAt.class);
        assertThat(effectsAtGap(kept, reversed)).hasAtLeastOneElementOfType(Effect.RestartAt.class);
        assertThat(effectsAtGap(kept.withOwnRetention(), new SourcePosition.Absent()))
                .hasAtLeastOneElementOfType(Effect.RestartAt.class);
    }

    private static List<Effect> effectsAtGap(Settings settings, SourcePosition position) {
        Walk walk = Walk.mirroring(settings).result(id -> new Event.GapFound(id, 80, 100));
        return described(walk, position, 100, MIRRORED)
                .result(id -> new Event.EpochAnswered(id, 5, 10_000))
                .last()
                .effects();
    }

    @Test
    void aLogThatRestartsAtAGapHasNotCaughtUpAndIsNoLongerSuspected() {
        Walk caughtUp = Walk.mirroring()
                .result(id -> new Event.FetchProgressed(id, 80, true))
                .result(id -> new Event.SourceDiverged(id, Divergence.UNCOMPARED, "gone", 80, -1));
        assertThat(caughtUp.memory().continuity().excusedMs()).isPositive();

        Walk walk = prepared(caughtUp, 100)
                .result(id -> new Event.CutDone(id, 100))
                .result(Event.BarrierReached::new)
                .tail(Tail.ABSENT);

        assertThat(walk.memory().contactMs()).isNegative();
        assertThat(walk.memory().continuity()).isEqualTo(Continuity.NONE);
    }

    @Test
    void anEmptyLogWithALeftoverEpochZeroRestarts() {
        Walk walk = new Walk().lead(20, Walk.desired(1, 0, Desired.MIRRORING));

        described(walk, new SourcePosition.Absent(), 0, Walk.log(0, new EpochStart(0, 0)));

        assertThat(walk.last().effects()).endsWith(new Effect.RestartAt(walk.id(), 0, 0));
    }

    @Test
    void aMirrorPartitionThatIsPreparedAgainKeepsItsFenceAndItsSource() {
        Walk walk =
                Walk.mirroring().result(id -> new Event.GapFound(id, 80, 100)).position(new SourcePosition.Absent(), 5);
        assertThat(walk.last().effects()).containsExactly(new Effect.PutFence(walk.id(), FencePhase.MIRRORING, false));

        Walk first =
                new Walk().lead(20, Walk.desired(1, 0, Desired.MIRRORING)).position(new SourcePosition.Absent(), 5);
        assertThat(first.last().effects())
                .containsExactly(new Effect.PutFence(first.id(), FencePhase.PREPARING, false));

        Walk other = Walk.mirroring()
                .result(id -> new Event.GapFound(id, 80, 100))
                .result(id -> new Event.PositionRead(id, new SourcePosition.Absent(), "other-cluster", 5, 100, 200));
        assertThat(other.failure()).isEqualTo(FailureCode.SOURCE_OTHER_CLUSTER);
    }
}
