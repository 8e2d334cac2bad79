// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.operation.mirror.MirrorChanges;
import io.kmirrord.cli.plan.ConfigEditPlan;
import io.kmirrord.cli.plan.PatternEdit;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.statemachine.settings.MirrorSetting;
import io.kmirrord.statemachine.settings.Setting;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "config",
        description = {
            "Shows or changes the settings and patterns of a mirror.",
            "All changes are validated together: if one is invalid, none is applied."
        })
final class ConfigCommand extends MirrorVerb {
    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            completionCandidates = Keys.class,
            description = "Set a mirror setting. Can be repeated.")
    private List<String> set = List.of();

    @Option(
            names = "--unset",
            paramLabel = "KEY",
            completionCandidates = Keys.class,
            description = "Reset a setting to its default. Can be repeated.")
    private List<String> unset = List.of();

    @Option(
            names = "--add-topics",
            paramLabel = "PATTERN",
            split = ",",
            description =
                    "Add comma-separated topic names or RE2 patterns (matching the whole name) to those that start uses by default.")
    private List<String> addTopics = List.of();

    @Option(
            names = "--remove-topics",
            paramLabel = "PATTERN",
            split = ",",
            description = "Remove topic patterns, spelled as config shows them. Started topics are not affected.")
    private List<String> removeTopics = List.of();

    @Option(
            names = "--add-exclude",
            paramLabel = "PATTERN",
            split = ",",
            description = "Exclude topic names or RE2 patterns from future starts. Started topics are not affected.")
    private List<String> addExcludes = List.of();

    @Option(
            names = "--remove-exclude",
            paramLabel = "PATTERN",
            split = ",",
            description = "Remove exclude patterns, spelled as config shows them.")
    private List<String> removeExcludes = List.of();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    /** Keys of settings, for the completion of the shell. */
    static final class Keys implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return MirrorSetting.TABLE.rows().stream().map(Setting::key).iterator();
        }
    }

    @Override
    int run() {
        change.timeout();
        var plan = new ConfigEditPlan(
                mirror,
                PropertyFiles.assignments(set),
                unset,
                new PatternEdit(
                        "topics",
                        Patterns.withoutReserved(
                                Patterns.parse(addTopics), options().reserved()),
                        removeTopics),
                new PatternEdit("exclude", Patterns.parse(addExcludes), removeExcludes));

        try (var destination = open(false)) {
            return print(new MirrorChanges(invocation(), change.mode()).configure(destination, plan));
        }
    }
}
