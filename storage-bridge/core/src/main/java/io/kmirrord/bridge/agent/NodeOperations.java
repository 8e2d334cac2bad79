// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.kafka.HelloState;
import io.kmirrord.bridge.kafka.ops.KafkaOperations;
import io.kmirrord.bridge.link.Adapter;
import io.kmirrord.bridge.server.BridgeOperations;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.WireVersion;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Responds to HELLO on every node. If the bridge did not link or a hook was not woven in, it rejects all other requests with
 * {@link ErrorCode#UNSUPPORTED_BROKER} and the list of missing members. Thread-safe.
 */
final class NodeOperations implements BridgeOperations {
    private final HelloState state;
    private final Installation installation;
    private final @Nullable KafkaOperations linked;

    /**
     * Creates the operations.
     *
     * @param linked the operations of a broker that linked, null if it did not
     */
    NodeOperations(HelloState state, Installation installation, @Nullable KafkaOperations linked) {
        this.state = state;
        this.installation = installation;
        this.linked = linked;
    }

    @Override
    public Response handle(Request request) throws BridgeException {
        if (request instanceof Request.Hello hello) {
            return hello(hello);
        }
        return linkedOrRefuse().handle(request);
    }

    @Override
    public Response append(Request.Append request, Consumer<Runnable> wakeUps) throws BridgeException {
        return linkedOrRefuse().append(request, wakeUps);
    }

    /** Executes a request from another node's bridge. */
    Response handleForOthers(Request request) throws BridgeException {
        return request instanceof Request.Hello hello
                ? hello(hello)
                : linkedOrRefuse().carryOut(request);
    }

    @Override
    public AutoCloseable watch(Consumer<Response.WatchUpdate> sink) throws BridgeException {
        return linkedOrRefuse().watch(sink);
    }

    @Override
    public String topicName(UUID topicId) {
        return linked == null ? "?" : linked.topicName(topicId);
    }

    private KafkaOperations linkedOrRefuse() throws BridgeException {
        if (linked == null || !installation.problems().isEmpty()) {
            throw new BridgeException(ErrorCode.UNSUPPORTED_BROKER, installation.explanation());
        }
        return linked;
    }

    private Response.Hello hello(Request.Hello hello) throws BridgeException {
        int version = WireVersion.negotiate(hello.minVersion(), hello.maxVersion());
        List<String> problems = installation.problems();
        Adapter adapter = installation.report().adapter();
        boolean works = linked != null && problems.isEmpty();
        return new Response.Hello(
                version,
                BridgeVersion.CURRENT,
                installation.report().brokerVersion(),
                state.clusterId(),
                state.nodeId(),
                state.roles(),
                works && adapter != null ? adapter.line() : null,
                problems,
                state.fenceWanted(),
                works && state.fenceFollowed());
    }
}
