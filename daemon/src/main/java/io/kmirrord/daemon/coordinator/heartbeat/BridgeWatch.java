// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.Releases;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the condition of the local storage bridge. Confined to its queue, except for {@link #state}. */
final class BridgeWatch {
    private static final Logger LOG = LoggerFactory.getLogger(BridgeWatch.class);
    private static final Request REQUEST = new Request.DescribeBridge();
    private static final long RECENT_MS = Duration.ofHours(1).toMillis();

    private final EventQueue queue;
    private final BridgeClient bridge;
    private volatile Response.BridgeState state = Response.BridgeState.UNKNOWN;
    private List<String> allowedTopics = List.of();
    private boolean polling;
    private boolean warned;

    BridgeWatch(EventQueue queue, BridgeClient bridge) {
        this.queue = queue;
        this.bridge = bridge;
    }

    Response.BridgeState state() {
        return state;
    }

    /** Sends a request, unless one is in flight. */
    void poll(boolean linked, String version) {
        if (!linked) {
            state = Response.BridgeState.UNKNOWN;
            allowedTopics = List.of();
        } else if (!polling) {
            polling = true;
            if (Releases.isBefore(version, "0.8.0")) {
                allowedTopics = List.of();
            } else {
                // The other request reports a failure, which affects both.
                queue.then(
                        bridge.send(new Request.DescribeAllowedTopics(), Response.AllowedTopics.class),
                        (result, _) -> allowedTopics = result == null ? List.of() : result.patterns());
            }
            queue.then(bridge.send(REQUEST, Response.BridgeState.class), (result, problem) -> {
                polling = false;
                state = result == null ? Response.BridgeState.UNKNOWN : result;
                if (problem != null && !warned) {
                    LOG.info(
                            "cannot read the storage bridge's hook failures and disks; retrying: {}",
                            problem.getMessage());
                }
                warned = problem != null;
            });
        }
    }

    BridgeCondition condition(String version) {
        return condition(version, state, allowedTopics);
    }

    /** Returns the part of a state that the heartbeat carries. Pure. */
    static BridgeCondition condition(String version, Response.BridgeState state, List<String> allowedTopics) {
        return new BridgeCondition(
                version,
                state.hooks().stream()
                        .filter(hook -> hook.ageMs() < RECENT_MS)
                        .map(Response.HookCount::hook)
                        .toList(),
                state.unavailable(),
                state.logDirs().stream()
                        .filter(Response.LogDir::low)
                        .collect(Collectors.toMap(Response.LogDir::path, Response.LogDir::floorBytes, Math::max)),
                allowedTopics);
    }
}
