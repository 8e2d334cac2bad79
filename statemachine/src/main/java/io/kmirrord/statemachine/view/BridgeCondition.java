// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import java.util.List;
import java.util.Map;

/**
 * The version of a node's storage bridge, and its faults while it is linked. Stored in heartbeats. Immutable.
 *
 * @param version of the bridge; empty if it is unknown
 * @param failedHooks the hooks that have failed in the last hour
 * @param unavailable the features that did not link
 * @param lowDirs the disk floor in bytes of each log directory that has reached it
 */
public record BridgeCondition(
        String version, List<String> failedHooks, List<String> unavailable, Map<String, Long> lowDirs) {
    /** Nothing is known. */
    public static final BridgeCondition NONE = new BridgeCondition("", List.of(), List.of(), Map.of());

    public BridgeCondition {
        failedHooks = List.copyOf(failedHooks);
        unavailable = List.copyOf(unavailable);
        lowDirs = Map.copyOf(lowDirs);
    }
}
