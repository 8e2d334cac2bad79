// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import java.util.Optional;

/**
 * Checks that a topic is in our format: by its first record, or by any other that only kmirrord writes. Who may write to the topic can
 * replace the first one, and must not keep every daemon from starting by that. Pure functions.
 */
final class FormatCheck {
    static final String FORMAT = "kmirrord";
    static final int VERSION = 1;
    static final StateRecord RECORD = new StateRecord(new RecordKey.Magic(), new RecordValue.Magic(FORMAT, VERSION));

    /** Result of the check. */
    enum Verdict {
        OURS,
        /** Nobody ever wrote to it: the record that says the format is to be written. */
        NEW,
        /** Nobody ever wrote to it, and the caller creates nothing. */
        NOT_SET_UP,
        FOREIGN,
        NEWER
    }

    private FormatCheck() {}

    /**
     * Judges the topic.
     *
     * @param magic what its view holds as magic
     * @param holdsRecords whether its view holds any other record
     * @param untouched whether every partition ended at offset 0 before the view was read: after it, the ends may
     *     include a record that the view lacks because another daemon just wrote it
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
