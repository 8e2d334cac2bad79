// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.HostResolver;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.KafkaAdminClient;
import org.apache.kafka.clients.admin.internals.AdminMetadataManager;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Creates Kafka's clients with an {@link AnswerLimit} and the {@link Routes} in their properties. Kafka has no setting for that,
 * and its host resolver cannot change a port, so the selector is wrapped before any thread uses it. This depends on private
 * members of the bundled kafka-clients; if they change, creation fails rather than connect elsewhere. Stateless.
 */
public final class RoutedClients {
    /** The lookup is left to the selector, which knows the port. An advertised name need not resolve on this host. */
    private static final HostResolver NAME_ONLY =
            host -> new InetAddress[] {InetAddress.getByAddress(host, new byte[4])};

    /** The Admin client times its calls out itself. */
    private static final int NETWORK_TIMEOUT_MS = 3_600_000;

    /**
     * After a failed authentication, the Admin client fails every call until its metadata expires, by default for five minutes. It
     * requests only the list of brokers.
     */
    private static final long METADATA_AGE_MS = 10_000;

    private RoutedClients() {}

    /**
     * Creates an Admin client.
     *
     * @throws KafkaException if the properties cannot be used
     */
    public static Admin admin(Map<String, Object> given) {
        Map<String, Object> properties = new HashMap<>(given);
        if (!"PLAINTEXT".equals(properties.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT"))) {
            properties.putIfAbsent(AdminClientConfig.METADATA_MAX_AGE_CONFIG, METADATA_AGE_MS);
        }
        return Routes.in(properties)
                .map(routes -> admin(new AdminClientConfig(properties), bootstrap(properties), routes))
                .orElseGet(() -> LiveCredentials.client(properties, AnswerLimit::admin, "client"));
    }

    /** {@link Admin#create} starts a thread that connects immediately, so the network client is built first. */
    private static Admin admin(AdminClientConfig config, List<InetSocketAddress> bootstrap, Routes routes) {
        String id = config.getString(AdminClientConfig.CLIENT_ID_CONFIG);
        LogContext log = new LogContext("[AdminClient clientId=" + id + "] ");
        AdminMetadataManager metadata = new AdminMetadataManager(
                log,
                config.getLong(AdminClientConfig.RETRY_BACKOFF_MS_CONFIG),
                config.getLong(AdminClientConfig.METADATA_MAX_AGE_CONFIG),
                false);
        metadata.update(Cluster.bootstrap(bootstrap), Time.SYSTEM.milliseconds());
        // These metrics have neither a reporter nor a thread to close.
        NetworkClient network = ClientUtils.createNetworkClient(
                config,
                List.of(),
                id,
                new Metrics(),
                "admin-client",
                log,
                new ApiVersions(),
                Time.SYSTEM,
                1,
                NETWORK_TIMEOUT_MS,
                null,
                metadata.updater(),
                NAME_ONLY,
                null,
                null);
        try {
            route(AnswerLimit.of(network), routes);
            Method create = KafkaAdminClient.class.getDeclaredMethod(
                    "createInternal",
                    AdminClientConfig.class,
                    AdminMetadataManager.class,
                    KafkaClient.class,
                    Time.class);
            create.setAccessible(true);
            return (Admin) create.invoke(null, config, metadata, network, Time.SYSTEM);
        } catch (ReflectiveOperationException e) {
            network.close();
            throw unrouted(e);
        }
    }

    /**
     * Creates a client for single requests to known brokers, without a thread.
     *
     * @throws KafkaException if the properties cannot be used
     */
    public static NetworkClient network(Map<String, Object> properties) {
        return network(properties, 1, new DefaultHostResolver());
    }

    /** As {@link #network(Map)}, for a client that pipelines up to {@code inFlight} requests on a connection. */
    public static NetworkClient network(Map<String, Object> properties, int inFlight, HostResolver resolver) {
        return LiveCredentials.client(properties, current -> newNetwork(current, inFlight, resolver));
    }

    /**
     * Sends a request to one broker, and blocks until it responds.
     *
     * @param ready how long to wait for the connection, which a quota can mute after a response
     * @throws NetworkException if the broker does not respond
     */
    public static AbstractResponse send(
            NetworkClient network, Node broker, AbstractRequest.Builder<?> request, Duration ready) {
        String address = broker.host() + ":" + broker.port();
        try {
            if (!NetworkClientUtils.awaitReady(network, broker, Time.SYSTEM, ready.toMillis())) {
                throw new NetworkException(address + " did not respond in time");
            }
            ClientRequest sent = network.newClientRequest(broker.idString(), request, Time.SYSTEM.milliseconds(), true);
            return NetworkClientUtils.sendAndReceive(network, sent, Time.SYSTEM).responseBody();
        } catch (IOException e) {
            throw new NetworkException(address + " did not respond to " + request.apiKey().name, e);
        }
    }

    private static NetworkClient newNetwork(Map<String, Object> properties, int inFlight, HostResolver resolver) {
        Optional<Routes> routes = Routes.in(properties);
        AdminClientConfig config = new AdminClientConfig(properties);
        NetworkClient network = ClientUtils.createNetworkClient(
                config,
                List.of(),
                config.getString(AdminClientConfig.CLIENT_ID_CONFIG),
                new Metrics(),
                "requests",
                new LogContext(),
                new ApiVersions(),
                Time.SYSTEM,
                inFlight,
                config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG),
                null,
                new ManualMetadataUpdater(),
                routes.isPresent() ? NAME_ONLY : resolver,
                null,
                null);
        AnswerLimit.of(network);
        try {
            if (routes.isPresent()) {
                route(network, routes.get());
            }
            return network;
        } catch (ReflectiveOperationException e) {
            network.close();
            throw unrouted(e);
        }
    }

