// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.statemachine.settings.Capability;
import io.kmirrord.statemachine.view.DaemonSupport;
import io.kmirrord.statemachine.view.StateView;
import java.util.List;
import java.util.Map;

/** Finds the nodes whose daemon or storage bridge is too old for tiered mirror topics, or for the tiered storage of its broker. Pure. */
public final class TieredSupport {

    private TieredSupport() {}

    /** Returns their ids, in order. */
    public static List<Integer> missing(StateView view, long nowMs) {
        return view.heartbeats().entrySet().stream()
                .filter(node -> nowMs < DaemonSupport.goneAtMs(node.getValue())
                        && (!DaemonSupport.has(node.getValue(), Capability.TIERED_STORAGE)
                                || node.getValue()
                                        .bridge()
                                        .unavailable()
                                        .contains(Response.BridgeState.TIERED_STORAGE)))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns the cause and the remedy. */
    public static String text(List<Integer> missing) {
        return cause(missing) + "; upgrade them";
    }

    public static String cause(List<Integer> missing) {
        return "the daemon or storage bridge of nodes " + missing + " is too old for tiered storage";
    }
}
