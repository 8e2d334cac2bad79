// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import com.fasterxml.jackson.annotation.JsonValue;
import io.kmirrord.model.settings.Commands;

/** A report from one of the two clusters of a failback or switchover, whose commands are for that cluster. Immutable. */
public record ClusterReport(String cluster, @JsonValue Report report) implements Report {
    @Override
    public String print() {
        return Commands.on(cluster, report.print());
    }

    @Override
    public String print(boolean all) {
        return Commands.on(cluster, report.print(all));
    }

    @Override
    public int exitCode() {
        return report.exitCode();
    }
}
