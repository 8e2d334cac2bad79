// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.cli.fake.FailedOverClusters;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Scene;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.cli.sync.DiffReport;
import io.kmirrord.model.assessment.CommandTarget;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A printed command acts on the right cluster, and on no more topics than the operator selected. */
final class PrintedCommandsTest extends FailedOverClusters {
    /** An at sign marks where the option belongs. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "run `mirrorctl @end-drill m`, keep the applications on the source, and run `mirrorctl @list`",
                "run `mirrorctl --cluster SOURCE list` or `mirrorctl --bootstrap-server w:1 list`",
                "More steps: " + Commands.BARE + "mirrorctl @check m",
                "step: " + Commands.BARE + "kafka-configs.sh --user '`mirrorctl list`'\nrun `mirrorctl @list`",
                Commands.BARE + "mirrorctl @config m --set 'groups.include=`mirrorctl list`'",
                Commands.BARE + "mirrorctl --cluster SOURCE list",
                "group \037mirrorctl list",
                "the same release for mirrorctl and the daemons",
                "key=mirrorctl list"
            })
    void onlyTheMarkupDecidesAndTheFirstClusterStays(String text) {
        assertThat(Commands.on("west", Commands.on("east", text.replace("@", ""))))
                .isEqualTo(text.replace("@", "--cluster east "));
    }

    @Test
    void aListOfNamesNeverBecomesTheWholeMirror() {
        assertThat(Commands.only(List.of())).containsExactly("TOPICS");
        assertThat(Commands.only(IntStream.range(0, 11).mapToObj(n -> "t" + n).toList()))
                .containsExactly("TOPICS");
    }

    @Test
    void theResultOfAFailbackIsAboutTheReturnedCluster() {
        RecordValue outcome =
                new RecordValue.Outcome(true, "see `mirrorctl describe east`", 1, FakeCluster.NOW_MS, Map.of());
        west.state.react(request -> daemons(request).stream()
                .map(one -> one.key() instanceof RecordKey.RequestOutcome ? new StateRecord(one.key(), outcome) : one)
                .toList());
        assertThat(run(ExitCode.OK, "--cluster east failback west --confirm-loss 12")
                        .out())
                .contains("`mirrorctl --cluster west describe east`");
    }

    @Test
    void theJsonDocumentKeepsItsFields() {
        assertThat(run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 -o yaml")
                        .out())
                .startsWith("verb: failback");
    }

    @Test
    void theWayBackKeepsTheSelection() {
        assertThat(run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 --topics ord.*")
                        .out())
                .contains("`mirrorctl --cluster west plan switchover east --topics 'ord.*'`");
    }

    @Test
    void theSwitchBackKeepsTheSelection() {
        assertThat(new Scene(false).run("switchover west --topics ord.*").out())
                .contains("`mirrorctl --cluster west switchover east --topics 'ord.*'`");
    }

    @Test
    void theRepairOfAnRpoReversalKeepsTheSelection() {
        east.state.seed(new RpoPolicy(List.of(new RpoPolicy.Rule(".*", 60_000, 0))).record("west"));
        assertThat(run(ExitCode.OK, "--cluster east failback west --confirm-loss 12 --topics ord.* --timeout 2s")
                        .out())
                .contains("may lack its RPO limits", "`mirrorctl --cluster west rpo set east --topics 'ord.*'`");
    }

    @Test
    void aPromptNamesTheCluster() {
        Scene scene = new Scene(false);
        scene.run("failover west --drill --yes");
        scene.east.type("no");
        assertThat(scene.run("failover west").err())
                .containsSubsequence("`mirrorctl --cluster east end-drill west", "Type the mirror's name");
    }

    @Test
    void theHistoryNamesTheClusterUnlessAResultCanBeAboutThePeer() {
        for (String verb : List.of("promote", "switchover")) {
            east.state.seed(
                    new StateRecord(
                            new RecordKey.Operation("west", verb),
                            new RecordValue.Operation(
                                    verb, List.of(), "ann", "host", "0.4.0", FakeCluster.NOW_MS, 0, false)),
                    new StateRecord(
                            new RecordKey.OperationOutcome("west", verb),
                            new RecordValue.Outcome(
                                    false, verb + ": `mirrorctl list`", 1, FakeCluster.NOW_MS, Map.of())));
        }
        assertThat(run(ExitCode.OK, "--cluster east history west").out())
                .contains("promote: `mirrorctl --cluster east list`", "switchover: `mirrorctl list`");
    }

    @Test
    void aDiffNamesTheClusterOnlyInItsAdvice() {
        DiffReport report = new DiffReport(
                "west",
                List.of("groups"),
                List.of(new DiffReport.Row(
                        "groups", "`mirrorctl list`", Difference.Kind.DIFFERS, null, null, "`mirrorctl sync`", false)),
                List.of(new DiffReport.NotRead("acls", "source", "invalid", "`mirrorctl config`")),
                Map.of());
        assertThat(report.withAdvice(text -> Commands.on("east", text)).print())
                .contains("`mirrorctl list`", "`mirrorctl --cluster east sync`", "`mirrorctl --cluster east config`");
    }

    @Test
    void aControlCharacterInANameIsNotMarkup() {
        assertThat(east.run("describe", "a\037b").err()).contains("u001fb");
    }

    @Test
    void noDocumentRepeatsTheClausesOfAnItem() {
        Skipped item = Skipped.topic("orders", "NO_TOPIC", "is gone; stop it", new Clauses("is gone", "stop it"));
        assertThat(List.of(OutputFormat.JSON, OutputFormat.YAML))
                .allSatisfy(format -> assertThat(format.document(item)).containsOnlyOnce("is gone"));
    }

    @Test
    void anErrorKeepsTheClusterAndTheSelection() {
        assertThat(rejected(ExitCode.REFUSED, "--cluster east resume west --topics orders"))
                .contains("`mirrorctl --cluster east plan failback west --topics orders`");
    }

    @Test
    void aFindingKeepsTheSelection() {
        east.state.seed(Samples.heartbeat(1, 2_000), Samples.heartbeat(2, 2_000));
        for (String topic : List.of("bills", "users")) {
            east.state.seed(
                    Samples.desired("west", topic, Desired.PAUSED),
                    Samples.state("west", topic, 0, StateName.PAUSED, 4));
            east.topics.put(topic, Samples.facts(topic, 1));
        }
        assertThat(east.run("describe", "west").out()).contains("`mirrorctl resume west`");
        for (String line : List.of(
                "describe west --topics us.*,orders", "describe west --topics users -o json", "explain users")) {
            assertThat(east.run(line.split(" ", -1)).out()).as(line).contains("`mirrorctl resume west --topics users`");
        }
    }

    @Test
    void aFailedPartitionDoesNotStopTheWholeMirror() {
        FakeCluster cluster = VerbFixture.west();
        cluster.state.seed(Samples.failed("west", "orders", 1, FailureCode.EPOCH_LIMIT, 1, -1));
        assertThat(cluster.run("describe", "west").out()).contains("`mirrorctl stop west --topics TOPIC`");
    }

    @Test
    void aSourceDoesNotMistakeTheDestinationsCommandForItsOwn() {
        assertThat(Commands.on("west", FindingCode.RPO_EXCEEDED.remedy(new CommandTarget("m", List.of(), true))))
                .contains("`mirrorctl --cluster DESTINATION rpo release m`");
        assertThat(Commands.on("east", FindingCode.RPO_EXCEEDED.remedy("m")))
                .contains("`mirrorctl --cluster east rpo release m`");
    }

    @Test
    void anOlderDaemonsCommandForTheSourceIsNotSentToTheDestination() {
        Skipped item =
                new Skipped("topic", "orders", "UNCONFIRMED", "run `mirrorctl rpo release m --force` on the source");
        east.state.seed(new StateRecord(
                new RecordKey.SyncReport("west", RpoEvidence.ORPHANED, 1),
                new RecordValue.SyncReport(List.of(item), Map.of("UNCONFIRMED", 1), FakeCluster.NOW_MS)));
        assertThat(run(ExitCode.OK, "--cluster east describe west --all").out())
                .contains("`mirrorctl --cluster SOURCE rpo release m --force`")
                .doesNotContain("east rpo release");
    }
}
