// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The record of passes that .ci/run keeps, in a repository whose Maven wrapper only writes a report. */
@Tag("push")
final class ShardPassesTest {
    private static final String MAVEN = """
            #!/bin/sh
            mkdir -p it/target/failsafe-reports
            printf '<testsuite name="A" time="1">\\n<testcase classname="A" name="a">\\n%s\\n' "${RESULT:-}" \\
                >it/target/failsafe-reports/TEST-A.xml
            echo "$*" | sed -n 's/.*-Dtest.groups=\\([a-z]*\\).*/\\1/p' >>it/target/shards
            echo "$*" | sed -n 's/.*-Dit.test=\\([^ ]*\\).*/\\1/p' >>it/target/classes
            case $* in *-Pprebuilt*) echo reused ;; *) echo built ;; esac >>it/target/builds
            echo "${KMIRRORD_TEST_TURN:-long}" >>it/target/turns
            eval "${DURING:-}"
            """;

    @TempDir
    Path clone;

    private Path passes;

    @BeforeEach
    void createRepository() throws IOException, InterruptedException {
        Tool.assumeThere("git");
        Files.createDirectory(clone.resolve(".ci"));
        for (String file : List.of(".ci/run", ".ci/history", ".ci/report", ".ci/allowed-skips", ".gitignore")) {
            Files.copy(Path.of("..", file), clone.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        script("mvnw", MAVEN);
        script(".ci/install-tools", "#!/bin/sh\n");
        Files.writeString(clone.resolve(".ci/shards"), "# shards\npush 2 a\none 2 b\ntwo 1 c\nthree 1 d\n");
        Files.writeString(clone.resolve(".ci/inputs"), "# inputs\n* *pom.xml\nthree lab\nthree */limits/*\n");
        write("tests/ThreeIT.java", "@Tag(\"three\")\n");
        passes = Files.writeString(clone.resolve(".ci/passes"), "# passes\n");
        git("init");
        git("config", "user.name", "test");
        git("config", "user.email", "test@localhost");
        git("config", "commit.gpgsign", "false");
        commit();
    }

    @Test
    void everyPassingShardOfARunIsRecordedWithItsCommit() throws IOException, InterruptedException {
        String tested = head();
        Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        assertThat(run(List.of(), "two", "one").exitCode()).isZero();
        commit();

        assertThat(status("one").get(1)).isEqualTo(tested);
        assertThat(Instant.parse(status("two").get(2))).isBetween(before, Instant.now());
        assertThat(status("two").get(3)).containsOnlyDigits();
        assertThat(status("two").get(4)).isEqualTo("0");
        assertThat(clone.resolve(".ci/durations/two")).hasContent("A 1");
        assertThat(status("three")).containsExactly("three", "-", "never", "-", "-", "-");

        Files.writeString(clone.resolve("code"), "changed");
        commit();
        run(List.of(), "one");
        assertThat(status("one").get(1)).isEqualTo(head());
        assertThat(status("two").get(4)).isEqualTo("1");
        assertThat(Files.readAllLines(passes)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DURING=exit 1", "RESULT=<skipped/>"})
    void aFailureOrASkipKeepsTheEarlierPass(String variable) throws IOException, InterruptedException {
        String earlier = "# passes\none 0123456789ab 2026-01-01T00:00:00Z 7\n";
        Files.writeString(passes, earlier);
        assertThat(run(List.of(variable), "one").exitCode()).isOne();
        assertThat(passes).hasContent(earlier);
        assertThat(status("one")).containsExactly("one", "0123456789ab", "2026-01-01T00:00:00Z", "7", "unknown", "-");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MAVEN_ARGS=-Dit.test=OneIT",
                "MAVEN_OPTS=-Xmx1g -Dit.test=OneIT",
                "DURING=echo >>.gitignore",
                "DURING=touch NewIT.java",
                "DURING=git commit --quiet --allow-empty -m later"
            })
    void aNarrowedRunOrAChangingTreePassesWithoutARecord(String variable) throws IOException, InterruptedException {
        assertThat(run(List.of(variable), "one").exitCode()).isZero();
        assertThat(passes).hasContent("# passes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"failure", "error"})
    void theReportRepeatsBothEndsOfALongFailureMessage(String element) throws IOException, InterruptedException {
        String result =
                "RESULT=<" + element + " message=\"first" + "&#10;line".repeat(2_000) + " last\" type=\"Kind\"/>";
        Tool run = run(List.of(result, "DURING=exit 1"), "one");
        assertThat(run.exitCode()).isOne();
        assertThat(run.output()).contains("A a: Kind: first", "line last").hasSizeLessThan(4_000);
    }

    @Test
    void theShardsOfARunShareOneBuild() throws IOException, InterruptedException {
        assertThat(run(List.of(), "one", "two", "three").exitCode()).isZero();
        assertThat(Files.readAllLines(clone.resolve("it/target/builds"))).containsExactly("built", "reused", "reused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit 1", "touch New.java", "git commit --quiet --allow-empty -m later"})
    void aFailedOrOutdatedBuildIsNotReused(String during) throws IOException, InterruptedException {
        run(List.of("DURING=" + during), "one", "two", "three");
        assertThat(Files.readAllLines(clone.resolve("it/target/builds"))).containsExactly("built", "built", "built");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--round", "--release"})
    void aShardWithUnchangedInputsIsNotDue(String option) throws IOException, InterruptedException {
        run(List.of(), "three");
        write("cli/Other.java", "");
        commit();

        assertThat(run(List.of(), option).output()).contains("Due: push one two\n");
        assertThat(run(List.of(), option).output()).contains("No shard is due");
    }

    @Test
    void afterAFixAReleaseRepeatsOnlyTheClassesThatItNames() throws IOException, InterruptedException {
        passEveryShard();
        write("cli/Other.java", "");
        commit("Fix\n\nRetest: OneIT, ThreeIT\nRetest: UnitTest");
        List<String> whole = status("one");

        assertThat(run(List.of("DURING=exit 1"), "--release").exitCode()).isOne();
        assertThat(run(List.of(), "--release").output()).contains("Due: one/fixes three/fixes\n");
        assertThat(Files.readAllLines(clone.resolve("it/target/classes")))
                .containsExactly("OneIT", "ThreeIT", "OneIT", "ThreeIT");
        assertThat(history("unproven")).isEmpty();
        assertThat(status("one")).isEqualTo(whole);
        assertThat(history("due")).containsExactlyInAnyOrder("push", "one", "two");

        write("cli/Another.java", "");
        commit("Fix\n\nRetest: OtherOneIT");
        assertThat(history("retests", "one")).containsExactly("OtherOneIT");
        run(List.of(), "one");
        assertThat(history("unproven")).isEmpty();
        assertThat(Files.readString(passes)).contains("three/fixes").doesNotContain("one/fixes");
    }

    @Test
    void aReleaseRoundCanBeDividedByShard() throws IOException, InterruptedException {
        passEveryShard();
        write("cli/Other.java", "");
        commit("Fix\n\nRetest: OneIT, ThreeIT");

        assertThat(run(List.of(), "--release", "two", "three").output()).contains("Due: three/fixes\n");
        assertThat(run(List.of(), "--release", "three").output()).contains("No shard is due");
        assertThat(run(List.of(), "--release", "on").output()).contains("Unknown shard 'on'");
        assertThat(history("unproven")).containsExactly("one/fixes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Feature", "Fix\n\nRetest:", "Fix\n\nRetest: OneIT OneTI", "Fix\n\nRetest: *IT"})
    void aCommitThatNamesNoTestsOrAnUnknownOneInvalidatesWholeShards(String message)
            throws IOException, InterruptedException {
        passEveryShard();
        write("cli/Other.java", "");
        commit(message);
        write("cli/Another.java", "");
        commit("Fix\n\nRetest: OneIT");

        assertThat(history("unproven")).containsExactlyInAnyOrder("push", "one", "two");
    }

    @Test
    void aFixExcusesNeitherUncommittedChangesNorAPassOnAnotherBranch() throws IOException, InterruptedException {
        passEveryShard();
        write("cli/Other.java", "");
        commit("Fix\n\nRetest: UnitTest");
        assertThat(history("unproven")).isEmpty();

        write("cli/Feature.java", "");
        assertThat(history("unproven")).contains("one");

        commit();
        run(List.of(), "one");
        git("rm", "cli/Feature.java");
        write("cli/Another.java", "");
        git("add", ".");
        git("commit", "--amend", "-m", "Fix\n\nRetest: UnitTest");
        assertThat(history("unproven")).containsExactly("one");
    }

    private void passEveryShard() throws IOException, InterruptedException {
        write("one/OneIT.java", "@Tag(\"one\")\n");
        write("one/OtherOneIT.java", "@Tag(\"one\")\n");
        write("cli/UnitTest.java", "class UnitTest {}\n");
        commit();
        assertThat(run(List.of(), "--release").exitCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab/Demo.java", "daemon/src/limits/Rate.java", "cli/pom.xml", "tests/Fixture.java"})
    void aChangedInputMakesAShardDueBeforeAndAfterItsCommit(String file) throws IOException, InterruptedException {
        run(List.of(), "three");
        assertThat(history("due")).doesNotContain("three");

        write(file, "");
        assertThat(history("due")).contains("three");
        commit();
        assertThat(history("due")).contains("three");
    }

    @ParameterizedTest
    @ValueSource(strings = {"due", "unproven"})
    void aPageInvalidatesOnlyTheShardsThatReadIt(String query) throws IOException, InterruptedException {
        write(".ci/inputs", "one docs/guide.md\nthree lab docs/guide.md\n");
        commit();
        run(List.of(), "--round");
        write("README.md", "");
        write("lab/README.md", "");
        commit();
        assertThat(history(query)).isEmpty();

        write("docs/guide.md", "");
        assertThat(history(query)).containsExactlyInAnyOrder("one", "three");
        commit();
        assertThat(history(query)).containsExactlyInAnyOrder("one", "three");

        run(List.of(), "one");
        write("cli/Other.java", "");
        assertThat(history(query)).contains("one");
    }

    @Test
    void onlyAPassAdvancesTheTurnAndAReleaseNeedsTheLongForm() throws IOException, InterruptedException {
        write("tests/OneIT.java", "@Tag(\"one\")\nExtent.current()\n");
        write(".ci/inputs", "@release three\n");
        commit();
        Path turns = clone.resolve("it/target/turns");

        assertThat(run(List.of(), "--round").output()).contains("Due: push one two\n");
        run(List.of("DURING=exit 1"), "one");
        run(List.of(), "one");
        assertThat(Files.readAllLines(turns)).containsExactly("long", "0", "long", "1", "1");
        assertThat(run(List.of(), "--round").output()).contains("No shard is due");

        Files.delete(turns);
        assertThat(run(List.of("KMIRRORD_TEST_TURN=2"), "--release").output()).contains("Due: three one\n");
        run(List.of(), "--long", "one");
        assertThat(Files.readAllLines(turns)).containsExactly("long", "long", "long");
        assertThat(run(List.of(), "--release").output()).contains("No shard is due");
    }

    @Test
    void changesThatAreRevertedDuringTheRunAreNotRecorded() throws IOException, InterruptedException {
        Files.writeString(clone.resolve("Fix.java"), "");
        assertThat(run(List.of("DURING=rm Fix.java"), "one").exitCode()).isZero();
        assertThat(passes).hasContent("# passes");
    }

    @Test
    void theRunOfEveryPushPassesWithAndWithoutGit(@TempDir Path elsewhere) throws IOException, InterruptedException {
        assertThat(run(List.of()).exitCode()).isZero();
        assertThat(status("push").get(1)).isEqualTo(head());

        Files.move(clone.resolve(".git"), elsewhere.resolve("git"));
        Files.writeString(passes, "# passes\n");
        assertThat(run(List.of()).exitCode()).isZero();
        assertThat(passes).hasContent("# passes");
    }

    @Test
    void dueRunsTheShardsThatNeverPassedAndThenTheOldest() throws IOException, InterruptedException {
        Files.writeString(passes, """
                # passes
                push 0123456789ab 2026-03-01T00:00:00Z 7
                one 0123456789ab 2026-02-01T00:00:00Z 7
                three 0123456789ab 2026-01-01T00:00:00Z 7
                """);
        Path ran = clone.resolve("it/target/shards");

        run(List.of(), "--due", "1");
        assertThat(Files.readAllLines(ran)).containsExactly("two");
        run(List.of(), "--due");
        assertThat(Files.readAllLines(ran)).containsExactly("two", "three", "one", "push");
        commit();
        assertThat(run(List.of(), "--due").exitCode()).isZero();
        assertThat(Files.readAllLines(ran)).hasSize(4);
        assertThat(run(List.of(), "--due", "0").exitCode()).isEqualTo(2);
    }

    private Tool run(List<String> variables, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "-i", "PATH=" + System.getenv("PATH"), "HOME=" + clone));
        command.addAll(variables);
        command.add(clone.resolve(".ci/run").toString());
        command.addAll(List.of(arguments));
        return Tool.run(command.toArray(String[]::new));
    }

    private List<String> history(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(clone.resolve(".ci/history").toString()));
        command.addAll(List.of(arguments));
        return Tool.output(command.toArray(String[]::new)).lines().toList();
    }

    private List<String> status(String shard) throws IOException, InterruptedException {
        Tool status = run(List.of(), "--status");
        assertThat(status.exitCode()).as(status.output()).isZero();
        return status.output()
                .lines()
                .map(line -> List.of(line.split(" +", -1)))
                .filter(fields -> fields.get(0).equals(shard))
                .findFirst()
                .orElseThrow();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(clone.resolve(name).getParent());
        Files.writeString(clone.resolve(name), text);
    }

    private void script(String name, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(clone.resolve(name), text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void commit() throws IOException, InterruptedException {
        commit("test");
    }

    private void commit(String message) throws IOException, InterruptedException {
        git("add", ".");
        git("commit", "-m", message);
    }

    private String head() throws IOException, InterruptedException {
        return git("rev-parse", "HEAD").substring(0, 12);
    }

    private String git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", clone.toString()));
        command.addAll(List.of(arguments));
        return Tool.output(command.toArray(String[]::new));
    }
}
