// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One underlying problem, with all findings that describe it. Immutable.
 *
 * @param topic null if the cause affects the whole mirror, items other than topics, or topics that no report names
 * @param count 1 for a topic, otherwise the number of affected items
 * @param text a clause with the known figures, without the topic's name and without advice
 * @param entries not empty; the one that explains the others is first
 * @param isUnnamed whether it stands for at least {@code count} further items, which a stored report counts but does not name
 */
public record Cause(@Nullable String topic, int count, String text, List<MoveTable.Entry> entries, boolean isUnnamed) {
    public Cause {
        entries = List.copyOf(entries);
    }

    /** Returns the finding that explains the others. */
    public MoveTable.Entry main() {
        return entries.get(0);
    }

    public Consequence consequence() {
        return main().consequence();
    }

    /** Returns the names of its findings as {@code --accept} takes them, each once. */
    public List<String> names() {
        return entries.stream().map(MoveTable.Entry::name).distinct().toList();
    }
}
