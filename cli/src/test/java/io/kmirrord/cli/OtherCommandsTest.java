// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static io.kmirrord.cli.fake.VerbFixture.obey;
import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.view.Acl;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.testkit.junit.Golden;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OtherCommandsTest {
    private final FakeCluster cluster = west();

    @TempDir
    Path dir;

    /** Sets up one healthy topic, one with every kind of problem, and one that was deleted. */
    private void trouble() {
        cluster.state.seed(
                Samples.desired("west", "trouble", Desired.MIRRORING),
                Samples.desired("west", "gone", Desired.MIRRORING),
                Samples.desired("west", "new", Desired.MIRRORING),
                Samples.failed("west", "trouble", 0, FailureCode.SOURCE_UNREACHABLE, 2, FakeCluster.NOW_MS + 4_000),
                Samples.failed("west", "trouble", 1, FailureCode.SOURCE_TOPIC_DELETED, 1, -1),
                Samples.state("west", "trouble", 2, StateName.STOPPED, 9),
                Samples.state("west", "gone", 0, StateName.MIRRORING, 4),
                Samples.heartbeat(3, 600_000),
                new StateRecord(
                        new RecordKey.SyncReport("west", "groups", 1),
                        new RecordValue.SyncReport(
                                List.of(new Skipped(
                                        "group", "billing", "GROUP_ACTIVE", "has members at the destination")),
                                Map.of("GROUP_ACTIVE", 3, "NOT_MIRRORING", 12),
                                1_000)),
                Samples.mirror("east"));
        cluster.topics.put("trouble", Samples.facts("trouble", 1, 2, 1, 3, -1));
        for (var figures : List.of(
                Samples.progress("west", "orders", 0, 1_000, 990), Samples.progress("west", "orders", 1, -1, 50))) {
            cluster.progress.put(
                    new PartitionId(
                            "west", Samples.id("orders"), figures.partition().partition()),
                    figures);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "list",
                "list -o json",
                "list -o yaml",
                "describe",
                "describe west --all",
                "describe west -o json",
                "describe west --failed",
                "describe west --topics orders",
                "lag west",
                "lag west -o json",
                "plan failover west",
                "plan promote west -o yaml",
                "explain trouble-0",
                "explain orders",
                "explain billing",
                "explain nothing",
                "config west",
                "config west -o json"
            })
    void outputMatchesTheExpectedText(String command) throws Exception {
        trouble();
        var run = cluster.run(command.split(" ", -1));
        assertThat(run.err()).matches(command.equals("list") ? "(Stage of mirror west \\(.*\\R){2}Next: .*\\R" : "");
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        Golden.check("verb-" + command.replaceAll("[^a-z]+", "-") + ".txt", run.out());
        assertThat(cluster.state.written()).isEmpty();
    }

    @Test
    void recordsMissingFromAMirrorPartitionAreShownAndAreNotLag() throws Exception {
        cluster.state.seed(Samples.missing("west", "orders", 0, 200, 350));
        cluster.progress.put(
                new PartitionId("west", Samples.id("orders"), 0), Samples.progress("west", "orders", 0, 350, 200));
        assertThat(cluster.run("describe", "west").out())
                .containsIgnoringWhitespaces(
                        "orders-0 is missing 150 offsets that the source deleted before replication, in 1 gap: 200..350");
        var partition = new ObjectMapper()
                .readTree(cluster.run("describe", "west", "-o", "json").out())
                .at("/mirrors/0/topics/0/partitions/0");
        assertThat(partition.at("/gaps/offsets").asLong()).isEqualTo(150);
        assertThat(partition.path("lag").asLong(-1)).isZero();
    }

    @Test
    void anUnreachableSourceShowsItsLastOffsetsAndASilentDaemonDoesNotFreezeTheLag() throws Exception {
        var last = Samples.progress("west", "orders", 0, 1_000, 1_000);
        var away = new PartitionProgress(
                last.partition(), "orders", 0, 0, 1_000, 1_000, 1_000, 95_000, FakeCluster.NOW_MS - 95_000, 0, "", 0);
        cluster.progress.put(last.partition(), away);
        cluster.state.seed(Samples.heartbeat(1, 2_000));
        assertThat(cluster.run("list").out())
                .contains("95 s", "no response from the source since 2026-12-01T11:58:25Z");
        assertThat(cluster.run("describe", "west", "--all").out())
                .contains("needs attention: no response from the source since")
                .containsPattern("orders-0 +.* 1000 +1000 +0 +95 s ");
        cluster.state.seed(Samples.heartbeat(1, 600_000));
        var mirror = new ObjectMapper()
                .readTree(cluster.run("list", "-o", "json").out())
                .at("/mirrors/0");
        assertThat(mirror.path("lagMs").asLong()).as("its daemon is dead").isEqualTo(695_000);
    }

    @Test
    void historyListsOperationsWithTheirCost() throws Exception {
        var last = Samples.progress("west", "orders", 0, 1_500, 1_200);
        cluster.progress.put(last.partition(), last);
        obey(cluster, StateName.STOPPED);
        cluster.run("config", "west", "--set", "on.gap=fail");
        cluster.run("failover", "west");
        Golden.check("history.txt", cluster.run("history").out());
        Golden.check(
                "history-details.txt",
                cluster.run("history", "west", "--last", "1", "--details").out());
        assertThat(cluster.run("history", "east").out()).isEqualToIgnoringNewLines("no operations recorded");
    }

    @Test
    void planShowsTheCostAndLagShowsTheTrend() throws Exception {
        var now = Samples.progress("west", "orders", 0, 10_000, 4_000);
        cluster.progress.put(now.partition(), now);
        cluster.earlier.put(
                now.partition(),
                new PartitionProgress(
                        now.partition(), "orders", 0, 0, 9_400, 1_000, 1_000, 0, -1, 96, "", now.atMs() - 60_000));
        cluster.transactions.put(new TopicPartition("orders", 0), 3_900L);
        Golden.check("lag-catching-up.txt", cluster.run("lag", "west").out());
        Golden.check("plan-busy.txt", cluster.run("plan", "failover", "west").out());
    }

    @Test
    void aMirrorIsDeletedOnceAllItsTopicsAreStopped() {
        refused(
                cluster,
                cluster.run("delete", "west"),
                CliError.MIRROR_NOT_EMPTY,
                "orders, users",
                "mirrorctl stop west");
        obey(cluster, StateName.STOPPED);
        cluster.run("stop", "west", "--no-wait");
        var added = new RecordKey.AclSync("west", 1, "TOPIC", "LITERAL", "orders");
        var acls = List.of(new Acl("User:app", "*", "READ", "ALLOW"));
        cluster.state.seed(new StateRecord(added, new RecordValue.AclSync(1, acls, 0, Map.of())));
        var run = cluster.run("delete", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(cluster.state.view().get(added))
                .as("it owns nothing any more")
                .isEmpty();
        assertThat(cluster.state.view().mirror("west")).isEmpty();
        assertThat(cluster.run("describe", "west").err()).contains("KM2001").contains("this cluster has no mirrors");
        assertThat(cluster.run("list").out()).isEqualToIgnoringNewLines("no mirrors");
    }

    @Test
    void aTopicThatHasNotFinishedStoppingPreventsDeletingItsMirror() {
        assertThat(cluster.run("stop", "west", "--no-wait").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.run("delete", "west").err()).contains("KM2004").contains("orders, users");
        cluster.topics.clear();
        assertThat(cluster.run("delete", "west").exitCode()).isEqualTo(ExitCode.OK);
    }

    @Test
    void settingsAreChangedTogether() {
        var run = cluster.run("config", "west", "--set", "on.gap=fail", "--set", "max.cut.records=9");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(cluster.run("config", "west", "--unset", "on.gap").exitCode())
                .isEqualTo(ExitCode.OK);
        assertThat(written(cluster, RecordValue.Mirror.class).get(1).config())
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of("source.bootstrap.servers", "west-source:9092", "max.cut.records", "9"));
        assertThat(written(cluster, RecordValue.Mirror.class).get(1).includes()).containsExactly("orders", "users");
        assertThat(cluster.state.view().revision("west")).isEqualTo(3);
        var same = cluster.run("config", "west", "--set", "max.cut.records=9");
        assertThat(same.out()).contains("nothing to do").contains("already has these settings");
    }

    @Test
    void patternsAreAddedAndRemovedAndLiveTopicsStayAsTheyAre() {
        var arguments =
                new ArrayList<>(List.of("config", "west", "--add-topics", "logs-.*", "--remove-topics", "users"));
        arguments.addAll(List.of("--add-exclude", "ord.*,tmp", "--dry-run"));
        assertThat(cluster.run(arguments.toArray(String[]::new)).out())
                .contains("add topics logs-.*", "remove topics users", "add exclude ord.*");
        arguments.remove("--dry-run");
        var run = cluster.run(arguments.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains("1 started topic is now excluded but still mirrored, including orders")
                .contains("mirrorctl stop west --topics 'ord.*,tmp'");
        var changed = written(cluster, RecordValue.Mirror.class).get(0);
        assertThat(changed.includes()).containsExactly("orders", "logs-.*");
        assertThat(changed.excludes()).containsExactly("ord.*", "tmp");
        assertThat(written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
        assertThat(cluster.run("config", "west", "--remove-exclude", "tmp").exitCode())
                .isEqualTo(ExitCode.OK);
        assertThat(written(cluster, RecordValue.Mirror.class).get(1).excludes()).containsExactly("ord.*");
        assertThat(cluster.run("config", "west", "--add-exclude", "ord.*").out())
                .contains("nothing to do");
    }

    @Test
    void invalidPatternsAreReportedWithAnErrorCode() {
        refused(
                cluster,
                cluster.run("config", "west", "--remove-topics", "order"),
                CliError.PATTERN_NOT_SET,
                "'order'",
                "orders, users");
        refused(cluster, cluster.run("config", "west", "--add-exclude", "a("), CliError.BAD_PATTERN, "a(");
        refused(cluster, cluster.run("config", "west", "--add-topics", "__x"), CliError.RESERVED_TOPIC, "__x");
        refused(
                cluster,
                cluster.run("config", "west", "--add-topics", "a", "--remove-topics", "a"),
                CliError.CONTRADICTION,
                "--remove-topics a");
    }

    @Test
    void scopesOfAclsAreCheckedWithTheirPatterns() {
        refused(
                cluster,
                cluster.run("config", "west", "--set", "acls.include=topic;a(;READ;ALLOW;User:app"),
                CliError.BAD_SETTINGS,
                "acls.include: pattern 'a('",
                "RE2 patterns");
        refused(
                cluster,
                cluster.run("config", "west", "--set", "acls.exclude=cluster;*;*;*;*"),
                CliError.BAD_SETTINGS,
                "'cluster' is never synced",
                "accepted: topic, group, transactional-id");
        var run = cluster.run(
                "config",
                "west",
                "--set",
                "acls.sync.enabled=true",
                "--set",
                "acls.include=topic;orders-.*;READ;*;User:CN=app,OU=b,group;*;*;*;User:(a|b)");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
    }

    @Test
    void invalidSettingsAreReportedWithAnErrorCode() {
        refused(
                cluster,
                cluster.run("config", "west", "--set", "sasl.jaas.config=x", "--set", "on.gap=no"),
                CliError.BAD_SETTINGS,
                "sasl.jaas.config is not a setting",
                "continue, fail");
        refused(
                cluster,
                cluster.run("config", "west", "--unset", "on.gap"),
                CliError.SETTING_NOT_SET,
                "on.gap",
                "source.bootstrap.servers");
        refused(
                cluster,
                cluster.run("config", "west", "--unset", "source.bootstrap.servers"),
                CliError.SOURCE_MISSING,
                "west");
        refused(
                cluster,
                cluster.run("config", "west", "--set", "on.gap=fail", "--unset", "on.gap"),
                CliError.CONTRADICTION,
                "--unset on.gap");
    }

    @Test
    void aRejectionByTheClusterHasTheExitCodeOfItsKind() {
        for (var error : List.of(
                CliError.STATE_TOPIC_MISSING,
                CliError.FOREIGN_FORMAT,
                CliError.NOT_AUTHORIZED,
                CliError.UNREACHABLE,
                CliError.OUT_OF_TIME)) {
            cluster.failOpening(() -> error.with("the reason"));
            refused(cluster, cluster.run("list"), error, "the reason", error.remedy());
        }
    }

    @Test
    void aLostStateTopicEndsTheWait() {
        cluster.state.health(new Health(Health.State.LOST, "it was deleted"));
        var run = cluster.run("stop", "west");
        assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(run.err()).contains(CliError.STATE_TOPIC_LOST.number()).contains("it was deleted");
    }

    @Test
    void theDestinationComesFromOptionFileOrEnvironment() throws Exception {
        refused(cluster, cluster.runIn(Map.of(), "list"), CliError.NO_BOOTSTRAP, "MIRRORCTL_BOOTSTRAP_SERVER");
        assertThat(cluster.runIn(Map.of(), "list", "--bootstrap-server", "a:1").exitCode())
                .isEqualTo(ExitCode.OK);
        assertThat(cluster.runIn(Map.of(), "--bootstrap-server", "a:1", "list").exitCode())
                .isEqualTo(ExitCode.OK);
        var file = Files.writeString(dir.resolve("client.properties"), "bootstrap.servers=a:1\n");
        assertThat(cluster.runIn(Map.of(), "list", "--command-config", file.toString())
                        .exitCode())
                .isEqualTo(ExitCode.OK);
        refused(cluster, cluster.run("list", "--state-topic", "a b"), CliError.BAD_TOPIC_NAME, "'a b'");
        refused(
                cluster,
                cluster.run("start", "west", "--topics", "orders", "--state-topic", "__mirror_progress"),
                CliError.BAD_TOPIC_NAME,
                "are both '__mirror_progress'");
        refused(
                cluster,
                cluster.run("list", "--command-config", dir.resolve("no").toString()),
                CliError.BAD_FILE,
                "does not exist");
    }

    @Test
    void aFormatOptionBeforeTheCommandAppliesToIt() {
        assertThat(cluster.run("-o", "json", "list").out()).startsWith("{");
    }

    @Test
    void theStateIsSavedAndRestored() throws Exception {
        var file = dir.resolve("state.jsonl");
        var saved = cluster.run("state", "export", file.toString());
        assertThat(saved.exitCode()).as(saved.err()).isEqualTo(ExitCode.OK);
        assertThat(cluster.run("state", "export").out()).isEqualTo(Files.readString(file));
        var other = new FakeCluster();
        var restored = other.run("state", "import", file.toString(), "-o", "json");
        assertThat(restored.exitCode()).as(restored.err()).isEqualTo(ExitCode.OK);
        assertThat(other.state.view().topics("west")).containsOnlyKeys("orders", "users");
        refused(cluster, cluster.run("state", "import", file.toString()), CliError.IMPORT_REFUSED, "use --force");
        Files.writeString(file, "nonsense\n");
        refused(cluster, cluster.run("state", "import", file.toString()), CliError.IMPORT_REFUSED, "line 1");
        refused(
                cluster,
                cluster.run("state", "import", dir.resolve("no").toString()),
                CliError.BAD_FILE,
                "no such file");
    }

    /** This host's clock is two minutes behind that of a daemon, which would treat the request as expired. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "start west --topics more --timeout 10ms",
                "sync west --timeout 10ms",
                "promote west --timeout 10ms --quiet-period 1ms",
                "diff west --timeout 10ms"
            })
    void requestExpiryFollowsTheClocksOfTheDaemons(String line) {
        cluster.state.seed(Samples.heartbeat(1, -120_000));
        cluster.run(line.split(" "));
        assertThat(written(cluster, DaemonRequest.class))
                .isNotEmpty()
                .allMatch(request -> request.expiresMs() > FakeCluster.NOW_MS + 120_000);
    }

    @Test
    void anUnreadablePatternOfOneMirrorDoesNotFailExplain() {
        cluster.state.seed(Samples.mirror("odd", "(", "nowhere"), Samples.mirror("east", "nowhere"));
        var run = cluster.run("explain", "nowhere");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains("topic nowhere matches pattern nowhere of mirror odd")
                .contains("topic nowhere matches pattern nowhere of mirror east");
    }
}
