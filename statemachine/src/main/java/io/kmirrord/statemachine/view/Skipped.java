// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.settings.Printable;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a {@link RecordValue.SyncReport}: something that is not synced. Immutable. Component names are those of the JSON.
 *
 * @param kind such as {@code group}
 * @param name of it
 * @param reason one word
 * @param text for operators: what is wrong and, after a semicolon or a full stop, what to do
 * @param offsets that the source has of a topic which the destination lacks; null for other items, and if unknown
 */
public record Skipped(
        String kind,
        String name,
        String reason,
        String text,
        @Nullable Long offsets) {
    /** The name of an item that stands for all of its kind. */
    public static final String ALL = "all of them";

    public Skipped(String kind, String name, String reason, String text) {
        this(kind, name, reason, text, null);
    }

    /** Names and reasons may be another cluster's: as they are read back, so that a report is the same then. */
    public Skipped {
        name = Printable.line(name);
        text = Printable.line(text);
    }

    /** Returns the text without its advice and without a leading name. Only for display: decisions use {@link #reason}. */
    public String fact() {
        return clauses().get(0);
    }

    /** Returns the advice with which the text ends, for display. */
    public Optional<String> advice() {
        return clauses().stream().skip(1).findFirst();
    }

    private List<String> clauses() {
        String subject = kind + " '" + name + "'";
        String predicate =
                text.startsWith(subject) ? text.substring(subject.length()).replaceFirst("^:? ", "") : text;
        // A broker's rejection is quoted whole: its second sentence is no advice of ours.
        return RefusalCode.NOT_CREATED.is(reason) ? List.of(predicate) : List.of(predicate.split("[;.] ", 2));
    }
}
