// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.command.MirrorVerb;
import io.kmirrord.cli.base.command.TopicOptions;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "replay",
        description = {
            "Produces salvaged records to the active cluster.",
            "They go to TOPIC.recovered. Run the command on each host that stores salvages, as root or as the daemon's user. It is safe to repeat."
        })
public final class SalvageReplayCommand extends MirrorVerb {
    @Parameters(
            index = "1..*",
            paramLabel = "ID",
            arity = "0..*",
            description =
                    "Salvage IDs, as shown by salvage list; default those of each topic's last failback and of consistent failovers.")
    private List<String> ids = List.of();

    @Option(
            names = "--peer",
            paramLabel = "NAME",
            description =
                    "Name of the mirror's source cluster. Optional if this cluster is active, except to select a failback's salvages.")
    private Optional<String> peer = Optional.empty();

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--to-original",
            description = "Produce to the original topic and partition. Rejected for compacted topics.")
    private boolean toOriginal;

    @Option(
            names = "--from-offset",
            paramLabel = "OFFSET",
            description = "With one ID: the first offset to replay, for a whole log whose LMO is no longer recorded.")
    private Optional<Long> fromOffset = Optional.empty();

    @Option(names = "--dry-run", description = "Count the records, and change nothing.")
    private boolean dryRun;

    @Override
    protected int run() {
        TopicPatterns patterns = topics.patterns();
        if (!ids.isEmpty() && !patterns.isEmpty()) {
            throw CliError.CONTRADICTION.with("--topics", "salvage IDs");
        }
        if (fromOffset.isPresent() && (ids.size() != 1 || fromOffset.get() < 0)) {
            throw CliError.CONTRADICTION.withRemedy(
                    "pass exactly one ID, and an offset of 0 or more",
                    "--from-offset " + fromOffset.get(),
                    Plural.of(ids.size(), "salvage ID"));
        }
        try (Destination destination = open(false)) {
            return print(new ReplayRun(invocation(), peer, ids, patterns, fromOffset, toOriginal, dryRun)
                    .carryOut(destination));
        }
    }
}
