// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.replication.LogEnd;
import io.kmirrord.daemon.datapath.replication.Progress;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statemachine.Anchor;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Gaps;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Settings;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.FollowedStart;
import io.kmirrord.statemachine.decision.PlannedCut;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

final class LogStartWatchTest {
    private static final long HELD = 5_000;
    private static final long DAY = 86_400_000;
    private static final LogStartWatch.Counter BY_OFFSETS = (logs, epoch) -> CompletableFuture.completedFuture(logs);

    private final LogStartWatch watch = new LogStartWatch(BY_OFFSETS);

    /** Checks a mirror partition with offsets 0 to 2100, whose log start has been held back since the source deleted 0 to 999. */
    private FollowedStart check(long sourceEnd, long sourceStart, long nowMs) {
        LogEnd log = new LogEnd(1, 0, 2100, 2100, 3);
        Progress progress = new Progress(log, List.of(), 0, true, sourceEnd, sourceStart, false, 0);
        return watch.check(progress, sourceStart, mirrored(HELD, 1000, -1), () -> 0, delayed(DAY), nowMs);
    }

    private static Memory mirrored(long heldSinceMs, long heldStart, int sourceEpoch) {
        return new Memory(
                Touch.MIRRORED,
                "source",
                null,
                null,
                0,
                0,
                3,
                Gaps.NONE,
                -1,
                Cuts.NONE,
                heldSinceMs,
                heldStart,
                0,
                0,
                Anchor.NONE,
                0,
                sourceEpoch,
                OffsetGaps.NONE,
                Continuity.NONE,
                false);
    }

    private static Settings delayed(long delayMs) {
        return MirrorSettings.usable(Map.of("source.profile", "west", "source.shrink.delay.ms", Long.toString(delayMs)))
                .orElseThrow()
                .forTopic(false);
    }

    private static void held(FollowedStart followed) {
        assertThat(followed.heldSinceMs()).isEqualTo(HELD);
        assertThat(followed.mayStartAt()).isNegative();
    }

    /** On a saturated connection, another request can return the source's end offset long before the first fetch completes. */
    @Test
    void aDelayContinuesWhileTheSourceLogStartIsUnknown() {
        held(check(-1, -1, HELD + 1));
        held(check(2100, -1, HELD + 2));
        held(check(2100, 1000, HELD + DAY - 1));
        held(check(2100, -1, HELD + DAY));
        assertThat(check(2100, 1000, HELD + DAY).mayStartAt()).isEqualTo(1000);
    }

    /** Checks a former source with offsets 0 to 2099, whose new source started at 400 at the reversal. */
    private FollowedStart reversed(long sourceStart, Settings settings) {
        Progress progress =
                new Progress(new LogEnd(1, 0, 2100, 2100, 3), List.of(), 0, true, 2100, sourceStart, false, 0);
        return watch.check(
                progress, sourceStart, Memory.beginning(null).withReversedStart(400), () -> 0, settings, HELD);
    }

    @Test
    void aFormerSourceFollowsOnlyDeletionsAfterTheReversal() {
        assertThat(reversed(400, delayed(0))).isEqualTo(FollowedStart.LEVEL);
        assertThat(reversed(500, delayed(DAY)).mayStartAt()).isEqualTo(500);
    }

    @Test
    void aFormerSourceFollowsEarlierDeletionsOnRequest() {
        assertThat(reversed(400, delayed(DAY).followingDeletions()).mayStartAt())
                .isEqualTo(400);
    }

    @Test
    void theLogStartIsInSyncIfTheSourceStartsNoLater() {
        assertThat(check(2100, 0, HELD + 1)).isEqualTo(FollowedStart.LEVEL);
    }

    /** The source of a log with offsets 0 to 2099 has deleted most of it. */
    private FollowedStart inWindow(long responseMs, long windowMs, long delayMs) {
        Progress progress = new Progress(new LogEnd(1, 0, 2100, 2100, 3), List.of(), 0, true, 2100, 2000, false, 0);
        long start = watch.sourceStart(progress, responseMs, windowMs);
        return watch.check(progress, start, Memory.beginning(null), () -> 0, delayed(delayMs), responseMs);
    }

