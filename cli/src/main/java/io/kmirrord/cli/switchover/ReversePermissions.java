// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.check.CheckPlan;
import io.kmirrord.cli.check.PermissionCheck;
import io.kmirrord.cli.failback.ClusterPair;
import java.util.Set;
import java.util.function.Supplier;

/** Checks the permissions with which the source of a switchover can mirror its destination. For one thread; blocks. */
final class ReversePermissions {
    private final ClusterPair pair;
    private final PermissionCheck check;

    /** The reverse mirror gets the mirror's own settings and topics. Their definition can be read even if the source rejects the caller. */
    ReversePermissions(Invocation call, ClusterPair pair) {
        this.pair = pair;
        CheckPlan plan = pair.here().change(state -> state.read(view -> CheckPlan.of(view, call.mirror())));
        Set<String> topics = pair.here()
                .change(state ->
                        state.read(view -> Set.copyOf(view.topics(call.mirror()).keySet())));
        this.check = pair.peer().permissionsToMirror(pair.here(), plan, topics);
    }

    PermissionCheck check() {
        return check;
    }

    /** Runs a preview, and prints every missing permission, unless its result is a failed check, which has them. */
    Report preview(Supplier<Report> preview) {
        Report report = check.explaining(() -> {
            try {
                return preview.get();
            } catch (CliException e) {
                if (e.error() == CliError.SOURCE_WITHOUT_BRIDGE && pair.peer().hasState()) {
                    check.addSilentDaemon();
                }
                throw e;
            }
        });
        if (report instanceof ChangeReport) {
            check.print();
        }
        return report;
    }
}
