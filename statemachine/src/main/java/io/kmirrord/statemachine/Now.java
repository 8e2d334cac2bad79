// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/**
 * Time of a step, and its one random draw. Immutable.
 *
 * @param epochMs wall clock, milliseconds since 1970
 * @param random at least 0, below 1; used only for jitter
 */
public record Now(long epochMs, double random) {
    public Now {
        if (!(random >= 0 && random < 1)) {
            throw new IllegalArgumentException("random " + random + "; accepted: at least 0 and below 1");
        }
    }
}
