// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import io.kmirrord.cli.apply.ApplyCommand;
import io.kmirrord.cli.apply.ExportCommand;
import io.kmirrord.cli.base.command.ClusterVerb;
import io.kmirrord.cli.base.io.VersionProvider;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.check.CheckCommand;
import io.kmirrord.cli.drill.EndDrillCommand;
import io.kmirrord.cli.explain.ExplainCommand;
import io.kmirrord.cli.failback.FailbackCommand;
import io.kmirrord.cli.failback.PlanFailbackCommand;
import io.kmirrord.cli.failover.DesiredStateCommand;
import io.kmirrord.cli.failover.FailoverCommand;
import io.kmirrord.cli.failover.PlanCommand;
import io.kmirrord.cli.failover.Preview;
import io.kmirrord.cli.failover.SiteArguments;
import io.kmirrord.cli.failover.StateChange;
import io.kmirrord.cli.mirror.ConfigCommand;
import io.kmirrord.cli.mirror.CreateCommand;
import io.kmirrord.cli.mirror.DeleteCommand;
import io.kmirrord.cli.mm2.MigrateMm2Command;
import io.kmirrord.cli.promote.PromoteCommand;
import io.kmirrord.cli.rpo.RpoReleaseCommand;
import io.kmirrord.cli.rpo.RpoSetCommand;
import io.kmirrord.cli.salvage.SalvageExportCommand;
import io.kmirrord.cli.salvage.SalvageListCommand;
import io.kmirrord.cli.salvage.SalvagePruneCommand;
import io.kmirrord.cli.salvage.SalvageShowCommand;
import io.kmirrord.cli.salvage.replay.SalvageReplayCommand;
import io.kmirrord.cli.server.ServeCommand;
import io.kmirrord.cli.setup.SetupCommand;
import io.kmirrord.cli.start.StartCommand;
import io.kmirrord.cli.state.StateExportCommand;
import io.kmirrord.cli.state.StateImportCommand;
import io.kmirrord.cli.status.DescribeCommand;
import io.kmirrord.cli.status.HistoryCommand;
import io.kmirrord.cli.status.LagCommand;
import io.kmirrord.cli.status.ListCommand;
import io.kmirrord.cli.switchover.PlanSwitchoverCommand;
import io.kmirrord.cli.switchover.ReopenCommand;
import io.kmirrord.cli.switchover.SwitchoverCommand;
import io.kmirrord.cli.sync.DiffCommand;
import io.kmirrord.cli.sync.SyncCommand;
import io.kmirrord.cli.verify.VerifyCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Registers the subcommands of {@code mirrorctl}. Stateless. */
public final class Verbs {
    /** By name, in the order of the reference. */
    private static final Map<String, Supplier<Object>> ALL = all();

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

    @Command(
            name = "rpo",
            description = "Sets and releases enforced RPO limits.",
            mixinStandardHelpOptions = true,
            versionProvider = VersionProvider.class,
            synopsisSubcommandLabel = "COMMAND")
    static final class Rpo {}

    /** Returns whether a command, or one of its subcommands, takes the cluster options. */
    public static boolean talksToACluster(CommandSpec command) {
        return command.userObject() instanceof ClusterVerb
                || command.userObject() instanceof CommandLine.HelpCommand
                || command.subcommands().values().stream()
                        .anyMatch(child -> child.getCommandSpec().userObject() instanceof ClusterVerb);
    }

    /** Adds the verbs to a {@link io.kmirrord.cli.base.command.Program}. */
    public static CommandLine addTo(CommandLine root) {
        ALL.forEach((name, verb) -> root.addSubcommand(name, verb.get()));
        return root;
    }

    /**
     * Adds only the verb that follows the options of the {@link io.kmirrord.cli.base.command.Program} in a command line. Returns false and adds nothing if there
     * is no such verb, because help and suggestions need all verbs.
     */
    public static boolean addNamed(CommandLine root, String... arguments) {
        int at = 0;
        while (at < arguments.length && !ALL.containsKey(arguments[at])) {
            String[] nameAndValue = arguments[at].split("=", 2);
            OptionSpec option = root.getCommandSpec().optionsMap().get(nameAndValue[0]);
            if (option == null || option.arity().min() != 1) {
                return false;
            }
            at += nameAndValue.length == 2 ? 1 : 2;
        }
        Supplier<Object> verb = at < arguments.length ? ALL.get(arguments[at]) : null;
        if (verb != null) {
            root.addSubcommand(arguments[at], verb.get());
        }
        return verb != null;
    }

