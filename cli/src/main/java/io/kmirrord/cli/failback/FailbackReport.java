// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.PreviewOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Output of {@code plan failback} on the cluster that took the topics over: the steps to run on the former source. It has the
 * components of {@link ChangeReport}, which the command prints on the former source. Immutable.
 */
public record FailbackReport(
        String verb,
        String mirror,
        ChangeReport.Phase phase,
        List<String> steps,
        List<PartitionResult> partitions,
        List<String> notes,
        Map<String, String> details)
        implements Report {
    private static final String ON_FORMER_SOURCE = "mirrorctl --bootstrap-server FORMER_SOURCE ";

    /**
     * Returns the steps for topics that were stopped on this cluster.
     *
     * @param confirmed whether the coordinator checked that the source has not taken the topics back
     * @param selection the operator's {@code --topics} option, with a leading space; empty if there is none
     * @param names of the mirror that was stopped
     */
    public static FailbackReport of(
            String mirror, NameList topics, boolean confirmed, String selection, TopicNames names) {
        List<String> notes = new ArrayList<>();
        notes.add("this cluster took over " + Texts.some(topics) + " from the source of mirror " + mirror
                + "; starting that mirror again would truncate the records written since");
        if (!confirmed) {
            notes.add(
                    "the coordinator is too old to report whether the source has taken the topics back; if the applications"
                            + " use the source, preview with `mirrorctl start " + mirror + selection
                            + " --dry-run` instead");
        }
        notes.add(
                "to fail back, repeat this plan with --cluster and the name of this cluster, as in docs/runbooks/failback.md. Without named clusters, run these steps on the former source:");
        String reverse = selection.isEmpty() ? "REVERSE" : "REVERSE --topics TOPICS";
        List<String> steps = List.of(
                "unless the reverse mirror exists, create it: " + ON_FORMER_SOURCE
                        + "create REVERSE --source THIS_CLUSTER"
                        + names.reversed().options() + " --topics TOPICS --check"
                        + (names.hasPrefix() ? ", with the former source's topic names" : ""),
                "preview the truncation: " + ON_FORMER_SOURCE + "plan failback " + reverse,
                "replicate the difference, with the confirmation that the preview names: " + ON_FORMER_SOURCE + "start "
                        + reverse,
                "stop the applications on this cluster, then: " + ON_FORMER_SOURCE + "promote " + reverse,
                "move the applications to the former source");
        return new FailbackReport(
                "failback",
                mirror,
                ChangeReport.Phase.DRY_RUN,
                steps,
                List.of(),
                notes,
                PreviewOutcome.NONE.withTakenOver(topics).details());
    }

    @Override
    public String print() {
        List<String> lines = new ArrayList<>(notes);
        for (int step = 0; step < steps.size(); step++) {
            lines.add("  " + (step + 1) + ". " + steps.get(step));
        }
        return String.join(System.lineSeparator(), lines);
    }
}
