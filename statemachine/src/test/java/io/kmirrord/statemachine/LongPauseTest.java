// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static io.kmirrord.statemachine.Walk.desired;
import static io.kmirrord.statemachine.Walk.log;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Settings.History;
import io.kmirrord.statemachine.decision.CutLimits;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statemachine.decision.LocalLog;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Checks that keys deleted on the source while it is not read do not remain in the mirror partition (hazards.md#missed-tombstones). */
final class LongPauseTest {
    private static final DesiredState START = desired(1, 0, Desired.MIRRORING);
    private static final long HOUR_MS = 3_600_000;
    private static final LocalLog COPY = log(60, new EpochStart(5, 0));

    private static Settings settings(Settings.OnLongPause onLongPause) {
        return new Settings(
                Walk.SETTINGS.limits(),
                Walk.SETTINGS.retry(),
                false,
                Settings.OnGap.CONTINUE,
                onLongPause,
                true,
                0,
                0,
                History.FOLLOWED);
    }

    /** Returns a mirror partition of a compacted topic that has not caught up yet. */
    private static Walk begun(Settings.OnLongPause onLongPause) {
        return new Walk()
                .lead(20, START, settings(onLongPause), null, null)
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(Walk.EMPTY)
                .tail(Tail.ABSENT);
    }

    private static Walk level(Settings.OnLongPause onLongPause) {
        return begun(onLongPause).result(id -> new Event.FetchProgressed(id, 60, true));
    }

    private static Walk missed(Walk walk) {
        return walk.result(id ->
                new Event.EffectFailed(id, LongPause.failure(walk.led().core().memory(), 60, 1_000, walk.nowMs)));
    }

    private static long contactMs(Walk walk) {
        return walk.led().core().memory().contactMs();
    }

    private static Walk failedBackWithConsent(Settings settings) {
        return new Walk()
                .lead(20, new DesiredState(1, 0, Desired.MIRRORING, true, false), settings, null, null)
                .position(new SourcePosition.Known(5, 60, 77), 5)
                .fenced()
                .described(COPY)
                .result(id -> new Event.EpochAnswered(id, 5, 90))
                .tail(Tail.EQUAL)
                .tail(Tail.EQUAL);
    }

    @Test
    void theConsentOfAStartCoversOnlyItsFirstCatchUp() {
        Settings fail = settings(Settings.OnLongPause.FAIL);
        assertThat(missed(failedBackWithConsent(fail)).state().name()).isEqualTo(StateName.PREPARING);

        Walk caughtUp = failedBackWithConsent(fail).result(id -> new Event.FetchProgressed(id, 90, true));
        assertThat(caughtUp.recorded().memory().mayStartOver()).isFalse();
        assertThat(missed(caughtUp).state().name()).isEqualTo(StateName.FAILED);
    }

    @Test
    void onlyRecordsThatTheSourceStillHasAreSparedFromTheSalvage() {
        Settings sparing = new Settings(
                new CutLimits(100, 1 << 20, CutLimits.SalvageScope.UNREPLICATED),
                Walk.SETTINGS.retry(),
                false,
                Settings.OnGap.CONTINUE,
                Settings.OnLongPause.FAIL,
                true,
                0,
                0,
                History.FOLLOWED);
        LocalLog compacted = new LocalLog(0, 60, 60, List.of(new EpochStart(5, 0)), true, true, List.of());
        Walk walk = missed(failedBackWithConsent(sparing))
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(compacted);
        assertThat(walk.last().effects())
                .containsExactly(new Effect.MeasureCut(walk.id(), 0, Memory.BEGINS_ANEW, true, false));
        walk.result(id -> new Event.CutMeasured(id, 500, 5, 0, "", 55));
        assertThat(walk.last().effects())
                .containsExactly(new Effect.Salvage(
                        walk.id(), 55, 500, SalvageReason.FULL_COPY, new SalvageOrigin("", 60, -1, -1)));

        Walk history = missed(failedBackWithConsent(sparing))
                .result(id -> new Event.PositionRead(id, new SourcePosition.Absent(), "source-cluster", 5, 10, 90))
                .fenced()
                .described(compacted);
        assertThat(history.last().effects())
                .as("the source starts at offset 10")
                .containsExactly(history.measuring(0));
    }

    @Test
    void theLastCaughtUpTimeSurvivesADaemonRestart() {
        Walk walk = level(Settings.OnLongPause.FAIL);
        long first = contactMs(walk);
        assertThat(walk.recorded().memory().contactMs()).isEqualTo(first).isPositive();
        walk.nowMs += 60_000;
        walk.result(id -> new Event.FetchProgressed(id, 70, true));
        assertThat(walk.last().effects()).as("not written each time").isEmpty();
        walk.nowMs += HOUR_MS;
        walk.result(id -> new Event.FetchProgressed(id, 80, false));
        assertThat(walk.last().effects()).as("behind the source").isEmpty();
        walk.result(id -> new Event.FetchProgressed(id, 90, true));
        assertThat(walk.recorded().memory().contactMs()).isGreaterThan(first + HOUR_MS);
    }

    @Test
    void aTimeFromAnotherHostAllowsForClockSkew() {
        Walk walk = level(Settings.OnLongPause.FAIL);
        Walk later = new Walk().lead(21, START, settings(Settings.OnLongPause.FAIL), walk.recorded(), Walk.COPIED);
        assertThat(contactMs(later)).isLessThanOrEqualTo(contactMs(walk) - 300_000);
    }

    @Test
    void onlyTombstonesThatMayHaveExpiredCount() {
        Settings settings = settings(Settings.OnLongPause.FAIL);
        assertThat(settings.tombstonesMayBeGone(1, HOUR_MS, HOUR_MS)).isFalse();
        assertThat(settings.tombstonesMayBeGone(1, HOUR_MS, HOUR_MS + 2)).isTrue();
        assertThat(settings.tombstonesMayBeGone(1, 100, 10_000))
                .as("no cleaner is as fast as that")
                .isFalse();
        assertThat(settings.tombstonesMayBeGone(0, 100, HOUR_MS))
                .as("not known")
                .isFalse();
        assertThat(settings(Settings.OnLongPause.IGNORE).tombstonesMayBeGone(1, 100, HOUR_MS))
                .isFalse();
    }

    @Test
    void aLogThatMissedTombstonesIsSalvagedAndReplicatedFromScratch() {
        Walk walk = missed(level(Settings.OnLongPause.FULL_COPY));
        assertThat(walk.last().effects().get(0)).as("appends end first").isInstanceOf(Effect.StopFetcher.class);
        walk.position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(COPY)
                .result(id -> new Event.CutMeasured(id, 1L << 40, 5));
        assertThat(walk.last().effects())
                .as("whatever its size")
                .containsExactly(new Effect.Salvage(
                        walk.id(), 0, 1L << 40, SalvageReason.FULL_COPY, new SalvageOrigin("", 60, -1, -1)));
        walk.result(id -> new Event.Salvaged(id, 60, 60, 1L << 40));
        assertThat(walk.last().effects()).endsWith(new Effect.RestartAt(walk.id(), 0, 60));
        Walk again = new Walk()
                .lead(21, START, settings(Settings.OnLongPause.FULL_COPY), walk.recorded(), Walk.COPIED)
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(COPY);
        assertThat(again.last().effects())
                .as("by a daemon that died before it cut")
                .containsExactly(again.measuring(0));
        walk.result(id -> new Event.CutDone(id, 0))
                .result(Event.BarrierReached::new)
                .tail(Tail.ABSENT);
        assertThat(walk.state().name()).isEqualTo(StateName.MIRRORING);
        assertThat(contactMs(walk)).as("began anew").isLessThan(-Walk.START_MS);
    }

    @Test
    void theOperatorDecidesAfterAFailureForMissedTombstones() {
        Walk walk = missed(level(Settings.OnLongPause.FAIL));
        assertThat(((PartitionState.Failed) walk.state()).failure().code()).isEqualTo(FailureCode.LONG_PAUSE);
        walk.request(desired(1, 1, Desired.MIRRORING));
        assertThat(missed(walk).state().name())
                .as("recovered, with nothing changed")
                .isEqualTo(StateName.FAILED);
        walk.request(new DesiredState(1, 2, Desired.MIRRORING, true, false));
        assertThat(walk.state().name()).as("started with --overwrite-local").isEqualTo(StateName.PREPARING);
        walk.position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(Walk.EMPTY)
                .tail(Tail.ABSENT);
        assertThat(missed(walk).state().name()).as("agreed to once").isEqualTo(StateName.FAILED);
    }

    @Test
    void aCatchUpSlowerThanTombstoneRetentionIsNotRestartedEndlessly() {
        Walk walk = missed(begun(Settings.OnLongPause.FULL_COPY));
        assertThat(((PartitionState.Failed) walk.state()).failure().detail())
                .contains("has not caught up with the source yet", "raise delete.retention.ms on the source");
    }

    @Test
    void deletionsSinceAStopCountAfterAFailback() {
        Walk walk = new Walk()
                .lead(20, START, settings(Settings.OnLongPause.FAIL), null, null)
                .position(new SourcePosition.Known(5, 60, 77), 5)
                .fenced()
                .described(COPY)
                .result(id -> new Event.EpochAnswered(id, 5, 90))
                .tail(Tail.EQUAL);
        assertThat(walk.state().name()).isEqualTo(StateName.MIRRORING);
        assertThat(contactMs(walk)).isEqualTo(77);
    }

    @Test
    void anEmptyLogHoldsNoDeletedKeys() {
        LocalLog expired = new LocalLog(75, 75, 75, List.of(new EpochStart(5, 75)), true, true, List.of());
        Walk walk = missed(level(Settings.OnLongPause.FULL_COPY))
                .position(new SourcePosition.Absent(), 5)
                .fenced()
                .described(expired);
        assertThat(walk.last().effects())
                .as("retention emptied it: it goes on at its end")
                .containsExactly(new Effect.CompareTail(walk.id(), Effect.CompareTail.LOG_END));
    }

    @Test
    void aPauseRecordsTheExactTimeOnlyOfAPartitionThatHasCaughtUp() {
        Walk walk = level(Settings.OnLongPause.FAIL);
        long laterMs = contactMs(walk) + 1_000;

        PartitionState.Led exact = (PartitionState.Led) LongPause.caughtUpAt(walk.state(), laterMs);

        assertThat(exact.core().memory().contactMs()).isEqualTo(laterMs);
        assertThat(LongPause.caughtUpAt(exact, laterMs - 1)).isEqualTo(exact);
        for (Walk other : List.of(begun(Settings.OnLongPause.FAIL), walk.request(desired(1, 1, Desired.PAUSED)))) {
            assertThat(LongPause.caughtUpAt(other.state(), laterMs)).isEqualTo(other.state());
        }
    }

    @Test
    void aNewLeaderKnowsThatTheLogHasNeverCaughtUp() {
        Walk walk = begun(Settings.OnLongPause.FULL_COPY);

        Walk later = new Walk().lead(21, START, settings(Settings.OnLongPause.FULL_COPY), walk.recorded(), Walk.COPIED);

        assertThat(contactMs(later)).isEqualTo(contactMs(walk) + 300_000).isNegative();
        assertThat(missed(later).failure()).isEqualTo(FailureCode.LONG_PAUSE);
    }

    @Test
    void aConsentAfterAFailureInTheFirstRevisionRestartsTheLogAndNoEarlierOneDoes() {
        Walk failed = missed(level(Settings.OnLongPause.FAIL));
        assertThat(failed.request(new DesiredState(1, 1, Desired.MIRRORING, true, false))
                        .memory()
                        .beginsAnew())
                .isTrue();

        Walk early = level(Settings.OnLongPause.FAIL).request(new DesiredState(1, 1, Desired.MIRRORING, true, false));
        assertThat(missed(early).failure()).isEqualTo(FailureCode.LONG_PAUSE);
    }

    @Test
    void theEndOfAConsentIsRecordedAlsoForATopicThatIsNotCompacted() {
        Settings deleting = Walk.withUncleanSupport();
        Walk consented = failedBackWithConsent(deleting).result(id -> new Event.FetchProgressed(id, 90, true));
        Walk plain = Walk.mirroring(deleting).result(id -> new Event.FetchProgressed(id, 90, true));

        assertThat(consented.recorded().memory().mayStartOver()).isFalse();
        assertThat(plain.last().effects()).isEmpty();
    }

    @Test
    void aRestartKeepsTheContactTimeOnlyOfAStopOfTheSameSource() {
        Function<String, Long> contactAfterRestart = cluster -> {
            DesiredState stop = desired(1, 1, Desired.STOPPED);
            return contactMs(level(Settings.OnLongPause.FAIL)
                    .request(stop)
                    .lead(1 << 20, stop)
                    .stopAt(60)
                    .result(Event.OpenAborted::new)
                    .result(id -> new Event.MarkPut(id, 60))
                    .result(Event.PartitionOpened::new)
                    .request(desired(2, 0, Desired.MIRRORING))
                    .result(id -> new Event.PositionRead(id, new SourcePosition.Absent(), cluster, 5, 0, 100)));
        };

        assertThat(contactAfterRestart.apply("source-cluster")).isEqualTo(contactMs(level(Settings.OnLongPause.FAIL)));
        assertThat(contactAfterRestart.apply("other-cluster")).isZero();
    }
}
