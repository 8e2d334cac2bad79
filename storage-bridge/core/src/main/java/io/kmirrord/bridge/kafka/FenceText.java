// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Phase;

/** Error messages for clients of fenced topics. Stateless. */
final class FenceText {
    private FenceText() {}

    /** Suggests no command, because the reader is an application developer, who does not decide on a failover. */
    static String refusal(String topic, FenceEntry fence) {
        return "topic '" + topic + "' is read-only in this cluster: mirror '" + fence.mirror()
                + "' replicates it from another cluster. Write to that cluster; see docs/applications/clients.md of kmirrord";
    }

    static String moved(String topic, FenceEntry fence) {
        return "topic '" + topic + "' is read-only in this cluster until mirror '" + fence.mirror()
                + "' is failed over; retry later. See docs/applications/clients.md of kmirrord";
    }

    static String delay(String topic, FenceEntry fence) {
        return "mirror '" + fence.mirror() + "' is being stopped and topic '" + topic
                + "' will accept writes shortly; retry";
    }

    static String held(String topic, Hold hold) {
        return "topic '" + topic + "' is read-only in this cluster, because mirror '" + hold.mirror()
                + (hold.isOfFailover() ? "' was failed over" : "' is being switched over") + " to cluster "
                + hold.destination() + (hold.isOfFailover() ? "; write to that cluster" : "; retry")
                + ". See docs/applications/clients.md of kmirrord";
    }

    static String swallowed(String topic, FenceEntry fence, Phase phase) {
        return "topic '" + topic + "' is a mirror topic of mirror '" + fence.mirror() + "' (phase " + phase
                + "): transaction markers of this cluster are not written to it";
    }

    static String journal(String topic) {
        return "topic '" + topic
                + "' is the transaction journal of a mirror, which only kmirrord daemons write to; produce to another topic";
    }
}
