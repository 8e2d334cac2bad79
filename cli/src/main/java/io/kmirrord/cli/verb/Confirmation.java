// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.io.CliError;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Asks the operator to confirm a command that cannot be undone. Filled by the parser. */
final class Confirmation {
    @Option(names = "--yes", description = "Do not ask before it, as in a script.")
    private boolean yes;

    /** Returns whether the operator must confirm. */
    boolean isOpen() {
        return !yes;
    }

    /**
     * Names both clusters and what is done, and returns once the mirror's name was typed.
     *
     * @param what the command does, such as "ends mirroring of 2 topics"
     * @throws io.kmirrord.cli.io.CliException NOT_AGREED
     */
    void ask(MirrorVerb verb, String name, Destination destination, String what) {
        if (yes) {
            return;
        }
        var mirror = verb.mirror;
        var source = Objects.requireNonNullElse(
                destination
                        .read(view -> MirrorSnapshot.definition(view, mirror))
                        .sourceClusterId(),
                "unknown, since it never answered");
        var typed = verb.context()
                .terminal()
                .ask(String.join(
                        System.lineSeparator(),
                        name + " " + mirror + " " + what,
                        "source: cluster " + source + "; destination: cluster " + destination.clusterId(),
                        "Type the mirror's name to go on: "));
        if (!typed.map(String::trim).equals(Optional.of(mirror))) {
            throw CliError.NOT_AGREED.with(
                    name, mirror, typed.isEmpty() ? "nobody can be asked; it " + what : "not its name");
        }
    }
}
