// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.Scene;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The output of {@code describe}, the plans and the moves, as an operator sees it on a terminal. */
final class ScreensTest {
    private static final int LINES = 40;
    private static final String DISK = "/data/kafka on broker 2";
    private static final List<String> COMMANDS = List.of(
            "describe west",
            "plan failover west",
            "plan failover west --consistent",
            "plan promote west",
            "plan switchover west",
            "failover west --dry-run",
            "failover west",
            "failover west --consistent",
            "failover west --drill",
            "end-drill west --yes",
            "stop west",
            "promote west",
            "switchover west",
            "plan failback west --peer west",
            "failback west");

    @ParameterizedTest
    @CsvSource({"healthy, 0, false", "dead-source, 0, true", "5-damaged, 1, false", "1000-damaged, 200, false"})
    void everyCommandFitsOneScreen(String name, int damaged, boolean dead) throws IOException {
        List<String> screens = new ArrayList<>();
        for (String command : COMMANDS) {
            Scene scene = new Scene(command.endsWith("--consistent"));
            scene.damage(damaged);
            if (dead) {
                scene.killSource();
            }
            if (command.contains("failback") || command.startsWith("end-drill")) {
                scene.run("failover west --yes" + (command.contains("failback") ? "" : " --drill"));
                scene.diverge();
            }
            String line = command;
            if (command.startsWith("failback")) {
                line += Pattern.compile(" --confirm-loss [0-9]+")
                        .matcher(scene.run(command).out().replaceAll("\\s+", " "))
                        .results()
                        .map(match -> match.group())
                        .findFirst()
                        .orElse("");
            }
            FakeCluster.Run run = scene.run(line);
            screens.add("$ mirrorctl " + line + "  # exit code " + run.exitCode() + "\n" + run.out());
        }
        Golden.check("screens-" + name + ".txt", String.join("\n\n", screens));
        screens.forEach(ScreensTest::assertFits);
    }

    /** The terminal itself breaks the lines of a prompt. */
    private static void assertFits(String screen) {
        assertThat(screen.lines()
                        .mapToInt(line -> 1 + (line.length() - 1) / Scene.COLUMNS)
                        .sum())
                .as(screen)
                .isLessThanOrEqualTo(LINES);
    }

    private static String text(Scene scene, String line) {
        return scene.run(line).out().replaceAll("\\s+", " ");
    }

    private Scene damaged(int each) {
        Scene scene = new Scene(false);
        scene.damage(each);
        return scene;
    }

