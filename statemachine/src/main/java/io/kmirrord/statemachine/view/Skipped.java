// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import io.kmirrord.statemachine.settings.Printable;

/**
 * An entry of a {@link RecordValue.SyncReport}: something that is not synced. Immutable. Component names are those of the JSON.
 *
 * @param kind such as {@code group}
 * @param name of it
 * @param reason one word
 * @param text for operators: what is wrong, what to do
 */
public record Skipped(String kind, String name, String reason, String text) {
    /** Names and reasons may be another cluster's: as they are read back, so that a report is the same then. */
    public Skipped {
        name = Printable.line(name);
        text = Printable.line(text);
    }
}
