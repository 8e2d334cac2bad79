// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.cluster;

import io.kmirrord.testkit.process.FreePorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/** A second plaintext listener on each broker, for applications. Thread-safe. */
public final class ClientListener {
    public static final String NAME = "EXTERNAL";

    private final Map<Integer, Integer> ports = new ConcurrentHashMap<>();

    /** Adds the listener to a KRaft cluster that is about to be started. */
    public KafkaClusterBuilder addTo(KafkaClusterBuilder builder) {
        return builder.eachNode((node, options) -> {
            if (node.role().isBroker()) {
                int port = ports.computeIfAbsent(
                        node.id(), id -> FreePorts.pick(1, new Random()).get(0));
                String clients = "PLAINTEXT://" + node.address() + "," + NAME + "://127.0.0.1:" + port;
                String controller =
                        node.role().isController() ? ",CONTROLLER://127.0.0.1:" + node.controllerPort() : "";
                options.property(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT," + NAME + ":PLAINTEXT");
                options.property("listeners", clients + controller);
                options.property("advertised.listeners", clients);
            }
        });
    }

    /** Returns the listener's address on a broker. */
    public InetSocketAddress address(int brokerId) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), Objects.requireNonNull(ports.get(brokerId)));
    }
}