    /**
     * Creates a producer. Producers write only to the local cluster, so routes do not apply.
     *
     * @throws KafkaException if the properties cannot be used
     */
    public static KafkaProducer<byte[], byte[]> producer(Map<String, Object> properties) {
        return LiveCredentials.client(
                properties, current -> AnswerLimit.of(new KafkaProducer<byte[], byte[]>(current)), "sender", "client");
    }

    /**
     * Creates a consumer of the classic protocol, which connects only when it is called.
     *
     * @throws KafkaException if the properties cannot be used
     */
    public static KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> properties) {
        Optional<Routes> routes = Routes.in(properties);
        if (routes.isEmpty()) {
            return LiveCredentials.client(
                    properties,
                    current -> AnswerLimit.of(new KafkaConsumer<byte[], byte[]>(current)),
                    "delegate",
                    "client",
                    "client");
        }
        // The constructor requires an address that resolves. It is replaced before the first connection.
        Map<String, Object> resolvable = new HashMap<>(properties);
        resolvable.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "127.0.0.1:0");
        KafkaConsumer<byte[], byte[]> consumer = AnswerLimit.of(new KafkaConsumer<byte[], byte[]>(resolvable));
        try {
            Object network = AnswerLimit.member(consumer, "delegate", "client", "client");
            Object states = AnswerLimit.member(network, "connectionStates");
            AnswerLimit.field(states, "hostResolver").set(states, NAME_ONLY);
            route(network, routes.get());
            ((Metadata) AnswerLimit.member(consumer, "delegate", "metadata")).bootstrap(bootstrap(properties));
            return consumer;
        } catch (ReflectiveOperationException e) {
            consumer.close();
            throw unrouted(e);
        }
    }

    private static void route(Object network, Routes routes) throws ReflectiveOperationException {
        Field selector = AnswerLimit.field(network, "selector");
        selector.set(network, new RoutedSelector((Selectable) selector.get(network), routes));
    }

    private static List<InetSocketAddress> bootstrap(Map<String, Object> properties) {
        return Stream.of(String.valueOf(properties.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG))
                        .split(",", -1))
                .map(one -> InetSocketAddress.createUnresolved(Utils.getHost(one), Utils.getPort(one)))
                .toList();
    }

    private static KafkaException unrouted(ReflectiveOperationException cause) {
        return new KafkaException(
                "cannot apply the address map: " + Problems.text(Objects.requireNonNullElse(cause.getCause(), cause))
                        + ". Run the daemon with the kafka-clients jar of its package",
                cause);
    }
}
