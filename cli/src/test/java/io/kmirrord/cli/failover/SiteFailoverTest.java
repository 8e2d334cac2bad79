// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Leaders;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Scene;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoveryProblem;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.testkit.mirror.StateValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SiteFailoverTest {
    private final FakeCluster cluster = new FakeCluster();
    private final Set<String> stuck = new HashSet<>();

    @BeforeEach
    void setUp() {
        mirror("a", "west", "W", false);
        mirror("b", "west-of-b", "W", false);
        mirror("n", "north", "N", false);
        cluster.state.react(record -> record.key() instanceof RecordKey.MirrorTopic key && !stuck.contains(key.mirror())
                ? List.of(Samples.state(key.mirror(), key.topic(), 0, StateName.STOPPED, 20))
                : List.of());
        Leaders.confirm(cluster);
    }

    private void mirror(String name, String profile, String clusterId, boolean consistent) {
        String topic = "t" + name;
        cluster.state.seed(
                new StateRecord(
                        new RecordKey.Mirror(name, 1, "op-0"),
                        new RecordValue.Mirror(
                                Map.of(
                                        "source.profile",
                                        profile,
                                        MirrorSettings.CONSISTENT,
                                        String.valueOf(consistent)),
                                List.of(topic),
                                List.of(),
                                clusterId,
                                Samples.GENERATION - 1,
                                false,
                                Samples.GENERATION - 1)),
                Samples.desired(name, topic, Desired.MIRRORING),
                Samples.state(name, topic, 0, StateName.MIRRORING, 4));
        cluster.topics.put(topic, Samples.facts(topic, 1));
        PartitionProgress report = Samples.progress(name, topic, 0, 1_210, 1_200);
        cluster.progress.put(report.partition(), report);
    }

    private Run run(String line) {
        return cluster.run(line.split(" ", -1));
    }

    private Run run(int exitCode, String line) {
        Run run = run(line);
        assertThat(run.exitCode()).as(run.err() + run.out()).isEqualTo(exitCode);
        return run;
    }

    private List<String> stopped() {
        return cluster.state.written().stream()
                .flatMap(record -> record.key() instanceof RecordKey.MirrorTopic key
                        ? Stream.of(key.mirror())
                        : Stream.<String>empty())
                .sorted()
                .toList();
    }

    @Test
    void onePromptCoversEveryProfileOfTheClusterAndARepetitionStopsNothing() {
        Run run = run(0, "failover --source west");
        assertThat(run.err()).containsOnlyOnce("Type 'west' to continue").contains("2 of 2 mirrors from cluster W");
        assertThat(run.out())
                .startsWith("failover --source west: 2 of 2 mirrors done")
                .contains("Lost: at least 20 records");
        run(0, "failover --source W --yes");
        assertThat(stopped()).containsExactly("a", "b");
    }

    @Test
    void aWrongSelectionOrConfirmationChangesNothing() {
        VerbFixture.refused(cluster, run("failover --source wets"), CliError.UNKNOWN_SOURCE, "north, west");
        VerbFixture.refused(cluster, run("failover a x --yes"), CliError.UNKNOWN_MIRROR, "'x'");
        VerbFixture.refused(cluster, run("failover a --source west"), CliError.CONTRADICTION, "--source");
        VerbFixture.refused(cluster, run("failover a b --topics ta"), CliError.CONTRADICTION, "--topics");
        VerbFixture.refused(cluster, run("failover a b"), CliError.SITE_NOT_AGREED, "is not 'failover'");
        cluster.type(null);
        VerbFixture.refused(cluster, run("failover --source west"), CliError.SITE_NOT_AGREED, "no terminal");
        run(ExitCode.USAGE, "failover --yes");
        run(ExitCode.USAGE, "failover a --dryrun");
        run(0, "failover a b --dry-run");
        mirror("old", "west", "N", false);
        VerbFixture.refused(cluster, run("failover --source west --yes"), CliError.UNKNOWN_SOURCE, "N, W");
    }

    @Test
    void aStuckMirrorComesFirstAndTheOthersFinish() {
        stuck.add("b");
        assertThat(run(ExitCode.PARTIAL, "failover b a --yes --timeout 1s").out())
                .containsSubsequence("1 of 2 mirrors done", "TIMED OUT", "done", "b: tb-0");
    }

    @Test
    void noMirrorWaitsForTheResultOfAnother() {
        stuck.addAll(List.of("a", "b"));
        cluster.state.also(record ->
                record.key() instanceof RecordKey.MirrorTopic && stopped().size() == 2
                        ? stuck.stream()
                                .map(name -> Samples.state(name, "t" + name, 0, StateName.STOPPED, 20))
                                .toList()
                        : List.of());
        assertThat(run(0, "failover a b --yes").out()).contains("2 of 2 mirrors done");
    }

    private void coordinate(RecordValue.Outcome outcome, StateRecord... written) {
        mirror("c", "west", "W", true);
        cluster.state.also(record -> record.key() instanceof RecordKey.Request key
                        && Scene.consistent(record.value()) instanceof DaemonRequest.ScopedFailover request
                ? Stream.concat(
                                Stream.of(written).filter(one -> !request.preview()),
                                Stream.of(new StateRecord(new RecordKey.RequestOutcome("c", key.requestId()), outcome)))
                        .toList()
                : List.of());
    }

    @Test
    void aBlockedConsistentMirrorStaysFenced() {
        coordinate(new RecordValue.Outcome(
                false,
                "no journal",
                1,
                FakeCluster.NOW_MS,
                Map.of("code", DaemonRequest.ConsistentFailover.NO_RECOVERY_POINT)));
        assertThat(run(ExitCode.REFUSED, "plan failover --source west --consistent")
                        .out())
                .contains("BLOCKED", "no journal or no topic is replicating: a, b");
        assertThat(run(ExitCode.PARTIAL, "failover --source west --consistent").out())
                .contains("FAILED", "no journal")
                .doesNotContain("SOURCE c");
        assertThat(stopped()).containsExactly("a", "b");
    }

    @Test
    void aConsistentMirrorReportsItsTruncation() {
        RecoveryPoint point =
                new RecoveryPoint(FakeCluster.NOW_MS - 1_500, 1_200, 7, 2, 340, 3, List.of(), 4, List.of());
        coordinate(
                new RecordValue.Outcome(true, "found", 1, FakeCluster.NOW_MS, point.details()),
                new StateRecord(
                        new RecordKey.MirrorTopic("c", "tc", Samples.GENERATION, 1, "coordinator"),
                        StateValues.topic(Samples.id("tc"), Desired.STOPPED, false, false, 1)
                                .withRewind(new Rewind(Map.of(), true))),
                Samples.state("c", "tc", 0, StateName.STOPPED, 20));
        Run run = run(0, "failover --source west --consistent");
        assertThat(List.of(run.err(), run.out()))
                .allSatisfy(
                        text -> assertThat(text).contains("c: recovery point", "plus the truncation of 340 offsets"));
        run(0, "failover --source west --consistent --yes");
        assertThat(stopped()).containsExactly("a", "b");
    }

    /** Mirror c gets the topic "drilled", without which its coordinator finds a recovery point. */
    private void blockByTopic(boolean endedDrill) {
        mirror("c", "west", "W", true);
        cluster.topics.put("drilled", Samples.facts("drilled", 1));
        cluster.state.seed(
                Samples.desired("c", "drilled", Desired.MIRRORING),
                Samples.state("c", "drilled", 0, StateName.MIRRORING, 4));
        if (endedDrill) {
            cluster.state.seed(new StateRecord(
                    new RecordKey.DrillEnd("c", "drilled"),
                    new DrillEnd(Samples.GENERATION, 1 << 20, true, null, FakeCluster.NOW_MS)));
        }
        Map<String, String> blocked = new HashMap<>(RecoverySets.of(List.of(RecoverySets.TopicSet.blocked(
                        List.of("drilled"),
                        List.of(),
                        new RecoveryProblem(RecoveryCause.NOT_RECORDED, "not recorded"))))
                .details());
        blocked.put("code", DaemonRequest.ConsistentFailover.NO_RECOVERY_POINT);
        RecoveryPoint point = new RecoveryPoint(FakeCluster.NOW_MS - 1_500, 1_200, 7, 2, 0, 0, List.of(), 0, List.of());
        cluster.state.also(record -> {
            if (!(record.key() instanceof RecordKey.Request key)
                    || !(record.value() instanceof DaemonRequest.CoordinatorRequest)
                    || !key.mirror().equals("c")) {
                return List.of();
            }
            boolean scoped = record.value() instanceof DaemonRequest.ScopedFailover given
                    && !given.excludes().isEmpty();
            StateRecord outcome = new StateRecord(
                    new RecordKey.RequestOutcome("c", key.requestId()),
                    new RecordValue.Outcome(scoped, "said", 1, FakeCluster.NOW_MS, scoped ? point.details() : blocked));
            return scoped && record.value() instanceof DaemonRequest.ScopedFailover request && !request.preview()
                    ? List.of(
                            new StateRecord(
                                    new RecordKey.MirrorTopic("c", "tc", Samples.GENERATION, 1, "coordinator"),
                                    StateValues.topic(Samples.id("tc"), Desired.STOPPED, false, false, 1)
                                            .withRewind(new Rewind(Map.of(), true))),
                            Samples.state("c", "tc", 0, StateName.STOPPED, 20),
                            outcome)
                    : List.of(outcome);
        });
    }

    @Test
    void theOtherTopicsOfAnEndedDrillFailOverConsistently() {
        blockByTopic(true);
        String plain = "`mirrorctl failover c --topics drilled --accept TORN_TRANSACTIONS`";
        assertThat(run(ExitCode.REFUSED, "failover c --consistent --yes").err())
                .containsSubsequence("`mirrorctl failover c --consistent --exclude drilled`", plain)
                .doesNotContain("`mirrorctl failover c`");
        assertThat(run(ExitCode.PARTIAL, "plan failover --source west --consistent")
                        .out())
                .containsPattern("c +consistent +INCOMPLETE")
                .containsIgnoringWhitespaces(plain);
        for (int repetition = 0; repetition < 2; repetition++) {
            assertThat(run(ExitCode.PARTIAL, "failover --source west --consistent --yes")
                            .out())
                    .contains("2 of 3 mirrors done")
                    .containsIgnoringWhitespaces("c: still read-only: drilled", plain, "can be torn");
        }
        assertThat(cluster.state.view().desired("c", "tc").orElseThrow().rewind())
                .isNotNull();
        assertThat(stopped()).containsExactly("a", "b");
    }

    @Test
    void aRepeatedCommandStillLeavesOutTheDrilledTopicsOfAnUnfinishedFailover() {
        blockByTopic(true);
        cluster.state.seed(new StateRecord(
                new RecordKey.MirrorTopic("c", "tc", Samples.GENERATION, 1, "coordinator"),
                StateValues.topic(Samples.id("tc"), Desired.STOPPED, false, false, 1)
                        .withRewind(new Rewind(Map.of(), false))));
        assertThat(run(ExitCode.PARTIAL, "failover --source west --consistent --yes")
                        .out())
                .containsIgnoringWhitespaces(
                        "c: still read-only: drilled",
                        "`mirrorctl failover c --topics drilled --accept TORN_TRANSACTIONS`");
    }

    @Test
    void aTopicThatIsBlockedForAnotherReasonKeepsItsMirrorFenced() {
        blockByTopic(false);
        assertThat(run(ExitCode.PARTIAL, "failover --source west --consistent --yes")
                        .out())
                .containsPattern("c +consistent +FAILED");
        assertThat(cluster.state.view().desired("c", "tc").orElseThrow().state())
                .isEqualTo(Desired.MIRRORING);
    }

    @Test
    void thePlanAndThePromptStartWithTheEndOfEachDrill() {
        assertThat(run(0, "failover b n --drill --yes").out())
                .contains("  mirrorctl end-drill n\n")
                .doesNotContain("failback");
        String plan = run(0, "plan failover --source west").out();
        Run run = run(0, "failover --source west");
        assertThat(List.of(plan, run.err()))
                .allSatisfy(text ->
                        assertThat(text).containsSubsequence("In a drill", "  mirrorctl end-drill b\n", "MIRROR"));
        assertThat(run.out()).doesNotContain("In a drill");
    }

    @Test
    void aMirrorThatWasFailedOverPlainlyIsDone() {
        mirror("c", "west", "W", true);
        run(0, "failover c --yes");
        assertThat(run(0, "failover --source west --consistent").out())
                .contains("3 of 3 mirrors done", "replicating: a, b, c", "--peer SOURCE c");
    }

    @Test
    void aConsistentFailoverRecommendsEndingTheDrill() {
        coordinate(new RecordValue.Outcome(false, "no journal", 1, FakeCluster.NOW_MS, Map.of()));
        run(0, "failover c --drill --yes");
        String advice = "first run `mirrorctl end-drill c`";
        assertThat(run(ExitCode.REFUSED, "plan failover c --consistent").err()).contains(advice);
        assertThat(run(ExitCode.REFUSED, "failover c --consistent").err()).contains(advice);
        assertThat(run(ExitCode.PARTIAL, "failover --source west --consistent --yes")
                        .out())
                .contains("In a drill", advice);
        cluster.state.seed(Samples.desired("c", "running", Desired.MIRRORING));
        assertThat(run("failover c --consistent").err())
                .contains("warning: a consistent failover does not cover the drill of tc; " + advice);
    }

    @Test
    void anUnreadablePartOfTheStateIsNotASuccess() {
        cluster.state.unreadable(StatePartitions.of("n"));
        assertThat(run(ExitCode.PARTIAL, "failover --source west --yes").out()).contains("Mirrors may be missing");
        assertThat(run(ExitCode.PARTIAL, "failover a n --yes").out()).contains(CliError.LEADERLESS.number());
    }

    @Test
    void fiftyMirrorsFitAScreen() {
        IntStream.range(0, 48).forEach(index -> mirror("team-" + index, "west", "W", false));
        String out = run(0, "failover --source west --yes").out();
        assertThat(out).contains("50 of 50 mirrors done", "at least 500 records", "for m in a b team-0 ");
        assertThat(out.lines().mapToInt(line -> 1 + line.length() / 120).sum()).isLessThan(40);
    }

    @Test
    void theDocumentHasEachResultAndTheWayBack(@TempDir Path dir) throws IOException {
        Path file =
                Files.writeString(dir.resolve("clusters"), "east.bootstrap.servers=e:1\nwest.bootstrap.servers=w:1\n");
        Run run = cluster.runIn(
                Map.of("MIRRORCTL_CLUSTERS", file.toString()),
                "--cluster east failover --source west --yes -o json".split(" ", -1));
        JsonNode second = new ObjectMapper().readTree(run.out()).at("/mirrors/1");
        assertThat(second.at("/result/loss/offsets").asLong()).as(run.out()).isEqualTo(10);
        assertThat(second.path("failback").asText()).isEqualTo("mirrorctl --cluster east plan failback --peer west b");
    }

    @Test
    void theEarliestFailbackDeadlineKeepsItsCommand() {
        List<SiteReport.Member> members = Map.of("a", "2027-02-02", "b", "2027-02-01").entrySet().stream()
                .map(one -> new SiteReport.Member(
                        one.getKey(),
                        "W",
                        false,
                        0,
                        new ChangeReport(
                                        "failover",
                                        one.getKey(),
                                        ChangeReport.Phase.ENDED,
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        Map.of())
                                .withExpiry(new ChangeReport.Expiry(
                                        Instant.parse(one.getValue() + "T00:00:00Z")
                                                .toEpochMilli(),
                                        "fail back before " + one.getValue(),
                                        List.of("run now: alter " + one.getKey()))),
                        null,
                        null,
                        null))
                .toList();
        SiteReport report = new SiteReport("failover", "west", "E", false, false, false, members, List.of());
        assertThat(report.print()).contains("b: fail back before 2027-02-01 (similarly a)", "run now: alter b");
        assertThat(report.print(true)).contains("2027-02-02", "run now: alter a");
    }
}
