// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.Map;
import java.util.Optional;

/**
 * The details of an operation that the coordinator rejected, as the history stores them. Immutable.
 *
 * @param error the number of the error that the command printed
 */
public record RejectedOperation(String error) {
    private static final String KEY = "rejected";

    /** Returns empty for an operation that was not rejected. */
    public static Optional<RejectedOperation> of(Map<String, String> details) {
        return Optional.ofNullable(details.get(KEY)).map(RejectedOperation::new);
    }

    /** Returns whether a detail is this record's. */
    public static boolean owns(String key) {
        return key.equals(KEY);
    }

    public Map<String, String> details() {
        return Map.of(KEY, error);
    }
}
