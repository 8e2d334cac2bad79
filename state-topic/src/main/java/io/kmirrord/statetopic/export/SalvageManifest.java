// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.export;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.codec.ExportFormat;
import java.io.IOException;

/**
 * Manifest beside the file of a salvage, which marks it as complete: one line of JSON, the same as a line of an export of the state topic,
 * with types and versions. Immutable.
 *
 * <pre>
 * {"key":{"type":"Salvage","v":1,"mirror":"west", ...},"value":{"type":"Salvage","v":1,"topic":"orders", ...}}
 * </pre>
 */
public record SalvageManifest(RecordKey.Salvage key, RecordValue.Salvage value) {
    /** The suffix that a manifest adds to the name of its salvage file. */
    public static final String SUFFIX = ".manifest";

    /** The suffix of the file in which mirrorctl records the replays of a salvage. */
    public static final String RECEIPT_SUFFIX = ".replayed";

    /** Shared, because a new one takes milliseconds to analyze the records' classes. */
    private static final ExportFormat FORMAT = new ExportFormat();

    /** Returns the content of the file, the end of the line included. */
    public String text() {
        return FORMAT.line(record()) + "\n";
    }

    /** Returns the manifest as a record of the state topic. */
    public StateRecord record() {
        return new StateRecord(key, value);
    }

    /**
     * Reads the content of a file.
     *
     * @throws IOException if it is not a manifest that this release can read
     */
    public static SalvageManifest parse(String text) throws IOException {
        StateRecord record = FORMAT.record(text);
        if (record.key() instanceof RecordKey.Salvage key && record.value() instanceof RecordValue.Salvage value) {
            return new SalvageManifest(key, value);
        }
        throw new IOException("not a salvage manifest but " + record.key() + "; accepted: a record of type Salvage");
    }
}
