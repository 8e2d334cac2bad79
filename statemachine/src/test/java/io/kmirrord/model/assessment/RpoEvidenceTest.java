// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static io.kmirrord.model.assessment.StoredState.MIRROR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RpoEvidenceTest {
    private static final long MAX_MS = 5_000;

    private final StoredState state = new StoredState().topic("orders", 1, Desired.MIRRORING);

    private void limit(RpoLimit limit) {
        state.put(new RecordKey.RpoLimit(MIRROR, "orders"), limit);
    }

    private void provenAfter(long discontinuities) {
        limit(new RpoLimit(StoredState.id("orders"), 1, 1, MAX_MS, discontinuities, true));
    }

    private Map<String, String> lapsed() {
        return RpoEvidence.lapsed(state.view, MIRROR);
    }

    private static Memory truncated(SalvageReason reason) {
        Cuts.Cut cut = new Cuts.Cut(new EffectId(1, 1, 1), reason, 60, 80, 20, 200);
        return Memory.beginning(null).withCuts(new Cuts(1, 20, 200, List.of(cut)));
    }

    private static Finding finding(FindingCode code, String reason, String... topics) {
        return new Finding(code, reason, topics.length, List.of(topics), -1);
    }

    private void report(int node, boolean onSource, RpoReport.Alarm... alarms) {
        state.put(new RecordKey.RpoReport(node, onSource), new RpoReport(List.of(alarms), List.of()));
    }

    @Test
    void onlyAProvenLimitIsInForce() {
        provenAfter(0);
        assertThat(lapsed()).isEmpty();
        assertThat(state.findings(Map.of())).isEmpty();

        limit(new RpoLimit(StoredState.id("orders"), 1, 1, MAX_MS, 0, false));
        assertThat(state.findings(Map.of()))
                .containsExactly(finding(FindingCode.RPO_NOT_IN_FORCE, "NOT_PROVEN", "orders"));

        limit(new RpoLimit(StoredState.id("orders"), 1, 1, MAX_MS, 0, false, 0, false, true));
        assertThat(lapsed()).containsExactly(entry("orders", "CATCHING_UP"));
    }

    @Test
    void aNewGenerationOrAnotherTopicIdEndsALimit() {
        limit(new RpoLimit(StoredState.id("deleted"), 1, 1, MAX_MS, 0, true));
        assertThat(lapsed()).containsExactly(entry("orders", "RESTARTED"));

        provenAfter(0);
        state.topic("orders", 2, Desired.MIRRORING);
        assertThat(lapsed()).containsExactly(entry("orders", "RESTARTED"));
    }

    @Test
    void aGapOrATruncationAfterTheProofEndsALimit() {
        state.partition("orders", 0, Memory.beginning(null).withGap(10, 40));
        provenAfter(0);
        assertThat(lapsed()).containsExactly(entry("orders", "GAP_OR_TRUNCATION"));
        provenAfter(30);
        assertThat(lapsed()).isEmpty();

        state.partition("orders", 1, truncated(SalvageReason.ULE_RECOVERY));
        assertThat(lapsed()).containsExactly(entry("orders", "GAP_OR_TRUNCATION"));
        provenAfter(31);
        assertThat(lapsed()).isEmpty();
    }

    @Test
    void neitherAConsistentFailoverNorAnotherMirrorsGapEndsALimit() {
        provenAfter(0);
        state.partition("orders", 0, truncated(SalvageReason.REWIND));
        Recorded gap =
                Samples.recorded(StateName.MIRRORING, Memory.beginning(null).withGap(10, 40), null, null);
        state.put(
                        new RecordKey.Mirror("north", 1, "create"),
                        state.view.mirror(MIRROR).orElseThrow())
                .put(
                        new RecordKey.MirrorPartitionState("north", StoredState.id("orders"), 0, 1, 1),
                        new RecordValue.MirrorPartitionState("orders", gap));

        assertThat(lapsed()).isEmpty();
    }

    @Test
    void aTopicWithoutTheLimitOfItsPolicyIsAFinding() {
        Map<String, RpoPolicy.Rule> policy = Map.of("orders", new RpoPolicy.Rule(".*", MAX_MS, 0));
        assertThat(state.findings(policy)).containsExactly(finding(FindingCode.RPO_NOT_IN_FORCE, "NOT_SET", "orders"));

        provenAfter(0);
        assertThat(state.findings(policy)).isEmpty();
        for (RpoPolicy.Rule other : List.of(new RpoPolicy.Rule(".*", 0, 0), new RpoPolicy.Rule(".*", MAX_MS, 60_000))) {
            assertThat(state.findings(Map.of("orders", other)))
                    .containsExactly(finding(FindingCode.RPO_NOT_IN_FORCE, "OTHER_LIMIT", "orders"));
        }
    }

    @Test
    void theAlarmOfAStoppedTopicIsNotAFindingOnTheDestination() {
        provenAfter(0);
        state.topic("stopped", 1, Desired.STOPPED)
                .put(
                        new RecordKey.RpoLimit(MIRROR, "stopped"),
                        new RpoLimit(StoredState.id("stopped"), 1, 1, MAX_MS, 0, true))
                .heartbeat(1, 1_000);
        report(1, false, new RpoReport.Alarm(MIRROR, "orders", true), new RpoReport.Alarm(MIRROR, "stopped", true));

        assertThat(state.findings(Map.of()))
                .containsExactly(finding(FindingCode.RPO_EXCEEDED, "ON_DESTINATION", "orders"));
    }

    @Test
    void theSourceReportsTheMostUrgentAlarmOfEachTopic() {
        state.heartbeat(1, 1_000).heartbeat(2, 1_000);
        report(
                1,
                true,
                new RpoReport.Alarm("east", "a", true),
                new RpoReport.Alarm("east", "b", false),
                new RpoReport.Alarm("east", "c", false));
        report(2, true, new RpoReport.Alarm("east", "a", false), new RpoReport.Alarm("east", "b", false, true));

        assertThat(RpoEvidence.onSource(state.view, node -> true).get("east"))
                .containsExactly(
                        finding(FindingCode.RPO_EXCEEDED, "ON_SOURCE", "a"),
                        finding(FindingCode.RPO_RELEASED, "ON_SOURCE", "b"),
                        finding(FindingCode.RPO_AT_RISK, "ON_SOURCE", "c"));
        assertThat(RpoEvidence.onSource(state.view, node -> node == 1).get("east"))
                .containsExactly(
                        finding(FindingCode.RPO_EXCEEDED, "ON_SOURCE", "a"),
                        finding(FindingCode.RPO_AT_RISK, "ON_SOURCE", "b", "c"));
    }

    @Test
    void theReportOfADaemonThatHasBeenSilentForAMinuteIsIgnored() {
        report(1, true, new RpoReport.Alarm("east", "a", true));
        state.heartbeat(1, 100_000).heartbeat(2, 159_999);
        assertThat(RpoEvidence.onSource(state.view, node -> true)).containsOnlyKeys("east");

        state.heartbeat(2, 160_000);
        assertThat(RpoEvidence.onSource(state.view, node -> true)).isEmpty();
    }

    @Test
    void anUnconfirmedLimitOfAnotherDestinationCountsOnlyWithAnAlarm() {
        List<RpoReport.Enforced> limits = List.of(
                new RpoReport.Enforced("east", "east-id", MAX_MS, 0, 2, List.of("a", "b"), List.of("a")),
                new RpoReport.Enforced("north", "north-id", MAX_MS, 0, 2, List.of("c", "d"), List.of("c", "d")));
        state.heartbeat(1, 1_000)
                .put(
                        new RecordKey.RpoReport(1, true),
                        new RpoReport(List.of(new RpoReport.Alarm("north", "d", false)), limits));

        assertThat(RpoEvidence.unconfirmed(state.view, "east-id"))
                .containsOnly(entry("a", "east"), entry("d", "north"));
    }
}
