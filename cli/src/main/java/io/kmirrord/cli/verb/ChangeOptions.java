// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.operation.ChangeMode;
import java.time.Duration;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Options of every verb that changes something. Filled by the parser. */
final class ChangeOptions {
    @Option(names = "--no-wait", description = "Return as soon as the desired state is written.")
    private boolean noWait;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "How long to wait for completion, such as 500ms, 30s or 5m; default ${DEFAULT-VALUE}. A change that has been written continues after the timeout.")
    private String timeout = "60s";

    @Option(names = "--dry-run", description = "Show the changes without applying them.")
    private boolean dryRun;

    /** Returns a command without options in its help that it rejects. They are still parsed, so that their error stays the same. */
    static CommandLine hiding(Object verb, String... names) {
        CommandLine line = new CommandLine(verb);
        for (String name : names) {
            OptionSpec option = line.getCommandSpec().findOption(name);
            line.getCommandSpec()
                    .remove(option)
                    .addOption(option.toBuilder().hidden(true).build());
        }
        return line;
    }

    boolean waits() {
        return !noWait;
    }

    boolean dryRun() {
        return dryRun;
    }

    Duration timeout() {
        return Durations.parse(timeout);
    }

    ChangeMode mode() {
        return new ChangeMode(timeout(), waits(), dryRun);
    }
}
