// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static io.kmirrord.statemachine.Walk.desired;
import static io.kmirrord.statemachine.Walk.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionState.Failed;
import io.kmirrord.statemachine.PartitionState.Preparing;
import io.kmirrord.statemachine.PartitionState.Stopped;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that forged state records and a dishonest source cannot truncate or append to a log that clients wrote. */
final class LocalLogTest {
    private static final DesiredState START = desired(1, 0, Desired.MIRRORING);
    private static final LocalLog LOCAL = log(101, new EpochStart(0, 0));
    private static final SourcePosition CLAIMED = new SourcePosition.Known(0, 10, 0);

    private static Walk prepared(SourcePosition claimed, long sourceStart) {
        return prepared(Walk.SETTINGS, claimed, sourceStart);
    }

    private static Walk prepared(Settings settings, SourcePosition claimed, long sourceStart) {
        return new Walk()
                .lead(3, START, settings, null, null)
                .result(id -> new Event.PositionRead(id, claimed, "source-cluster", 0, sourceStart, 9_000))
                .fenced()
                .described(LOCAL);
    }

    private static void requireUntouched(Walk walk, FailureCode code) {
        assertThat(((Failed) walk.state()).failure().code()).isEqualTo(code);
        assertThat(walk.steps().stream().flatMap(step -> step.effects().stream()))
                .noneMatch(effect -> effect instanceof Effect.Truncate
                        || effect instanceof Effect.RestartAt
                        || effect instanceof Effect.StartFetcher);
    }

    @Test
    void aCommonPrefixClaimedByTheSourceIsVerified() {
        Walk walk = prepared(CLAIMED, 0).result(id -> new Event.EpochAnswered(id, 0, 10));
        assertThat(walk.last().effects()).containsExactly(new Effect.CompareTail(walk.id(), 10));
        requireUntouched(walk.tail(Tail.DIFFERENT), FailureCode.TAIL_DIFFERS);
    }

    @Test
    void noTimestampFromTheSourceOrAStateRecordCountsAsConsent() {
        SourcePosition anew = new SourcePosition.Known(0, 0, Memory.BEGINS_ANEW);
        requireUntouched(prepared(anew, 0), FailureCode.CUT_TO_EMPTY);
    }

    /** Returns the state record of a mirror partition, which could be forged for any other partition. */
    private static Recorded forged(StateName state) {
        Recorded copy = Walk.mirroring().recorded();
        return new Recorded(
                copy.id(),
                state,
                "",
                state,
                copy.memory().withContactMs(Memory.BEGINS_ANEW),
                0,
                null,
                -1,
                -1,
                null,
                0,
                -1,
                0);
    }

    @ParameterizedTest
    @EnumSource(names = {"PREPARING", "EPOCH_FENCING", "ULE_RECOVERY", "MIRRORING", "PAUSING", "PAUSED"})
    void aRecordedMirrorStateCountsOnlyIfTheFenceConfirmsIt(StateName state) {
        for (FenceSeen fence : new FenceSeen[] {null, new FenceSeen(1, FencePhase.PREPARING, -1)}) {
            Walk walk = new Walk().lead(21, START, Walk.SETTINGS, forged(state), fence);
            assertThat(walk.state()).isInstanceOf(Preparing.class);
            assertThat(walk.led().core().memory().touch()).isEqualTo(Touch.UNTOUCHED);
            requireUntouched(
                    walk.position(new SourcePosition.Absent(), 0).fenced().described(LOCAL), FailureCode.CUT_TO_EMPTY);
        }
        Walk copy = new Walk().lead(21, START, Walk.SETTINGS, forged(state), Walk.COPIED);
        assertThat(copy.led().core().memory().touch()).isEqualTo(Touch.MIRRORED);
    }

    @Test
    void aRecordedStopIsNoProof() {
        Recorded stop = Walk.stopped().recorded();
        Walk walk = new Walk().lead(1 << 21, desired(1, 1, Desired.STOPPED), Walk.SETTINGS, stop, null);
        assertThat(walk.state()).isInstanceOf(Stopped.class);
        walk.request(desired(2, 0, Desired.MIRRORING))
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(log(101, new EpochStart(5, 0)))
                .result(id -> new Event.EpochAnswered(id, 5, 90));
        requireUntouched(walk.tail(Tail.DIFFERENT), FailureCode.TAIL_DIFFERS);
    }
}
