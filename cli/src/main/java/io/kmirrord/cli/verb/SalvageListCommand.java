// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.facts.Salvages;
import io.kmirrord.cli.report.SalvageListReport;
import io.kmirrord.cli.report.SalvageRow;
import io.kmirrord.statemachine.view.StateView;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = {
            "Lists salvages, including those of deleted mirrors.",
            "The list is read from the state topic, so the hosts that store the files need not be running."
        })
final class SalvageListCommand extends ClusterVerb {
    @Parameters(paramLabel = "MIRROR", arity = "0..1", description = "Name of the mirror; default all mirrors.")
    private Optional<String> mirror = Optional.empty();

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Override
    int run() {
        var patterns = topics.patterns();
        try (var destination = open(false)) {
            List<SalvageRow> rows = destination.readToEnd(this::rows);
            var shown = rows.stream()
                    .filter(row -> patterns.isEmpty() || patterns.matches(row.topic()))
                    .toList();
            return print(new SalvageListReport(shown));
        }
    }

    private List<SalvageRow> rows(StateView view) {
        // Rejects an unknown mirror name.
        mirror.ifPresent(name -> Salvages.of(view, name));
        return view.salvages().entrySet().stream()
                .filter(entry ->
                        mirror.isEmpty() || mirror.get().equals(entry.getKey().mirror()))
                .map(entry -> SalvageRow.of(entry.getKey(), entry.getValue()))
                .toList();
    }
}
