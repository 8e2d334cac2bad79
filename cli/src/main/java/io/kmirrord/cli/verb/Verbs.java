// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.VersionProvider;
import io.kmirrord.cli.plan.DesiredStateVerb;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Registers the subcommands of {@code mirrorctl}. Stateless. */
public final class Verbs {
    private Verbs() {}

    @Command(
            name = "state",
            description = "Backs up and restores the state topic.",
            mixinStandardHelpOptions = true,
            versionProvider = VersionProvider.class,
            synopsisSubcommandLabel = "COMMAND")
    static final class State {}

    @Command(
            name = "plan",
            description = "Previews a failover, promotion, switchover or failback.",
            mixinStandardHelpOptions = true,
            versionProvider = VersionProvider.class,
            synopsisSubcommandLabel = "COMMAND")
    static final class Plan {}

    @Command(
            name = "salvage",
            description = "Manages the records that were saved before a truncation.",
            mixinStandardHelpOptions = true,
            versionProvider = VersionProvider.class,
            synopsisSubcommandLabel = "COMMAND")
    static final class Salvage {}

    /** Returns a command whose class serves more than one name. */
    static CommandLine named(ClusterVerb command, String name, String... description) {
        var line = new CommandLine(command);
        line.getCommandSpec().name(name).usageMessage().description(description);
        return line;
    }

    /** Returns whether a command, or what stands below it, takes the options of clusters. */
    public static boolean talksToACluster(CommandSpec command) {
        return command.userObject() instanceof ClusterVerb
                || command.userObject() instanceof CommandLine.HelpCommand
                || command.subcommands().values().stream()
                        .anyMatch(child -> child.getCommandSpec().userObject() instanceof ClusterVerb);
    }

    /** Adds the verbs to a {@link Program}. */
    public static CommandLine addTo(CommandLine root) {
        root.addSubcommand(new CreateCommand())
                .addSubcommand(new DeleteCommand())
                .addSubcommand(new ListCommand())
                .addSubcommand(new DescribeCommand())
                .addSubcommand(new LagCommand())
                .addSubcommand(new ExplainCommand())
                .addSubcommand(new HistoryCommand())
                .addSubcommand(new CommandLine(new Plan())
                        .addSubcommand(PlanCommand.line(DesiredStateVerb.FAILOVER))
                        .addSubcommand(PlanCommand.line(DesiredStateVerb.PROMOTE))
                        .addSubcommand(new PlanSwitchoverCommand())
                        .addSubcommand(PlanFailbackCommand.line())
                        .addSubcommand(new CommandLine.HelpCommand()))
                .addSubcommand(new CheckCommand())
                .addSubcommand(new DiffCommand())
                .addSubcommand(new VerifyCommand())
                .addSubcommand(new ConfigCommand())
                .addSubcommand(new ApplyCommand())
                .addSubcommand(new ExportCommand())
                .addSubcommand(new MigrateMm2Command())
                .addSubcommand(new StartCommand());
        addDesiredStates(root);
        root.addSubcommand(new PromoteCommand())
                .addSubcommand(new SwitchoverCommand())
                .addSubcommand(new FailbackCommand())
                .addSubcommand(new SyncCommand());
        return root.addSubcommand(new CommandLine(new Salvage())
                        .addSubcommand(new SalvageListCommand())
                        .addSubcommand(new SalvageShowCommand())
                        .addSubcommand(new SalvageExportCommand())
                        .addSubcommand(new SalvagePruneCommand())
                        .addSubcommand(new CommandLine.HelpCommand()))
                .addSubcommand(new CommandLine(new State())
                        .addSubcommand(new StateExportCommand())
                        .addSubcommand(new StateImportCommand())
                        .addSubcommand(new CommandLine.HelpCommand()));
    }

    private static void addDesiredStates(CommandLine root) {
        root.addSubcommand(named(
                        new StopCommand(DesiredStateVerb.STOP),
                        "stop",
                        "Stops mirroring permanently and makes the topics writable.",
                        "The source is not needed. Records that have not been replicated stay only on the source.",
                        "On a terminal, prompts for confirmation unless --yes is given."))
                .addSubcommand(named(
                        new FailoverCommand(),
                        "failover",
                        "Makes the topics writable immediately, without the source.",
                        "Records that have not been replicated stay only on the source, and open transactions are aborted.",
                        "On a terminal, prompts for confirmation unless --yes is given.",
                        "Offline partitions stop automatically when they have a leader again."))
                .addSubcommand(named(
                        new DesiredStateCommand(DesiredStateVerb.PAUSE),
                        "pause",
                        "Pauses replication; the topics stay read-only."))
                .addSubcommand(named(
                        new DesiredStateCommand(DesiredStateVerb.RESUME),
                        "resume",
                        "Resumes replication of paused topics."))
                .addSubcommand(named(
                        new DesiredStateCommand(DesiredStateVerb.RECOVER),
                        "recover",
                        "Retries FAILED partitions now and resets their retry count."));
    }
}
