// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.cluster.DestinationTopic;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.progress.Waiter;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statetopic.PartitionProgress;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Waits for the answer of a mirror's coordinator to a request, and removes the request. For one thread.
 *
 * @param unanswered what is written if no answer comes, from the message to the operator
 */
record CoordinatorAnswer(
        ClusterVerb verb, String name, Function<String, List<StateRecord>> unanswered, Duration timeout) {

    /**
     * Waits for the answer to a request.
     *
     * @param expiresMs until when the request stands, wall clock
     * @return the outcome, done or refused, which the operation does not hold yet
     * @throws CliException NO_ANSWER or SOURCE_UNREACHABLE, which it does
     */
    RecordValue.Outcome await(Destination destination, Waiter waiter, RecordKey.Request request, long expiresMs) {
        verb.note(name + " " + request.mirror() + ": waiting for the mirror's coordinator");
        var answered = waiter.outcome(request);
        if (answered.isEmpty()) {
            var failure = noAnswer(destination, request.mirror(), expiresMs);
            throw destination.failed(failure, unanswered.apply(failure.detail()));
        }
        destination.write(List.of(new StateRecord(request, null)));
        return answered.get();
    }

    private CliException noAnswer(Destination destination, String mirror, long expiresMs) {
        var node = destination.coordinatorNode(mirror);
        var problem = node == DestinationTopic.NO_LEADER
                ? "the mirror's partition of the state topic has no leader"
                : verb.heartbeats(destination).problem(node);
        var awaySinceMs = destination.progressAtHand(mirror, topic -> true).values().stream()
                .mapToLong(PartitionProgress::sourceAwaySinceMs)
                .filter(sinceMs -> sinceMs >= 0)
                .min();
        if (problem.isEmpty() && awaySinceMs.isPresent()) {
            return CliError.SOURCE_UNREACHABLE.with(
                    mirror,
                    "no response since " + Durations.utc(awaySinceMs.getAsLong()) + "; the " + name
                            + " request is pending until " + Durations.utc(expiresMs));
        }
        return CliError.NO_ANSWER.with(
                name,
                mirror,
                Durations.text(timeout.toMillis()),
                problem.isEmpty()
                        ? "the daemon on node " + node + " is running but has not completed the request"
                        : problem,
                Durations.utc(expiresMs));
    }
}
