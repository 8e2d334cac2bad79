// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import static io.kmirrord.cli.fake.VerbFixture.obey;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.DaemonRequest.StartPreview;
import io.kmirrord.model.view.PreviewOutcome;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PlanFailbackTest {
    private static final String NEEDS_CONSENT = "the start would be rejected: confirm with --confirm-loss 30";

    private final FakeCluster cluster = west();

    private Run planAfterAStop(boolean done, String message, Map<String, String> details) {
        obey(cluster, StateName.STOPPED);
        assertThat(cluster.run("stop", "west").exitCode()).isEqualTo(ExitCode.OK);
        cluster.state.react(record ->
                record.key() instanceof RecordKey.Request request && record.value() instanceof StartPreview
                        ? List.of(new StateRecord(
                                new RecordKey.RequestOutcome("west", request.requestId()),
                                new RecordValue.Outcome(done, message, 1, FakeCluster.NOW_MS, details)))
                        : List.of());
        return cluster.run("plan", "failback", "west");
    }

    @Test
    void theClusterThatTookOverPrintsTheStepsForTheFormerSource() {
        Run run = planAfterAStop(true, NEEDS_CONSENT, Map.of("taken over by the destination", "orders"));
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains("this cluster took over orders", "FORMER_SOURCE plan failback REVERSE")
                .doesNotContain("--confirm-loss", "start west");
    }

    @Test
    void theFormerSourcePrintsTheTruncationAlthoughItsMirrorIsStoppedToo() {
        Run run = planAfterAStop(true, NEEDS_CONSENT, Map.of("taken over by the destination", ""));
        assertThat(run.out()).contains(NEEDS_CONSENT).doesNotContain("taken over by the destination", "FORMER_SOURCE");
    }

    @Test
    void aShortenedListOfTopicsKeepsItsCount() {
        List<String> topics =
                IntStream.range(1_000, 1_507).mapToObj(at -> "t" + at).toList();
        Run run = planAfterAStop(
                true,
                NEEDS_CONSENT,
                PreviewOutcome.NONE.withTakenOver(NameList.of(topics)).details());
        assertThat(run.out())
                .contains("this cluster took over t1000, ", "t1009 and 497 more")
                .doesNotContain("and 7 more");
    }

    @Test
    void anOlderCoordinatorsAdviceIsNotPassedOn() {
        assertThat(planAfterAStop(true, NEEDS_CONSENT, Map.of()).out())
                .contains("the coordinator is too old", "FORMER_SOURCE")
                .doesNotContain("--confirm-loss");
    }

    @Test
    void withTheSourceDownTheErrorNamesTheDirection() {
        Run run = planAfterAStop(false, "cannot list the source topics", Map.of("code", "SOURCE_UNREACHABLE"));
        assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(run.err()).contains("the start would be rejected", "wait until the former source is up");
    }
}
