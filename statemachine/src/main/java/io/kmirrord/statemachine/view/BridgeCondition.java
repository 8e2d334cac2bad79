// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import java.util.List;
import java.util.Map;

/**
 * The faults of a node's linked storage bridge. Stored in heartbeats. Immutable.
 *
 * @param failedHooks the hooks that have failed in the last hour
 * @param unavailable the features that did not link
 * @param lowDirs the disk floor in bytes of each log directory that has reached it
 */
public record BridgeCondition(List<String> failedHooks, List<String> unavailable, Map<String, Long> lowDirs) {
    /** Nothing is wrong, or the daemon or the bridge is of a release that does not report it. */
    public static final BridgeCondition NONE = new BridgeCondition(List.of(), List.of(), Map.of());

    public BridgeCondition {
        failedHooks = List.copyOf(failedHooks);
        unavailable = List.copyOf(unavailable);
        lowDirs = Map.copyOf(lowDirs);
    }
}
