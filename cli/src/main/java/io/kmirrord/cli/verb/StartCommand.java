// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.operation.Change;
import io.kmirrord.cli.operation.start.StartRun;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.cli.plan.StartRequestPlan;
import java.util.List;
import java.util.function.ToIntBiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "start",
        description = {
            "Starts replicating topics from the source.",
            "The patterns given with --topics are added to the mirror.",
            "With --overwrite-local or --confirm-cut, it also retries started topics that FAILED because they needed that confirmation; select them with --topics."
        })
class StartCommand extends MirrorVerb {

    @Mixin
    TopicOptions topics = new TopicOptions();

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            split = ",",
            description = "Topic names or RE2 patterns that are never mirrored; takes precedence over --topics.")
    private List<String> excludes = List.of();

    @Option(
            names = "--overwrite-local",
            description =
                    "Allow a destination log that contains its own records to be emptied and replicated from scratch.")
    private boolean overwriteLocal;

    @Option(
            names = "--replace-empty",
            description =
                    "Allow a different destination topic of the same name to be deleted and replaced, if it was never written to. Use it for a topic that a consumer auto-created; the consumer can keep running.")
    private boolean replaceEmpty;

    @Option(names = "--confirm-cut", description = "Allow a truncation larger than max.cut.records or max.cut.bytes.")
    private boolean confirmCut;

    @Option(
            names = "--confirm-loss",
            paramLabel = "RECORDS",
            description =
                    "Allow up to this many records that were written on the destination to be salvaged and then truncated. A rejected start and --dry-run report the number.")
    long confirmedLoss;

    @Option(
            names = "--confirm-consumers",
            description =
                    "Allow a truncation although groups with active members consume the partitions on the destination. Those consumers can skip or reread records.")
    private boolean confirmConsumers;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description =
                    "Where replication starts for topics that do not exist on the destination yet: earliest, latest, or a time such as 2026-12-24T06:00Z; default ${DEFAULT-VALUE}. Older records are not replicated.")
    private String from = "earliest";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Override
    int run() {
        return withStart((run, start) -> print(
                change.dryRun() ? StartRun.withoutEmptyDetails(run.preview(start)) : run.start(start, List.of())));
    }

    /** Opens the destination, and passes on the start that the options describe. */
    final int withStart(ToIntBiFunction<StartRun, StartRequestPlan> action) {
        var stamp = context().stamp();
        change.timeout();
        var includes = Patterns.withoutReserved(topics.patterns(), options().reserved());
        var excluded = Patterns.parse(excludes);
        try (var destination = open(false)) {
            var run = new StartRun(new Change(invocation(), change.mode(), "start", mirror, stamp), destination);
            var start = new StartRequestPlan(
                    mirror,
                    includes,
                    excluded,
                    overwriteLocal,
                    confirmCut,
                    confirmedLoss,
                    StartRequestPlan.parseFrom(from, stamp.nowMs()),
                    run.expiresMs(),
                    replaceEmpty,
                    confirmConsumers);
            return action.applyAsInt(run, start);
        }
    }
}
