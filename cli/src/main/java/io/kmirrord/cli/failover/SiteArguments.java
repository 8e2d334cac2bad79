// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/** Lets a command for one mirror take several, or {@code --source}. The admin API has neither, because its permissions are per mirror. */
public final class SiteArguments {
    private SiteArguments() {}

    /** Replaces the command's single name, and returns the parser. */
    public static CommandLine addTo(CommandLine line) {
        CommandSpec command = line.getCommandSpec();
        command.remove(command.positionalParameters().get(0));
        command.addPositional(PositionalParamSpec.builder()
                .index("0..*")
                .arity("0..*")
                .paramLabel("MIRROR")
                .type(List.class)
                .auxiliaryTypes(String.class)
                .description("Names of the mirrors. Required without --source.")
                .build());
        command.addOption(OptionSpec.builder(Field.SOURCE.flag)
                .type(String.class)
                .paramLabel("SOURCE")
                .description(
                        "Select every mirror of a source cluster: its source profile, its addresses as list shows them, or its cluster id.")
                .build());
        return line;
    }

    /** Returns the selection. For a single named mirror, sets the verb's mirror instead, and returns empty. */
    static Optional<SiteSelection> select(MirrorRequestVerb<?> verb) {
        List<String> names = Objects.requireNonNullElse(
                verb.spec.positionalParameters().get(0).<List<String>>getValue(), List.of());
        Arguments given = verb.arguments();
        if (!names.isEmpty()) {
            given.reject("a mirror name", Field.SOURCE);
        } else if (!given.has(Field.SOURCE)) {
            throw new ParameterException(verb.spec.commandLine(), "Missing required parameter: 'MIRROR', or --source");
        }
        if (names.size() == 1) {
            verb.mirror = names.get(0);
            return Optional.empty();
        }
        for (String flag : List.of(Field.TOPICS.flag, Field.EXCLUDE.flag, Field.CONFIRM_LOSS.flag)) {
            if (verb.spec.commandLine().getParseResult().hasMatchedOption(flag)) {
                throw CliError.CONTRADICTION.withRemedy(
                        "name a single mirror, or remove " + flag,
                        flag,
                        names.isEmpty() ? Field.SOURCE.flag : "several mirror names");
            }
        }
        return Optional.of(new SiteSelection(given.text(Field.SOURCE), names));
    }
}
