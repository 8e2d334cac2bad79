// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.command.RequestVerb;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.StateTopicErrors;
import io.kmirrord.cli.base.request.LazyState;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = {"Lists mirrors with their lag and partition states."})
public final class ListCommand extends RequestVerb<ListMirrors> {

    private static final String RELEASE =
            "If this cluster is a source that rejects writes because of an RPO limit, and its mirror was not failed over, run `kmirrord --release-rpo MIRROR --yes /etc/kmirrord/main.properties` as the daemon's user on one of its broker hosts";

    public ListCommand() {
        super(ListMirrors.SYNTAX);
    }

    @Override
    protected Destination openState() {
        try {
            return openReadable(Optional.empty());
        } catch (CliException e) {
            // A source's rejection of a write refers to this command. An unreachable cluster has another problem.
            throw StateTopicErrors.includes(e) && e.exitCode() == ExitCode.REFUSED ? e.withAdvice(RELEASE) : e;
        }
    }

    @Override
    protected int run(ListMirrors request, LazyState state) {
        ListReport report = request.run(invocation(), state, consent());
        print(report);
        if (!format().isDocument()) {
            report.stages().forEach(this::note);
        }
        noteWarnings(state);
        return ExitCode.OK;
    }
}