    @ParameterizedTest
    @ValueSource(strings = {"describe west", "plan failover west", "failover west --yes"})
    void theAllOptionListsTheItemsThatASummaryCounts(String command) {
        assertThat(text(damaged(20), command)).contains("20 topics").doesNotContain("table119", "RETAINS_LESS");
        assertThat(text(damaged(20), command + " --all")).contains("table119 has 119 older offsets", "RETAINS_LESS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"describe west", "failover west --yes"})
    void aSummaryKeepsEveryCause(String command) {
        Scene scene = damaged(20);
        List<FailureCode> codes = Stream.of(FailureCode.values())
                .filter(code -> code != FailureCode.SOURCE_UNREACHABLE)
                .toList();
        for (FailureCode code : codes) {
            String topic = "z" + codes.indexOf(code);
            scene.mirrored(topic);
            scene.east.state.seed(Samples.failed("west", topic, 0, code, 1, -1));
        }
        String screen = scene.run(command).out();
        assertFits(screen);
        assertThat(screen)
                .contains(codes.stream().map(FailureCode::name).toList())
                .contains("HISTORY_DELETED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"describe west", "plan failover west", "failover west --yes"})
    void aSummaryCountsEveryTopicOnceAlthoughTheReportsNameOnlySome(String command) {
        String screen = damaged(60).run(command).out();
        assertThat(Pattern.compile("(?m)^  ([0-9]+) topics  ")
                        .matcher(screen)
                        .results()
                        .mapToInt(row -> Integer.parseInt(row.group(1)))
                        .sum())
                .as(screen)
                .isEqualTo(300);
    }

    @Test
    void aRareFailureIsListedAmongManyWaitingPartitions() {
        Scene scene = damaged(0);
        IntStream.range(0, 100).forEach(number -> scene.mirrored("a" + number));
        scene.east.state.react(
                record -> List.of(Samples.failed("west", "payments", 0, FailureCode.EPOCH_LIMIT, 1, -1)));
        String screen = scene.run("failover west --yes --timeout 1ms").out();
        assertFits(screen);
        assertThat(screen)
                .containsSubsequence("payments-0", "EPOCH_LIMIT", "a0-0", "97 more partitions")
                .doesNotContain("move the applications");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"describe west", "plan failover west", "plan failover west --consistent", "failover west --yes"})
    void anUnknownLossIsNotZero(String command) {
        Scene scene = new Scene(true);
        scene.east.progress.clear();
        if (!command.endsWith("--consistent")) {
            scene.east.state.lead(StatePartitions.of("west"), 3);
        }
        assertThat(text(scene, command)).containsPattern("Lost[a-z ]*: unknown").doesNotContain("0 records");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plan failover west",
                "failover west --dry-run",
                "failover west",
                "failover west --yes",
                "failover west --yes -o json",
                "failover west --drill",
                "stop west --yes"
            })
    void duringAnUpgradeAFailoverNamesTheProtectionThatItIgnores(String command) {
        for (boolean enabled : List.of(true, false)) {
            Scene scene = new Scene(enabled);
            scene.east.type("no");
            String text = text(scene, command);
            assertThat(text.contains("only `failover --consistent` keeps transactions whole"))
                    .as(text)
                    .isEqualTo(enabled);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failover west --yes",
                "failover west --yes --all",
                "failover west --yes -o json",
                "failover west --drill",
                "stop west",
                "plan failover west"
            })
    void aFailoverDoesNotGiveTheAdviceForAStandby(String command) {
        assertThat(text(damaged(1), command)).contains("100 older offsets").doesNotContain("--accept", "from scratch");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedTopicIsNeitherMirroringNorAboutToOpen(boolean replaced) {
        Scene scene = damaged(0);
        scene.east.topics.compute("orders", (name, topic) -> replaced ? Samples.facts("another", 1) : null);
        assertThat(text(scene, "describe west --all"))
                .contains("orders-0 UNKNOWN 1200 -", "deleted on the destination");
        assertThat(text(scene, "list")).contains("MIRRORING 1, UNKNOWN 1");
        assertThat(text(scene, "plan failover west"))
                .contains("would make 1 topic", "deleted on the destination")
                .doesNotContain("automatically");
    }

    @ParameterizedTest
    @ValueSource(strings = {"start west --topics orders", "end-drill west --yes"})
    void theGenerationIsPrintedOnce(String command) {
        Scene scene = damaged(0);
        scene.run("failover west --drill");
        assertThat(text(scene, command)).containsOnlyOnce("generation");
    }

    @Test
    void aDeadSourceIsPrintedOnce() {
        Scene scene = damaged(0);
        scene.killSource();
        assertThat(text(scene, "describe west")).containsOnlyOnce("no response").doesNotContain("no broker");
        assertThat(text(scene, "describe west --all")).containsOnlyOnce("no broker");
        scene.run("failover west");
        assertThat(text(scene, "describe west --all")).containsOnlyOnce("no broker");
    }

    @ParameterizedTest
    @CsvSource({
        "switchover west, false",
        "switchover west, true",
        "plan switchover west, false",
        "promote west, false",
        "pause west --timeout 1ms, false"
    })
    void aTimeoutNamesTheFullDisk(String command, boolean closed) {
        Scene scene = damaged(0);
        scene.report(MirrorReports.DISKS, new Skipped("directory", DISK, "DISK_LOW", "has reached disk.floor.bytes"));
        scene.store();
        (closed ? scene.lateObstacles : scene.obstacles)
                .add(new ObstacleLines.Line("BEHIND", "timed out: orders-0 is 5 records behind"));
        assertThat(text(scene, command))
                .containsPattern("timed out|timeout expired")
                .containsOnlyOnce(DISK);
    }

    @ParameterizedTest
    @CsvSource({
        "promote west, failover",
        "switchover west, plan failover",
        "failover west --drill, end-drill",
        "failover west --drill --yes -o json, end-drill",
        "failover west --drill --consistent, end-drill"
    })
    void aSuggestedMoveKeepsTheSelection(String command, String suggested) {
        Scene scene = new Scene(true);
        scene.killSource();
        assertThat(text(scene, command + " --topics ord.*"))
                .contains(suggested + " west --topics 'ord.*'")
                .doesNotContain("stop the clients");
    }

    @ParameterizedTest
    @ValueSource(strings = {"promote west", "plan switchover west"})
    void frequentObstaclesDoNotHideARareOne(String command) {
        Scene scene = damaged(110);
        scene.obstacles.add(new ObstacleLines.Line("GROUP_ACTIVE", "group billing has members on the source"));
        assertThat(text(scene, command))
                .contains("221 obstacles", "group billing", "110 topics a mirror topic was deleted")
                .doesNotContain("topic 'lost", "topic 'a.b");
    }

    @Test
    void obstaclesWithoutAFindingAreSummarizedToo() {
        Scene scene = damaged(0);
        IntStream.range(0, 30)
                .forEach(number -> scene.obstacles.add(
                        new ObstacleLines.Line("BEHIND", "orders-" + number + " is 5 records behind")));
        scene.obstacles.add(new ObstacleLines.Line("GROUP_ACTIVE", "group billing has members on the source"));
        assertThat(text(scene, "promote west"))
                .contains("orders-0 is 5 records behind (and 29 more like it)", "group billing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover west --consistent", "failover west --consistent --drill"})
    void theLossIncludesTheTruncation(String command) {
        assertThat(text(new Scene(true), command)).containsSubsequence("Lost: ", "plus the truncation");
    }

    @Test
    void aCommandWithoutAllShortensNothing() {
        String groups = "a,b,c,d,e,f,g,h,i,j,k,l";
        assertThat(text(damaged(0), "config west --dry-run --set groups.include=" + groups))
                .contains(groups);
    }

    @ParameterizedTest
    @CsvSource({
        "plan failover west, run failover",
        "failover west --dry-run, to proceed",
        "plan promote west, promote",
        "failover west --drill --consistent --dry-run, to proceed"
    })
    void theNextStepOfAPreviewKeepsItsOptions(String command, String step) {
        assertThat(text(new Scene(true), command + " --topics orders"))
                .containsSubsequence("Next: ", step, "the same options");
    }

    @Test
    void aLongListIsShortenedUnlessItIsPartOfACommand() {
        String names =
                IntStream.range(0, 20_000).mapToObj(number -> "t" + number).collect(Collectors.joining(","));
        assertThat(Texts.withShortLists("would start " + names + ",and 7 more; would truncate $1"))
                .endsWith("t8, t9 and 19997 more; would truncate $1");
        assertThat(Texts.withShortLists("run start --topics " + names)).endsWith(names);
        assertThat(Texts.withShortLists("run failover --consistent --exclude " + names))
                .endsWith(names);
    }
}
