// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.statemachine.view.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Finds the nodes whose daemon or storage bridge is too old for tiered mirror topics, or for the tiered storage of its broker. Pure. */
public final class TieredSupport {
    /** Listed among the requests of a heartbeat until the daemon finds that its bridge is too old. */
    public static final String CAPABILITY = "TieredStorage";

    /** The last heartbeat of a removed node remains. Generous, because it compares the clocks of two hosts. */
    private static final Duration GONE_AFTER = LongTimers.of(Duration.ofHours(1));

    private TieredSupport() {}

    /** Returns their ids, in order. */
    public static List<Integer> missing(StateView view, long nowMs) {
        return view.heartbeats().entrySet().stream()
                .filter(node -> nowMs - node.getValue().atMs() < GONE_AFTER.toMillis()
                        && (!node.getValue().requests().contains(CAPABILITY)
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
