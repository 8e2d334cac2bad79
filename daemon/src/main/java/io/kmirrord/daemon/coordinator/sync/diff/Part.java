// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Unread;
import java.util.List;
import java.util.stream.Stream;

/** Outcome for one subject, or for a part of it. Immutable. */
public record Part(List<Difference> differences, List<Unread> unread) {
    public Part {
        differences = List.copyOf(differences);
        unread = List.copyOf(unread);
    }

    /** Creates a part that was read completely. */
    public static Part of(List<Difference> differences) {
        return new Part(differences, List.of());
    }

    /** Creates a part in which nothing could be compared. */
    public static Part unread(List<Unread> unread) {
        return new Part(List.of(), unread);
    }

    /** Returns both parts as one. */
    public Part and(Part other) {
        return new Part(
                Stream.concat(differences.stream(), other.differences().stream())
                        .toList(),
                Stream.concat(unread.stream(), other.unread().stream()).toList());
    }
}
