// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import org.jspecify.annotations.Nullable;

/**
 * A source config that is not applied on the destination yet, such as a shorter retention.
 *
 * @param value the source's, null if it has none any more
 * @param sinceMs when the delay began, wall clock: when the value was first seen; {@link #KEPT} while it has not begun
 */
public record Shrink(@Nullable String value, long sinceMs) {
    /** Later than any time: the mirror keeps its records, regardless of the source. */
    public static final long KEPT = 1L << 61;
}
