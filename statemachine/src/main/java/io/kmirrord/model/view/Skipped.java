// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.Printable;
import io.kmirrord.statemachine.RefusalCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Any item of a {@link RecordValue.SyncReport}. Despite its name, it is not only an item that a sync skipped: it also carries full disks,
 * drills and RPO limits. Immutable. Component names are those of the JSON.
 *
 * @param kind such as {@code group}
 * @param name of the item
 * @param reason one word
 * @param text for operators: what is wrong, and what to do
 * @param offsets that the source has of a topic which the destination lacks; null for other items, and if unknown
 * @param clauses the parts of the text; null for items that are only printed whole, and in the reports of releases up to 0.4.0
 */
public record Skipped(
        String kind,
        String name,
        String reason,
        String text,
        @Nullable Long offsets,
        @Nullable Clauses clauses) {
    /** The name of an item that stands for all of its kind. */
    public static final String ALL = "all of them";

    public Skipped(String kind, String name, String reason, String text) {
        this(kind, name, reason, text, null, null);
    }

    /** Returns an item about a topic, for which summaries print the clauses. */
    public static Skipped topic(String name, String reason, String text, Clauses clauses) {
        return new Skipped("topic", name, reason, text, null, clauses);
    }

    /** Names and reasons may come from another cluster. They are normalized as on decoding, so that a stored report reads back equal. */
    public Skipped {
        name = Printable.line(name);
        text = Printable.line(text);
    }

    /** Returns the same with the offsets that only the source has. */
    public Skipped withOffsets(@Nullable Long count) {
        return new Skipped(kind, name, reason, text, count, clauses);
    }

    /** Returns the text without its advice and without a leading name. Only for display: decisions use {@link #reason}. */
    public String fact() {
        return parts().fact();
    }

    /** Returns the advice with which the text ends, for display. */
    public Optional<String> advice() {
        return Optional.of(parts().advice()).filter(advice -> !advice.isEmpty());
    }

    /** Older releases stored only the text, in which the advice follows the first semicolon or full stop. */
    private Clauses parts() {
        if (clauses != null) {
            return clauses;
        }
        String subject = kind + " '" + name + "'";
        String predicate =
                text.startsWith(subject) ? text.substring(subject.length()).replaceFirst("^:? ", "") : text;
        // A broker's rejection is quoted in full: its second sentence is not kmirrord's advice.
        String[] parts = predicate.split("[;.] ", RefusalCode.NOT_CREATED.is(reason) ? 1 : 2);
        return new Clauses(parts[0], parts.length > 1 ? parts[1] : "");
    }
}
