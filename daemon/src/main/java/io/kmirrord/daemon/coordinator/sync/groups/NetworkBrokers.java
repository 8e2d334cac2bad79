// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.protocol.net.Call;
import io.kmirrord.statetopic.kafka.RoutedClients;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.HostResolver;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;

/** Connects with Kafka's own network client, so that the daemon's security settings apply. Confined to one thread. */
public final class NetworkBrokers implements Brokers {
    private static final int IN_FLIGHT = 8;
    private static final int REQUEST_TIMEOUT_MS = 10_000;
    private static final long POLL_MS = 50;
    private static final long BACKOFF_NANOS = Duration.ofMillis(25).toNanos();

    private final NetworkClient client;
    private final List<Node> known;
    /** The client has one connection for each node id, so each of our connections has an id of its own. */
    private final Map<String, Node> connections = new HashMap<>();

    /** The number of addresses among which the client chooses, by host. */
    private final Map<String, Integer> addresses = new HashMap<>();

    /** The attempts to open a connection in the current exchange, until it has sent a request. Each uses its host's next address. */
    private final Map<Node, Integer> attempts = new HashMap<>();

    private int next;

    /** @param known the live brokers; not empty */
    public NetworkBrokers(Map<String, Object> settings, String clientId, Collection<Node> known) {
        this(settings, clientId, known, new DefaultHostResolver());
    }

    NetworkBrokers(Map<String, Object> settings, String clientId, Collection<Node> known, HostResolver resolver) {
        this.known = List.copyOf(known);
        Map<String, Object> named = new HashMap<>(settings);
        named.put(CommonClientConfigs.CLIENT_ID_CONFIG, clientId);
        // Also limits the handshake with a frozen broker, which holds back the responses of the others.
        named.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS);
        client = RoutedClients.network(named, IN_FLIGHT, host -> counted(host, resolver.resolve(host)));
    }

    /** Kafka's client uses only the family of the first address. */
    private InetAddress[] counted(String host, InetAddress[] resolved) {
        addresses.put(host, (int)
                Stream.of(resolved).filter(resolved[0].getClass()::isInstance).count());
        return resolved;
    }

    @Override
    public Node any() {
        next = (next + 1) % known.size();
        return known.get(next);
    }

    /** The unsent requests to one broker, and its connections that have not failed. */
    private record Backlog(Deque<Map.Entry<String, Call>> calls, List<Node> connections) {}

    @Override
    public Map<String, AbstractResponse> exchange(Map<String, Call> calls, int most) {
        attempts.clear();
        Map<Node, Backlog> backlogs = new HashMap<>();
        for (Map.Entry<String, Call> call : calls.entrySet()) {
            Node broker = call.getValue().broker();
            Backlog backlog =
                    backlogs.computeIfAbsent(broker, key -> new Backlog(new ArrayDeque<>(), new ArrayList<>()));
            int open = backlog.connections().size();
            if (open < most && backlog.calls().size() >= open * IN_FLIGHT) {
                backlog.connections().add(connection(broker, open));
            }
            backlog.calls().add(call);
        }
        Map<String, ClientResponse> responses = new HashMap<>();
        while (!backlogs.isEmpty() || client.hasInFlightRequests()) {
            backlogs.values().forEach(backlog -> send(backlog, responses));
            client.poll(POLL_MS, Time.SYSTEM.milliseconds());
            backlogs.values().forEach(backlog -> backlog.connections().removeIf(this::hasFailed));
            backlogs.values()
                    .removeIf(backlog ->
                            backlog.calls().isEmpty() || backlog.connections().isEmpty());
        }
        return bodies(responses);
    }

    private Node connection(Node broker, int number) {
        int id = connections.size();
        return connections.computeIfAbsent(
                broker.host() + ":" + broker.port() + "/" + number, key -> new Node(id, broker.host(), broker.port()));
    }

    private void send(Backlog backlog, Map<String, ClientResponse> responses) {
        long nowMs = Time.SYSTEM.milliseconds();
        for (Node connection : backlog.connections()) {
            if (client.connectionDelay(connection, nowMs) == 0) {
                attempts.merge(connection, 1, Integer::sum);
            }
            if (!backlog.calls().isEmpty() && client.ready(connection, nowMs)) {
                attempts.remove(connection);
                Map.Entry<String, Call> call = backlog.calls().remove();
                client.send(
                        client.newClientRequest(
                                connection.idString(),
                                call.getValue().request(),
                                nowMs,
                                true,
                                REQUEST_TIMEOUT_MS,
                                response -> responses.put(call.getKey(), response)),
                        nowMs);
            }
        }
    }

    private boolean hasFailed(Node connection) {
        AuthenticationException rejected = client.authenticationException(connection);
        if (rejected != null) {
            throw rejected;
        }
        Integer tried = attempts.get(connection);
        return client.connectionFailed(connection)
                && (tried == null || tried >= addresses.getOrDefault(connection.host(), 1));
    }

    private static Map<String, AbstractResponse> bodies(Map<String, ClientResponse> responses) {
        Map<String, AbstractResponse> bodies = new HashMap<>();
        responses.forEach((key, response) -> {
            if (response.versionMismatch() != null) {
                throw response.versionMismatch();
            }
            if (response.hasResponse()) {
                bodies.put(key, response.responseBody());
            }
        });
        return bodies;
    }

    @Override
    public void backOff() {
        LockSupport.parkNanos(BACKOFF_NANOS);
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close() {
        client.close();
    }
}
