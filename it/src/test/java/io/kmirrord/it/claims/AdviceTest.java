// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AdviceTest {
    private static final Console REJECTION = new Console(3, "", "mirrorctl: KM2009");
    private static final String RESUME = "--cluster east resume west --dry-run";
    private static final String MIRRORS = "--cluster east describe -o json";

    private final List<String> violations = new ArrayList<>();
    private final List<String> ran = new ArrayList<>();
    private final Map<String, Console> results = new HashMap<>(Map.of(MIRRORS, new Console(0, """
            {"mirrors": [
              {"mirror": "east", "topics": [{"topic": "east.c"}]},
              {"mirror": "west", "excludes": ["tmp.*"], "topics": [{"topic": "west.a"}, {"topic": "west.b"}]}]}
            """, "")));
    private final Advice advice = new Advice(note -> {}, violations::add);

    private Console run(List<String> line) {
        ran.add(String.join(" ", line));
        return results.getOrDefault(String.join(" ", line), new Console(0, "", ""));
    }

    private void print(String line, Console result) {
        advice.check("east", List.of(line.split(" ", -1)), result, this::run);
    }

    private void describe(String out) {
        results.put("--cluster east describe west", new Console(0, out, ""));
        print("describe west", new Console(0, out, ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Next: run `mirrorctl resume west`.",
                "Next: when the drill is over, run `mirrorctl --cluster east resume west`.",
                "It fails if it is paused. Run `mirrorctl resume west`, then retry; if not, wait",
                "More steps: mirrorctl resume west",
                "to continue:\n    mirrorctl resume west\n",
                "{\"findings\":[{\"remedy\":\"run `mirrorctl resume west`\"}]}"
            })
    void aRejectedCommandIsAViolation(String out) {
        results.put(RESUME, REJECTION);
        describe(out);
        assertThat(violations).singleElement().asString().contains("is rejected", RESUME, "KM2009");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run `mirrorctl resume`",
                "run `mirrorctl resume MIRROR`",
                "run `mirrorctl continue west`",
                "if it is paused, run `mirrorctl resume west --all-topics`",
                "remove it with `mirrorctl config --remove-exclude`"
            })
    void aMalformedCommandIsAViolationEvenWithAPrecondition(String out) {
        describe(out);
        assertThat(violations).hasSize(1);
        assertThat(ran).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "start the daemons, then run `mirrorctl resume west`",
                "When west is back, run `mirrorctl resume west`.",
                "run `mirrorctl resume west` once the disk has space",
                "run `mirrorctl pause west`, test, and run `mirrorctl resume west`",
                "end the pause with `mirrorctl resume`"
            })
    void aCommandThatIsNotMeantToRunYetMayBeRejected(String out) {
        results.put(RESUME, REJECTION);
        describe(out);
        assertThat(violations).isEmpty();
    }

    @Test
    void aPreconditionDoesNotExcuseAMissingOption() {
        results.put(RESUME, new Console(2, "", "--peer is missing"));
        describe("when west is back, run `mirrorctl resume west`");
        assertThat(violations).hasSize(1);
    }

    @Test
    void onlyTheSecondOfTwoStepsHasAPrecondition() {
        results.put("--cluster east end-drill west --dry-run", REJECTION);
        results.put(RESUME, REJECTION);
        describe("run `mirrorctl end-drill west`, and then run `mirrorctl resume west`");
        assertThat(violations).singleElement().asString().contains("end-drill west --dry-run: exit 3");
    }

    @Test
    void aPlanMayNameAnObstacleButMustBeThatOfTheRightMove() {
        results.put(
                "--cluster east plan switchover west",
                new Console(3, "", "mirrorctl: KM2030: topic a: west has 4 partitions"));
        describe("run `mirrorctl plan switchover west`");
        assertThat(violations).isEmpty();
        results.put(
                "--cluster east plan failback west",
                new Console(3, "", "mirrorctl: KM2028: none of these topics is failed over"));
        results.put(
                "--cluster east plan failover east",
                new Console(3, "", "mirrorctl: KM2001: mirror 'east' does not exist"));
        describe("run `mirrorctl plan failback west` or `mirrorctl plan failover east`");
        assertThat(violations).hasSize(2);
    }

    @Test
    void onlyFormsThatChangeNothingAreRun() {
        describe("""
                `mirrorctl --cluster west failover east --topics 'a b,it'\\''s' --yes`
                `mirrorctl promote west --accept PAUSED`
                `mirrorctl plan switchover west --prepare`
                `mirrorctl sync west`
                `mirrorctl rpo set west --max 5s --yes`
                """);
        assertThat(violations).isEmpty();
        assertThat(ran)
                .containsExactly(
                        "--cluster west failover east --topics a b,it's --yes --dry-run",
                        "--cluster east promote west --accept PAUSED --dry-run",
                        "--cluster east plan switchover west",
                        "--cluster east describe west",
                        "--cluster east rpo set west --max 5s");
    }

    @Test
    void aCommandWithoutADryRunMustReachItsPrompt() {
        results.put("--cluster east rpo set west", new Console(3, "", "mirrorctl: KM2025: not confirmed"));
        results.put("--cluster east rpo release west", new Console(3, "", "mirrorctl: KM2051: a is writable"));
        describe("run `mirrorctl rpo set west` again, or `mirrorctl rpo release west`");
        assertThat(violations).singleElement().asString().contains("is rejected", "rpo release west: exit 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run `mirrorctl state import backup.jsonl`", "run `mirrorctl apply -f FILE`"})
    void aCommandThatCannotBeCheckedIsAViolation(String out) {
        describe(out);
        assertThat(violations).singleElement().asString().contains("has no harmless form");
        assertThat(ran).containsExactly("--cluster east describe west");
    }

    @Test
    void anExportIsRunWithADirectoryOfItsOwn() {
        describe("run `mirrorctl salvage export west b-0/7-0-7 --to exported`");
        assertThat(violations).isEmpty();
        assertThat(ran).anyMatch(line -> line.startsWith("--cluster east salvage export west b-0/7-0-7 --to target/"));
    }

    @Test
    void placeholdersGetTheValuesOfTheHistory() {
        describe("""
                west.b differs
                `mirrorctl explain TOPIC`
                `mirrorctl start west --topics PATTERN,...`
                `mirrorctl config west --remove-exclude PATTERN`
                `mirrorctl config west --set check.dismissed=quotas,ITEM`
                `mirrorctl --cluster west salvage replay east --peer SOURCE`
                `mirrorctl --cluster SOURCE rpo release west --topics SOURCE_TOPICS --force`
                `mirrorctl promote west --accept PAUSED,RETAINS_LESS`
                """);
        assertThat(violations).isEmpty();
        assertThat(ran)
                .filteredOn(line -> !line.equals(MIRRORS))
                .containsExactly(
                        "--cluster east explain west.b",
                        "--cluster east start west --topics west.b --dry-run",
                        "--cluster east config west --remove-exclude tmp.* --dry-run",
                        "--cluster east config west --set check.dismissed=quotas,drill --dry-run",
                        "--cluster west salvage replay east --peer east --dry-run",
                        "--cluster west rpo release west --topics b --force",
                        "--cluster east promote west --accept PAUSED,RETAINS_LESS --dry-run");
    }

    @Test
    void aCommandMustBeAcceptedForOneTopicOfItsMirror() {
        results.put("--cluster east resume west --topics west.a --dry-run", REJECTION);
        describe("run `mirrorctl resume west --topics TOPIC`");
        assertThat(violations).isEmpty();

        results.put("--cluster east pause west --topics west.a --dry-run", REJECTION);
        results.put("--cluster east pause west --topics west.b --dry-run", REJECTION);
        describe("run `mirrorctl pause west --topics TOPIC`");
        assertThat(violations).singleElement().asString().contains("is rejected", "pause west --topics west.a");
    }

    @Test
    void aCommandIsRunOnceUntilTheOperatorChangesSomething() {
        describe("run `mirrorctl resume west`");
        describe("run `mirrorctl resume west`");
        assertThat(ran).containsExactly(RESUME);
        results.put(RESUME, REJECTION);
        print("stop west --yes", new Console(7, "", "run `mirrorctl resume west`"));
        assertThat(violations).hasSize(1);
    }

    @Test
    void aChangeIsFollowedByTheNextLinesOfDescribe() {
        results.put("--cluster east describe", new Console(0, "Next: run `mirrorctl resume west`.", ""));
        results.put(RESUME, REJECTION);
        print("failover west --yes", new Console(0, "", ""));
        assertThat(violations).hasSize(1);
    }

    @Test
    void adviceThatIsNoLongerPrintedMayBeRejected() {
        results.put(RESUME, REJECTION);
        print("describe west", new Console(0, "run `mirrorctl resume west`", ""));
        assertThat(ran).containsExactly(RESUME, "--cluster east describe west");
        assertThat(violations).isEmpty();
    }
}
