// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation;

import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.assessment.FindingCode;
import io.kmirrord.statemachine.assessment.MirrorReports;
import io.kmirrord.statemachine.view.Skipped;
import io.kmirrord.statemachine.view.StateView;
import java.util.Optional;

/** Names the log directories that stop a mirror's replication, for a command that has waited in vain. Pure; on the view's thread. */
final class FullDisks {
    private FullDisks() {}

    static Optional<String> of(StateView view, String mirror) {
        return Optional.ofNullable(view.newestSyncReports(mirror).get(MirrorReports.DISKS))
                .map(report -> report.skipped().stream().map(Skipped::name).toList())
                .filter(names -> !names.isEmpty())
                .map(names -> "disk.floor.bytes stops replication into " + Texts.some(names) + " ["
                        + FindingCode.DISK_LOW + "]: " + FindingCode.DISK_LOW.remedy(mirror));
    }
}
