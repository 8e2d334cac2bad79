// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.mirror.MirrorQueries;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = {"Lists mirrors with their lag and partition states."})
final class ListCommand extends ClusterVerb {
    @Override
    int run() {
        try (var destination = openReadable(Optional.empty())) {
            print(new MirrorQueries(invocation()).list(destination));
            destination.warnings().forEach(warning -> note("warning: " + warning));
            return ExitCode.OK;
        }
    }
}
