// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.WireVersion;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The channels of this node to controllers, each opened with its first call and kept. Thread-safe. */
final class ControllerLinks {
    /** Together with an attempt that has begun by then, below the 30 s that clients of the bridge wait. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final BrokerNode node;
    private final ControllerChannel active;
    private final Map<Integer, ControllerChannel> voters = new ConcurrentHashMap<>();

    ControllerLinks(BrokerNode node) {
        this.node = node;
        this.active = new ControllerChannel(node, ControllerChannel.ACTIVE, PATIENCE);
    }

    /** Has the active controller carry out a request, through elections if need be. Blocks. */
    Response askActive(Request request) throws BridgeException {
        Response response = active.send(request).join();
        if (response instanceof Response.Refused refusal) {
            throw refusal.toException();
        }
        return response;
    }

    /** Asks controllers for HELLO, all at the same time and once. Blocks. */
    Response.ControllersChecked check(Request.CheckControllers request) {
        Request hello = new Request.Hello(WireVersion.MIN, WireVersion.MAX, "node " + node.nodeId());
        Map<Integer, CompletableFuture<Response>> answers = new LinkedHashMap<>();
        for (int voter : request.nodeIds()) {
            answers.put(
                    voter,
                    voters.computeIfAbsent(voter, id -> new ControllerChannel(node, id, Duration.ZERO))
                            .send(hello));
        }
        Map<Integer, String> problems = new TreeMap<>();
        answers.forEach((voter, answer) -> {
            Response response = answer.join();
            if (response instanceof Response.Hello reported
                    && !reported.linkProblems().isEmpty()) {
                problems.put(voter, "its storage bridge is not linked: " + String.join("; ", reported.linkProblems()));
            } else if (response instanceof Response.Refused refusal) {
                boolean silent = refusal.code() == ErrorCode.TIMEOUT || refusal.code() == ErrorCode.UNSUPPORTED_BROKER;
                problems.put(
                        voter, silent ? "no storage bridge of this release responds on that node" : refusal.message());
            }
        });
        return new Response.ControllersChecked(problems);
    }
}
