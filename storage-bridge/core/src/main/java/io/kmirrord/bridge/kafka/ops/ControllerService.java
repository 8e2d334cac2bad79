// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.ControllerEnvelope;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Frames;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.errors.NotControllerException;

/**
 * Executes the requests of other nodes' bridges on a controller: the controller operations, and HELLO, which a standby controller also
 * serves. Thread-safe.
 */
public final class ControllerService implements ControllerEnvelope.Service {
    /** Each waits for a commit of the metadata log. */
    private static final int THREADS = 64;

    private final Operations operations;
    private final ExecutorService threads = ControllerThreads.pool("controller", THREADS);

    /** Executes one request on this node. */
    public interface Operations {
        Response handle(Request request) throws BridgeException;
    }

    public ControllerService(Operations operations) {
        this.operations = operations;
    }

    @Override
    public CompletableFuture<List<byte[]>> call(List<byte[]> frames) {
        List<CompletableFuture<byte[]>> answers = new ArrayList<>();
        for (byte[] frame : frames) {
            answers.add(begin(frame));
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> answers.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<byte[]> begin(byte[] frame) {
        try {
            return CompletableFuture.supplyAsync(() -> ControllerFrames.of(answer(frame)), threads);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(ControllerFrames.of(new Response.Refused(
                    ErrorCode.OVERLOADED, -1, "too many requests are waiting for the controller; retry later")));
        }
    }

    private Response answer(byte[] frame) {
        try {
            Request request = ControllerFrames.request(frame);
            if (!request.isForController() && !(request instanceof Request.Hello)) {
                throw new BridgeException(
                        ErrorCode.INVALID_REQUEST,
                        Frames.nameOf(request)
                                + " cannot be requested by other nodes; accepted: controller operations");
            }
            return operations.handle(request);
        } catch (BridgeException e) {
            if (e.code() == ErrorCode.NOT_CONTROLLER) {
                // Kafka closes the connection and sends all calls of the request to the next controller.
                throw new NotControllerException(e.getMessage());
            }
            return Response.Refused.of(e);
        } catch (Throwable e) {
            return Response.Refused.of(Failures.toRefusal("ControllerService", e));
        }
    }
}
