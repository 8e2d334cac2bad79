// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.state;

import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.settings.Plural;

/**
 * Output of export and import. Immutable.
 *
 * @param verb exported or imported
 */
public record StateReport(String verb, String file, int records) implements Report {
    @Override
    public String print() {
        return verb + " " + Plural.of(records, "record") + ", " + file;
    }
}
