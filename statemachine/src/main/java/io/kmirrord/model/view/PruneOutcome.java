// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The response to a {@link DaemonRequest.SalvagePruneRequest}. Immutable.
 *
 * @param bytes of the deleted files; empty if the response has no readable number
 * @param problems by salvage id, why it could not be deleted
 */
public record PruneOutcome(OptionalLong bytes, Map<String, String> problems) {
    private static final String BYTES = "bytes";

    /** The key that {@code RecordSize} adds; this package cannot import the codec. */
    private static final String OMITTED = "details omitted";

    public PruneOutcome {
        problems = Map.copyOf(problems);
    }

    /** Reads the stored form; accepts any details. */
    public static PruneOutcome of(Map<String, String> details) {
        Map<String, String> problems = new HashMap<>(details);
        return new PruneOutcome(StoredNumber.parse(problems.remove(BYTES)), problems);
    }

    /** Returns whether the response was too large, so that it does not name every failure. */
    public boolean isShortened() {
        return problems.containsKey(OMITTED);
    }

    /** Returns the stored form. */
    public Map<String, String> details() {
        Map<String, String> details = new HashMap<>(problems);
        bytes.ifPresent(number -> details.put(BYTES, Long.toString(number)));
        return details;
    }
}
