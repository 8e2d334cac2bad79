// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Suggests the closest valid word for a misspelled one. Pure. */
public final class Nearest {
    /** The word may be untrusted, and the running time grows with its length. */
    private static final int MOST = 100;

    private Nearest() {}

    /** Returns the candidate with the smallest edit distance, of which there must be one. */
    public static String to(String word, Collection<String> candidates) {
        String start = word.length() > MOST ? word.substring(0, MOST) : word;
        return candidates.stream()
                .min(Comparator.<String>comparingInt(candidate -> distance(start, candidate))
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
    }

    /** Returns the key that a misspelled one probably stands for; empty if none is similar. */
    static Optional<String> key(String key, Collection<String> keys) {
        String start = key.length() > MOST ? key.substring(0, MOST) : key;
        List<String> similar = keys.stream()
                .filter(other -> hasSegments(other, start)
                        || hasSegments(start, other)
                        || distance(start, other) <= Math.max(2, Math.max(start.length(), other.length()) * 2 / 5))
                .toList();
        return similar.isEmpty() ? Optional.empty() : Optional.of(to(start, similar));
    }

    /** Returns whether a key contains another of several segments, such as {@code offset.gap}. */
    private static boolean hasSegments(String key, String part) {
        return part.contains(".") && ("." + key + ".").contains("." + part + ".");
    }

    /** Levenshtein distance: single characters inserted, removed or replaced. */
    static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[b.length()];
    }
}
