// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.wire.BridgeException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import kafka.server.BlockingSend;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.metadata.BrokerRegistration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends queries to the bridge of another broker, on the inter-broker listener, one request at a time. Thread-safe. */
final class PeerLink {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.replicas");

    private static final AtomicInteger LINKS = new AtomicInteger();

    private final Connector connector;
    private final LongSupplier nanos;
    private final ExecutorService thread = ControllerThreads.pool("peer", 1);

    /** Confined to {@link #thread}. */
    private @Nullable BlockingSend channel;

    /** When the request in flight was sent; null without one. */
    private volatile @Nullable Long sentNanos;

    interface Connector {
        BlockingSend open(Node broker) throws BridgeException;
    }

    PeerLink(BrokerNode node) {
        this(node, LINKS.getAndIncrement());
    }

    private PeerLink(BrokerNode node, int number) {
        this(
                broker ->
                        node.line().brokerChannel(node.replicaManager().config(), node.sharedServer(), broker, number),
                System::nanoTime);
    }

    PeerLink(Connector connector, LongSupplier nanos) {
        this.connector = connector;
        this.nanos = nanos;
    }

    /** Returns the inter-broker address of a broker; empty if it is not registered or is fenced. */
    static Optional<Node> address(BrokerNode node, @Nullable BrokerRegistration broker) {
        return broker == null || broker.fenced()
                ? Optional.empty()
                : broker.node(node.sharedServer()
                        .brokerConfig()
                        .interBrokerListenerName()
                        .value());
    }

    /** Returns the results in the order of the queries; an empty list if that broker has no bridge that serves them. */
    Future<List<String>> send(Node broker, List<String> queries) {
        Long sent = sentNanos;
        long silentSeconds = sent == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(nanos.getAsLong() - sent);
        if (silentSeconds >= TruncationChecks.TIMEOUT_SECONDS) {
            // Only a few truncations run at a time, and each would wait for the same frozen broker.
            return CompletableFuture.failedFuture(new IOException("no response within " + silentSeconds + " s"));
        }
        return thread.submit(() -> {
            sentNanos = nanos.getAsLong();
            try {
                return exchangeOrReconnect(broker, queries);
            } finally {
                sentNanos = null;
            }
        });
    }

    /** Closes the connection after the requests that were sent. Does not block. */
    void disconnect() {
        thread.execute(() -> {
            if (channel != null) {
                channel.initiateClose();
                channel.close();
                channel = null;
            }
        });
    }

    private List<String> exchangeOrReconnect(Node broker, List<String> queries) throws BridgeException, IOException {
        if (channel == null) {
            return exchange(broker, queries);
        }
        try {
            return exchange(broker, queries);
        } catch (IOException e) {
            LOG.debug("reconnecting to broker {}, which may have closed the idle connection", broker.id(), e);
            return exchange(broker, queries);
        }
    }

    private List<String> exchange(Node broker, List<String> queries) throws BridgeException, IOException {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData();
        for (String query : queries) {
            request.resources()
                    .add(new DescribeConfigsResource()
                            .setResourceType(ConfigResource.Type.TOPIC.id())
                            .setResourceName(query));
        }
        BlockingSend open = channel != null ? channel : connector.open(broker);
        channel = null;
        try {
            DescribeConfigsResponse response =
                    (DescribeConfigsResponse) open.sendRequest(new DescribeConfigsRequest.Builder(request))
                            .responseBody();
            channel = open;
            return response.data().results().stream()
                    .flatMap(result -> result.configs().stream())
                    .map(config -> config.value())
                    .toList();
        } finally {
            if (channel == null) {
                open.initiateClose();
                open.close();
            }
        }
    }
}
