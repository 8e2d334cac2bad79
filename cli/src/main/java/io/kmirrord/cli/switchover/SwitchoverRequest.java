// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The operator's choices for a switchover. Immutable.
 *
 * @param peer the named cluster that is the mirror's source; empty: the name of its source profile
 * @param source the source profile of a new reverse mirror; empty: the destination's name
 * @param listeners whose clients are moved, as those of {@code principals} are
 * @param accepted the findings that do not block the switchover
 */
public record SwitchoverRequest(
        Optional<String> peer,
        Optional<String> source,
        List<String> listeners,
        List<String> principals,
        boolean confirmConsumers,
        Set<String> accepted) {
    /** Returns the options as words of a command line. */
    List<String> words(TopicPatterns topics) {
        List<String> words = new ArrayList<>();
        peer.ifPresent(name -> words.addAll(List.of("--peer", name)));
        source.ifPresent(profile -> words.addAll(List.of("--source", profile)));
        if (!topics.isEmpty()) {
            words.addAll(List.of("--topics", String.join(",", topics.texts())));
        }
        listeners.forEach(name -> words.addAll(List.of("--move-listener", name)));
        principals.forEach(name -> words.addAll(List.of("--move-principal", name)));
        if (confirmConsumers) {
            words.add("--confirm-consumers");
        }
        if (!accepted.isEmpty()) {
            words.addAll(List.of("--accept", String.join(",", accepted)));
        }
        return words;
    }
}
