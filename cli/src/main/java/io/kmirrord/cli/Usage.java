// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.cli.base.report.ErrorReport;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports command lines that cannot be parsed. */
final class Usage {
    /** Commands and options that end something or accept data loss. They must never be suggested for a typo. */
    private static final Set<String> NEVER_SUGGESTED = Set.of(
            "delete",
            "stop",
            "failover",
            "promote",
            "switchover",
            "prune",
            "import",
            "down",
            "--yes",
            "--confirm-consumers",
            "--confirm-cut",
            "--confirm-loss",
            "--overwrite-local",
            "--degraded",
            "--prune",
            "--force");

    private Usage() {}

    /** Reports the failure and returns the exit code. */
    static int report(Console console, ParameterException failure, String... arguments) {
        var command = failure.getCommandLine();
        console.note(String.valueOf(failure.getMessage()));
        var nearest = suggestions(failure);
        if (nearest.isEmpty()) {
            command.usage(console.err());
            console.err().flush();
        } else {
            console.note("Did you mean: " + String.join(" or ", nearest) + "?");
        }
        document(arguments).ifPresent(format -> {
            var help = "run `" + command.getCommandSpec().qualifiedName() + " --help` for the accepted arguments";
            console.result(format, format.document(ErrorReport.of(ExitCode.USAGE, failure.getMessage(), help)));
        });
        return ExitCode.USAGE;
    }

    private static List<String> suggestions(ParameterException failure) {
        var before = failure.getCommandLine().getCommandSpec().qualifiedName() + " ";
        return failure instanceof UnmatchedArgumentException unmatched
                ? unmatched.getSuggestions().stream()
                        .filter(name -> !NEVER_SUGGESTED.contains(name))
                        .map(name -> name.startsWith("-") ? name : before + name)
                        .toList()
                : List.of();
    }

    /**
     * Returns the format that a command line requests, or empty for a table. It is read from the raw arguments, because the parser may not
     * have reached the option.
     */
    static Optional<OutputFormat> document(String... arguments) {
        var line = "\n" + String.join("\n", arguments).toLowerCase(Locale.ROOT) + "\n";
        return Stream.of(OutputFormat.values())
                .filter(OutputFormat::isDocument)
                .filter(format -> Stream.of("-o\n", "-o", "-o=", "--output\n", "--output=")
                        .anyMatch(option -> line.contains("\n" + option + format + "\n")))
                .findFirst();
    }
}
