// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.daemon.coordinator.heartbeat.NodeHealth;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * Checks that every broker of the destination has a storage bridge and a daemon, and every controller a storage bridge. No topic may start
 * otherwise. Immutable.
 */
public sealed interface NodeCheck {
    /** The node id under which the fences are stored in the metadata log; no real node may use it. */
    int RESERVED = Integer.MAX_VALUE;

    record Fine() implements NodeCheck {}

    /** Some nodes have not been monitored for long enough. */
    record NotYet() implements NodeCheck {}

    record Missing(Refusal refusal) implements NodeCheck {}

    /** Checks the nodes that are not exempt, and marks a rejection that would end if the missing nodes were down. */
    static NodeCheck of(DestinationAccess.Nodes nodes, DownNodes down, IntFunction<NodeHealth> health) {
        NodeCheck check = of(down.toCheck(nodes), health);
        return check instanceof Missing missing && of(down.toCheck(nodes.allDown()), health) instanceof Fine
                ? new Missing(
                        new Refusal(missing.refusal().code(), missing.refusal().text(), true))
                : check;
    }

    static NodeCheck of(DestinationAccess.Nodes nodes, IntFunction<NodeHealth> health) {
        if (nodes.all().contains(RESERVED)) {
            return new Missing(
                    new Refusal(
                            RefusalCode.RESERVED_NODE_ID,
                            "a node is registered with id " + RESERVED
                                    + ", which is reserved for storing fences; give the node another id and unregister this one"));
        }
        List<String> missing = new ArrayList<>();
        boolean unknown = false;
        for (int broker : new TreeSet<>(nodes.brokers())) {
            NodeHealth state = health.apply(broker);
            unknown |= state.kind() == NodeHealth.Kind.UNKNOWN;
            if (!state.live()) {
                missing.add("broker " + broker + " (" + state.text() + ")");
            }
        }
        new TreeMap<>(nodes.unguarded()).forEach((node, why) -> missing.add("controller " + node + " (" + why + ")"));
        if (missing.isEmpty()) {
            return new Fine();
        }
        return unknown
                ? new NotYet()
                : new Missing(new Refusal(
                        RefusalCode.NODES_WITHOUT_BRIDGE,
                        missing.size() + " of " + Plural.of(nodes.all().size(), "registered node") + " "
                                + (missing.size() == 1 ? "is" : "are")
                                + " not protected by a linked storage bridge: " + String.join(", ", missing)
                                + ". Every broker needs the storage bridge and a daemon, and every dedicated controller needs"
                                + " the storage bridge; install or start them, or unregister a node that was permanently removed"
                                + DownNodes.override(nodes.down())));
    }
}
