// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.cli.base.rpo.SourceLimits;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.RpoOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;

/**
 * Sends the requests about RPO limits to the daemons of one cluster. For one thread; blocks. The methods throw
 * {@link FailedException} if a daemon of the quorum rejects a request or does not respond.
 *
 * @param role "source" or "destination", for messages
 */
public record RpoRequests(Invocation call, Destination cluster, String role, Duration timeout) {
    private static final String INTERRUPTED = "run the command again to complete it";

    /** Waits for a working daemon beside every broker. Daemons report only once a state topic exists. */
    public void requireDaemons() {
        daemonProblem().ifPresent(problem -> call.note("waiting for the daemons of the " + role + ": " + problem));
        waiter().until(this::daemonProblem, Optional::isEmpty).ifPresent(problem -> {
            throw new FailedException("on the " + role + ", " + problem);
        });
    }

    /** Returns why some broker has no working daemon; empty if all have one. */
    public Optional<String> daemonProblem() {
        return cluster.brokers().stream()
                .sorted()
                .map(call.heartbeats(cluster)::problem)
                .filter(problem -> !problem.isEmpty())
                .findFirst();
    }

    /** Returns the principals with which the destination's daemons reach every source broker. */
    public List<String> principals() {
        return send(Quorum.ALL, DaemonRequest.RpoProbe::new).stream()
                .flatMap(outcome -> RpoOutcome.Probed.of(outcome.details()).principals().stream())
                .distinct()
                .sorted()
                .toList();
    }

    public SourceLimits read(Quorum quorum) {
        try {
            return SourceLimits.of(
                    put(List.of(), Limit.released(0, call.mirror(), ""), quorum).get(0));
        } catch (IllegalArgumentException e) {
            throw new FailedException("cannot read the source's list of limits: " + e.getMessage());
        }
    }

    public List<Outcome> put(List<UUID> topicIds, Limit limit, Quorum quorum) {
        return send(
                quorum, (node, expiresMs) -> new DaemonRequest.RpoRequest(node, topicIds, limit.toText(), expiresMs));
    }

    public Waiter waiter() {
        return call.waiter(cluster, timeout, INTERRUPTED);
    }

    /** Returns the successful outcomes, at least one. {@code request} takes the node id and the expiry. */
    public List<Outcome> send(Quorum quorum, BiFunction<Integer, Long, DaemonRequest> request) {
        Requests requests = new Requests(call, cluster, call.mirror(), timeout, true);
        long expiresMs = requests.expiresMs();
        Set<Integer> nodes = cluster.brokers();
        Map<Integer, Outcome> outcomes = requests.await(
                waiter(),
                requests.send(call.stamp().operationId(), nodes, node -> request.apply(node, expiresMs)),
                outcome -> outcome.done() == (quorum == Quorum.ANY),
                Requests.Cleanup.OUTCOME);
        List<Outcome> done = outcomes.values().stream().filter(Outcome::done).toList();
        if (done.isEmpty() || (quorum == Quorum.ALL && done.size() < nodes.size())) {
            throw new FailedException(outcomes.values().stream()
                    .filter(outcome -> !outcome.done())
                    .map(outcome -> "node " + outcome.nodeId() + " of the " + role + ": " + outcome.message())
                    .findFirst()
                    .orElseGet(() -> "no response from the daemons on these nodes of the " + role + ": "
                            + nodes.stream()
                                    .filter(node -> !outcomes.containsKey(node))
                                    .sorted()
                                    .toList()));
        }
        return done;
    }
}
