// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.kafka.HelloState;
import io.kmirrord.bridge.kafka.ops.OperationSettings;
import io.kmirrord.bridge.server.BridgeOperations;
import io.kmirrord.bridge.server.BridgeServer;
import io.kmirrord.bridge.server.PropertyReader;
import io.kmirrord.bridge.server.ServerConfig;
import java.io.IOException;
import java.util.function.Function;

/** Starts a node's socket server on a separate thread, so that the thread that constructs the node never waits. */
final class NodeServer {
    private NodeServer() {}

    /**
     * Starts the server. Failures are written to the broker's log; the hooks work without the server.
     *
     * @param operations creates the operations from the settings in the agent option
     */
    static void start(String argument, HelloState state, Function<OperationSettings, BridgeOperations> operations) {
        Thread thread = new Thread(() -> run(argument, state, operations), "kmirrord-bridge-open");
        thread.setDaemon(true);
        thread.start();
    }

    private static void run(
            String argument, HelloState state, Function<OperationSettings, BridgeOperations> operations) {
        try {
            PropertyReader reader = new PropertyReader(AgentSettings.read(argument, state.clusterId(), state.nodeId()));
            OperationSettings settings = OperationSettings.read(reader);
            ServerConfig config = ServerConfig.parse(reader, OperationSettings.KEYS);
            BridgeServer.start(config, operations.apply(settings));
            BridgeLog.LOG.info("storage bridge of node " + state.nodeId() + " of cluster " + state.clusterId()
                    + " serves at " + config.socketPath());
        } catch (IOException | RuntimeException e) {
            BridgeLog.LOG.error(
                    "the storage bridge has no socket: the option '" + argument
                            + "' is invalid; the fences remain in force. Correct the option and restart the node",
                    e);
        }
    }
}
