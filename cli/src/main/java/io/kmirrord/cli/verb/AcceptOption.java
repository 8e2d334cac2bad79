// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The option that overrides the findings which block a planned move. Filled by the parser. */
final class AcceptOption {
    @Option(
            names = "--accept",
            paramLabel = "FINDING",
            split = ",",
            description =
                    "Proceed despite these findings, as a blocked command names them, separated by commas. The comparison of records and group offsets still applies.")
    private List<String> names = new ArrayList<>();

    /** Any name is valid, because daemons of a later release can report new ones. A misspelled name accepts nothing. */
    Set<String> names() {
        return names.stream()
                .map(name -> name.strip().toUpperCase(Locale.ROOT))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
