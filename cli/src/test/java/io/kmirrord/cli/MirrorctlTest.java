// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Golden;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MirrorctlTest {
    private final Capture console = new Capture();

    @ParameterizedTest
    @CsvSource({
        "mirrorctl.txt, --help",
        "mirrorctl.txt, help",
        "all.txt, help --all",
        "create.txt, create --help",
        "delete.txt, delete --help",
        "list.txt, list --help",
        "describe.txt, describe --help",
        "lag.txt, lag --help",
        "explain.txt, explain --help",
        "history.txt, history --help",
        "plan.txt, plan --help",
        "plan-failover.txt, plan failover --help",
        "plan-promote.txt, plan promote --help",
        "plan-failback.txt, plan failback --help",
        "check.txt, check --help",
        "diff.txt, diff --help",
        "verify.txt, verify --help",
        "config.txt, config --help",
        "setup.txt, setup --help",
        "apply.txt, apply --help",
        "export.txt, export --help",
        "migrate-mm2.txt, migrate-mm2 --help",
        "start.txt, start --help",
        "salvage.txt, salvage --help",
        "salvage-list.txt, salvage list --help",
        "salvage-show.txt, salvage show --help",
        "salvage-export.txt, salvage export --help",
        "salvage-replay.txt, salvage replay --help",
        "salvage-prune.txt, salvage prune --help",
        "stop.txt, stop --help",
        "failover.txt, failover --help",
        "pause.txt, pause --help",
        "resume.txt, resume --help",
        "recover.txt, recover --help",
        "promote.txt, promote --help",
        "sync.txt, sync --help",
        "reopen.txt, reopen --help",
        "state.txt, state --help",
        "state-export.txt, state export --help",
        "state-import.txt, state import --help"
    })
    void theHelpMatchesTheExpectedText(String golden, String arguments) throws Exception {
        assertThat(console.run(arguments.split(" ", -1))).isEqualTo(ExitCode.OK);
        Golden.check("help-" + golden, console.out());
        assertThat(console.err()).isEmpty();
    }

    @Test
    void theVersionListsTheSupportedDestinations() {
        assertThat(console.run("--version")).isEqualTo(ExitCode.OK);
        assertThat(console.out())
                .startsWith("mirrorctl 0.")
                .contains("Kafka " + String.join(", ", Versions.destinations()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "list --output xml | 'xml' | [TABLE, JSON, YAML]",
                "diff west --only tables | 'tables' | [TOPICS, CONFIGS, GROUPS, ACLS, QUOTAS, USERS]",
                "create | MIRROR | create",
                "stop west extra | 'extra' | stop",
                "frobnicate | 'frobnicate' | mirrorctl"
            })
    void badInputNamesTheValueAndTheAcceptedOnes(String arguments, String value, String accepted) {
        assertThat(console.run(arguments.split(" ", -1))).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains(value).contains(accepted);
        assertThat(console.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create -o json",
                "-o json create",
                "--output=json stop west extra",
                "start west --no-such -o=JSON",
                "frobnicate -ojson",
                "create wrong/name --source a:1 --bootstrap-server a:1 -o json",
                "diff west --only tables --output json"
            })
    void errorsAreOneDocumentIfJsonIsRequested(String arguments) throws Exception {
        var exitCode = console.run(arguments.split(" ", -1));
        assertThat(exitCode).as(console.err()).isEqualTo(ExitCode.USAGE);
        var error = new ObjectMapper().readTree(console.out()).path("error");
        assertThat(error.path("exitCode").asInt()).isEqualTo(ExitCode.USAGE);
        assertThat(error.path("message").asText()).isNotBlank();
        assertThat(error.path("whatToDo").asText()).isNotBlank();
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "help start", "salvage help", "state help export"})
    void helpHelps(String arguments) {
        assertThat(console.run(arguments.split(" ", -1))).isEqualTo(ExitCode.OK);
        assertThat(console.out()).startsWith("Usage: mirrorctl");
    }

    @Test
    void hintsNeverSuggestDestructiveCommandsOrOptions() {
        for (var typo : List.of("delet", "stopp", "failovr", "promot", "hel", "salvage prun", "state imprt")) {
            assertThat(console.run(typo.split(" ", -1))).isEqualTo(ExitCode.USAGE);
        }
        for (var typo : List.of("failover west --ys", "failover west --degradd", "start west --overwrite-locl")) {
            assertThat(console.run(typo.split(" ", -1))).isEqualTo(ExitCode.USAGE);
        }
        assertThat(console.err().lines().filter(line -> line.startsWith("Did you mean")))
                .noneMatch(line -> line.matches(
                        ".*(delete|stop|failover|promote|prune|import|down|--yes|--degraded|--overwrite-local).*"));
        console.run("descrbe");
        assertThat(console.err()).contains("Did you mean: mirrorctl describe");
    }
}
