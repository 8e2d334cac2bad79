// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.ControllerEnvelope;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.WireVersion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kafka.server.SharedServer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AllocateProducerIdsRequest;
import org.apache.kafka.common.requests.AllocateProducerIdsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * Sends HELLO to the bridge of one voter, each time over a new connection, as the first call after an election would. Kafka's channel
 * cannot do that: it keeps its connection, and retries NOT_CONTROLLER without reporting it. Thread-safe.
 */
final class ControllerProbe {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    /** A controller that is restarting refuses connections for a moment. */
    private static final long RETRIES_NS = TimeUnit.SECONDS.toNanos(4);

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_MS = 100;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final BrokerNode node;
    private final int voter;
    private final ExecutorService thread = ControllerThreads.pool("probe", 1);
    private CompletableFuture<Optional<String>> last = CompletableFuture.completedFuture(Optional.empty());

    /** Confined to {@link #thread}. */
    private @Nullable Selector selector;

    ControllerProbe(BrokerNode node, int voter) {
        this.node = node;
        this.voter = voter;
    }

    /** Returns the voter's problem, if any, within about 15 s; never fails. Concurrent callers share one probe. */
    synchronized CompletableFuture<Optional<String>> check() {
        if (last.isDone()) {
            last = CompletableFuture.supplyAsync(this::probe, thread);
        }
        return last;
    }

    private Optional<String> probe() {
        long startNs = System.nanoTime();
        while (true) {
            try {
                return problem(exchange());
            } catch (IOException e) {
                if (System.nanoTime() - startNs >= RETRIES_NS) {
                    return Optional.of("a new connection to it failed: " + e.getMessage());
                }
                LockSupport.parkNanos(RETRY_NS);
            } catch (AuthenticationException e) {
                return Optional.of("the broker's authentication failed: " + e.getMessage());
            } catch (Throwable e) {
                return Optional.of("the check failed: "
                        + Failures.toRefusal("ControllerProbe", e).getMessage());
            }
        }
    }

    private AllocateProducerIdsResponseData exchange() throws IOException, BridgeException {
        SharedServer shared = node.sharedServer();
        if (shared.loader() == null) {
            throw new IOException("the broker is still starting");
        }
        Node address = node.line()
                .voter(shared, voter)
                .orElseThrow(() -> new IOException("the broker does not know its address"));
        Selector open = selector != null ? selector : node.line().controllerSelector(shared, MAX_RESPONSE_BYTES);
        selector = open;
        InetAddress[] resolved = InetAddress.getAllByName(address.host());
        // Kafka's channel tries the addresses of the first one's family in turn.
        List<InetAddress> usable =
                Stream.of(resolved).filter(resolved[0].getClass()::isInstance).toList();
        for (int next = 0; ; next++) {
            try {
                return exchange(open, address, usable.get(next), TIMEOUT_NS / usable.size());
            } catch (IOException e) {
                if (next == usable.size() - 1) {
                    throw e;
                }
            }
        }
    }

    private AllocateProducerIdsResponseData exchange(Selector open, Node address, InetAddress resolved, long timeoutNs)
            throws IOException {
        String id = address.idString();
        Request hello = new Request.Hello(WireVersion.MIN, WireVersion.MAX, "node " + node.nodeId());
        AllocateProducerIdsRequest request = new AllocateProducerIdsRequest.Builder(
                        ControllerEnvelope.request(List.of(ControllerFrames.of(hello))))
                .build((short) 0);
        RequestHeader header =
                new RequestHeader(request.apiKey(), request.version(), "kmirrord-bridge-" + node.nodeId(), 0);
        long deadlineNs = System.nanoTime() + timeoutNs;
        try {
            open.connect(
                    id,
                    new InetSocketAddress(resolved, address.port()),
                    Selectable.USE_DEFAULT_BUFFER_SIZE,
                    Selectable.USE_DEFAULT_BUFFER_SIZE);
            pollUntil(open, address, deadlineNs, () -> open.connected().contains(id));
            if (!open.isChannelReady(id)) {
                pollUntil(open, address, deadlineNs, () -> open.isChannelReady(id));
            }
            open.send(new NetworkSend(id, request.toSend(header)));
            pollUntil(open, address, deadlineNs, () -> !open.completedReceives().isEmpty());
            ByteBuffer response = open.completedReceives().iterator().next().payload();
            return ((AllocateProducerIdsResponse) AbstractResponse.parseResponse(response, header)).data();
        } finally {
            open.close(id);
            // The JDK releases the socket only when its key leaves the selector.
            open.poll(0);
        }
    }

    private static void pollUntil(Selector open, Node address, long deadlineNs, BooleanSupplier done)
            throws IOException {
        do {
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new IOException(address.host() + ":" + address.port() + " does not respond");
            }
            open.poll(POLL_MS);
            ChannelState closed = open.disconnected().get(address.idString());
            if (closed != null && closed.exception() != null) {
                throw closed.exception();
            } else if (closed != null) {
                throw new IOException(address.host() + ":" + address.port() + " refused or closed it");
            }
        } while (!done.getAsBoolean());
    }

    private static Optional<String> problem(AllocateProducerIdsResponseData response) {
        List<byte[]> frames = ControllerEnvelope.answers(response);
        if (frames.isEmpty()) {
            Errors error = Errors.forCode(response.errorCode());
            // Kafka's own responses to a request that names no broker.
            return Optional.of(
                    Set.of(Errors.NONE, Errors.STALE_BROKER_EPOCH, Errors.NOT_CONTROLLER)
                                    .contains(error)
                            ? "it runs without a storage bridge, or with one that does not support its Kafka version"
                            : "it rejects the broker's request with " + error);
        }
        Response answer = ControllerFrames.answer(frames.get(0));
        if (answer instanceof Response.Hello hello && !hello.linkProblems().isEmpty()) {
            return Optional.of("its storage bridge is not linked: " + String.join("; ", hello.linkProblems()));
        }
        return answer instanceof Response.Refused refusal ? Optional.of(refusal.message()) : Optional.empty();
    }
}
