// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.apply;

import static io.kmirrord.cli.fake.VerbFixture.obey;
import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.mirror.SettingsCheck;
import io.kmirrord.model.settings.SettingProblem;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.TextMutations;
import io.kmirrord.testkit.junit.Golden;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code apply} and {@code export}. */
final class ApplyCommandTest {
    private static final Path EXAMPLE = Path.of("..", "docs", "examples", "mirrors.yaml");
    private static final String WEST = "mirrors:\n  west:\n    source: west-source:9092\n";

    private final FakeCluster cluster = west();

    @TempDir
    Path dir;

    private Run apply(String text, String... options) {
        var arguments = new ArrayList<>(List.of("apply", "-f", file(text)));
        arguments.addAll(List.of(options));
        return cluster.run(arguments.toArray(String[]::new));
    }

    private String file(String text) {
        try {
            return Files.writeString(dir.resolve("mirrors.yaml"), text).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void unchanged(Run run) {
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out()).isEqualToIgnoringNewLines("apply: nothing to change");
    }

    @Test
    void theManualsExampleIsAppliedOnceAndThenChangesNothing() throws Exception {
        var example = Files.readString(EXAMPLE).replace("source: west ", "source: west-source:9092 ");
        var planned = apply(example, "--dry-run");
        assertThat(planned.exitCode()).isEqualTo(ExitCode.DIFFERENCES);
        Golden.check("apply-dry-run.txt", planned.out());
        assertThat(cluster.state.written()).isEmpty();
        var run = apply(example);
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        Golden.check("apply.txt", run.out());
        assertThat(cluster.state.view().mirrors()).containsExactly("north", "west");
        assertThat(written(cluster, RecordValue.Outcome.class)).allMatch(RecordValue.Outcome::done);
        var written = cluster.state.written().size();
        unchanged(apply(example));
        unchanged(apply(example, "--dry-run"));
        assertThat(cluster.state.written()).hasSize(written);
    }

    @Test
    void applyingAnExportChangesNothing() {
        cluster.state.seed(Samples.mirror(
                "odd", "a{2}", "[b]-.*", "- x", "no", "1e3", "~", "x: y", "#z", "'q'", "\"r\"", "&a", "%", "@b"));
        var options = List.of("a.*", "*;x;READ;ALLOW;User:CN=app,OU=b c\\\\d", "010", "true", " padded", "x #y");
        for (var value : options) {
            cluster.state.seed(new StateRecord(
                    new RecordKey.Mirror("odd-" + options.indexOf(value), 1, "op"),
                    new RecordValue.Mirror(
                            Map.of("source.profile", "true", "topic.config.x", value),
                            List.of(),
                            List.of(".*"),
                            null,
                            1,
                            false,
                            1)));
        }
        var exported = cluster.run("export");
        assertThat(exported.exitCode()).as(exported.err()).isEqualTo(ExitCode.OK);
        unchanged(apply(exported.out(), "--dry-run", "--prune"));
        unchanged(apply(cluster.run("export", "-o", "json").out(), "--prune"));
        assertThat(cluster.state.written()).isEmpty();
        assertThat(cluster.run("export", "odd", "odd").out())
                .startsWith("mirrors:\n  odd:\n")
                .doesNotContain("west");
        refused(cluster, cluster.run("export", "wset"), CliError.UNKNOWN_MIRROR, "closest match: 'west'");
    }

    @Test
    void failedOverTopicsStayStopped() {
        obey(cluster, StateName.STOPPED);
        var exported = cluster.run("export").out();
        assertThat(cluster.run("failover", "west", "--yes").exitCode()).isEqualTo(ExitCode.OK);
        unchanged(apply(exported));
        assertThat(apply(WEST + "    topics: [orders, users, logs-.*]\n    settings: {on.gap: fail}\n")
                        .out())
                .contains("add topics logs-.*", "mirrorctl start west --topics 'logs-.*'");
        assertThat(cluster.state.view().topics("west").values())
                .hasSize(2)
                .allMatch(topic -> topic.state() == Desired.STOPPED);
        assertThat(written(cluster, DaemonRequest.class)).hasOnlyElementsOfType(DaemonRequest.WriteCheck.class);
    }

    @Test
    void valuesThatTheFileOmitsStayUnchanged() {
        apply(WEST + "    exclude: [tmp]\n    settings: {on.gap: fail, max.cut.records: 9}\n");
        var definition = cluster.state.view().mirror("west").orElseThrow();
        assertThat(definition.includes()).containsExactly("orders", "users");
        assertThat(definition.excludes()).containsExactly("tmp");
        unchanged(apply(WEST));
        assertThat(apply(WEST + "    topics: []\n    settings: {}\n").out())
                .contains("west: unset max.cut.records: 9 -> default", "west: remove topics users");
        assertThat(apply("mirrors: {west: {source: west}}\n").out())
                .contains("set source.profile: default -> west")
                .contains("unset source.bootstrap.servers: west-source:9092 -> default");
    }

    @Test
    void allProblemsAreReportedTogetherAndNothingIsWritten() throws Exception {
        var run = apply("""
                mirrors:
                  west:
                    source: west
                    topic: [orders]
                    topics: [ord(, "a,b", __consumer_offsets, __mirror_state, null]
                    exclude: orders
                    settings:
                      on.gap: never
                      on.gap: fail
                      max.cut.record: 5
                      source.profile: east
                      groups.include: "a("
                      retry.max.attempts:
                  good: &good
                    source: east
                  west: {source: other}
                  a/b: *good
                  none: {topics: []}
                  empty:
                mirror: {}
                """);
        refused(cluster, run, CliError.BAD_DEFINITIONS, "nothing was changed");
        Golden.check("apply-problems.txt", run.err().replace(dir.toString(), "DIR"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "# nothing\n",
                "mirrors:\n",
                "mirrors: []\n",
                "west: {source: west}\n",
                "mirrors: {}\n---\nmirrors: {}\n",
                "mirrors: {west: [}\n",
                "mirrors:\n\twest: {}\n",
                "just text"
            })
    void aFileThatCannotBeReadDeletesNothing(String text) {
        refused(cluster, apply(text, "--prune"), CliError.BAD_DEFINITIONS, "mirrors.yaml");
    }

    @Test
    void aMirrorMissingFromTheFileIsDeletedOnlyIfItWasNeverStarted() throws Exception {
        cluster.state.seed(Samples.mirror("idle"));
        unchanged(apply("mirrors: {}\n"));
        var planned = apply("mirrors: {}\n", "--prune", "--dry-run");
        assertThat(planned.exitCode()).isEqualTo(ExitCode.DIFFERENCES);
        assertThat(cluster.state.written()).isEmpty();
        var run = apply("mirrors: {}\n", "--prune");
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        Golden.check("apply-prune.txt", run.out());
        assertThat(cluster.state.view().mirrors()).containsExactly("west");
        unchangedButLeft(apply("mirrors: {}\n", "--prune", "--dry-run", "-o", "json"));
        obey(cluster, StateName.STOPPED);
        cluster.run("stop", "west");
        unchangedButLeft(apply("mirrors: {}\n", "--prune", "-o", "json"));
        assertThat(cluster.state.view().mirrors())
                .as("a failback needs the last mirrored position")
                .containsExactly("west");
    }

    private static void unchangedButLeft(Run run) throws IOException {
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        var row = new ObjectMapper().readTree(run.out()).at("/mirrors/0");
        assertThat(row.path("outcome").asText()).isEqualTo("LEFT");
        assertThat(row.path("notes").toString()).contains("orders, users");
    }

    @Test
    void aMirrorThatAnotherCommandChangesMeanwhileDoesNotStopTheOthers() {
        cluster.state.react(record ->
                record.key() instanceof RecordKey.Mirror mine && mine.mirror().equals("west")
                        ? List.of(new StateRecord(
                                new RecordKey.Mirror("west", mine.revision() + 1, "other"),
                                Samples.mirror("west", "other").value()))
                        : List.of());
        var run = apply(WEST + "    topics: [orders]\n  zero: {source: zero}\n");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out())
                .contains("west: mirror 'west' was changed concurrently by another command", "create mirror zero");
        assertThat(cluster.state.view().mirrors()).containsExactly("west", "zero");
    }

    @Test
    void withoutAStateTopicTheFirstApplyCreatesIt() {
        cluster.failOpening(() -> CliError.STATE_TOPIC_MISSING.with("x"));
        assertThat(apply(WEST, "--dry-run").exitCode()).isEqualTo(ExitCode.DIFFERENCES);
        unchanged(apply("mirrors: {}\n"));
        assertThat(cluster.createAsked()).isFalse();
        apply(WEST);
        assertThat(cluster.createAsked()).isTrue();
    }

    @Test
    void theFileMayComeFromStdin() {
        var before = System.in;
        System.setIn(new ByteArrayInputStream(WEST.getBytes(StandardCharsets.UTF_8)));
        try {
            unchanged(cluster.run("apply", "-f", "-"));
        } finally {
            System.setIn(before);
        }
        refused(cluster, cluster.run("apply", "-f", dir.resolve("no").toString()), CliError.BAD_FILE, "does not exist");
        refused(cluster, cluster.run("apply", "-f", dir.toString()), CliError.BAD_FILE, dir.toString());
    }

    @Test
    void corruptFilesAreReadOrRejectedWithAReason() throws IOException {
        var example = Files.readString(EXAMPLE);
        var accepted = new HostileInput("files of mirrors", 300, 64 << 20)
                .feed(random -> TextMutations.of(example, random), text -> {
                    try {
                        return MirrorsFile.read("it", text, Set.of()).size() < 100;
                    } catch (CliException e) {
                        assertThat(e.error()).isEqualTo(CliError.BAD_DEFINITIONS);
                        return false;
                    }
                });
        assertThat(accepted).isPositive();
    }

    @Test
    void anInvalidAclPatternIsReportedForItsOwnSetting() {
        for (String key : List.of("acls.include", "acls.exclude")) {
            assertThat(SettingsCheck.problems(Map.of("source.profile", "west", key, "topic;a(;*;*;*")))
                    .map(SettingProblem::key)
                    .containsExactly(key);
        }
    }
}
