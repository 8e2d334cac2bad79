// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Uses another cluster if it happens to be reachable, in commands that must also work without it. Blocks for a bounded time. */
public final class Peers {

    private static final Duration WORK = Duration.ofSeconds(15);

    private Peers() {}

    /**
     * Runs work on the state topic of a cluster, on another thread.
     *
     * @param name of the cluster; empty to search all named clusters for the id
     * @param patience the timeout for its first response
     * @return empty if the cluster is not named, does not respond in time, or the work fails
     */
    public static <T> Optional<T> ifReachable(
            Invocation call,
            Optional<String> name,
            String clusterId,
            Duration patience,
            Function<Destination, T> work) {
        try {
            return search(call, name.map(List::of).orElseGet(call.cluster()::peers), clusterId, patience, found -> {
                try (Destination state = call.destinations().open(found.config(), false, call.clock())) {
                    return work.apply(state);
                }
            });
        } catch (ExecutionException | TimeoutException | CliException e) {
            call.notingOn(name.orElse("PEER"))
                    .note("continuing without cluster " + clusterId + ": "
                            + (e instanceof TimeoutException
                                    ? "no response"
                                    : Objects.requireNonNullElse(e.getCause(), e)
                                            .getMessage()));
            return Optional.empty();
        }
    }

    /** As {@link #ifReachable}, for a caller whose result says that the cluster was not read. The work opens what it needs. */
    public static <T> Optional<T> quietly(
            Invocation call, List<String> names, String clusterId, Duration patience, Function<Endpoint, T> work) {
        try {
            return search(call, names, clusterId, patience, work);
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }

    /**
     * Spares a command that needs the other cluster of its mirror the timeout, if that cluster is evidently down. Probes it for a second
     * at most.
     *
     * @throws CliException UNREACHABLE
     */
    public static void requireRunning(Invocation call, Destination destination, Endpoint peer) {
        try {
            OptionalLong awaySinceMs = Snapshot.sourceAwaySinceMs(destination, call.mirror());
            // One daemon behind a firewall must not make a slow response decisive.
            if (awaySinceMs.isEmpty()
                    || destination.progressAtHand(call.mirror(), _ -> true).values().stream()
                            .anyMatch(progress -> progress.sourceAwaySinceMs() < 0)) {
                call.destinations().requireListening(peer.config());
            } else if (!call.destinations().responds(peer.config())) {
                throw CliError.UNREACHABLE.with(
                        "no response from " + peer.config().bootstrapServers() + ", nor to the daemons since "
                                + Durations.utc(awaySinceMs.getAsLong()));
            }
        } catch (CliException e) {
            throw peer.naming(e);
        }
    }

    /** Returns the other named clusters; none, with a warning, if their file cannot be read. */
    public static List<String> names(Invocation call) {
        try {
            return call.cluster().peers();
        } catch (CliException e) {
            call.note("warning: continuing without the other named clusters: " + e.detail());
            return List.of();
        }
    }

    /** Returns the first result of work that runs for each named cluster concurrently; empty if none succeeds in time. */
    public static <T> Optional<T> first(List<String> names, Duration patience, Function<String, T> work) {
        try {
            return any(names, patience, work);
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }

    private static <T> Optional<T> search(
            Invocation call, List<String> names, String clusterId, Duration patience, Function<Endpoint, T> work)
            throws ExecutionException, TimeoutException {
        Optional<Endpoint> found = any(names, patience, name -> identified(call, name, clusterId));
        return any(found.stream().toList(), WORK, work);
    }

    private static <I, T> Optional<T> any(List<I> inputs, Duration patience, Function<I, T> work)
            throws ExecutionException, TimeoutException {
        if (inputs.isEmpty()) {
            return Optional.empty();
        }
        ExecutorService threads = Executors.newCachedThreadPool(task -> Threads.daemon("mirrorctl-peer", task));
        try {
            List<Callable<T>> tasks = inputs.stream()
                    .<Callable<T>>map(input -> () -> work.apply(input))
                    .toList();
            return Optional.of(threads.invokeAny(tasks, patience.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            threads.shutdownNow();
        }
    }

    private static Endpoint identified(Invocation call, String name, String clusterId) {
        Endpoint peer = call.cluster().peer(name);
        call.destinations().requireListening(peer.config());
        try (TopicLookup lookup = call.destinations().topics(peer.config())) {
            if (!lookup.clusterId().equals(clusterId)) {
                throw new FailedException(name + " has another cluster id");
            }
            return peer;
        }
    }
}
