// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;

/**
 * The RPO limits that a mirror's topics should have; the last matching rule applies. It is not a setting, because daemons of earlier releases
 * stop a mirror with an unknown one. Immutable. Component names are those of the JSON.
 */
public record RpoPolicy(List<Rule> rules) implements RpoValue {

    public static final RpoPolicy NONE = new RpoPolicy(List.of());

    /**
     * The limit of some topics.
     *
     * @param pattern a name on the destination, or an RE2 pattern
     * @param maxMs negative if the topics need no limit
     * @param releaseAfterMs as in {@link RpoLimit}
     */
    public record Rule(String pattern, long maxMs, long releaseAfterMs) {
        public static Rule exempting(String pattern) {
            return new Rule(pattern, -1, 0);
        }

        public Rule withPattern(String other) {
            return new Rule(other, maxMs, releaseAfterMs);
        }
    }

    public RpoPolicy {
        rules = List.copyOf(rules);
    }

    /** Reads a mirror's policy, on the view's thread. */
    public static RpoPolicy of(StateView view, String mirror) {
        return view.get(new RecordKey.RpoPolicy(mirror)).orElse(null) instanceof RpoPolicy policy ? policy : NONE;
    }

    /** Returns the record that gives a mirror this policy. */
    public StateRecord record(String mirror) {
        return new StateRecord(new RecordKey.RpoPolicy(mirror), rules.isEmpty() ? null : this);
    }
}
