// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.Names;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The version of a node's storage bridge, and its faults while it is linked. Stored in heartbeats. Immutable.
 *
 * @param version of the bridge; empty if it is unknown
 * @param failedHooks the hooks that have failed in the last hour
 * @param unavailable the features that did not link
 * @param lowDirs the disk floor in bytes of each log directory that has reached it
 * @param allowedTopics the patterns of its {@code topics.allowed}; empty if they are unknown, as before 0.8.0
 */
public record BridgeCondition(
        String version,
        List<String> failedHooks,
        List<String> unavailable,
        Map<String, Long> lowDirs,
        List<String> allowedTopics) {
    /** Nothing is known. */
    public static final BridgeCondition NONE = new BridgeCondition("", List.of(), List.of(), Map.of());

    public BridgeCondition {
        failedHooks = List.copyOf(failedHooks);
        unavailable = List.copyOf(unavailable);
        lowDirs = Map.copyOf(lowDirs);
        allowedTopics = List.copyOf(allowedTopics);
    }

    /** Creates the condition of a bridge whose allowed topics are unknown. */
    public BridgeCondition(
            String version, List<String> failedHooks, List<String> unavailable, Map<String, Long> lowDirs) {
        this(version, failedHooks, unavailable, lowDirs, List.of());
    }

    /** Returns those of some topics that the bridge is known to reject, in their order. */
    public List<String> rejected(Collection<String> topics) {
        boolean older = Releases.isBefore(version, "0.8.0");
        Set<String> literals = new HashSet<>(allowedTopics);
        List<String> patterns =
                allowedTopics.stream().filter(one -> one.contains("*")).toList();
        return topics.stream()
                .filter(topic -> (older && Names.hasApplicationPrefix(topic))
                        || (!allowedTopics.isEmpty()
                                && !literals.contains(topic)
                                && patterns.stream().noneMatch(pattern -> matches(pattern, topic))))
                .toList();
    }

    /** A peer wrote the pattern, so this does not backtrack: each part between two stars matches at its first occurrence. */
    private static boolean matches(String pattern, String topic) {
        String[] parts = pattern.split("\\*", -1);
        int at = topic.startsWith(parts[0]) ? parts[0].length() : -1;
        for (int i = 1; i < parts.length - 1 && at >= 0; i++) {
            int found = topic.indexOf(parts[i], at);
            at = found < 0 ? -1 : found + parts[i].length();
        }
        return at >= 0 && topic.substring(at).endsWith(parts[parts.length - 1]);
    }
}
