// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.command.NamedCluster;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Surveys;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.codec.ReadinessCodec;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.ReadinessSummary;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.SourceProblem;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReadinessCommandTest {
    private final FakeCluster cluster = new FakeCluster();
    private final Map<Precaution, ReadinessItem> items = new EnumMap<>(Precaution.class);
    private final Map<String, String> damagedDetails = new HashMap<>();
    private final Map<String, String> problems = new HashMap<>();
    private final List<Rehearsal.Fault> faults = new ArrayList<>();
    private boolean rehearses = true;
    private long beat = 2;

    @BeforeEach
    void healthyMirror() {
        cluster.state.seed(Samples.mirror("west", ".*"));
        Surveys.coordinate(cluster);
        cluster.state.seed(Samples.heartbeat(2, 0));
        topic("orders");
        Precaution.ofCoordinator().forEach(item -> items.put(item, ReadinessItem.of(Risk.NONE)));
        cluster.state.react(record -> {
            if (!(record.key() instanceof RecordKey.Request key) || record.value() == null) {
                return List.of();
            }
            if (record.value() instanceof DaemonRequest.ReadinessRequest) {
                rehearsed(rehearses ? key.requestId() : "earlier");
            }
            Map<String, String> details = ReadinessCodec.encode(items);
            details.putAll(damagedDetails);
            return List.of(new StateRecord(
                    new RecordKey.RequestOutcome("west", key.requestId()),
                    record.value() instanceof DaemonRequest.ReadinessRequest
                            ? new RecordValue.Outcome(true, "evaluated", 1, FakeCluster.NOW_MS, details)
                            : new RecordValue.Outcome(
                                    problems.isEmpty(),
                                    Plural.of(cluster.topics.size(), "topic") + ", 3 brokers, cluster far",
                                    1,
                                    FakeCluster.NOW_MS,
                                    problems)));
        });
    }

    private void rehearsed(String requestId) {
        for (int node : List.of(1, 2)) {
            cluster.state.seed(new StateRecord(
                    new RecordKey.Heartbeat(node),
                    new RecordValue.Heartbeat(
                            ++beat,
                            "host-" + node,
                            "0.7.0",
                            true,
                            FakeCluster.NOW_MS - 2_000,
                            "",
                            null,
                            List.of(),
                            Map.of("west", Samples.coordinated(2_000)),
                            List.of(),
                            List.of(),
                            List.of(),
                            new Rehearsal(List.of(requestId), faults),
                            BridgeCondition.NONE,
                            -1)));
        }
    }

    private void topic(String name) {
        cluster.state.seed(Samples.desired("west", name, Desired.MIRRORING));
        cluster.state.seed(Samples.state("west", name, 0, StateName.MIRRORING, 1));
        cluster.topics.put(name, Samples.facts(name, 1));
        PartitionProgress progress = Samples.progress("west", name, 0, 10, 10);
        cluster.progress.put(new PartitionId("west", Samples.id(name), 0), progress);
    }

    private void incompleteOrder(List<String> topics) {
        items.put(
                Precaution.ORDER,
                ReadinessItem.of(Risk.ORDER_INCOMPLETE, topics, List.of())
                        .resolvedBy(List.of(), Map.of("consistent.failover.order", "a")));
        items.put(Precaution.DRILL, ReadinessItem.of(Risk.NO_DRILL));
    }

    private String check(int exitCode, int strictExitCode) {
        Run run = cluster.run("check", "west");
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(exitCode);
        assertThat(run.out().lines().count() + run.err().lines().count())
                .as(run.toString())
                .isLessThanOrEqualTo(40);
        assertThat(cluster.run("check", "west", "--strict").exitCode())
                .as(run.toString())
                .isEqualTo(strictExitCode);
        return run.out();
    }

    @Test
    void aHealthyMirror() throws IOException {
        Golden.check("check-healthy.txt", check(ExitCode.OK, ExitCode.OK));
    }

    @Test
    void aDeadSourceGetsNoAdviceToChangeAnything() throws IOException {
        problems.put(
                "connection",
                new SourceProblem(
                                "no broker responded: bootstrap address west-source:9092, unreachable from this host (Connection refused: west-source:9092)",
                                FailureCode.SOURCE_UNREACHABLE.remedy())
                        .stored());
        cluster.progress.clear();
        incompleteOrder(List.of("orders"));
        Stream.of(Precaution.ACLS, Precaution.USERS, Precaution.QUOTAS, Precaution.FAILBACK, Precaution.SWITCHOVER)
                .forEach(item -> items.put(item, ReadinessItem.of(Risk.SOURCE_UNAVAILABLE)));
        String out = check(ExitCode.PARTIAL, ExitCode.PARTIAL);
        assertThat(out).containsOnlyOnce("Connection refused").doesNotContain("mirrorctl config", "--drill");
        Golden.check("check-dead-source.txt", out);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 1_000})
    void damagedTopics(int count) throws IOException {
        List<String> topics =
                IntStream.range(0, count).mapToObj("t-%03d"::formatted).toList();
        topics.forEach(this::topic);
        cluster.topics.remove(topics.get(0));
        topics.stream()
                .skip(1)
                .forEach(name ->
                        cluster.state.seed(Samples.failed("west", name, 0, FailureCode.SOURCE_DIVERGED, 1, -1)));
        incompleteOrder(topics.subList(1, count));
        Golden.check("check-" + count + "-damaged.txt", check(ExitCode.OK, ExitCode.PARTIAL));
        assertThat(cluster.run("check", "west", "--all").out()).contains(topics);
    }

    @Test
    void everyItemKeepsItsLineOnAFullScreen() {
        cluster.brokers = IntStream.rangeClosed(1, 50).boxed().collect(Collectors.toSet());
        items.replaceAll((item, ready) -> ReadinessItem.of(Risk.USERS_MISSING, List.of(), List.of(item + "\n"))
                .resolvedBy(List.of(new ReadinessItem.Step(ReadinessItem.Place.SOURCE, "step of " + item)), Map.of()));
        assertThat(check(ExitCode.OK, ExitCode.PARTIAL))
                .contains(Stream.of(Precaution.values())
                        .filter(item -> item != Precaution.STANDBY)
                        .filter(item -> item != Precaution.PERMISSIONS
                                && item != Precaution.SOURCE
                                && item != Precaution.REHEARSAL)
                        .map(item -> "  " + item.word() + ": ")
                        .toList())
                .contains("More steps", "44 more results");
        assertThat(cluster.run("check", "west", "--all").out()).contains("step of DRILL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "[", "{\"risk\":\"NONE\"}", "{\"risk\":\"OF_A_LATER_RELEASE\"}"})
    void anUnreadableItemIsUnknown(String stored) {
        damagedDetails.put("users", stored);
        assertThat(check(ExitCode.OK, ExitCode.PARTIAL))
                .contains(
                        "users (unknown)",
                        "1 unknown, " + (Precaution.values().length - 2) + " ready",
                        Risk.NOT_REPORTED.text());
    }

    @Test
    void theReminderOfAStartFollowsTheCoordinatorsLastReport() {
        assertThat(afterStart(ReadinessSummary.NONE)).startsWith("To see whether");
        assertThat(afterStart(new ReadinessSummary(true, List.of("acls", "drill"), List.of())))
                .isEqualTo("Not ready for a disaster (acls and more); run `mirrorctl check west`.");
        assertThat(afterStart(new ReadinessSummary(true, List.of(), List.of()))).isEmpty();
    }

    private static String afterStart(ReadinessSummary summary) {
        RecordValue.Heartbeat heartbeat = new RecordValue.Heartbeat(
                1,
                "h",
                "1",
                true,
                0,
                "",
                null,
                List.of(),
                Map.of("west", new Coordinated(0, Map.of(), -1, summary)),
                List.of(),
                List.of(),
                List.of(),
                Rehearsal.NONE,
                BridgeCondition.NONE,
                -1);
        return ReadinessReport.afterStart("west", new Heartbeats(Map.of(1, heartbeat), Map.of(), 0, 0))
                .orElse("");
    }

    @Test
    void itemsAreDismissedByTheirWords() {
        items.put(Precaution.DRILL, ReadinessItem.of(Risk.NO_DRILL));
        assertThat(cluster.run("config", "west", "--set", "check.dismissed=dril")
                        .err())
                .contains("'dril'; accepted: one or more of health,");
        cluster.run("config", "west", "--set", "check.dismissed=drill");
        assertThat(check(ExitCode.OK, ExitCode.OK)).contains("Dismissed: drill");
    }

    @Test
    void brokerSettingsAreDismissedOneByOneOnceEveryDaemonKnowsThem() {
        items.put(
                Precaution.BROKER_SETTINGS,
                ReadinessItem.of(Risk.BROKERS_DIFFER, List.of(), List.of("group.version"))
                        .withNotChecked(List.of("super.users")));
        items.put(
                Precaution.ACLS,
                ReadinessItem.of(Risk.NONE).withIntended(List.of("ALLOW WRITE on topic orders for User:a")));
        String setting = "check.dismissed=drill,broker-settings:num.partitions";
        rehearsed("earlier");
        assertThat(cluster.run("config", "west", "--set", "check.dismissed=num.partitions")
                        .err())
                .contains("'num.partitions'; accepted:", "broker-settings:KEY");
        assertThat(cluster.run("config", "west", "--set", setting).exitCode()).isZero();
        assertThat(check(ExitCode.OK, ExitCode.PARTIAL))
                .contains(
                        "--set " + setting + ",ITEM",
                        "Dismissed: drill, broker-settings:num.partitions",
                        "Intended by acls.exclude: ALLOW WRITE on topic orders for User:a",
                        "Not checked: hidden broker settings (super.users), client settings");
    }

    @Test
    void aProblemOfTheSourceDoesNotHideTheOrderBeforeTheFirstStart() {
        cluster.state.seed(new StateRecord(
                Samples.desired("west", "orders", Desired.MIRRORING).key(), null));
        problems.put("topic __transaction_state", "missing\ncreate it");
        problems.put("order", "declare an order");
        Run run = cluster.run("check", "west");
        assertThat(run.out())
                .contains("__transaction_state", "no running topic")
                .doesNotContain("declare an order");
        assertThat(run.err()).contains("warning: declare an order");
    }

    @Test
    void anAbsentCoordinatorIsNamed() {
        cluster.state.seed(new StateRecord(new RecordKey.Heartbeat(1), null));
        assertThat(cluster.run("check", "west").out()).contains(Risk.NO_COORDINATOR.text());
    }

    @Test
    void commandsNameTheClusterInTextButNotInJson() {
        incompleteOrder(List.of("orders"));
        Map<String, String> named = Map.of(NamedCluster.FILE_VARIABLE, "src/test/resources/east-west.properties");
        assertThat(cluster.runIn(named, "--cluster", "east", "check", "west").out())
                .contains(
                        "  mirrorctl --cluster east config west --set consistent.failover.order=a",
                        "`mirrorctl --cluster east end-drill west --topics TOPIC`")
                .doesNotContainPattern("mirrorctl [a-z]");
        assertThat(cluster.runIn(named, "--cluster", "east", "check", "west", "-o", "json")
                        .out())
                .contains("mirrorctl config west")
                .doesNotContain("--cluster");
    }

    @Test
    void aDaemonThatCannotUseTheSourceRulesOutReady() {
        problems.put("connection", new SourceProblem("rejected", "correct the profile").stored());
        assertThat(check(ExitCode.PARTIAL, ExitCode.PARTIAL))
                .contains("Not ready for a disaster: 1 open", "  source: ");
        assertThat(cluster.run("config", "west", "--set", "check.dismissed=source")
                        .err())
                .contains("accepted: one or more of health, permissions, topics");
    }

    @Test
    void aDaemonThatMayNotReadTheSourceRulesOutReadyToo() {
        problems.put("read", new SourceProblem("not authorized", "grant READ").stored());
        assertThat(check(ExitCode.PARTIAL, ExitCode.PARTIAL))
                .contains("Not ready for a disaster")
                .doesNotContain("Ready for a disaster");
    }

    @Test
    void aNewFaultFailsTheCheckAndALastingOneIsAFinding() throws IOException {
        faults.add(new Rehearsal.Fault("DIRECTORY_UNUSABLE", "north", "of another mirror", true));
        check(ExitCode.OK, ExitCode.OK);
        faults.add(new Rehearsal.Fault("BROKER_UNREACHABLE", "", "broker 3 does not respond", false));
        assertThat(check(ExitCode.OK, ExitCode.PARTIAL)).contains("broker 3 does not respond");
        assertThat(cluster.run("describe", "west").out()).contains("is healthy");
        faults.set(
                1,
                new Rehearsal.Fault("CONTROLLER_UNUSABLE", "", "controller 9: it runs without a storage bridge", true));
        Golden.check("check-failed-rehearsal.txt", check(ExitCode.OK, ExitCode.PARTIAL));
        assertThat(List.of(cluster.run("describe", "west"), cluster.run("plan", "failover", "west")))
                .allSatisfy(
                        run -> assertThat(run.out()).contains("controller 9: it runs without", "[REHEARSAL_FAILED]"));
    }

    @Test
    void aRehearsalOfAnotherRequestDoesNotCount() {
        rehearses = false;
        assertThat(cluster.run("check", "west", "--timeout", "1s").out()).contains(Risk.NOT_REHEARSED.text());
    }
}
