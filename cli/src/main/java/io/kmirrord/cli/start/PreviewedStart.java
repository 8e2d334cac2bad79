// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.start;

import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.model.view.PreviewOutcome;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The steps of a start, with the coordinator's prediction of its result. Immutable. */
public record PreviewedStart(String mirror, List<String> steps, List<String> notes, PreviewOutcome response) {
    private static final int TRUNCATIONS_SHOWN = 12;

    /** Returns the report of a command's dry run. It leaves many truncations to {@code --all}, because the notes state their total. */
    public ChangeReport report(String verb) {
        Map<String, String> details = new TreeMap<>(response.details());
        details.values().removeIf(String::isEmpty);
        ChangeReport report =
                new ChangeReport(verb, mirror, ChangeReport.Phase.DRY_RUN, steps, List.of(), notes, details);
        Set<String> truncations = response.effects().truncationDetails().keySet();
        return truncations.size() <= TRUNCATIONS_SHOWN
                ? report
                : report.folding(truncations, "--all lists the records to truncate by partition");
    }
}
