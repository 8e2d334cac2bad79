// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import io.kmirrord.cli.base.command.ClusterVerb;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "explain",
        description = {
            "Explains a code, topic, partition or consumer group.",
            "For the code of an error, finding, reason or readiness item, it shows the meaning and what to do, and needs no cluster. Case does not matter, but if a cluster is specified, a name that is not in capitals is first looked up on it.",
            "For a topic or partition, it shows the state, when it was entered, the reason, and what to do. For a topic that is not mirrored, it shows the pattern responsible and the command that changes it. For a consumer group, it shows which mirror syncs its offsets, or why they are skipped."
        })
public final class ExplainCommand extends ClusterVerb {
    @Parameters(
            paramLabel = "NAME",
            description =
                    "A code such as KM2026, DISK_LOW or auto-create, a topic, a partition such as orders-3, or a consumer group.")
    private String name = "";

    @Override
    protected int run() {
        return print(Explain.run(name, invocation()));
    }
}
