// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.model.view.StateRecord;
import java.util.List;

/**
 * Plan of a command. Immutable.
 *
 * @param steps in words, one line each
 * @param records to write, in this order, the operation's first; empty if nothing is to be done
 * @param goals the goals to wait for
 * @param notes additional notes for the operator
 */
public record Plan(List<String> steps, List<StateRecord> records, List<Goal> goals, List<String> notes) {
    /** Returns an empty plan. */
    public static Plan nothing(String note) {
        return new Plan(List.of(), List.of(), List.of(), List.of(note));
    }
}
