// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.NoBrokerException;
import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.Call;
import io.kmirrord.protocol.net.Connection;
import io.kmirrord.protocol.net.Connections;
import io.kmirrord.protocol.net.Futures;
import io.kmirrord.protocol.net.Link;
import io.kmirrord.protocol.net.NettyResources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** The links for everything except fetches: one per broker id, one per bootstrap address. Thread-safe. */
final class Links implements AutoCloseable {

    /** The time after which a probe also tries the next broker, unless a failure has made it do so. */
    private static final long PROBE_STAGGER_MS = 250;

    private final WireConfig config;
    private final Connections connections;
    private final NettyResources resources;
    private final KnownCluster cluster;
    private final Map<Integer, Link> brokers = new ConcurrentHashMap<>();
    private final Map<Endpoint, Link> bootstrap = new ConcurrentHashMap<>();
    private volatile boolean closed;

    Links(WireConfig config, NettyResources resources, KnownCluster cluster) {
        this.config = config;
        this.connections = new Connections(config.requestTimeout());
        this.resources = resources;
        this.cluster = cluster;
    }

    /** The shared link to a broker. */
    Link broker(int brokerId) {
        return guarded(brokers.computeIfAbsent(brokerId, this::newLink));
    }

    /** Returns a dedicated link to a broker, which the caller closes. */
    Link newLink(int brokerId) {
        return new Link(config, resources, () -> peer(brokerId), this::greet, connections);
    }

    private Link bootstrap(Endpoint endpoint) {
        Peer peer = new Peer(-1, endpoint, config.addressMap().resolve(endpoint));
        return guarded(bootstrap.computeIfAbsent(
                endpoint, e -> new Link(config, resources, () -> peer, this::greet, connections)));
    }

    /** Another cluster may listen at an address that was the source's. Fetches without topic ids would not notice. */
    private CompletableFuture<Void> greet(Connection connection) {
        return connection
                .send(MetadataCodec.call(TopicSelection.none(), config.requestTimeout()))
                .thenAccept(answer -> cluster.require(MetadataCodec.read(answer).clusterId(), connection.peer()));
    }

    /** A link created while the client closes must not stay open. */
    private Link guarded(Link link) {
        if (closed) {
            link.close();
        }
        return link;
    }

    private Peer peer(int brokerId) {
        Endpoint advertised = cluster.broker(brokerId);
        if (advertised == null) {
            throw new WireException(
                    ErrorCategory.REFRESH_METADATA, "the address of broker " + brokerId + " is not known", null);
        }
        return new Peer(brokerId, advertised, config.addressMap().resolve(advertised));
    }

    /**
     * Sends a request to any broker: first the healthy ones, then those that failed last time, then the bootstrap list; otherwise the order
     * is random. The future fails only when all have failed, with all reasons.
     *
     * @param call creates a new call for each attempt
     */
    <R> CompletableFuture<R> sendToAny(Supplier<? extends Call<R>> call) {
        CompletableFuture<R> result = new CompletableFuture<>();
        tryInTurn(candidates(), 0, call, new ArrayList<>(), result);
        return result;
    }

    long timeouts() {
        return connections.timeouts();
    }

    /** Completes with the first broker that responds, so that a slow one does not hide the others. Fails when all have failed. */
    CompletableFuture<Void> probe() {
        List<Link> candidates = candidates();
        if (!bootstrap.values().containsAll(candidates)) {
            // A bootstrap name can have been pointed to another cluster, which a probe cannot distinguish from this
            // one.
            candidates.removeAll(bootstrap.values());
        }
        CompletableFuture<Void> result = new CompletableFuture<>();
        List<WireException> failures = new CopyOnWriteArrayList<>();
        probeFrom(0, candidates, failures, result);
        return result;
    }

    private void probeFrom(
            int turn, List<Link> candidates, List<WireException> failures, CompletableFuture<Void> result) {
        if (closed) {
            result.completeExceptionally(new WireException(ErrorCategory.FATAL, "the client was closed", null));
        }
        if (result.isDone() || turn == candidates.size()) {
            return;
        }
        Link link = candidates.get(turn);
        CompletableFuture<Void> next = new CompletableFuture<>();
        Futures.onEnd(next, () -> probeFrom(turn + 1, candidates, failures, result));
        Futures.later(link.loop(), PROBE_STAGGER_MS, () -> next.complete(null));
        Futures.onDone(link.probe(), result::complete, error -> {
            failures.add(error);
            if (failures.size() == candidates.size()) {
                result.completeExceptionally(all(failures));
            }
            next.complete(null);
        });
    }

    private List<Link> candidates() {
        List<Link> candidates = new ArrayList<>();
        for (Integer id : cluster.brokers().keySet()) {
            candidates.add(broker(id));
        }
        List<Link> fallback = new ArrayList<>();
        config.bootstrap().forEach(e -> fallback.add(bootstrap(e)));
        Random random = new Random(config.random().nextLong());
        Collections.shuffle(candidates, random);
        Collections.shuffle(fallback, random);
        candidates.addAll(fallback);
        candidates.sort(Comparator.comparing(link -> !link.healthy()));
        return candidates;
    }

    private <R> void tryInTurn(
            List<Link> candidates,
            int next,
            Supplier<? extends Call<R>> call,
            List<WireException> failures,
            CompletableFuture<R> result) {
        if (next == candidates.size()) {
            result.completeExceptionally(all(failures));
            return;
        }
        Futures.onDone(candidates.get(next).send(call.get()), result::complete, error -> {
            if (error.category() == ErrorCategory.FATAL) {
                result.completeExceptionally(error);
                return;
            }
            failures.add(error);
            tryInTurn(candidates, next + 1, call, failures, result);
        });
    }

    /** Combines the distinct reasons. An authentication failure takes precedence over retriable errors, since the operator has to act. */
    private static WireException all(List<WireException> failures) {
        // Brokers are tried in random order, and callers log a reason whenever its text changes. Bootstrap addresses
        // sort last.
        Set<String> reasons = new TreeSet<>(Comparator.reverseOrder());
        failures.forEach(failure -> reasons.add(String.valueOf(failure.getMessage())));
        String text = "no broker responded: " + String.join("; ", reasons);
        for (WireException failure : failures) {
            if (failure.category() == ErrorCategory.UNAUTHENTICATED) {
                return failure.withMessage(text);
            }
        }
        // One broker that has responded shows that the source is not lost.
        return new NoBrokerException(
                text,
                failures.stream()
                        .filter(WireException::lacksIssuer)
                        .findFirst()
                        .orElse(failures.isEmpty() ? null : failures.getLast()));
    }

    @Override
    public void close() {
        closed = true;
        brokers.values().forEach(Link::close);
        bootstrap.values().forEach(Link::close);
    }
}
