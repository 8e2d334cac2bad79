// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.diff;

import java.util.Locale;

/** One of the two clusters. */
public enum Side {
    SOURCE,
    DESTINATION;

    /** Returns the display name. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
