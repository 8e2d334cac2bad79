// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.FindingReport;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.FormerSource;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * An unfinished switchover away from this cluster, or a failover without a failback. Its mirror is on the other cluster, so it is not part of a mirror's report. Immutable.
 */
public record SwitchoverReport(String mirror, String destinationClusterId, FindingReport finding) {
    /** Reads the unfinished switchovers on the view's thread. */
    public static List<SwitchoverReport> of(StateView view) {
        return Stream.concat(
                        UnfinishedSwitchover.of(view).stream().map(SwitchoverReport::of),
                        FormerSource.of(view).stream().map(SwitchoverReport::of))
                .toList();
    }

    private static SwitchoverReport of(FormerSource source) {
        HeldTopics held = source.held();
        return of(
                held,
                source.finding(),
                "mirror " + held.mirror() + " was failed over to cluster " + held.destination()
                        + (held.committed()
                                ? ", so this cluster rejects writes to: "
                                : ", and both clusters accept writes to: "),
                source.remedy());
    }

    private static SwitchoverReport of(UnfinishedSwitchover switchover) {
        HeldTopics held = switchover.held();
        return of(
                held,
                switchover.finding(),
                "the switchover of mirror " + held.mirror() + " keeps these topics read-only on this cluster: ",
                switchover.remedy());
    }

    private static SwitchoverReport of(HeldTopics held, Finding finding, String text, String remedy) {
        return new SwitchoverReport(
                held.mirror(),
                held.destination(),
                new FindingReport(
                        finding.code(),
                        finding.code().severity(),
                        finding.reason(),
                        finding.count(),
                        finding.scope(),
                        text + Texts.some(held.topics()),
                        remedy));
    }

    /** Returns a text, followed by a paragraph for each switchover, and one for the moved clients. */
    static String after(String text, List<SwitchoverReport> switchovers, List<String> moved) {
        List<String> paragraphs = new ArrayList<>(List.of(text));
        switchovers.forEach(switchover -> paragraphs.add(switchover.print()));
        if (!moved.isEmpty()) {
            paragraphs.add(
                    "since a switchover, this cluster turns away the clients of: " + String.join(", ", moved)
                            + System.lineSeparator()
                            + "  to admit them again, switch back, or run the switchover that `mirrorctl history` shows without its --move options");
        }
        return String.join(System.lineSeparator().repeat(2), paragraphs);
    }

    private String print() {
        return finding.code() + ": " + finding.text() + System.lineSeparator() + "  what to do: " + finding.remedy();
    }
}