    @Test
    void recordsThatAreKeptForTheWindowAreNotReportedAsHeld() {
        FollowedStart early = inWindow(1_000, 5_000, DAY);
        assertThat(early.heldSinceMs()).isZero();
        assertThat(early.mayStartAt()).isNegative();
        assertThat(inWindow(6_000, 5_000, DAY).heldSinceMs()).isEqualTo(6_000);
    }

    @Test
    void theWindowAlsoAppliesWithoutAShrinkDelayAndEndsWithItsSetting() {
        assertThat(inWindow(1_000, 5_000, 0).mayStartAt()).isNegative();
        assertThat(inWindow(2_000, 0, 0).mayStartAt()).isEqualTo(2000);
        assertThat(inWindow(6_000, 5_000, 0).mayStartAt()).isNegative();
        assertThat(inWindow(11_000, 5_000, 0).mayStartAt()).isEqualTo(2000);
    }

    /** The first batch, offsets 0 to 99, was appended to a log that was to start at 60; then the daemon died. */
    private static FollowedStart afterACrash(long firstOffset) {
        Progress progress = new Progress(new LogEnd(1, 0, 100, 100, 3), List.of(), 0, true, 100, 60, false, 0);
        Memory memory = Memory.beginning(null)
                .withPlannedCut(new PlannedCut(firstOffset, true, -1, 0))
                .withPlannedCut(null);
        return new LogStartWatch(BY_OFFSETS).check(progress, 60, memory, () -> 0, delayed(DAY), HELD);
    }

    @Test
    void theRecordedFirstOffsetDistinguishesAFirstBatchFromADeletion() {
        assertThat(afterACrash(60).mayStartAt()).isEqualTo(60);
        held(afterACrash(0));
    }

    private final List<CompletableFuture<FollowedStart.Logs>> counts = new ArrayList<>();
    private final LogStartWatch counting = new LogStartWatch((logs, epoch) -> {
        counts.add(new CompletableFuture<>());
        return counts.get(counts.size() - 1);
    });

    private FollowedStart deleted(long sourceStart) {
        Progress progress =
                new Progress(new LogEnd(1, 0, 2100, 2100, 3), List.of(), 0, true, 2100, sourceStart, false, 0);
        return counting.check(progress, sourceStart, Memory.beginning(null), () -> 0, delayed(DAY), HELD);
    }

    @Test
    void aDeletionIsNotFollowedBeforeItsRecordsAreCounted() {
        assertThat(deleted(100).mayStartAt()).isNegative();
        counts.get(0).completeExceptionally(new IllegalStateException("not the leader"));
        assertThat(deleted(100).mayStartAt()).isNegative();
        assertThat(deleted(100).heldSinceMs()).isZero();
        counts.get(1).complete(new FollowedStart.Logs(0, 2100, 100, 2100, offset -> Math.min(offset, 110)));
        held(deleted(100));
        held(deleted(100));
        assertThat(counts).hasSize(2);
    }

    @Test
    void aCountCoversOnlyTheDeletionForWhichItStarted() {
        deleted(100);
        counts.get(0).complete(new FollowedStart.Logs(0, 2100, 100, 2100, LongUnaryOperator.identity()));
        assertThat(deleted(200).mayStartAt()).isEqualTo(100);
        assertThat(deleted(200).mayStartAt()).isNegative();
        assertThat(counts).hasSize(2);
    }

    @Test
    void offsetsAfterAStopThatIsNotReplicatedYetDoNotCountAsRetained() {
        Progress progress =
                new Progress(new LogEnd(1, 0, 1000, 1000, 3), List.of(), 0, true, 2_000_001_010, 900, false, 0);
        Memory stopped = mirrored(0, 0, EpochBlocks.BLOCK);
        held(watch.check(progress, 900, stopped, () -> 0, delayed(DAY), HELD));
        assertThat(watch.check(progress, 900, mirrored(0, 0, 3), () -> 0, delayed(DAY), HELD)
                        .mayStartAt())
                .isEqualTo(900);
    }
}
