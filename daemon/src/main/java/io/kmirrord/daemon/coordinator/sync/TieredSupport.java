// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;

/** Finds the nodes whose storage bridge does not support the tiered storage of its broker. Pure. */
public final class TieredSupport {

    private TieredSupport() {}

    /** Returns their ids, in order. */
    public static List<Integer> missing(StateView view, long nowMs) {
        return view.heartbeats().entrySet().stream()
                .filter(node -> Releases.isRecent(node.getValue(), nowMs)
                        && node.getValue().bridge().unavailable().contains(Response.BridgeState.TIERED_STORAGE))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns the cause and the remedy. */
    public static String text(List<Integer> missing) {
        return cause(missing) + "; upgrade them";
    }

    public static String cause(List<Integer> missing) {
        return "the storage bridge of nodes " + missing + " is too old for tiered storage";
    }
}
