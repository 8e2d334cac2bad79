// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.util.Optional;

/**
 * Checks that a topic is in kmirrord's format, by its first record or by any other record that only kmirrord writes. A client with write
 * access can replace the first record, and that must not prevent every daemon from starting. Pure functions.
 */
final class FormatCheck {
    static final String FORMAT = "kmirrord";
    static final int VERSION = 1;
    static final StateRecord RECORD = new StateRecord(new RecordKey.Magic(), new RecordValue.Magic(FORMAT, VERSION));

    /** Result of the check. */
    enum Verdict {
        OURS,
        /** The topic has never been written to: the format record must be written. */
        NEW,
        /** The topic has never been written to, and the caller creates nothing. */
        NOT_SET_UP,
        FOREIGN,
        NEWER
    }

    private FormatCheck() {}

    /**
     * Evaluates the topic.
     *
     * @param magic the format record in its view
     * @param holdsRecords whether its view holds any other record
     * @param untouched whether every partition ended at offset 0 before the view was read. Later end offsets may include a record that the
     *     view lacks because another daemon has just written it
     */
    static Verdict judge(Optional<RecordValue> magic, boolean holdsRecords, boolean untouched, boolean create) {
        if (holdsRecords) {
            return Verdict.OURS;
        }
        if (magic.isPresent()
                && magic.get() instanceof RecordValue.Magic it
                && it.format().equals(FORMAT)) {
            return it.formatVersion() <= VERSION ? Verdict.OURS : Verdict.NEWER;
        }
        if (magic.isPresent() || !untouched) {
            return Verdict.FOREIGN;
        }
        return create ? Verdict.NEW : Verdict.NOT_SET_UP;
    }

    static String text(Verdict verdict, String topic) {
        return switch (verdict) {
            case OURS, NEW -> "";
            case NOT_SET_UP ->
                "topic " + topic + " is empty. Initialize it with mirrorctl create or mirrorctl state import";
            case FOREIGN ->
                "topic " + topic
                        + " is not in kmirrord's format, or its format record is missing: partition 0 contains no Magic"
                        + " record. Set another state.topic, or restore the topic if it belonged to kmirrord";
            case NEWER ->
                "topic " + topic + " has a format newer than version " + VERSION
                        + ", the latest that this release supports. Use the release that wrote it";
        };
    }
}
