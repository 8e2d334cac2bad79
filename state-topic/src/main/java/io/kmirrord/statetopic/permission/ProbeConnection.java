// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.permission;

import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.RoutedClients;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/** A connection to the first bootstrap server that responds. For one thread; blocks, and throws Kafka's exceptions. */
final class ProbeConnection implements AutoCloseable {
    private static final int CONNECT_MS = 5_000;
    private static final int REQUEST_MS = 10_000;
    private static final Duration TOTAL = Duration.ofSeconds(20);

    private final Deadline deadline = Deadline.in(TOTAL);
    private final NetworkClient network;
    private final Node broker;
    private final ApiVersionsResponse versions;

    ProbeConnection(Map<String, Object> client) {
        Map<String, Object> properties = new HashMap<>(client);
        // A switchover recognizes the client by this id, and does not move it with the applications.
        properties.putIfAbsent(CommonClientConfigs.CLIENT_ID_CONFIG, "kmirrord-permissions");
        properties.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_MS);
        network = RoutedClients.network(properties);
        try {
            broker = connect(String.valueOf(properties.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG)));
            versions = (ApiVersionsResponse) send(new ApiVersionsRequest.Builder());
        } catch (RuntimeException e) {
            network.close();
            throw e;
        }
    }

    private Node connect(String servers) {
        NetworkException failure = new NetworkException("no connection to " + servers);
        int id = 0;
        for (String server : servers.split(",", -1)) {
            String address = server.strip();
            if (Utils.getHost(address) != null && Utils.getPort(address) != null && !deadline.passed()) {
                Node node = new Node(--id, Utils.getHost(address), Utils.getPort(address));
                try {
                    if (NetworkClientUtils.awaitReady(network, node, Time.SYSTEM, CONNECT_MS)) {
                        return node;
                    }
                } catch (IOException e) {
                    failure.addSuppressed(e);
                }
            }
        }
        throw failure;
    }

    /** Returns whether the broker accepts a request in at least this version. */
    boolean supports(ApiKeys request, int version) {
        ApiVersionsResponseData.ApiVersion range = versions.apiVersion(request.id);
        return range != null && range.maxVersion() >= version;
    }

    AbstractResponse send(AbstractRequest.Builder<?> request) {
        if (deadline.passed()) {
            throw new NetworkException(broker.host() + ":" + broker.port() + " did not respond in time");
        }
        return RoutedClients.send(network, broker, request, Duration.ofMillis(REQUEST_MS));
    }

    @Override
    public void close() {
        network.close();
    }
}
