// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.cluster.TopicLookup;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
        ExecutorService threads = Executors.newCachedThreadPool(task -> Threads.daemon("mirrorctl-peer", task));
        try {
            List<Callable<Endpoint>> searches = new ArrayList<>();
            name.map(List::of)
                    .orElseGet(call.cluster()::peers)
                    .forEach(one -> searches.add(() -> identified(call, one, clusterId)));
            if (searches.isEmpty()) {
                return Optional.empty();
            }
            Endpoint found = threads.invokeAny(searches, patience.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.of(threads.submit(() -> {
                        try (Destination state = call.destinations().open(found.config(), false, call.clock())) {
                            return work.apply(state);
                        }
                    })
                    .get(WORK.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException | CliException e) {
            call.notingOn(name.orElse("PEER"))
                    .note("continuing without cluster " + clusterId + ": "
                            + (e instanceof TimeoutException
                                    ? "no response"
                                    : Objects.requireNonNullElse(e.getCause(), e)
                                            .getMessage()));
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            threads.shutdownNow();
        }
    }

    private static Endpoint identified(Invocation call, String name, String clusterId) {
        Endpoint peer = call.cluster().peer(name);
        try (TopicLookup lookup = call.destinations().topics(peer.config())) {
            if (!lookup.clusterId().equals(clusterId)) {
                throw new FailedException(name + " has another cluster id");
            }
            return peer;
        }
    }
}
