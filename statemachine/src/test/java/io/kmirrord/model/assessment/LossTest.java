// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static io.kmirrord.model.assessment.Samples.NOW_MS;
import static io.kmirrord.model.assessment.Samples.mirroring;
import static io.kmirrord.model.assessment.Samples.partition;
import static io.kmirrord.model.assessment.Samples.recorded;
import static io.kmirrord.model.assessment.Samples.source;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.assessment.Quantity.Certainty;
import io.kmirrord.model.assessment.SourceEnd.Basis;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LossTest {

    private static void assertIs(Quantity quantity, Certainty certainty, long value) {
        assertThat(quantity.certainty()).as(quantity.toString()).isEqualTo(certainty);
        assertThat(quantity.lowerBound()).isEqualTo(value);
    }

    @Test
    void onlyALiveEndOffsetIsExact() {
        assertIs(Loss.of(mirroring(source(150, Basis.LIVE), 100)), Certainty.EXACT, 50);
        assertIs(Loss.of(mirroring(source(150, Basis.CONFIRMED), 100)), Certainty.AT_LEAST, 50);
        assertIs(Loss.of(mirroring(source(100, Basis.UNCONFIRMED), 100)), Certainty.AT_LEAST, 0);
        assertIs(Loss.of(mirroring(SourceEnd.UNKNOWN, 100)), Certainty.UNKNOWN, 0);
        assertIs(Loss.of(mirroring(source(150, Basis.LIVE), -1)), Certainty.UNKNOWN, 0);
    }

    @Test
    void aLogThatMayHaveDivergedIsNeverExact() {
        assertIs(Loss.of(mirroring(source(80, Basis.LIVE), 100)), Certainty.AT_LEAST, 0);
        for (StateName state : List.of(StateName.FAILED, StateName.PREPARING, StateName.ULE_RECOVERY)) {
            assertIs(
                    Loss.of(partition(Desired.MIRRORING, recorded(state), source(100, Basis.LIVE), 100)),
                    Certainty.AT_LEAST,
                    0);
        }
    }

    @Test
    void aPartitionThatHasNotStartedIgnoresRecordsDeletedOnTheSource() {
        assertIs(
                Loss.of(partition(Desired.MIRRORING, null, SourceEnd.live(900, 1_000, 1), 0)), Certainty.AT_LEAST, 100);
    }

    @Test
    void gapsAreLossButNotLag() {
        Recorded gap = recorded(StateName.MIRRORING, Memory.beginning(null).withGap(100, 130), null, null);
        PartitionEvidence atTheGap = partition(Desired.MIRRORING, gap, source(150, Basis.LIVE), 100);
        assertIs(Loss.lag(atTheGap), Certainty.EXACT, 20);
        assertIs(Loss.of(atTheGap), Certainty.EXACT, 50);
        assertIs(Loss.of(atTheGap.with(source(150, Basis.LIVE), 150)), Certainty.EXACT, 30);
        assertIs(Loss.of(atTheGap.with(SourceEnd.UNKNOWN, 150)), Certainty.AT_LEAST, 30);
    }

    @Test
    void clientWritesAfterAStopDoNotHideLoss() {
        Recorded stopped = recorded(StateName.STOPPED, Memory.beginning(null), new Position("c", 1, 100, 2, 0), null);
        assertIs(Loss.of(partition(Desired.STOPPED, stopped, source(150, Basis.LIVE), 900)), Certainty.EXACT, 50);
    }

    @Test
    void aTotalIsExactOnlyIfTheSourcesTopicsWereListed() {
        PartitionEvidence live = mirroring(source(150, Basis.LIVE), 100);
        assertThat(Assessment.of(Samples.evidence(live), NOW_MS).loss())
                .isEqualTo(new Quantity.AtLeast(50, NOW_MS - 1_000, Samples.NOT_LISTED.reason()));
        assertIs(listed(live).loss(), Certainty.EXACT, 50);
    }

    @Test
    void aTopicThatIsNotMirroredCountsInFull() {
        PartitionEvidence live = mirroring(source(100, Basis.LIVE), 100);
        Assessment known = listed(live, new Evidence.Unmirrored("t-new", SourceEnd.live(10, 343, NOW_MS)));
        assertIs(known.loss(), Certainty.EXACT, 333);
        assertThat(known.lagByTopic()).containsOnlyKeys("orders", "t-new");
        assertThat(known.findings()).containsExactly(Finding.of(FindingCode.TOPIC_MISSING, List.of("t-new")));
        assertIs(
                listed(live, new Evidence.Unmirrored("t-new", SourceEnd.UNKNOWN))
                        .loss(),
                Certainty.AT_LEAST,
                0);
    }

    private static Assessment listed(PartitionEvidence partition, Evidence.Unmirrored... missing) {
        Evidence.Listed listed = new Evidence.Listed(List.of(missing));
        return Assessment.of(
                new Evidence(List.of(partition), Map.of(), Samples.COORDINATED, List.of(), listed), NOW_MS);
    }
}
