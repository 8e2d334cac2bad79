// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.settings;

import java.util.Collection;
import java.util.Comparator;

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
