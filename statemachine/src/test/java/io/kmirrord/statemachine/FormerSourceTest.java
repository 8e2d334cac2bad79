// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statemachine.decision.EpochStart;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.ReplicaLog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A former source with offsets 0 to 9 becomes the mirror of a cluster that starts later. */
final class FormerSourceTest {
    private static final int EPOCH = 1 << 20;
    private static final Settings DELAYED = settings("source.shrink.delay.ms", "1000");

    private static Settings settings(String key, String value) {
        return MirrorSettings.usable(Map.of("source.profile", "east", key, value))
                .orElseThrow()
                .forTopic(false);
    }

    private static Walk reversed(Settings settings, long sourceStart) {
        return new Walk()
                .lead(3, Walk.desired(1, 0, Desired.MIRRORING), settings, null, null)
                .result(id -> new Event.PositionRead(
                        id, new SourcePosition.Known(2, 10, 0), "source-cluster", EPOCH, sourceStart, 900))
                .fenced()
                .described(Walk.log(10, new EpochStart(2, 0)))
                .result(id -> new Event.EpochAnswered(id, 2, 10));
    }

    @Test
    void theLogStartOffsetOfTheNewSourceIsRememberedAcrossGenerations() {
        Core core = reversed(DELAYED, 4).led().core();
        assertThat(core.memory().reversedStart()).isEqualTo(4);
        assertThat(core.reborn(Position.NOTHING).memory().reversedStart()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1000"})
    void historyBelowAGapIsSalvagedAlthoughTheSourceRetainsMoreOffsets(String delayMs) {
        Walk walk = reversed(settings("source.shrink.delay.ms", delayMs), 50)
                .tail(Tail.ABSENT)
                .result(id -> new Event.CutMeasured(id, 200, EPOCH));
        assertThat(walk.last().effects())
                .containsExactly(new Effect.Salvage(
                        walk.id(),
                        0,
                        200,
                        SalvageReason.FULL_COPY,
                        new SalvageOrigin(SalvageOrigin.FAILBACK, 10, 2, -1)));
    }

    @Test
    void onlyAnExplicitChoiceOverridesTheTopicsOwnRetention() {
        assertThat(settings("source.shrink.delay.ms", "0").withOwnRetention().history())
                .isEqualTo(Settings.History.OWN_RETENTION);
        assertThat(settings("on.source.shrink", "apply").withOwnRetention().history())
                .isEqualTo(Settings.History.FOLLOWED);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "3, 3", "10, 6"})
    void itsOwnLaterStartIsIntendedOnlyWhereItsMirrorHadNotFollowedDeletions(long unfollowedBelow, long intended) {
        SourcePosition stop = new SourcePosition.Known(2, 10, 0, 0, -1, unfollowedBelow, OffsetGaps.NONE, null, false);
        Walk walk = new Walk()
                .lead(3, Walk.desired(1, 0, Desired.MIRRORING), DELAYED, null, null)
                .result(id -> new Event.PositionRead(id, stop, "source-cluster", EPOCH, 1, 900))
                .fenced()
                .described(new LocalLog(
                        6, 10, 10, List.of(new EpochStart(2, 6)), false, true, List.of(new ReplicaLog(1, -1))));
        assertThat(walk.led().core().memory().reversedStart()).isEqualTo(intended);
    }
}
