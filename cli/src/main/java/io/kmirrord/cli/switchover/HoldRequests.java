// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.operation.FailedException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Quorum;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.cli.failback.ClusterPair;
import io.kmirrord.cli.failback.PairedCluster;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordValue;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntFunction;

/** Has the daemons on a switchover's source write and report holds. For one thread; blocks. */
public record HoldRequests(Invocation call, PairedCluster source) {
    private static final Duration FIRST_HEARTBEAT = Duration.ofSeconds(30);

    /** The fields of a {@link DaemonRequest.HoldRequest} that are the same for all nodes. */
    public record Write(List<UUID> topicIds, Hold hold, List<String> moved, boolean force) {
        static Write of(List<UUID> topicIds, Hold hold) {
            return new Write(topicIds, hold, List.of(), false);
        }
    }

    /** Returns the requests to the mirror's source. */
    static HoldRequests toSource(Invocation call, ClusterPair pair) {
        List<String> mirrors =
                pair.here().mirrors().stream().map(MirrorSnapshot::mirror).toList();
        if (!mirrors.contains(call.mirror())) {
            throw MirrorSnapshot.unknown(call.mirror(), mirrors)
                    .withRemedy(
                            "--cluster must name the mirror's destination, which is to become the source; `mirrorctl --cluster NAME list` shows its mirrors");
        }
        try {
            return new HoldRequests(call, pair.peer());
        } catch (CliException e) {
            throw e.error() == CliError.UNKNOWN_CLUSTER || e.error() == CliError.NO_PEER
                    ? e.withAdvice("If the source does not run kmirrord, use `mirrorctl promote " + call.mirror()
                            + Commands.TOPICS + "`")
                    : e;
        }
    }

    /**
     * Returns the source's holds.
     *
     * @throws CliException SOURCE_WITHOUT_BRIDGE, NO_SWITCHOVER
     */
    public SourceHolds read(Quorum quorum, Duration timeout) {
        if (!source.hasState()) {
            throw CliError.SOURCE_WITHOUT_BRIDGE.with(call.mirror(), source.name() + " has no state topic");
        }
        source.change(state -> problem(state, quorum)).ifPresent(problem -> {
            throw CliError.SOURCE_WITHOUT_BRIDGE.with(call.mirror(), "on " + source.name() + ", " + problem);
        });
        try {
            return SourceHolds.of(put(Write.of(List.of(), noHold()), quorum, timeout, "nothing was changed"));
        } catch (FailedException | IllegalArgumentException e) {
            throw CliError.SOURCE_WITHOUT_BRIDGE.with(call.mirror(), e.getMessage());
        }
    }

    /**
     * Has the source's controller check principals against its {@code moves.allowed}. Nothing is written.
     *
     * @throws CliException BAD_CLIENTS
     */
    public void checkMovable(List<String> principals, Duration timeout) {
        if (principals.isEmpty()) {
            return;
        }
        try {
            put(new Write(List.of(), noHold(), principals, false), Quorum.ANY, timeout, "nothing was changed");
        } catch (FailedException e) {
            throw CliError.BAD_CLIENTS.with("these principals", String.valueOf(e.getMessage()));
        }
    }

    private Hold noHold() {
        return new Hold(0, Hold.Step.RELEASED, 0, call.mirror(), "");
    }

