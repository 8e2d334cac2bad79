// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.client;

import java.util.Random;

/** Makes clients. Stateless. */
public final class BridgeClients {
    private BridgeClients() {}

    /**
     * Starts a client on one daemon thread of its own and returns at once; {@link BridgeClient#hello} completes when it
     * is connected. A bridge that is not there (yet) is no error: the client goes on trying until it is closed.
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
