// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class LabTest {
    private final Capture console = new Capture();

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"demo", "sandbox", "sandbox up", "sandbox status", "sandbox down"})
    void theExamplesInTheHelpParse(String command) {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter(), true);
        CommandLine root = Lab.commandLine(Context.of(new Console(nowhere, nowhere)));
        console.run((command + " --help").split(" ", -1));

        assertThat(console.out().lines().filter(line -> line.startsWith("  mirrorctl ")))
                .isNotEmpty()
                .allSatisfy(example -> {
                    String[] words = example.strip().split(" ", -1);
                    assertThat(root.parseArgs(Arrays.copyOfRange(words, 1, words.length))
                                    .hasSubcommand())
                            .isTrue();
                });
    }

    @ParameterizedTest
    @CsvSource({
        "bench.txt, bench --help",
        "demo.txt, demo --help",
        "sandbox.txt, sandbox --help",
        "sandbox-up.txt, sandbox up --help",
        "sandbox-status.txt, sandbox status --help",
        "sandbox-down.txt, sandbox down --help"
    })
    void theHelpMatchesTheExpectedText(String golden, String arguments) throws Exception {
        assertThat(console.run(arguments.split(" ", -1))).isEqualTo(ExitCode.OK);
        Golden.check("help-" + golden, console.out());
        assertThat(console.err()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "bench --docs --smoke | --docs | without --smoke",
                "bench --docs --scale 0.5 | --docs | smoke test",
                "bench --docs --megabytes 20 | --docs | smoke test",
                "bench --only rpo --case TLS | --case TLS | steady, catch-up",
                "bench --baseline absent.json | --baseline absent.json | that bench/run wrote",
                "bench --only 5G | --only 5G | in its name",
                "demo --kafka-version 3.9.2 | --kafka-version 3.9.2 | 4.1, 4.2, 4.3",
                "demo --kafka-version latest | 'latest' is not a Kafka version | three numbers",
                "demo --source-kafka-version 2.0.1 | --source-kafka-version 2.0.1 | 2.1.0",
                "demo --destination-brokers 0 | --destination-brokers 0 | 1 to 9",
                "demo --timeout 0 | --timeout 0 | 1 or more",
                "demo --output xml | 'xml' | [TABLE, JSON, YAML]",
                "demo --source-brokers many | 'many' | --source-brokers",
                "sandbox up --dedicated-controllers 6 | --dedicated-controllers 6 | 0 to 5",
                "sandbox up --topics a,__b | '__b' | a-z A-Z 0-9",
                "sandbox up --topics ok,not/ok | 'not/ok' | a-z A-Z 0-9",
                "sandbox upp | 'upp' | up",
                "-o table sandbox status | --output cannot be used before sandbox | sandbox --help"
            })
    void badInputNamesTheValueAndTheAcceptedOnes(String arguments, String value, String accepted) {
        assertThat(console.run(arguments.split(" ", -1))).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains(value).contains(accepted);
        assertThat(console.out()).isEmpty();
    }

    @Test
    void theSavedResultsOfASmokeTestAreNotPublished(@TempDir Path results) throws IOException {
        Path file = results.resolve("bench.json");
        new ObjectMapper()
                .writeValue(file.toFile(), Map.of("samples", List.of(), "failures", List.of(), "smoke", true));

        assertThat(console.run("bench", "--again", "--docs", "--json=" + file)).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains("smoke test cannot be published");
    }

    @Test
    void errorsAreOneDocumentIfJsonIsRequested() throws Exception {
        assertThat(console.run("-o", "json", "demo")).isEqualTo(ExitCode.USAGE);
        assertThat(new ObjectMapper()
                        .readTree(console.out())
                        .at("/error/exitCode")
                        .asInt())
                .isEqualTo(ExitCode.USAGE);
    }

    @Test
    void thePackagedCommandsAreAvailableToo() {
        assertThat(console.run("sandbox", "help")).isEqualTo(ExitCode.OK);
        assertThat(console.run("help", "--all")).isEqualTo(ExitCode.OK);
        assertThat(console.out()).contains("  failover ", "  demo ", "  sandbox ", "  bench ");
        console.run("sandbox", "dwn");
        assertThat(console.err()).doesNotContain("Did you mean");
    }

    @Test
    void aDirectoryThatIsInUseIsRejected() throws Exception {
        Files.createFile(dir.resolve("something"));
        assertThat(console.run("demo", "--dir", dir.toString())).isEqualTo(ExitCode.REFUSED);
        assertThat(console.err()).contains(dir.toString()).contains("empty or new directory");
        assertThat(List.of(dir.toFile().list())).containsExactly("something");
    }

    @Test
    void withoutASandboxStatusAndDownSayHowToStartOne() {
        for (var verb : List.of("status", "down")) {
            assertThat(console.run("sandbox", verb, "--dir", dir.toString())).isEqualTo(ExitCode.REFUSED);
            assertThat(console.err()).contains("no sandbox in " + dir).contains("sandbox up");
        }
    }
}
