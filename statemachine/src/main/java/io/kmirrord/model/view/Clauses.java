// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.Printable;
import java.util.function.UnaryOperator;

/**
 * The parts of a message that reports print separately. Immutable. Component names are those of the stored JSON.
 *
 * @param fact what is wrong, without a leading name
 * @param advice what to do; empty if the catalogue's remedy applies
 */
public record Clauses(String fact, String advice) {
    public Clauses {
        fact = Printable.line(fact);
        advice = Printable.line(advice);
    }

    /** Returns both parts after the same change. */
    public Clauses map(UnaryOperator<String> change) {
        return new Clauses(change.apply(fact), change.apply(advice));
    }

    /** Returns both parts as one sentence. */
    public String joined() {
        return advice.isEmpty() ? fact : fact + "; " + advice;
    }
}
