// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.io.Console;
import io.kmirrord.cli.verb.Context;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A new option of a command must become a field of its route, or be listed here. */
final class CommandParityTest {
    /** Waiting, files of the caller's host, a deprecated option, and one that has its own route. */
    private static final Set<String> COMMAND_LINE_ONLY = Set.of("--no-wait", "--config", "--confirm", "--status");

    @Test
    void everyChangeHasTheOptionsOfItsCommand() {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter(), true);
        CommandSpec root = Mirrorctl.commandLine(Context.of(new Console(nowhere, nowhere)), line -> {})
                .getCommandSpec();
        assertThat(Stream.of(Route.values()).filter(Route::changes)).allSatisfy(route -> {
            List<String> options =
                    Objects.requireNonNull(root.subcommands().get(route.verb())).getCommandSpec().options().stream()
                            .filter(option -> !option.hidden())
                            .map(OptionSpec::longestName)
                            .filter(name -> root.findOption(name) == null && !COMMAND_LINE_ONLY.contains(name))
                            .toList();
            assertThat(route.fields)
                    .map(field -> "--" + field.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .containsExactlyInAnyOrderElementsOf(options);
        });
    }
}
