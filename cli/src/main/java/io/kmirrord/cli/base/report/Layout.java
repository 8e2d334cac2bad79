// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The parts of a {@link ChangeReport} that only its text has. Immutable.
 *
 * @param lost the loss of a move whose document has no figure; empty if there is nothing to say
 * @param next the step after a move that has succeeded; empty for other commands
 * @param remedy replaces {@code next} unless it is empty
 * @param opened whether the command makes topics writable
 * @param folded notes and keys of details that only {@code --all} prints, each with the line that replaces it, or an empty one
 * @param named the mirror that the operator named, if the report is about its reverse mirror; otherwise empty
 */
public record Layout(
        String lost, String next, String remedy, boolean opened, Map<String, String> folded, String named) {
    static final Layout PLAIN = new Layout("", "", "", false, Map.of(), "");

    Layout folding(Collection<String> entries, String replacement) {
        Map<String, String> more = new HashMap<>(folded);
        entries.forEach(entry -> more.put(entry, replacement));
        return new Layout(lost, next, remedy, opened, more, named);
    }
}
