// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.model.codec.OutcomeParts;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends a mirror's requests to daemons through the state topic, waits for the outcomes, and cleans up. The coordinator removes any
 * leftovers, including those of an interrupted command. For one thread; blocks.
 *
 * @param tolerant whether a failed cleanup is only a warning even if it leaves a request on which a daemon may still act
 */
public record Requests(Invocation call, Destination destination, String mirror, Duration timeout, boolean tolerant) {
    /** The records to remove when the wait ends. */
    public enum Cleanup {
        /** A request that has an outcome. Any other stays until it expires, for a daemon that returns in time. */
        ANSWERED,
        /** The request, so that no daemon acts on it after the command has given up. */
        REQUEST,
        /** The request and its outcome, even one that has not been read yet. */
        OUTCOME,
        /** The request, and the outcome and its parts as far as they have been read. */
        PARTS
    }

    public Requests(Invocation call, Destination destination, String mirror, Duration timeout) {
        this(call, destination, mirror, timeout, false);
    }

    /** Returns the wall-clock time until which a daemon may act on a request that is written now. */
    public long expiresMs() {
        return call.daemonsNowMs(destination) + timeout.toMillis();
    }

    /**
     * Sends a request to the coordinator, and returns its result; empty after the timeout.
     *
     * @param request creates the request from its expiry
     * @param interrupted printed if the operator interrupts the wait
     * @param result runs before the cleanup, while the outcome's parts exist
     */
    public <T> Optional<T> call(
            LongFunction<DaemonRequest> request,
            Cleanup cleanup,
            String interrupted,
            BiFunction<RecordKey.Request, Outcome, T> result) {
        RecordKey.Request key = send(call.stamp().operationId(), request.apply(expiresMs()));
        Optional<T> found = call.waiter(destination, timeout, interrupted)
                .until(() -> outcome(key), Optional::isPresent)
                .map(outcome -> result.apply(key, outcome));
        remove(obsolete(key, found.isPresent(), cleanup), found.isPresent());
        return found;
    }

    /** As {@link #call}, for a preview whose outcome has no parts. */
    public Optional<Outcome> preview(LongFunction<DaemonRequest> request) {
        return call(request, Cleanup.OUTCOME, "nothing was changed", (_, outcome) -> outcome);
    }

    /** Sends a request to the coordinator, in one write with the records that precede it. */
    public RecordKey.Request send(String id, DaemonRequest request, StateRecord... before) {
        RecordKey.Request key = new RecordKey.Request(mirror, id);
        destination.write(Stream.concat(Stream.of(before), Stream.of(new StateRecord(key, request)))
                .toList());
        return key;
    }

    /** Sends a request to the daemon of each node, in one write. Returns the keys by node. */
    public Map<Integer, RecordKey.Request> send(String id, Set<Integer> nodes, IntFunction<DaemonRequest> request) {
        Map<Integer, RecordKey.Request> keys = new TreeMap<>();
        nodes.forEach(node -> keys.put(node, new RecordKey.Request(mirror, id + "." + node)));
        destination.write(keys.entrySet().stream()
                .map(one -> new StateRecord(one.getValue(), request.apply(one.getKey())))
                .toList());
        return keys;
    }

    /**
     * Waits for the outcomes of requests, and returns those that have arrived, by node.
     *
     * @param decisive whether an outcome ends the wait for the others
     */
    public Map<Integer, Outcome> await(
            Waiter waiter, Map<Integer, RecordKey.Request> keys, Predicate<Outcome> decisive, Cleanup cleanup) {
        Map<Integer, Outcome> outcomes = waiter.until(
                () -> destination.read(view -> {
                    Map<Integer, Outcome> found = new TreeMap<>();
                    keys.forEach((node, key) -> outcome(view, key).ifPresent(outcome -> found.put(node, outcome)));
                    return found;
                }),
                found -> found.size() == keys.size() || found.values().stream().anyMatch(decisive));
        List<RecordKey> obsolete = new ArrayList<>();
        keys.forEach((node, key) -> obsolete.addAll(obsolete(key, outcomes.containsKey(node), cleanup)));
        remove(obsolete, outcomes.size() == keys.size());
        return outcomes;
    }

    /** Waits for the outcome of one request, with {@link Cleanup#ANSWERED}. Empty after the timeout. */
    public Optional<Outcome> await(Waiter waiter, RecordKey.Request key) {
        return await(waiter, Map.of(0, key), outcome -> true, Cleanup.ANSWERED).values().stream()
                .findAny();
    }

    /**
     * As {@link #await(Waiter, RecordKey.Request)}, for a command that cannot continue without the coordinator's outcome.
     *
     * @param expiresMs of the request, wall clock
     * @param unanswered creates the records to write after the timeout, from the message to the operator
     * @throws CliException NO_ANSWER, SOURCE_UNREACHABLE
     */
    public Outcome require(
            String name,
            Waiter waiter,
            RecordKey.Request key,
            long expiresMs,
            Function<String, List<StateRecord>> unanswered) {
        call.note(name + " " + mirror + ": waiting for the mirror's coordinator");
        return await(waiter, key).orElseThrow(() -> {
            CliException failure = noAnswer(name, expiresMs);
            return destination.failed(failure, unanswered.apply(failure.detail()));
        });
    }

    /** Writes tombstones for records that are no longer needed. A failure is a warning, so that it cannot hide a result. */
    public void remove(List<RecordKey> keys) {
        remove(keys, true);
    }

    private void remove(List<RecordKey> keys, boolean answered) {
        try {
            destination.write(
                    keys.stream().map(key -> new StateRecord(key, null)).toList());
        } catch (CliException e) {
            if (!answered && !tolerant) {
                throw e;
            }
            call.note("warning: failed to remove the request from the state topic: " + e.detail());
        }
    }

    /** Returns the outcome of a request, if it has arrived. */
    public Optional<Outcome> outcome(RecordKey.Request key) {
        return destination.read(view -> outcome(view, key));
    }

    private static Optional<Outcome> outcome(StateView view, RecordKey.Request key) {
        return view.get(new RecordKey.RequestOutcome(key.mirror(), key.requestId()))
                .filter(Outcome.class::isInstance)
                .map(Outcome.class::cast);
    }

    /** The request precedes its outcome, or it would be open again. */
    private List<RecordKey> obsolete(RecordKey.Request key, boolean answered, Cleanup cleanup) {
        return switch (cleanup) {
            case ANSWERED -> answered ? List.of(key) : List.of();
            case REQUEST -> List.of(key);
            case OUTCOME -> List.of(key, new RecordKey.RequestOutcome(mirror, key.requestId()));
            case PARTS ->
                destination.read(view -> Stream.<RecordKey>concat(
                                Stream.of(key),
                                view.outcomes(mirror).keySet().stream()
                                        .filter(part -> OutcomeParts.whole(part.requestId())
                                                .equals(key.requestId())))
                        .toList());
        };
    }

    private CliException noAnswer(String name, long expiresMs) {
        var node = destination.coordinatorNode(mirror);
        var problem = node == DestinationTopic.NO_LEADER
                ? "the mirror's partition of the state topic has no leader"
                : call.heartbeats(destination).problem(node);
        var awaySinceMs = Snapshot.sourceAwaySinceMs(destination, mirror);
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
