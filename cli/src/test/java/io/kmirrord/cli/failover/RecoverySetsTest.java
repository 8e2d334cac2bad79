// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.model.view.DaemonRequest.ConsistentFailover;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.RecoverySets.Status;
import io.kmirrord.model.view.RecoverySets.TopicSet;
import io.kmirrord.model.view.StateRecord;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands around sets of topics that are blocked, or have an old recovery point. */
final class RecoverySetsTest {
    private static final RecoveryPoint POINT =
            new RecoveryPoint(FakeCluster.NOW_MS - 600_000, 1_200, 7, 2, 340, 0, List.of(), 4, List.of());
    private static final TopicSet BLOCKED = TopicSet.blocked(
            List.of("orders", "orders-unstarted"),
            List.of("billing"),
            new RecoveryProblem(RecoveryCause.LAG, "orders", "orders-1 lags"));
    private static final TopicSet OLD = new TopicSet(
            Status.NEEDS_CONFIRMATION, List.of("users"), List.of("crm"), POINT.atMs(), 340, "users-0 lags");

    private final FakeCluster cluster = west();

    @BeforeEach
    void enable() {
        ConsistentFailoverTest.enable(cluster);
    }

    /** A coordinator that gives every request the same response. */
    private void respond(boolean done, TopicSet... sets) {
        RecoverySets all = RecoverySets.of(List.of(sets));
        Map<String, String> details = new HashMap<>(all.details());
        details.putAll(done ? POINT.details() : Map.of("code", ConsistentFailover.NO_RECOVERY_POINT));
        Outcome outcome = new Outcome(done, all.refusal(), 1, FakeCluster.NOW_MS, details);
        cluster.state.react(record -> record.key() instanceof RecordKey.Request key && record.value() != null
                ? List.of(new StateRecord(new RecordKey.RequestOutcome("west", key.requestId()), outcome))
                : List.of());
    }

    private Run run(String line) {
        return cluster.run(line.split(" "));
    }

    @Test
    void thePlanOffersAnOldPointWithItsAgeAndLoss() throws IOException {
        respond(true, OLD);
        Run run = run("plan failover west --consistent --exclude ord.* -o json");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.REFUSED);
        assertThat(run("failover west --consistent --confirm-loss 340 --dry-run")
                        .exitCode())
                .isEqualTo(ExitCode.OK);
        JsonNode plan = Json.MAPPER.readTree(run.out());
        assertThat(plan.at("/recoverySets/sets/0/status").asText()).isEqualTo("NEEDS_CONFIRMATION");
        assertThat(plan.at("/recoverySets/sets/0/ageMs").asLong()).isEqualTo(600_000);
        assertThat(plan.at("/recoverySets/confirmLoss").asLong()).isEqualTo(340);
        assertThat(plan.at("/left/0").asText()).isEqualTo("orders");
        assertThat(plan.at("/command").asText())
                .isEqualTo("mirrorctl failover west --consistent --exclude 'ord.*' --confirm-loss 340");
    }

    @Test
    void anOldPointIsRejectedBeforeThePromptUnlessItsLossIsConfirmed() {
        respond(true, OLD);
        cluster.type("east");
        assertThat(run("failover west --consistent --confirm-loss 339").err())
                .contains(CliError.NO_RECOVERY_POINT.number(), "--confirm-loss 340`");
        assertThat(run("failover west --consistent --confirm-loss 340").err()).contains(CliError.NOT_AGREED.number());
        assertThat(written(cluster, ScopedFailover.class)).hasSize(2).allMatch(ScopedFailover::preview);
    }

    @Test
    void aBlockedSetIsListedWithTheCommandForTheRest() {
        respond(false, BLOCKED, OLD);
        Run run = run("failover west --consistent --drill --yes");
        assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(run.err())
                .contains(
                        "billing",
                        "crm",
                        "`mirrorctl failover west --consistent --drill --exclude orders --confirm-loss 340`");
        assertThat(run("failover west --consistent --topics orders --yes").err())
                .as("no topic would remain")
                .doesNotContain("--exclude orders");
    }

    @Test
    void theAlternativesKeepTheSelectionAndTheDrill() {
        respond(false, BLOCKED);
        assertThat(run("failover west --consistent --topics ord.* --drill --yes")
                        .err())
                .contains(
                        "`mirrorctl plan failover west --topics 'ord.*' --consistent`",
                        "`mirrorctl failover west --topics 'ord.*' --drill --accept TORN_TRANSACTIONS`");
        assertThat(run("failover west --consistent --exclude users --yes").err())
                .contains("`mirrorctl failover west --topics orders --accept TORN_TRANSACTIONS`");
    }

    @Test
    void theRequestHasTheOptions() {
        respond(false, OLD);
        run("failover west --consistent --exclude orders --confirm-loss 0 --yes");
        assertThat(written(cluster, ScopedFailover.class))
                .singleElement()
                .returns(List.of("orders"), ScopedFailover::excludes)
                .returns(0L, ScopedFailover::confirmedOffsets)
                .returns(false, ScopedFailover::preview);
    }

    @Test
    void optionsThatWouldBeIgnoredAreRejectedBeforeAnyRequest() {
        refused(cluster, run("failover west --consistent --exclude order --yes"), CliError.NO_TOPIC_MATCHES, "order");
        refused(cluster, run("failover west --exclude orders --yes"), CliError.CONTRADICTION, "--exclude");
        refused(
                cluster,
                run("failover west --consistent --accept TORN_TRANSACTIONS --yes"),
                CliError.CONTRADICTION,
                "--consistent");
        refused(cluster, run("plan failover west --exclude orders"), CliError.CONTRADICTION, "--exclude");
        assertThat(run("failover west --consistent --confirm-loss -2 --yes").exitCode())
                .isEqualTo(ExitCode.USAGE);
    }
}
