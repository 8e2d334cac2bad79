// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StoredVerb;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the evidence of a drill in a mirror's history. Pure. */
public final class Drills {
    private Drills() {}

    /** Returns the last {@code end-drill}, unless it belongs to a deleted mirror of the same name. */
    public static Optional<RecordKey.Operation> last(Map<RecordKey.Operation, RecordValue.Operation> history) {
        return history.entrySet().stream()
                .filter(entry -> List.of(StoredVerb.END_DRILL.text(), StoredVerb.DELETE.text())
                        .contains(entry.getValue().verb()))
                .max(Comparator.comparingLong(entry -> entry.getValue().atMs()))
                .filter(entry -> entry.getValue().verb().equals(StoredVerb.END_DRILL.text()))
                .map(Map.Entry::getKey);
    }
}
