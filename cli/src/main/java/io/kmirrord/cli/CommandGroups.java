// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Groups the commands of {@code mirrorctl --help} by task, one line per command. Stateless. */
public final class CommandGroups {
    /** A task and the names of its top-level commands. */
    public record Group(String title, List<String> commands) {}

    /** In the order of the help. Commands in no group are listed last. */
    public static final List<Group> ALL = List.of(
            new Group(
                    "Everyday commands",
                    List.of("create", "start", "list", "describe", "failover", "end-drill", "failback", "switchover")),
            new Group(
                    "Set up mirrors", List.of("setup", "check", "config", "apply", "export", "migrate-mm2", "delete")),
            new Group("Control replication", List.of("pause", "resume", "recover", "sync", "rpo", "stop")),
            new Group("Monitor", List.of("lag", "explain", "history", "diff", "verify")),
            new Group("Plan and migrate", List.of("plan", "promote")),
            new Group("Back up and restore", List.of("salvage", "state")),
            new Group("Automate", List.of("serve")));

    private CommandGroups() {}

    /** Replaces the flat command list in the help of the root command. */
    static void install(CommandLine root) {
        Map<String, CommandLine.IHelpSectionRenderer> sections = new LinkedHashMap<>(root.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
        root.getCommandSpec().usageMessage().sectionMap(sections);
    }

    private static String render(Help help) {
        Map<String, Help> commands = help.subcommands();
        List<String> others = new ArrayList<>(commands.keySet());
        ALL.forEach(group -> others.removeAll(group.commands()));
        List<Group> groups = new ArrayList<>(ALL);
        groups.add(new Group("Other", others));
        StringBuilder text = new StringBuilder();
        for (Group group : groups) {
            text.append(String.format("%n%s:%n", group.title()));
            for (String name : group.commands()) {
                UsageMessageSpec usage = Objects.requireNonNull(commands.get(name), name)
                        .commandSpec()
                        .usageMessage();
                // Picocli's own help command has its summary in the header.
                String summary = (usage.header().length > 0 ? usage.header() : usage.description())[0];
                text.append(String.format("  %-11s  %s%n", name, summary));
            }
        }
        return text.toString();
    }
}