    private static Map<String, Supplier<Object>> all() {
        Map<String, Supplier<Object>> all = new LinkedHashMap<>();
        all.put("setup", SetupCommand::new);
        all.put("create", () -> new CreateCommand().line());
        all.put("delete", () -> new DeleteCommand().line());
        all.put("list", () -> new ListCommand().line());
        all.put("describe", () -> new DescribeCommand().line());
        all.put("lag", () -> new LagCommand().line());
        all.put("explain", ExplainCommand::new);
        all.put("history", () -> new HistoryCommand().line());
        all.put(
                "plan",
                () -> group(
                        new Plan(),
                        SiteArguments.addTo(PlanCommand.of(DesiredStateVerb.FAILOVER, Preview.FAILOVER)),
                        PlanCommand.of(DesiredStateVerb.PROMOTE, Preview.PROMOTE),
                        new PlanSwitchoverCommand().line(),
                        PlanFailbackCommand.withOptionsOfStart()));
        all.put("check", () -> new CheckCommand().line());
        all.put("diff", DiffCommand::new);
        all.put("verify", () -> new VerifyCommand().line());
        all.put("config", () -> new ConfigCommand().line());
        all.put("apply", ApplyCommand::new);
        all.put("export", ExportCommand::new);
        all.put("migrate-mm2", MigrateMm2Command::new);
        all.put("start", () -> new StartCommand().line());
        addDesiredStates(all);
        all.put("promote", () -> new PromoteCommand().line());
        all.put("switchover", () -> new SwitchoverCommand().line());
        all.put("failback", () -> new FailbackCommand().line());
        all.put("reopen", ReopenCommand::new);
        all.put("end-drill", () -> new EndDrillCommand().line());
        all.put("sync", () -> new SyncCommand().line());
        all.put("rpo", () -> group(new Rpo(), new RpoSetCommand(), new RpoReleaseCommand()));
        all.put(
                "salvage",
                () -> group(
                        new Salvage(),
                        new SalvageListCommand(),
                        new SalvageShowCommand(),
                        new SalvageExportCommand(),
                        new SalvageReplayCommand(),
                        new SalvagePruneCommand().line()));
        all.put("state", () -> group(new State(), new StateExportCommand(), new StateImportCommand()));
        all.put("serve", ServeCommand::new);
        return all;
    }

    private static CommandLine group(Object parent, Object... verbs) {
        CommandLine group = new CommandLine(parent);
        for (Object verb : verbs) {
            group.addSubcommand(verb);
        }
        return group.addSubcommand(new CommandLine.HelpCommand());
    }

    private static void addDesiredStates(Map<String, Supplier<Object>> all) {
        all.put(
                "stop",
                () -> new DesiredStateCommand<>(StateChange.STOP)
                        .named(
                                "stop",
                                "Stops mirroring permanently and makes the topics writable.",
                                "The source is not needed. Records that have not been replicated stay only on the source.",
                                "Prompts for confirmation; a script must pass --yes."));
        all.put(
                "failover",
                () -> SiteArguments.addTo(
                        new FailoverCommand()
                                .named(
                                        "failover",
                                        "Makes the topics writable immediately, without the source.",
                                        "Records that have not been replicated stay only on the source, and open transactions are aborted.",
                                        "Topics with transactions are first rewound to a point at which every transaction is whole or absent. Without such a point they stay read-only, and the exit code is 7.",
                                        "It is rejected while the source is running, unless it is a drill. Prompts for confirmation; a script must pass --yes unless the source is lost.",
                                        "Offline partitions stop automatically when they have a leader again.",
                                        "Several mirrors fail over concurrently after one prompt, which a script must confirm with --yes.")));
        all.put(
                "pause",
                () -> new DesiredStateCommand<>(StateChange.PAUSE)
                        .named("pause", "Pauses replication; the topics stay read-only."));
        all.put(
                "resume",
                () -> new DesiredStateCommand<>(StateChange.RESUME)
                        .named("resume", "Resumes replication of paused topics."));
        all.put(
                "recover",
                () -> new DesiredStateCommand<>(StateChange.RECOVER)
                        .named("recover", "Retries FAILED partitions now and resets their retry count."));
    }
}
