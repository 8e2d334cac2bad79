// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.ControllerEnvelope;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kafka.server.SharedServer;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.requests.AllocateProducerIdsRequest;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to the bridge of the active controller, over the same kind of connection that every broker keeps to it. Kafka allows one
 * in-flight request on it; calls that arrive in the meantime are batched into the next request. A call that gets no response, for example
 * during an election, is resent until it times out, so it may be executed more than once. Thread-safe.
 */
final class ControllerChannel {

    /** An election takes 2 to 4 s, and only this timeout detects a hung controller. */
    private static final long ATTEMPT_MS = 5_000;

    private static final int MOST_CALLS = 64;
    /** Enough for about 2,000 partitions, whose epochs a controller raises in about a second. */
    private static final int MOST_BYTES = 16_384;

    private final BrokerNode node;
    private final long patienceNs;
    private final LinkedBlockingQueue<Call> waiting = new LinkedBlockingQueue<>();
    private final ExecutorService exchanges;
    private volatile @Nullable NodeToControllerChannelManager channel;

    private static final class Call {
        private final byte[] frame;
        private final long deadlineNs;
        private final CompletableFuture<Response> answer = new CompletableFuture<>();

        Call(byte[] frame, long deadlineNs) {
            this.frame = frame;
            this.deadlineNs = deadlineNs;
        }
    }

    /**
     * Creates a channel, which connects on the first call.
     *
     * @param patience the time after which a call without a response is no longer resent
     */
    ControllerChannel(BrokerNode node, Duration patience) {
        this.node = node;
        this.patienceNs = patience.toNanos();
        this.exchanges = ControllerThreads.pool("channel", 1);
    }

    /** Returns the response or a rejection; never fails. */
    CompletableFuture<Response> send(Request request) {
        Call call = new Call(ControllerFrames.of(request), System.nanoTime() + patienceNs);
        waiting.add(call);
        exchanges.execute(this::exchange);
        return call.answer;
    }

    /** Runs once for each call. Most runs find that an earlier run has already sent their call. */
    private void exchange() {
        List<Call> calls = next();
        try {
            while (!calls.isEmpty()) {
                Optional<ClientResponse> response = attempt(calls);
                if (response.isPresent()) {
                    List<Response> answers = ControllerFrames.answers(response.get(), calls.size());
                    for (int i = 0; i < calls.size(); i++) {
                        calls.get(i).answer.complete(answers.get(i));
                    }
                    return;
                }
                calls.removeIf(ControllerChannel::endIfLate);
            }
        } catch (Throwable e) {
            BridgeException refusal = Failures.toRefusal("ControllerChannel", e);
            calls.forEach(call -> call.answer.complete(Response.Refused.of(refusal)));
        }
    }

    private List<Call> next() {
        List<Call> calls = new ArrayList<>();
        int bytes = 0;
        Call first = waiting.peek();
        while (first != null
                && calls.size() < MOST_CALLS
                && (calls.isEmpty() || bytes + first.frame.length <= MOST_BYTES)) {
            calls.add(waiting.remove());
            bytes += first.frame.length;
            first = waiting.peek();
        }
        return calls;
    }

    /** Completes a call if it has timed out, and returns whether it has. */
    private static boolean endIfLate(Call call) {
        boolean late = System.nanoTime() - call.deadlineNs >= 0;
        if (late) {
            String why = "no controller responded in time, so the outcome is unknown; retry";
            call.answer.complete(new Response.Refused(ErrorCode.TIMEOUT, -1, why));
        }
        return late;
    }

    /** Returns empty if no response arrived in time. */
    private Optional<ClientResponse> attempt(List<Call> calls) throws Exception {
        Answer answer = new Answer();
        List<byte[]> frames = calls.stream().map(call -> call.frame).toList();
        channel().sendRequest(new AllocateProducerIdsRequest.Builder(ControllerEnvelope.request(frames)), answer);
        try {
            return answer.future.get(2 * ATTEMPT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return Optional.empty();
        }
    }

    private NodeToControllerChannelManager channel() throws BridgeException {
        NodeToControllerChannelManager present = channel;
        if (present == null) {
            SharedServer shared = node.sharedServer();
            if (shared.loader() == null) {
                throw new BridgeException(ErrorCode.TIMEOUT, "this node is still starting; retry");
            }
            present = node.line().controllerChannel(shared, ATTEMPT_MS);
            present.start();
            channel = present;
        }
        return present;
    }

    /** Called on a Kafka thread whose failure terminates the broker, so it only stores the response. */
    private static final class Answer implements ControllerRequestCompletionHandler {
        private final CompletableFuture<Optional<ClientResponse>> future = new CompletableFuture<>();

        @Override
        public void onComplete(ClientResponse response) {
            take(response);
        }

        @Override
        public void onTimeout() {
            take(null);
        }

        @SuppressWarnings("EmptyCatch") // the thread that waits for the response has its own timeout
        private void take(@Nullable ClientResponse response) {
            try {
                future.complete(Optional.ofNullable(response));
            } catch (Throwable e) {
                // Anything thrown here would terminate the broker.
            }
        }
    }
}
