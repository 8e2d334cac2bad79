// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.HostResolver;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.KafkaAdminClient;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the size of the responses that Kafka's clients accept. They allocate the size that the peer announces, up to 2 GiB, and have no
 * setting for that (KAFKA-4090): the first bytes of a TLS alert announce 352 MB, which kills a daemon with an OutOfMemoryError. Clients
 * have the same limit that brokers apply to requests, but leave it unlimited; this class sets it. An idempotent producer starts to connect
 * in its constructor, so its first connection, which goes to the local cluster, can be unlimited. Stateless.
 */
public final class AnswerLimit {
    /** Configs of 10,000 topics take about 30 MB. */
    static final int BYTES = 64 << 20;

    /** Together, their responses can fill a daemon's default heap. Each costs a round trip to every coordinator. */
    private static final int MAX_REQUESTS = 8;

    private static final int MIN_GROUPS_PER_REQUEST = 10;

    private static final Logger LOG = LoggerFactory.getLogger(AnswerLimit.class);
    private static final String SELECTOR = "selector";
    private static final String LIMIT = "maxReceiveSize";

    private AnswerLimit() {}

    /**
     * Divides groups among several requests, because their sizes are unknown, and an oversized response fails all of its groups.
     * Groups with similar names tend to have similar sizes, so they go to different requests.
     *
     * @param request sends a request for some of the groups, and does not block
     * @return for each group, the result of its request
     */
    public static <R> Map<String, R> inParts(Collection<String> groups, Function<Set<String>, R> request) {
        List<String> sorted = groups.stream().sorted().toList();
        int requests = Math.min(MAX_REQUESTS, (sorted.size() + MIN_GROUPS_PER_REQUEST - 1) / MIN_GROUPS_PER_REQUEST);
        Map<String, R> results = new HashMap<>();
        for (int first = 0; first < requests; first++) {
            Set<String> part = new HashSet<>();
            for (int index = first; index < sorted.size(); index += requests) {
                part.add(sorted.get(index));
            }
            R result = request.apply(part);
            part.forEach(group -> results.put(group, result));
        }
        return results;
    }

    /** As {@link Admin#create}. The client's thread connects immediately, so its first host lookup waits for the limit. */
    static Admin admin(Map<String, Object> properties) {
        CompletableFuture<Boolean> limited = new CompletableFuture<>();
        HostResolver resolver = host -> {
            limited.join();
            return new DefaultHostResolver().resolve(host);
        };
        try {
            Method create = KafkaAdminClient.class.getDeclaredMethod(
                    "createInternal",
                    AdminClientConfig.class,
                    Class.forName(KafkaAdminClient.class.getName() + "$TimeoutProcessorFactory"),
                    HostResolver.class);
            create.setAccessible(true);
            Admin admin = (Admin) create.invoke(null, new AdminClientConfig(properties), null, resolver);
            set(admin, BYTES, "client", SELECTOR);
            return admin;
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof RuntimeException rejected
                    ? rejected
                    : new KafkaException("cannot create an Admin client; use the kafka-clients jar of this package", e);
        } finally {
            limited.complete(true);
        }
    }

    /** Returns the same client, which closes connections that announce a larger response. */
    public static <K, V> KafkaConsumer<K, V> of(KafkaConsumer<K, V> consumer) {
        set(consumer, BYTES, "delegate", "client", "client", SELECTOR);
        return consumer;
    }

    static <K, V> KafkaProducer<K, V> of(KafkaProducer<K, V> producer) {
        set(producer, BYTES, "sender", "client", SELECTOR);
        return producer;
    }

    /** As {@link #of(KafkaConsumer)}. */
    public static NetworkClient of(NetworkClient network) {
        return of(network, BYTES);
    }

    /** As {@link #of(NetworkClient)}, with another limit, for a client that fetches records. */
    public static NetworkClient of(NetworkClient network, int bytes) {
        set(network, bytes, SELECTOR);
        return network;
    }

    private static void set(Object client, int bytes, String... path) {
        try {
            Object holder = member(client, path);
            field(holder, LIMIT).setInt(holder, bytes);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn(
                    "cannot limit the size of responses to {} with this version of Java or of the Kafka clients",
                    client,
                    e);
        }
    }

    static Object member(Object client, String... path) throws ReflectiveOperationException {
        Object holder = client;
        for (String name : path) {
            holder = field(holder, name).get(holder);
        }
        return holder;
    }

    static Field field(Object holder, String name) throws NoSuchFieldException {
        Field field = holder.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
