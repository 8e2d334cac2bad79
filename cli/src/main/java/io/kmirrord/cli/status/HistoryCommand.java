// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.command.RequestVerb;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.request.LazyState;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "history",
        description = {
            "Shows past operations and their results, newest first.",
            "A start or promote that the coordinator rejected is marked REJECTED; other unsuccessful operations are marked NOT COMPLETED. For a stop, it shows the last known number of unreplicated records and the aborted transactions.",
            "User and host names are reported by the clients; mirrorctl serve reports the authenticated principal. For an audit, use the authorizer log of the brokers."
        })
public final class HistoryCommand extends RequestVerb<History> {
    @Parameters(
            paramLabel = "MIRROR",
            arity = "0..1",
            description = "Name of an existing or deleted mirror; default all mirrors.")
    private Optional<String> mirror = Optional.empty();

    @Option(
            names = "--details",
            description = "Also show the offset at which each partition stopped, and the truncated ranges.")
    private boolean details;

    public HistoryCommand() {
        super(History.SYNTAX);
    }

    @Override
    protected Optional<String> namedMirror() {
        return mirror;
    }

    @Override
    protected Destination openState() {
        return openReadable(Optional.empty());
    }

    @Override
    protected int run(History request, LazyState state) {
        HistoryReport report = request.run(invocation(), state, consent());
        print(report, () -> report.print(details, this::addressed));
        return ExitCode.OK;
    }
}
