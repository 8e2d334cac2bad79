// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.plan.Operator;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what list and describe show of a switchover whose command has died. */
final class UnfinishedSwitchoverTest {
    private static final String COMMAND =
            "mirrorctl --cluster east switchover west --topics 'orders.*' --move-listener EXTERNAL";
    private static final HeldTopics HELD = new HeldTopics("west", "east-id", true, List.of("orders"));

    private static StateRecord heartbeat(int node, long ageMs, HeldTopics... holds) {
        return new StateRecord(
                new RecordKey.Heartbeat(node),
                new RecordValue.Heartbeat(
                        9,
                        "host",
                        "0.7.0",
                        true,
                        FakeCluster.NOW_MS - ageMs,
                        "",
                        null,
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(holds),
                        List.of(),
                        Rehearsal.NONE,
                        BridgeCondition.NONE,
                        -1));
    }

    private static void record(FakeCluster source, long atMs, String topic, String command) {
        Stamp stamp = new Stamp("op-" + atMs, atMs, new Operator("ada", "console-1", "0.2.0"));
        source.state.seed(
                stamp.operation("west", UnfinishedSwitchover.VERB, List.of(topic)),
                stamp.outcome("west", false, "interrupted", atMs, Map.of(UnfinishedSwitchover.COMMAND, command)));
    }

    private static JsonNode json(FakeCluster cluster, String verb) throws IOException {
        return Json.MAPPER.readTree(cluster.run(verb, "-o", "json").out());
    }

    @Test
    void theSourceNamesTheCommandThatHeldTheTopic() throws IOException {
        FakeCluster source = new FakeCluster();
        source.state.seed(heartbeat(1, 0, HELD), heartbeat(2, 0, HELD));
        record(source, 1, "orders", "mirrorctl --cluster east switchover west");
        record(source, 2, "orders", COMMAND);
        record(source, 3, "users", "mirrorctl --cluster east switchover west --topics users");
        for (String verb : List.of("list", "describe")) {
            assertThat(source.run(verb).out()).contains("SWITCHOVER_UNFINISHED", "`" + COMMAND + "`");
            assertThat(json(source, verb).path("unfinishedSwitchovers"))
                    .singleElement()
                    .satisfies(one -> {
                        assertThat(one.path("destinationClusterId").asText()).isEqualTo("east-id");
                        assertThat(one.at("/finding/reason").asText()).isEqualTo(UnfinishedSwitchover.COMMITTED);
                        assertThat(one.at("/finding/scope").toString()).isEqualTo("[\"orders\"]");
                    });
        }
    }

    @Test
    void theDestinationIsCriticalAndNamesTheCommand() throws IOException {
        FakeCluster destination = VerbFixture.west();
        VerbFixture.caughtUp(destination);
        destination.state.seed(new StateRecord(
                new RecordKey.SyncReport("west", UnfinishedSwitchover.SUBJECT, 1),
                new RecordValue.SyncReport(
                        new UnfinishedSwitchover(HELD, COMMAND).items(),
                        Map.of(UnfinishedSwitchover.COMMITTED, 1),
                        1)));
        for (String verb : List.of("list", "describe")) {
            assertThat(destination.run(verb).out()).contains("`" + COMMAND + "`");
            JsonNode mirror = json(destination, verb).at("/mirrors/0");
            assertThat(mirror.path("health").asText()).isEqualTo("CRITICAL");
            assertThat(mirror.path("findings").findValuesAsText("code")).containsExactly("SWITCHOVER_UNFINISHED");
        }
    }

    @Test
    void theStoppedMirrorOfAnEarlierSwitchoverIsNotHealthyUntilItStartsAgain() throws IOException {
        FakeCluster source = new FakeCluster();
        source.state.seed(
                Samples.mirror("east", "orders"),
                Samples.desired("east", "orders", Desired.STOPPED),
                Samples.state("east", "orders", 0, StateName.STOPPED, 4),
                heartbeat(1, 0, HELD));
        source.topics.put("orders", Samples.facts("orders", 1));
        assertThat(json(source, "list").at("/mirrors/0/health").asText()).isEqualTo("CRITICAL");
        source.state.seed(Samples.desired("east", "orders", Desired.MIRRORING));
        assertThat(json(source, "list").findValuesAsText("code")).doesNotContain("SWITCHOVER_UNFINISHED");
    }

    @Test
    void theLastHeartbeatOfADeadDaemonCountsOnlyIfNoOtherDaemonRuns() throws IOException {
        FakeCluster source = new FakeCluster();
        source.state.seed(heartbeat(1, 600_000, HELD));
        assertThat(json(source, "list").path("unfinishedSwitchovers")).hasSize(1);
        source.state.seed(heartbeat(2, 0));
        assertThat(json(source, "list").path("unfinishedSwitchovers")).isEmpty();
    }

    @Test
    void aMoveIsShownWhileARunningDaemonReportsIt() throws IOException {
        for (long ageMs : List.of(0L, 600_000L)) {
            FakeCluster source = new FakeCluster();
            source.state.seed(new StateRecord(
                    new RecordKey.Heartbeat(1),
                    new RecordValue.Heartbeat(
                            9,
                            "host",
                            "0.7.0",
                            true,
                            FakeCluster.NOW_MS - ageMs,
                            "",
                            null,
                            List.of(),
                            Map.of(),
                            List.of(),
                            List.of(),
                            List.of("EXTERNAL"),
                            Rehearsal.NONE,
                            BridgeCondition.NONE,
                            -1)));
            for (String verb : List.of("list", "describe")) {
                assertThat(json(source, verb).path("movedClients").toString())
                        .isEqualTo(ageMs == 0 ? "[\"EXTERNAL\"]" : "[]");
                assertThat(source.run(verb).out().contains("EXTERNAL")).isEqualTo(ageMs == 0);
            }
        }
    }

    @Test
    void aRecordedTextThatIsNotASwitchoverCommandIsNotRecommended() {
        for (String text : List.of("mirrorctl --cluster east delete west", COMMAND + "; echo other")) {
            FakeCluster source = new FakeCluster();
            source.state.seed(heartbeat(1, 0, HELD));
            record(source, 1, "orders", text);
            assertThat(source.run("list").out())
                    .contains("mirrorctl --cluster NAME switchover west", "east-id")
                    .doesNotContain(text);
        }
    }
}
