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
    /** Even with an attempt that has started by then, this stays below the 30 s timeout of the bridge's clients. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final BrokerNode node;
    private final ControllerChannel active;
    private final Map<Integer, ControllerProbe> voters = new ConcurrentHashMap<>();

    ControllerLinks(BrokerNode node) {
        this.node = node;
        this.active = new ControllerChannel(node, PATIENCE);
    }

    /** Executes a request on the active controller, and retries across elections if necessary. Blocks. */
    Response askActive(Request request) throws BridgeException {
        Response response = active.send(request).join();
        if (response instanceof Response.Refused refusal) {
            throw refusal.toException();
        }
        return response;
    }

    /** Sends HELLO to the controllers concurrently, once each. Blocks. */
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
