// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.operation.mirror.MirrorQueries;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "check",
        description = {
            "Tests whether every daemon can use the source.",
            "Each daemon connects to the source, authenticates, and tests the requests that the mirror sends. Nothing is changed. The exit code is 7 if a daemon cannot use the source.",
            "Before the mirror's first start, it also tests what start needs on the destination: the nodes, the producer ID reservation and the creation of each topic. The exit code is 3 if the start would fail for any topic."
        })
final class CheckCommand extends MirrorVerb {
    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for the daemons, such as 30s or 5m; default ${DEFAULT-VALUE}.")
    private String timeout = "60s";

    @Override
    int run() {
        var wait = Durations.parse(timeout);
        try (var destination = open(false)) {
            return print(new MirrorQueries(invocation()).check(destination, wait));
        }
    }
}
