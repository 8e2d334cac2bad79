// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage;

import io.kmirrord.cli.base.command.ClusterVerb;
import io.kmirrord.cli.base.command.TopicOptions;
import io.kmirrord.cli.base.report.LostRecordsReport;
import io.kmirrord.cli.salvage.replay.SalvageRow;
import io.kmirrord.cli.salvage.replay.UnreplayedSalvages;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = {
            "Lists salvages, including those of deleted mirrors.",
            "The list is read from the state topic, so the hosts that store the files need not be running."
        })
public final class SalvageListCommand extends ClusterVerb {
    @Parameters(paramLabel = "MIRROR", arity = "0..1", description = "Name of the mirror; default all mirrors.")
    private Optional<String> mirror = Optional.empty();

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Override
    protected int run() {
        var patterns = topics.patterns();
        try (var destination = open(false)) {
            return print(destination.readToEnd(view -> report(view, patterns)));
        }
    }

    private SalvageListReport report(StateView view, TopicPatterns patterns) {
        Map<String, UnreplayedSalvages> mirrors = new TreeMap<>();
        // Rejects an unknown mirror name.
        mirror.ifPresent(name -> mirrors.put(name, new UnreplayedSalvages(view, name)));
        List<SalvageRow> rows = view.salvages().keySet().stream()
                .filter(key -> mirror.isEmpty() || mirror.get().equals(key.mirror()))
                .map(key -> mirrors.computeIfAbsent(key.mirror(), name -> new UnreplayedSalvages(view, name))
                        .row(key.salvageId()))
                .filter(row -> patterns.isEmpty() || patterns.matches(row.topic()))
                .toList();
        List<LostRecordsReport> unreplayed = new ArrayList<>();
        mirrors.forEach((name, salvages) -> unreplayed.addAll(salvages.reports(
                rows.stream()
                        .filter(row -> row.mirror().equals(name) && row.replayable() > 0)
                        .map(SalvageRow::id)
                        .toList(),
                Optional.empty())));
        return new SalvageListReport(rows, unreplayed);
    }
}
