// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING;

import io.kmirrord.cli.CommandGroups.Group;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out the help so that the everyday commands, or a command's own options, come first. Nothing is hidden from the parser, so the man
 * pages, the completion and the reference stay complete.
 */
final class HelpLayout extends Help {
    private static final String HELP = "help";
    private static final String ALL = "--all";

    /** The options that only {@code help --all} describes. */
    private static final Set<String> RARE = Set.of("--state-topic", "--progress-topic");

    /** The commands whose help omits {@code --dry-run}, so that it teaches {@code plan} as their only preview. */
    private static final Set<String> PLANNED = Set.of("failover", "failback", "switchover", "promote");

    private final CommandSpec command;

    HelpLayout(CommandSpec command, ColorScheme colors) {
        super(command, colors);
        this.command = command;
    }

    /** Adds the command {@code help} to a root that has all other commands, and puts their list before its options. */
    static void addHelpCommand(CommandLine root) {
        // The generator of the completion recognizes only picocli's own class.
        CommandLine help = new CommandLine(new CommandLine.HelpCommand());
        help.getCommandSpec()
                .addOption(OptionSpec.builder(ALL)
                        .type(boolean.class)
                        .initialValue(false)
                        .description("List all commands and common options.")
                        .build())
                .usageMessage()
                .header(new String[0])
                .description("Shows the help of a command; with --all, lists all commands.")
                .synopsisHeading("Usage: ");
        root.addSubcommand(help);
        root.getCommandSpec()
                .usageMessage()
                .optionListHeading("%nCommon options, before or after the command:%n")
                .sectionKeys(List.of(
                        SECTION_KEY_SYNOPSIS_HEADING,
                        SECTION_KEY_SYNOPSIS,
                        SECTION_KEY_DESCRIPTION,
                        SECTION_KEY_COMMAND_LIST,
                        SECTION_KEY_OPTION_LIST_HEADING,
                        SECTION_KEY_OPTION_LIST,
                        SECTION_KEY_FOOTER));
    }

    private boolean isRoot() {
        return command.parent() == null;
    }

    /** Returns whether this is the root, or a command that has all its options. */
    private boolean hasCommonOptions() {
        return command.optionsMap()
                .keySet()
                .containsAll(command.root().optionsMap().keySet());
    }

    private boolean isCommon(OptionSpec option) {
        OptionSpec common = command.root().findOption(option.longestName());
        return common != null && Arrays.equals(common.description(), option.description());
    }

    private boolean isLeftToPlan(OptionSpec option) {
        return option.longestName().equals("--dry-run") && PLANNED.contains(command.name());
    }

    private boolean listsAll() {
        CommandLine help = command.subcommands().get(HELP);
        return help != null
                && Boolean.TRUE.equals(help.getCommandSpec().findOption(ALL).getValue());
    }

    @Override
    protected Ansi.Text createDetailedSynopsisOptionsText(
            Collection<ArgSpec> done, Comparator<OptionSpec> order, boolean clusterFlags) {
        if (!hasCommonOptions()) {
            return super.createDetailedSynopsisOptionsText(done, order, clusterFlags);
        }
        List<OptionSpec> required =
                command.options().stream().filter(OptionSpec::required).toList();
        return colorScheme()
                .text(" [OPTIONS]")
                .concat(createDetailedSynopsisOptionsText(done, required, order, clusterFlags));
    }

    @Override
    public String optionList() {
        if (!hasCommonOptions()) {
            return super.optionList();
        }
        List<OptionSpec> shown = command.options().stream()
                .filter(option -> !option.hidden() && !isLeftToPlan(option))
                .filter(option -> isRoot() ? listsAll() || !RARE.contains(option.longestName()) : !isCommon(option))
                .toList();
        String list = optionListExcludingGroups(new ArrayList<>(shown));
        return isRoot()
                ? list
                : list + "%nCommon options, such as --cluster and --output: see `mirrorctl --help`.%n".formatted();
    }

    @Override
    public String commandList() {
        if (!isRoot()) {
            return super.commandList();
        }
        Map<String, Help> commands = subcommands();
        StringBuilder text = new StringBuilder();
        for (Group group : listsAll() ? allGroups(commands.keySet()) : CommandGroups.EVERYDAY) {
            text.append("%n%s:%n".formatted(group.title()));
            for (String name : group.commands()) {
                UsageMessageSpec usage = Objects.requireNonNull(commands.get(name), name)
                        .commandSpec()
                        .usageMessage();
                text.append("  %-11s  %s%n".formatted(name, usage.description()[0]));
            }
        }
        return listsAll()
                ? text.toString()
                : text + "%nRun `mirrorctl help --all` for the other commands, such as config and pause.%n".formatted();
    }

    /** Commands in no group, such as those of the lab, are listed last. */
    private static List<Group> allGroups(Set<String> names) {
        List<String> others = new ArrayList<>(names);
        CommandGroups.ALL.forEach(group -> others.removeAll(group.commands()));
        List<Group> groups = new ArrayList<>(CommandGroups.ALL);
        groups.add(new Group("Other", others));
        return groups;
    }
}
