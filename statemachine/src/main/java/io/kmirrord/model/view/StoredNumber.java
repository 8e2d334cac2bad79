// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads the numbers among the details of an outcome. Pure. */
final class StoredNumber {
    private StoredNumber() {}

    /** Returns nothing for a value that is absent, negative or malformed. */
    static OptionalLong parse(@Nullable String text) {
        return text != null && text.matches("[0-9]{1,18}")
                ? OptionalLong.of(Long.parseLong(text))
                : OptionalLong.empty();
    }
}
