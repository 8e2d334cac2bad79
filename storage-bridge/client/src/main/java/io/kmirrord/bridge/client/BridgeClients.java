// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.client;

import java.util.Random;

/** Creates bridge clients. Stateless. */
public final class BridgeClients {
    private BridgeClients() {}

    /**
     * Starts a client on its own daemon thread and returns immediately; {@link BridgeClient#hello} completes when it is connected. An
     * unreachable bridge is not an error: the client retries until it is closed.
     */
    public static BridgeClient connect(ClientConfig config) {
        ClientLoop loop = new ClientLoop(config, new Backoff(config.minBackoff(), config.maxBackoff(), new Random()));
        Thread thread = new Thread(loop, "kmirrord-bridge-client");
        thread.setDaemon(true);
        SocketBridgeClient client = new SocketBridgeClient(config, loop, thread);
        thread.start();
        return client;
    }
}
