// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.request.LazyState;
import io.kmirrord.cli.request.ListMirrors;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = {"Lists mirrors with their lag and partition states."})
final class ListCommand extends RequestVerb<ListMirrors> {

    ListCommand() {
        super(ListMirrors.SYNTAX);
    }

    @Override
    Destination openState() {
        return openReadable(Optional.empty());
    }

    @Override
    int run(ListMirrors request, LazyState state) {
        print(request.run(invocation(), state, consent()));
        noteWarnings(state);
        return ExitCode.OK;
    }
}
