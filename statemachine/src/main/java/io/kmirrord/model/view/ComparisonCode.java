// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.Optional;
import java.util.stream.Stream;

/** The reasons for which a coordinator's comparison with the source fails. The names are stored, and appear in JSON as {@code reason}. */
public enum ComparisonCode {
    LAG("the source is still in use, or has records, topics or group offsets that are not replicated"),
    NOT_MIRRORED("a selected topic or partition is not mirrored"),
    NOT_MIRRORING("a selected partition is not replicating, so it cannot catch up"),
    UNREACHABLE("the source is unreachable"),
    DENIED("the source denied the mirror's request"),
    OTHER_CLUSTER("the source's address leads to another cluster");

    private final String meaning;

    ComparisonCode(String meaning) {
        this.meaning = meaning;
    }

    /** Looks up a stored reason; empty for one of another kind or of a later release. */
    public static Optional<ComparisonCode> of(String stored) {
        return Stream.of(values()).filter(code -> code.name().equals(stored)).findFirst();
    }

    /** Returns whether an outcome has this code. */
    public boolean isOf(RecordValue.Outcome outcome) {
        return Rejection.of(outcome.details()).is(name());
    }

    /** Returns a clause without names, which a mirror's team may read. */
    public String meaning() {
        return meaning;
    }
}
