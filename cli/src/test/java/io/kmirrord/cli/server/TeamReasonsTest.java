// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.report.ErrorReport;
import io.kmirrord.cli.check.CheckReport;
import io.kmirrord.cli.check.PermissionReport;
import io.kmirrord.cli.check.ReadinessReport;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Surveys;
import io.kmirrord.cli.start.FromScratch;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.codec.OutcomeParts;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.SourceProbe;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A team learns why its request failed, and none of the other names in the daemons' texts. */
final class TeamReasonsTest extends ApiFixture {
    private static final String QUOTE = "transaction 'tx-takeover' of group 'auditors' uses unmirrored-0 and bids-0";
    private static final String[] HIDDEN = {"tx-takeover", "auditors", "unmirrored", "bids"};
    private static final String FAILOVER = "POST mirrors/west/failover {'yes':true,'consistent':true}";

    private void enable() {
        cluster.state.seed(new StateRecord(
                new RecordKey.Mirror("west", 2, "op"),
                new RecordValue.Mirror(
                        Map.of("source.profile", "west", "consistent.failover", "true"),
                        List.of("orders", "salaries"),
                        List.of(),
                        null,
                        0,
                        false,
                        nowMs)));
        Surveys.coordinate(cluster);
    }

    private void respond(boolean done, String message, Map<String, String> details) {
        cluster.state.react(record -> record.key() instanceof RecordKey.Request key && record.value() != null
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                        new RecordValue.Outcome(done, message, 1, nowMs, details)))
                : List.of());
    }

    private Map<String, String> blockedBy(String topic) {
        Map<String, String> details = RecoverySets.of(List.of(
                        RecoverySets.TopicSet.blocked(
                                List.of("orders", "unmirrored"),
                                List.of("auditors"),
                                new RecoveryProblem(RecoveryCause.LAG, topic, QUOTE)),
                        new RecoverySets.TopicSet(
                                RecoverySets.Status.NEEDS_CONFIRMATION,
                                List.of("salaries"),
                                List.of(),
                                nowMs - 1_000,
                                340,
                                QUOTE)))
                .details();
        details.put("code", DaemonRequest.ConsistentFailover.NO_RECOVERY_POINT);
        return details;
    }

    @ParameterizedTest
    @ValueSource(strings = {FAILOVER, "GET mirrors/west/plans/failover?consistent=true"})
    void aBlockedFailoverHasItsSetsAndCauseOnEveryServer(String request) {
        enable();
        respond(false, QUOTE, blockedBy("orders"));

        Reply reply = run("owner", request, "key");
        JsonNode error = reply.body().path("error");
        assertThat(reply.text()).doesNotContain(HIDDEN).doesNotContain(Disclosure.WITHHELD);
        assertThat(error.path("message").asText()).endsWith(RecoveryCause.LAG.text());
        assertThat(error.path("whatToDo").asText()).contains("in exclude", "confirmLoss to 340");
        assertThat(error.findValues("topics"))
                .map(JsonNode::toString)
                .containsExactly("[\"orders\"]", "[\"salaries\"]");
        assertThat(error.findValuesAsText("reason"))
                .containsExactly(RecoveryCause.LAG.text(), RecoveryCause.OLD_POINT.text());
        assertThat(error.findValuesAsText("blockedBy")).containsExactly("orders");
        restart();
        assertThat(run("owner", request, "key").text()).isEqualTo(reply.text());
        assertThat(run("admin", request, "key").text()).contains(HIDDEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"salaries", "unmirrored"})
    void aHiddenTopicThatBlocksIsNotNamed(String topic) {
        enable();
        respond(false, QUOTE, blockedBy(topic));
        assertThat(send("partial", "GET mirrors/west/plans/failover?consistent=true")
                        .text())
                .contains("orders", RecoveryCause.LAG.text())
                .doesNotContain("salaries")
                .doesNotContain(HIDDEN);
    }

    @Test
    void aTeamLearnsThatAPromotionHasAnObstacleButNotItsNames() {
        ObstacleLines obstacles = new ObstacleLines(List.of(new ObstacleLines.Line("cause", QUOTE)), 0);
        Map<String, String> details = new HashMap<>(OutcomeParts.announced(1));
        details.putAll(obstacles.details(ComparisonCode.LAG));
        Surveys.coordinate(cluster);
        respond(true, "read", details);

        Reply reply = send("owner", "GET mirrors/west/plans/promote");
        assertThat(reply.body().path("obstacles")).map(JsonNode::asText).containsExactly(Disclosure.WITHHELD);
        assertThat(reply.text()).doesNotContain(HIDDEN);
        assertThat(send("admin", "GET mirrors/west/plans/promote").text()).contains(QUOTE);
    }

    @Test
    void aCoordinatorWithoutCausesStillGivesTheSets() {
        enable();
        Map<String, String> details = blockedBy("orders");
        details.remove("cause.0");
        respond(false, QUOTE, details);
        assertThat(run("owner", FAILOVER, "key").text())
                .contains("BLOCKED", "orders", RecoveryCause.UNKNOWN.text())
                .doesNotContain(HIDDEN);
    }

    @Test
    void aRejectionWithoutSetsHasItsCause() {
        assertThat(run("owner", FAILOVER, "disabled").text()).contains(RecoveryCause.NOT_ENABLED.text());
        enable();
        respond(false, QUOTE, Map.of("code", "NO_RECOVERY_POINT", "cause", "IN_PROGRESS"));
        assertThat(run("owner", FAILOVER, "key").text())
                .contains(RecoveryCause.IN_PROGRESS.text())
                .doesNotContain(HIDDEN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET mirrors",
                "GET mirrors/west",
                "GET mirrors/west/lag",
                "GET mirrors/west/plans/failover",
                "GET mirrors/west/plans/promote",
                "POST mirrors/west/failover {'dryRun':true}",
                "POST mirrors/west/failover {'yes':true,'timeout':'1s'}"
            })
    void noReportQuotesTheCoordinatorToTheOwnerOfAllTopics(String request) {
        // No name is known to the state topic, so only the type of a field can hide it.
        String quote = "group 'auditors' reads unmirrored-0";
        Coordinated searching =
                new Coordinated(9_000, Map.of(RecoveryPoint.SUBJECT, new Coordinated.Round(-1, 60_000)));
        cluster.state.lead(StatePartitions.of("west"), 1);
        cluster.state.seed(new StateRecord(
                new RecordKey.Heartbeat(1),
                new RecordValue.Heartbeat(
                        3,
                        "host-1",
                        "0.7.0",
                        true,
                        nowMs,
                        "",
                        null,
                        List.of(),
                        Map.of("west", searching),
                        List.of(),
                        List.of(),
                        List.of(),
                        Rehearsal.NONE,
                        BridgeCondition.NONE,
                        -1)));
        report(RecoveryPoint.SUBJECT, new Skipped("mirror", "west", "NO_RECOVERY_POINT", quote));
        report("groups", new Skipped("group", "auditors", "REFUSED", quote));
        report("configs", new Skipped("topic", "orders", "STREAMS_TOPICS_MISSING", quote));
        assertThat(send("admin", "GET mirrors/west").text()).contains("recovery point (" + quote);

        Reply reply = run("owner", request, "key");
        assertThat(reply.status()).isLessThan(300);
        assertThat(reply.text()).doesNotContain(HIDDEN);
    }

    private void report(String subject, Skipped item) {
        cluster.state.seed(new StateRecord(
                new RecordKey.SyncReport("west", subject, 1),
                new RecordValue.SyncReport(List.of(item), Map.of(item.reason(), 1), nowMs)));
    }

    @Test
    void aFailedCheckHasCausesTopicsAndRemedies() {
        respond(
                false,
                "3 problems",
                Map.of(
                        "READ on orders, unmirrored, salaries and 2 more",
                        QUOTE + "\ngrant READ",
                        "DESCRIBE on group auditors",
                        QUOTE + "\ngrant DESCRIBE",
                        "a later test of bids",
                        QUOTE));
        assertThat(run("owner", "POST mirrors/west/check", "key").text())
                .contains(
                        SourceProbe.READ.cause(),
                        SourceProbe.GROUP_OFFSETS.cause(),
                        SourceProbe.OTHER.cause(),
                        "[\"orders\",\"salaries\"]",
                        "grant READ")
                .doesNotContain(HIDDEN)
                .doesNotContain(Disclosure.WITHHELD);
    }

    @Test
    void aGrantForTheDaemonsIsOnlyForAdministrators() {
        String grant = new Grantee("User:replicator", true, "source-1:9093")
                .complete(Role.MIRROR, Permission.ifHidden("orders", TopicNames.SAME));
        respond(false, "1 problem", Map.of("OffsetsForLeaderEpoch on broker 1", "denied\n" + grant));
        cluster.state.seed(
                Samples.failed("west", "orders", 0, new Failure(FailureCode.SOURCE_UNAUTHORIZED, grant), 1, -1));
        for (String request :
                List.of("POST mirrors/west/check", "GET mirrors/west", "GET mirrors/west/plans/failover")) {
            assertThat(run("owner", request, "key").text()).as(request).doesNotContain("replicator", "source-1");
        }
        assertThat(run("admin", "POST mirrors/west/check", "key").text()).contains("User:replicator", "source-1:9093");
        assertThat(send("admin", "GET mirrors/west").text()).contains("User:replicator", "source-1:9093");
        assertThat(send("owner", "GET mirrors/west").text()).contains("SOURCE_UNAUTHORIZED");
    }

    @Test
    void onlyAStrictCheckFailsForItsReadiness() {
        respond(true, "2 topics", Map.of());
        assertThat(run("owner", "POST mirrors/west/check", "plain").text())
                .contains("SUCCEEDED", "ok: 2 topics", "\"ready\":false");
        assertThat(run("owner", "POST mirrors/west/check {'strict':true}", "strict")
                        .text())
                .contains("\"exitCode\":7");
    }

    @Test
    void aReplacedRemedyDoesNotActOnTheWholeMirror() {
        cluster.state.seed(
                Samples.desired("west", "other", Desired.PAUSED),
                Samples.state("west", "other", 0, StateName.PAUSED, 4));
        cluster.topics.put("other", Samples.facts("other", 1));
        assertThat(send("owner", "GET mirrors/west?topics=other").text())
                .contains("`mirrorctl resume west --topics TOPICS`");

        ErrorReport failure =
                ErrorReport.of(CliError.NO_PREVIEW.with("west", QUOTE).selecting(List.of("orders")));
        assertThat(new Disclosure(Visibility.NONE, "west", true).apply(failure).toString())
                .contains("`mirrorctl failover MIRROR --topics TOPICS OPTIONS --accept TORN_TRANSACTIONS`");
    }

    @Test
    void aReadinessItemKeepsItsRiskAndRemedy() {
        ReadinessItem item = ReadinessItem.of(
                        Risk.ACLS_MISSING, List.of("orders", "unmirrored"), List.of("User:auditors"))
                .resolvedBy(
                        List.of(new ReadinessItem.Step(ReadinessItem.Place.SOURCE, QUOTE)),
                        Map.of("acls.include", "auditors", "acls.sync.enabled", "true"));
        PermissionReport.Missing grant = new PermissionReport.Missing(
                Role.DAEMON, "User:auditors", PermissionReport.Need.REQUIRED, List.of(), "topic unmirrored", QUOTE);
        CheckReport report = new CheckReport(
                "west",
                List.of(),
                ReadinessReport.of("west", Map.of(Precaution.HEALTH, item), false),
                new PermissionReport(
                        List.of(new PermissionReport.ClusterGrants("east", List.of(grant))), List.of(QUOTE)),
                false);
        Visibility visible = new Visibility(Set.of("west"), Set.of("orders"), Set.of("west"), Set.of());

        assertThat(new Disclosure(visible, "west", true).apply(report).toString())
                .contains(
                        "OPEN",
                        Risk.ACLS_MISSING.text(),
                        Risk.ACLS_MISSING.remedy("west"),
                        "[\"orders\"]",
                        "\"acls.sync.enabled\":\"true\"")
                .doesNotContain(HIDDEN);
    }

    @Test
    void theEndOfADrillShowsItsTruncationsAndWhyItIsRejected() {
        run("owner", "POST mirrors/west/failover {'yes':true,'drill':true,'timeout':'1ms'}", "drill");
        String preview = "POST mirrors/west/end-drill {'dryRun':true}";

        respond(
                true,
                "would start orders",
                Map.of(
                        "would cut orders-0",
                        "3 records",
                        FromScratch.LOGS,
                        "orders (5 GB)",
                        FromScratch.SPACE,
                        "not checked"));
        assertThat(send("owner", preview).text())
                .contains("end the drill of orders", "would start orders", "\"would cut orders-0\":\"3 records\"")
                .doesNotContain(Disclosure.WITHHELD);

        respond(
                true,
                "auditors are active",
                Map.of("would be rejected", "ACTIVE_CONSUMERS", "groups with active members", "4711"));
        assertThat(send("owner", preview).text())
                .contains("ACTIVE_CONSUMERS", "groups with active members")
                .doesNotContain("auditors", "4711");

        respond(false, QUOTE, Map.of("code", "ACTIVE_CONSUMERS"));
        assertThat(run("owner", "POST mirrors/west/end-drill {'yes':true}", "end")
                        .text())
                .contains(RefusalCode.ACTIVE_CONSUMERS.meaning())
                .doesNotContain(HIDDEN)
                .doesNotContain(Disclosure.WITHHELD);
    }

    @Test
    void theFirstCheckSaysWhyTheStartWouldFail() {
        cluster.state.seed(Samples.mirror("merge", "other"));
        respond(true, "1 topic", Map.of("start rejected", QUOTE, "code", "EXISTS_AT_DESTINATION"));
        assertThat(run("owner", "POST mirrors/merge/check", "key").text())
                .contains(RefusalCode.EXISTS_AT_DESTINATION.meaning())
                .doesNotContain(HIDDEN)
                .doesNotContain(Disclosure.WITHHELD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LAG", "NOT_MIRRORING"})
    void aRejectedPromotionHasItsCause(String code) {
        Surveys.coordinate(cluster);
        respond(false, QUOTE, Map.of("code", code));
        assertThat(run("owner", "POST mirrors/west/promote {'yes':true,'timeout':'5s'}", "key")
                        .text())
                .contains("was not promoted: ", code)
                .doesNotContain(HIDDEN)
                .doesNotContain(Disclosure.WITHHELD);
    }
}
