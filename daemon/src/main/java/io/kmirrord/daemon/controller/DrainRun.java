// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

import io.kmirrord.statetopic.kafka.RoutedClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/** Runs one drain of old producer ids from the brokers. Confined to the thread that calls {@link #run}, except for {@link #stop}. */
final class DrainRun {
    private static final String CLIENT_ID = "kmirrord-producer-ids";
    /** The timeout of a poll. A stop is seen only between polls. */
    private static final long POLL_MS = 50;
    /** Requests in flight to a broker: it serves them sequentially, but need not wait for the next. */
    private static final int IN_FLIGHT = 10;
    /** Pause before the next request to a broker that returned a retriable error. */
    private static final long AGAIN_MS = 20;

    private final Map<String, Object> settings;
    private final List<Node> brokers;
    private final long within;
    private final Map<Integer, BrokerDrain> draws = new HashMap<>();
    private final Map<Integer, Long> notBefore = new HashMap<>();
    private volatile boolean stopped;

    DrainRun(Map<String, Object> settings, List<Node> brokers, long least, Duration within) {
        this.settings = new HashMap<>(settings);
        this.settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, CLIENT_ID);
        this.brokers = brokers;
        this.within = within.toMillis();
        brokers.forEach(broker -> draws.put(broker.id(), BrokerDrain.begin(least)));
    }

    void stop() {
        stopped = true;
    }

    /** Returns the outcome by broker. Blocks for at most the timeout of the drain. */
    Map<Integer, BrokerDrain> run() {
        try (NetworkClient client = RoutedClients.network(settings, IN_FLIGHT, new DefaultHostResolver())) {
            long begin = System.nanoTime();
            while (open() && !stopped && elapsed(begin) < within) {
                long nowMs = Time.SYSTEM.milliseconds();
                brokers.forEach(broker -> ask(client, broker, nowMs));
                client.poll(Math.max(0, Math.min(POLL_MS, within - elapsed(begin))), nowMs)
                        .forEach(this::answered);
                brokers.forEach(broker -> check(client, broker));
            }
            draws.replaceAll((broker, draw) -> draw.late(elapsed(begin)));
        }
        return Map.copyOf(draws);
    }

    private static long elapsed(long sinceNanos) {
        return Duration.ofNanos(System.nanoTime() - sinceNanos).toMillis();
    }

    private boolean open() {
        return draws.values().stream().anyMatch(draw -> !draw.done());
    }

    private boolean isDone(Node broker) {
        BrokerDrain draw = draws.get(broker.id());
        return draw == null || draw.done();
    }

    private void ask(NetworkClient client, Node broker, long nowMs) {
        // A broker is not ready before the last request is sent, or while the maximum number of requests is in flight.
        if (!isDone(broker) && notBefore.getOrDefault(broker.id(), 0L) <= nowMs && client.ready(broker, nowMs)) {
            client.send(client.newClientRequest(broker.idString(), request(), nowMs, true), nowMs);
        }
    }

    private void check(NetworkClient client, Node broker) {
        AuthenticationException refused = client.authenticationException(broker);
        if (isDone(broker)) {
            return;
        }
        if (refused != null) {
            update(broker.id(), draw -> draw.unauthenticated(refused));
        } else if (client.connectionFailed(broker)) {
            update(broker.id(), BrokerDrain::unreachable);
        }
    }

    private static InitProducerIdRequest.Builder request() {
        return new InitProducerIdRequest.Builder(new InitProducerIdRequestData()
                .setTransactionalId(null)
                // Applies only to transactions, but must be positive anyway.
                .setTransactionTimeoutMs(1));
    }

    private void answered(ClientResponse response) {
        int broker = Integer.parseInt(response.destination());
        AuthenticationException refused = response.authenticationException();
        if (refused != null) {
            update(broker, draw -> draw.unauthenticated(refused));
        } else if (response.versionMismatch() != null) {
            update(broker, draw -> draw.unsupported(text(response.versionMismatch())));
        } else if (response.responseBody() instanceof InitProducerIdResponse answer) {
            Errors error = answer.error();
            update(
                    broker,
                    draw -> error == Errors.NONE ? draw.took(answer.data().producerId()) : draw.refused(error));
            if (error != Errors.NONE) {
                notBefore.put(broker, Time.SYSTEM.milliseconds() + AGAIN_MS);
            }
        } else {
            update(broker, BrokerDrain::unreachable);
        }
    }

    private static String text(@Nullable Throwable problem) {
        return String.valueOf(problem == null ? null : problem.getMessage());
    }

    private void update(int broker, UnaryOperator<BrokerDrain> change) {
        // Responses that were in flight when the drain ended are ignored.
        draws.computeIfPresent(broker, (id, draw) -> draw.done() ? draw : change.apply(draw));
    }
}
