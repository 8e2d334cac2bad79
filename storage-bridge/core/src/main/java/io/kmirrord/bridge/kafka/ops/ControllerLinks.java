// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The channel of this node to the active controller, and its probes of all voters. Thread-safe. */
final class ControllerLinks {
    /** Together with an attempt that has begun by then, below the 30 s that clients of the bridge wait. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final BrokerNode node;
    private final ControllerChannel active;
    private final Map<Integer, ControllerProbe> voters = new ConcurrentHashMap<>();

    ControllerLinks(BrokerNode node) {
        this.node = node;
        this.active = new ControllerChannel(node, PATIENCE);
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
        Map<Integer, CompletableFuture<Optional<String>>> results = new LinkedHashMap<>();
        for (int voter : request.nodeIds()) {
            results.put(
                    voter,
                    voters.computeIfAbsent(voter, id -> new ControllerProbe(node, id))
                            .check());
        }
        Map<Integer, String> problems = new TreeMap<>();
        results.forEach((voter, result) -> result.join().ifPresent(problem -> problems.put(voter, problem)));
        return new Response.ControllersChecked(problems);
    }
}
