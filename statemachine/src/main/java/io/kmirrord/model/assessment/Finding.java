// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import java.util.List;

/**
 * One condition that rules out "healthy". Immutable.
 *
 * @param reason the reason code of skipped items, the subject of a sync, or a reason of {@link RecoverySearch}; empty for other findings
 * @param count affected partitions, topics, nodes or items; it can exceed the size of {@code scope}
 * @param scope their names, as far as they are known; empty if the whole mirror is affected
 * @param ageMs the largest lag, or the time since the last success; -1 if it does not apply or is unknown
 */
public record Finding(FindingCode code, String reason, int count, List<String> scope, long ageMs) {

    /** The kind of the names in {@link #scope}, which decides how {@link Causes} assigns them to topics. */
    enum Scope {
        PARTITIONS,
        TOPICS,
        /** Items of a report, each of which has its own kind; also nodes, or no names at all. */
        ITEMS
    }

    /**
     * The report whose items are all findings of one code. Daemons store the names of subjects, so they never change.
     *
     * @param hasRemedies whether the text of an item replaces the code's remedy, because it has a specific command line
     */
    record Subject(String name, boolean hasRemedies) {
        /** For a finding that is derived from other evidence. */
        static final Subject NONE = of("");

        static Subject of(String name) {
            return new Subject(name, false);
        }

        static Subject withRemedies(String name) {
            return new Subject(name, true);
        }
    }

    /** The part of a finding that reports print in brackets, and that {@code --accept} takes. */
    enum Name {
        CODE,
        REASON
    }

    /** The kind of a finding's text in reports. Where the text cannot be used, {@link FindingCode#meaning} replaces it. */
    public enum Text {
        /** It fits into a headline. */
        SHORT,
        /** It lists names, which are too long for a headline. */
        LONG,
        /** It quotes a daemon, so it is long, and can have names that only an administrator may see. */
        QUOTATION
    }

    public Finding {
        scope = List.copyOf(scope);
    }

    /** Returns the code's severity, except for a search that is only overdue, as it is for seconds after a change of coordinator. */
    public Health severity() {
        return code == FindingCode.NO_RECOVERY_POINT && reason.equals(RecoverySearch.OVERDUE)
                ? Health.WARNING
                : code.severity();
    }

    static Finding of(FindingCode code, List<String> scope) {
        return new Finding(code, "", scope.size(), scope, -1);
    }
}
