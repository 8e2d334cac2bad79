// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.assessment.Finding;
import io.kmirrord.statemachine.assessment.UnfinishedSwitchover;
import io.kmirrord.statemachine.view.HeldTopics;
import io.kmirrord.statemachine.view.StateView;
import java.util.ArrayList;
import java.util.List;

/**
 * An unfinished switchover away from this cluster. Its mirror is on the other cluster, so it is not part of a mirror's report. Immutable.
 */
public record SwitchoverReport(String mirror, String destinationClusterId, FindingReport finding) {
    /** Reads the unfinished switchovers on the view's thread. */
    public static List<SwitchoverReport> of(StateView view) {
        return UnfinishedSwitchover.of(view).stream().map(SwitchoverReport::of).toList();
    }

    private static SwitchoverReport of(UnfinishedSwitchover switchover) {
        HeldTopics held = switchover.held();
        Finding finding = switchover.finding();
        return new SwitchoverReport(
                held.mirror(),
                held.destination(),
                new FindingReport(
                        finding.code(),
                        finding.code().severity(),
                        finding.reason(),
                        finding.count(),
                        finding.scope(),
                        "the switchover of mirror " + held.mirror() + " keeps these topics read-only on this cluster: "
                                + Texts.some(held.topics()),
                        switchover.remedy()));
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
