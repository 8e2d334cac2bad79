// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.apply.RpoPolicies;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.RpoProof;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.RpoRules;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The other commands on a mirror whose topic orders has an RPO limit. */
final class RpoCommandsTest {
    private static final RpoLimit LIMIT = new RpoLimit(Samples.id("orders"), Samples.GENERATION, 1, 150_000, 0, true);
    private static final String BOUND = "RPO limit 150 s";

    private final FakeCluster cluster = VerbFixture.west();

    private void limit(RpoLimit limit) {
        cluster.state.seed(new StateRecord(new RecordKey.RpoLimit("west", "orders"), limit));
    }

    @Test
    void theAdviceReleasesNoOtherTopicsLimit() {
        limit(LIMIT);
        cluster.state.seed(new StateRecord(
                new RecordKey.RpoLimit("west", "users"),
                new RpoLimit(Samples.id("users"), Samples.GENERATION, 1, 150_000, 0, true)));
        assertThat(cluster.run("pause", "west", "--topics", "ord.*").err())
                .contains("`mirrorctl rpo release west --topics orders`");
        assertThat(cluster.run("failover", "west", "--topics", "ord.*", "--dry-run")
                        .out())
                .contains("`mirrorctl --cluster SOURCE rpo release west --topics orders --force`");
    }