    /**
     * Creates the state topic, without which daemons cannot report, and gives them time to open it.
     *
     * @throws CliException a permission error unchanged, otherwise SOURCE_WITHOUT_BRIDGE
     */
    public void createState(Duration timeout) {
        Duration limit = timeout.compareTo(FIRST_HEARTBEAT) < 0 ? timeout : FIRST_HEARTBEAT;
        try {
            source.change(state -> call.waiter(state, limit, "no topic was fenced")
                    .until(() -> problem(state, Quorum.ALL), Optional::isEmpty));
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.PERMISSION) {
                throw e;
            }
            throw CliError.SOURCE_WITHOUT_BRIDGE.with(
                    call.mirror(), "cannot create the state topic on " + source.name() + ": " + e.detail());
        }
    }

    private Optional<String> problem(Destination state, Quorum quorum) {
        Heartbeats heartbeats = call.heartbeats(state);
        List<String> problems = state.brokers().stream()
                .map(node -> problem(heartbeats, node, quorum))
                .toList();
        return quorum == Quorum.ANY && problems.contains("")
                ? Optional.empty()
                : problems.stream().filter(problem -> !problem.isEmpty()).findFirst();
    }

    private static String problem(Heartbeats heartbeats, int node, Quorum quorum) {
        RecordValue.Heartbeat heartbeat = heartbeats.byNode().get(node);
        if (heartbeat == null) {
            // A daemon that may not write to the state topic cannot report that either.
            return heartbeats.problem(node)
                    + ", which is not running or lacks a permission (docs/reference/permissions.md)";
        }
        // Only a new hold needs the feature, and it needs every daemon.
        if (quorum == Quorum.ALL && heartbeat.bridge().unavailable().contains(Response.BridgeState.SWITCHOVER)) {
            return "the storage bridge of node " + node + " lacks the feature '" + Response.BridgeState.SWITCHOVER
                    + "'";
        }
        return heartbeats.problem(node);
    }

    /**
     * Writes a hold, and returns the responses.
     *
     * @param interrupted printed if the operator interrupts the wait
     * @throws FailedException if a daemon of the quorum rejects the request or does not respond
     */
    public Collection<RecordValue.Outcome> put(Write write, Quorum quorum, Duration timeout, String interrupted) {
        return source.change(state -> {
            Waiter waiter = call.waiter(state, timeout, interrupted);
            Requests requests = new Requests(call, state, call.mirror(), timeout);
            long expiresMs = requests.expiresMs();
            IntFunction<DaemonRequest> request = node -> new DaemonRequest.HoldRequest(
                    node, write.topicIds(), write.hold().toText(), write.moved(), write.force(), expiresMs);
            Map<Integer, RecordValue.Outcome> responses = new TreeMap<>();
            Set<Integer> nodes = state.brokers();
            do {
                responses.putAll(exchange(requests, waiter, nodes, request, quorum));
                // A broker that has started meanwhile may lead a partition by now.
                nodes = new TreeSet<>(quorum == Quorum.ALL ? state.brokers() : Set.of());
                nodes.removeAll(responses.keySet());
            } while (!nodes.isEmpty());
            return responses.values();
        });
    }

    private Map<Integer, RecordValue.Outcome> exchange(
            Requests requests, Waiter waiter, Set<Integer> nodes, IntFunction<DaemonRequest> request, Quorum quorum) {
        Map<Integer, RecordValue.Outcome> responses = requests.await(
                waiter,
                requests.send(call.stamp().operationId(), nodes, request),
                outcome -> outcome.done() == (quorum == Quorum.ANY),
                Requests.Cleanup.REQUEST);
        Map<Integer, RecordValue.Outcome> done = new TreeMap<>(responses);
        done.values().removeIf(outcome -> !outcome.done());
        if (done.isEmpty() || (quorum == Quorum.ALL && done.size() < nodes.size())) {
            throw new FailedException(failure(nodes, responses));
        }
        return done;
    }

    private String failure(Set<Integer> nodes, Map<Integer, RecordValue.Outcome> responses) {
        return responses.entrySet().stream()
                .filter(one -> !one.getValue().done())
                .map(one -> "node " + one.getKey() + " of " + source.name() + ": "
                        + one.getValue().message())
                .findFirst()
                .orElseGet(() -> "no response from the daemons on these nodes of " + source.name() + ": "
                        + nodes.stream()
                                .filter(node -> !responses.containsKey(node))
                                .toList());
    }
}
