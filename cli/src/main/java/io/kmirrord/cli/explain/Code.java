// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import com.fasterxml.jackson.annotation.JsonValue;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.assessment.MoveEffect;
import io.kmirrord.model.assessment.MoveRule;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One meaning of a code. A name such as DISK_LOW has a meaning in more than one {@link Kind}. Immutable.
 *
 * @param code as other commands print it
 * @param meaning a clause; for an error, its message with … for each value
 * @param whatToDo with uppercase placeholders, such as MIRROR
 * @param facts each a string, number, boolean or list of strings
 */
record Code(String code, Kind kind, String meaning, String whatToDo, Map<Fact, Object> facts) {

    /** The places in which codes appear. The names are in JSON output. */
    enum Kind {
        ERROR("an error of mirrorctl"),
        FINDING("a finding about the health of a mirror"),
        FAILURE("the failure code of a FAILED partition"),
        START_REASON("a reason for which a start is rejected, or discovery skips a topic"),
        SYNC_REASON("a reason for which a sync or periodic check reports an item"),
        FINDING_REASON("a reason of a finding"),
        COMPARISON_REASON("a reason for which a comparison with the source fails"),
        READINESS_ITEM("an item of the readiness report");

        private final String phrase;

        Kind(String phrase) {
            this.phrase = phrase;
        }

        String phrase() {
            return phrase;
        }

        /** Returns whether a remedy can discard the writes of a cluster that has taken over (I14). */
        boolean advisesAStandby() {
            return this == FAILURE || this == START_REASON || this == SYNC_REASON;
        }
    }

    /** The properties that only some codes have, in the order in which they are printed. */
    enum Fact {
        CONDITION("condition"),
        COST("cost"),
        EXIT_CODE("exitCode"),
        FINDING("finding"),
        SEVERITY("severity"),
        RETRIED("retriedAutomatically"),
        DISMISSIBLE("dismissible"),
        LISTED_UNDER("listedUnder"),
        FAILOVER("failover"),
        PROMOTE("promote"),
        SWITCHOVER("switchover"),
        FAILBACK("failback"),
        ALERTS("alerts"),
        MANUAL("manual");

        private final String key;

        Fact(String key) {
            this.key = key;
        }

        /** Returns the name of the JSON field. */
        @JsonValue
        String key() {
            return key;
        }

        String label() {
            return key.replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT);
        }

        static Fact of(Move move) {
            return switch (move) {
                case FAILOVER -> FAILOVER;
                case PROMOTE -> PROMOTE;
                case SWITCHOVER -> SWITCHOVER;
                case FAILBACK -> FAILBACK;
            };
        }
    }

    Code(String code, Kind kind, String meaning, String whatToDo) {
        this(code, kind, meaning, whatToDo, Map.of());
    }

    /** Returns a copy with a further fact. */
    Code with(Fact fact, Object value) {
        Map<Fact, Object> more = new EnumMap<>(Fact.class);
        more.putAll(facts);
        more.put(fact, value);
        return new Code(code, kind, meaning, whatToDo, Collections.unmodifiableMap(more));
    }

    /** Returns a copy with the effect on each move. */
    Code with(MoveRule rule) {
        Code more = with(Fact.LISTED_UNDER, rule.consequence().heading());
        for (Move move : Move.values()) {
            more = more.with(Fact.of(move), effect(rule, move));
        }
        return more;
    }

    static String effect(MoveRule rule, Move move) {
        return rule.on(move) == MoveEffect.BLOCKS && rule.isTransient()
                ? "waits, then blocks"
                : rule.on(move).name().toLowerCase(Locale.ROOT);
    }

    /** Returns a fact in words; empty if the code does not have it. */
    Optional<String> text(Fact fact) {
        return Optional.ofNullable(facts.get(fact)).map(value -> switch (value) {
            case Boolean yes -> yes ? "yes" : "no";
            case List<?> list -> list.stream().map(String::valueOf).collect(Collectors.joining(", "));
            default -> value.toString();
        });
    }
}
