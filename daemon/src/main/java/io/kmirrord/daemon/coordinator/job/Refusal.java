// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.RefusalCode;

/**
 * The reason why an item is not started, or differs from the source. Immutable.
 *
 * @param text names the invalid value, the accepted values and the remedy
 * @param untilDown whether it is caused only by nodes that would be exempt if Kafka reported them as down, or by an election or a stop
 *     in progress; see {@link DownWait}
 * @param clauses the parts of the text, for summaries
 */
public record Refusal(RefusalCode code, String text, boolean untilDown, Clauses clauses) {
    public Refusal(RefusalCode code, String text) {
        this(code, text, false);
    }

    public Refusal(RefusalCode code, String text, boolean untilDown) {
        this(code, text, untilDown, new Clauses(text, ""));
    }

    /** Returns a reason that reads "topic 'NAME' PREDICATE". */
    public static Refusal topic(RefusalCode code, String name, String predicate) {
        return new Refusal(code, "topic '" + name + "' " + predicate, false, new Clauses(predicate, ""));
    }

    /** Returns a reason that reads "topic 'NAME': FACT; ADVICE". The advice can be empty. */
    public static Refusal about(RefusalCode code, String name, Clauses clauses) {
        return new Refusal(code, "topic '" + name + "': " + clauses.joined(), false, clauses);
    }

    /** Appends the advice after a semicolon. */
    public Refusal advising(String clause) {
        return advising("; ", clause);
    }

    /** Appends the advice after a separator. */
    public Refusal advising(String separator, String advice) {
        return new Refusal(code, text + separator + advice, untilDown, new Clauses(clauses.fact(), advice));
    }

    public Refusal withCode(RefusalCode other) {
        return new Refusal(other, text, untilDown, clauses);
    }

    /** Returns the item of a report. The text of a topic's item must name the topic. */
    public Skipped skipped(String kind, String name) {
        return new Skipped(kind, name, code.name(), text, null, clauses);
    }

    /** Returns whether the cause may end soon, so that a check before the next interval is useful. */
    public boolean passes() {
        return switch (code) {
            case NODES_UNKNOWN,
                    SOURCE_UNREACHABLE,
                    SOURCE_AUTHENTICATION_UNAVAILABLE,
                    ALSO_CLAIMED,
                    NOT_CREATED,
                    PARTITIONS_NOT_ADDED,
                    SOURCE_CONFIGS_UNREADABLE,
                    DESTINATION_UNREADABLE,
                    STATE_NOT_WRITTEN -> true;
            default -> false;
        };
    }
}
