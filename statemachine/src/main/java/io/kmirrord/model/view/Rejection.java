// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The response to any request that a coordinator rejects. Immutable.
 *
 * @param code null if the daemon gave none; one of a later release is possible
 * @param facts the stored form of the facts that explain the rejection, such as {@link StartEffects}
 */
public record Rejection(@Nullable String code, Map<String, String> facts) {
    private static final String CODE = "code";

    public Rejection {
        facts = Map.copyOf(facts);
    }

    public Rejection(String code) {
        this(code, Map.of());
    }

    /** Reads the details of any outcome. */
    public static Rejection of(Map<String, String> details) {
        Map<String, String> facts = new HashMap<>(details);
        return new Rejection(facts.remove(CODE), facts);
    }

    public boolean is(String other) {
        return other.equals(code);
    }

    /** Returns the stored form, sorted by key. */
    public Map<String, String> details() {
        Map<String, String> details = new TreeMap<>(facts);
        if (code != null) {
            details.put(CODE, code);
        }
        return details;
    }
}