    private JsonNode json(String line) throws IOException {
        return Json.MAPPER.readTree(
                cluster.run((line + " -o json").split(" ", -1)).out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1ms", "4s", "5500ms", "25h"})
    void anUnsupportedLimitIsRejected(String max) {
        VerbFixture.refused(cluster, cluster.run("rpo", "set", "west", "--max", max), CliError.BAD_RPO, max);
    }

    @Test
    void onlyLimitZeroRejectsTransactions() {
        VerbFixture.refused(
                cluster,
                cluster.run("rpo", "set", "west", "--max", "60s", "--reject-transactions"),
                CliError.CONTRADICTION,
                "--reject-transactions");
    }

    @Test
    void aPauseAndADrillAreRejectedOnlyForLimitedTopics() {
        limit(LIMIT.withProven(false));
        VerbFixture.refused(cluster, cluster.run("pause", "west"), CliError.RPO_LIMITED, "orders");
        VerbFixture.refused(
                cluster, cluster.run("failover", "west", "--drill", "--yes"), CliError.RPO_LIMITED, "orders");
        assertThat(cluster.run("pause", "west", "--topics", "users", "--no-wait")
                        .exitCode())
                .isZero();
    }

    @Test
    void aFailoverStatesAProvenBoundAndADeleteRemovesItsRecord() throws IOException {
        limit(LIMIT);
        VerbFixture.obey(cluster, StateName.STOPPED);
        Golden.check(
                "rpo-failover.txt", cluster.run("failover", "west", "--yes").out());
        assertThat(json("failover west --yes").path("details").path(BOUND).asText())
                .isEqualTo("orders");
        assertThat(cluster.run("delete", "west", "--yes").exitCode()).isZero();
        assertThat(cluster.state.view().rpoLimits("west")).isEmpty();
    }

    static List<RpoLimit> notInForce() {
        return List.of(
                LIMIT.withProven(false),
                new RpoLimit(LIMIT.topicId(), Samples.GENERATION - 1, 1, 150_000, 0, true),
                new RpoLimit(Samples.id("other"), Samples.GENERATION, 1, 150_000, 0, true));
    }

    @ParameterizedTest
    @MethodSource("notInForce")
    void aLimitThatIsNotInForceIsAFindingAndNoBound(RpoLimit limit) throws IOException {
        limit(limit);
        assertThat(json("list").findValuesAsText("code")).contains("RPO_NOT_IN_FORCE");
        VerbFixture.obey(cluster, StateName.STOPPED);
        assertNoBound(json("failover west --yes"));
    }

    @Test
    void anIncompleteFailoverStatesNoBound() throws IOException {
        limit(LIMIT);
        assertNoBound(json("failover west --yes --timeout 50ms"));
    }

    @Test
    void aTopicThatWasDeletedOnTheDestinationHasNoBound() throws IOException {
        limit(LIMIT);
        cluster.topics.remove("orders");
        assertNoBound(json("failover west --topics orders --yes --timeout 50ms"));
    }

    private static void assertNoBound(JsonNode report) {
        assertThat(report.path("details").has(BOUND)).isFalse();
        assertThat(report.path("details").path(RpoEffects.UNPROVEN).asText()).isEqualTo("orders");
    }

    @Test
    void aGapEndsTheBound() {
        limit(LIMIT);
        cluster.state.seed(Samples.missing("west", "orders", 0, 10, 20));
        assertThat(RpoEffects.details(RpoEffects.bounds(cluster.state.view(), "west", Set.of("orders"), Set.of())))
                .containsOnlyKeys(RpoEffects.UNPROVEN);
    }

    @Test
    void theTruncationOfAConsistentFailoverIsAddedToTheBound() {
        limit(LIMIT);
        Cuts.Cut rewind = new Cuts.Cut(new EffectId(Samples.GENERATION, 7, 1), SalvageReason.REWIND, 5, 9, 4, 100);
        cluster.state.seed(Samples.cut("west", "orders", 1, Samples.GENERATION, new Cuts(1, 4, 100, List.of(rewind))));
        assertThat(RpoEffects.details(RpoEffects.bounds(cluster.state.view(), "west", Set.of("orders"), Set.of())))
                .containsOnlyKeys(BOUND + ", plus the truncation");
    }

    @Test
    void anImportedLimitIsNotProven(@TempDir Path dir) throws IOException {
        limit(LIMIT);
        Path file = Files.writeString(
                dir.resolve("state"), cluster.run("state", "export").out());
        FakeCluster restored = new FakeCluster();
        FakeCluster.Run run = restored.run("state", "import", file.toString());
        assertThat(restored.state.view().rpoLimits("west"))
                .as(run.err())
                .containsEntry("orders", LIMIT.withProven(false));
    }

    @Test
    void listShowsTheFindingsOfBothRolesButNotThoseOfADeadDaemon() throws IOException {
        limit(LIMIT);
        VerbFixture.caughtUp(cluster);
        cluster.state.seed(
                report(1, false, "west", "orders", false),
                report(2, true, "east", "bills", true),
                report(3, true, "east", "old", true),
                Samples.heartbeat(3, 600_000));
        assertThat(json("list").path("mirrors").findValuesAsText("code")).containsExactly("RPO_AT_RISK");
        assertThat(json("list").at("/rpo/onSource/0/finding/scope"))
                .map(JsonNode::asText)
                .containsExactly("bills");
        Golden.check("rpo-list.txt", cluster.run("list").out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"9s", "10500ms", "25h"})
    void anUnsupportedReleaseIsRejected(String after) {
        VerbFixture.refused(
                cluster,
                cluster.run("rpo", "set", "west", "--max", "5s", "--release-after", after),
                CliError.BAD_RELEASE,
                after);
    }

    @Test
    void aPolicyIsAppliedAndExportedAndItsUnlimitedTopicsAreFindings(@TempDir Path dir) throws IOException {
        String before = cluster.run("export").out();
        Path file = Files.writeString(
                dir.resolve("mirrors.yaml"),
                before + "    rpo: [{topics: .*, max: 1m, release-after: 10m}, {topics: users, max: none}]");
        assertThat(cluster.run("apply", "-f", file.toString()).exitCode()).isZero();
        assertThat(cluster.run("list").out()).contains("the RPO limit of orders is not in force (NOT_SET)");
        limit(LIMIT);
        assertThat(json("describe west").findValuesAsText("reason")).contains("OTHER_LIMIT");
        String after = cluster.run("export").out();
        assertThat(after).contains("max: 60s", "release-after: 600s", "max: none");
        for (String unchanged : List.of(before, after)) {
            assertThat(cluster.run(
                                    "apply",
                                    "--dry-run",
                                    "-f",
                                    Files.writeString(file, unchanged).toString())
                            .exitCode())
                    .isZero();
        }
        Files.writeString(file, before + "    rpo: [{topics: a, max: 1s}, {topics: b}]");
        assertThat(cluster.run("apply", "-f", file.toString()).err()).contains("limit of '1s'", "'max'");
    }

    @Test
    void aPolicyWithAPrefixSurvivesASwitchoverAndItsReversal() {
        RpoPolicy own = new RpoPolicy(
                List.of(new RpoPolicy.Rule("west[.]pay.*", 60_000, 0), RpoPolicy.Rule.exempting("west.pay2")));
        TopicNames names = TopicNames.of(Map.of(TopicNames.PREFIX, "west."));
        RpoPolicy reverse =
                RpoPolicies.reversed(own, RpoPolicy.NONE, names.reversed(), List.of("west.pay1", "west.pay2"));
        assertThat(RpoRules.wanted(reverse, List.of("pay1", "pay2", "pay3", "other")))
                .containsOnlyKeys("pay1", "pay3");
        assertThat(RpoPolicies.reversed(reverse, own, names, List.of("pay1", "pay2")))
                .isEqualTo(own);
    }

    @Test
    void aPendingLimitNeedsEveryPartitionAndNoLateProofUndoesItsWithdrawal() {
        RpoLimit pending = new RpoLimit(LIMIT.topicId(), Samples.GENERATION, 5, 150_000, 0, false, 0, false, true);
        limit(pending);
        cluster.state.seed(proof(1, 5, 0), proof(2, 4, 1));
        assertThat(RpoEvidence.lapsed(cluster.state.view(), "west")).containsEntry("orders", "CATCHING_UP");
        cluster.state.seed(proof(2, 5, 1));
        assertThat(RpoEvidence.lapsed(cluster.state.view(), "west")).isEmpty();
        limit(pending.withProven(false));
        cluster.state.seed(proof(3, 5, 1));
        assertThat(RpoEvidence.lapsed(cluster.state.view(), "west")).containsEntry("orders", "NOT_PROVEN");
    }

    private static StateRecord proof(int node, long attempt, int partition) {
        return new StateRecord(
                new RecordKey.RpoProof("west", node),
                new RpoProof(Map.of("orders", new RpoProof.Topic(attempt, 2, List.of(partition), 0))));
    }

    private static StateRecord report(int node, boolean onSource, String mirror, String topic, boolean exceeded) {
        return new StateRecord(
                new RecordKey.RpoReport(node, onSource),
                new RpoReport(List.of(new RpoReport.Alarm(mirror, topic, exceeded)), List.of()));
    }
}
