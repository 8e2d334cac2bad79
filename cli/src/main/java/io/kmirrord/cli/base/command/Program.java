// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.io.VersionProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** The command {@code mirrorctl} itself: the state that its verbs share. Filled by the parser. */
@Command(
        name = "mirrorctl",
        description = "Mirrors Kafka topics byte for byte into stock Kafka brokers.",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Run `mirrorctl COMMAND --help` for the options and examples of a command.",
            "",
            "Exit codes: 0 success, 1 internal error, 2 usage error, 3 rejected,",
            "4 permission denied, 5 unreachable, 6 timeout, 7 partial result (details on",
            "stdout), 8 not caught up with the source, 10 differences found."
        })
public final class Program {
    private final Context context;

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    public Program(Context context) {
        this.context = context;
    }

    /** Returns the program that a verb belongs to. */
    public static Program of(CommandSpec verb) {
        return (Program) verb.root().userObject();
    }

    public Context context() {
        return context;
    }

    /** Returns the options in front of the verb. */
    public ClusterOptions options() {
        return options;
    }
}
