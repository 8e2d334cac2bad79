// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.diff;

import java.util.List;
import java.util.Map;

/**
 * Result of a comparison. Immutable.
 *
 * @param subjects that were compared, as far as they could be read
 * @param differences by {@link Difference#ORDER}
 * @param more how many differences are not listed, by subject; those that need a decision are listed first
 */
public record DiffAnswer(
        List<Subject> subjects, List<Difference> differences, List<Unread> unread, Map<Subject, Integer> more) {
    public DiffAnswer {
        subjects = List.copyOf(subjects);
        differences = differences.stream().sorted(Difference.ORDER).toList();
        unread = List.copyOf(unread);
        more = Map.copyOf(more);
    }
}
