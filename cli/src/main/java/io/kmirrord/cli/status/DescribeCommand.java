// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.command.RequestVerb;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        description = {
            "Shows the health of mirrors, with problems and remedies.",
            "With --all, --topics or --failed it lists partitions with their state, offsets and leader. Offsets are those that the daemons last reported."
        })
public final class DescribeCommand extends RequestVerb<Describe> {
    @Parameters(paramLabel = "MIRROR", arity = "0..1", description = "Name of the mirror; default all mirrors.")
    private Optional<String> mirror = Optional.empty();

    public DescribeCommand() {
        super(Describe.SYNTAX);
    }

    @Override
    protected Optional<String> namedMirror() {
        return mirror;
    }

    @Override
    protected Destination openState() {
        return openReadable(namedMirror());
    }

    @Override
    protected int run(Describe request, LazyState state) {
        DescribeReport report = request.run(invocation(), state, consent());
        print(
                report,
                () -> report.print(
                        request.onlyFailed() || !request.topics().isEmpty(),
                        arguments().has(Field.ALL)));
        noteWarnings(state);
        return ExitCode.OK;
    }
}
