// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelMetadataRegistry;
import org.apache.kafka.common.network.KafkaChannel;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS and SASL settings that can change while Kafka's clients run. They travel in the client properties, like {@link Routes}. Kafka reads
 * such settings once, so the channel builder of each client is wrapped. Thread-safe.
 */
public final class LiveCredentials {
    private static final Logger LOG = LoggerFactory.getLogger(LiveCredentials.class);
    private static final String KEY = "kmirrord.credentials";

    private record Revision(long number, Map<String, Object> settings) {}

    /** The revision with which each connection was opened. Guarded by itself. */
    private final Map<SocketChannel, Long> connections = new WeakHashMap<>();

    private final Map<String, Object> fixed;
    private volatile Revision latest;

    /** @param properties of Kafka's clients, with the first credentials */
    public LiveCredentials(Map<String, Object> properties) {
        fixed = select(properties, false);
        latest = new Revision(0, select(properties, true));
    }

    private static Map<String, Object> select(Map<String, Object> properties, boolean credentials) {
        Map<String, Object> selected = new HashMap<>(properties);
        selected.remove(KEY);
        selected.keySet()
                .removeIf(
                        key -> Stream.of("ssl.", "sasl.", "config.providers").anyMatch(key::startsWith) != credentials);
        return selected;
    }

    private static Map<String, Object> merged(Map<String, Object> properties, Revision revision) {
        Map<String, Object> merged = select(properties, false);
        merged.putAll(revision.settings());
        return TokenRequests.observed(merged);
    }

    /** Returns the properties of clients that follow these credentials. */
    public Map<String, Object> properties() {
        Map<String, Object> properties = merged(fixed, latest);
        properties.put(KEY, this);
        return properties;
    }

    /** Returns the live credentials in client properties. */
    public static Optional<LiveCredentials> in(Map<String, Object> properties) {
        return Optional.ofNullable(properties.get(KEY)).map(LiveCredentials.class::cast);
    }

    /** Returns the properties with which to create a client now; the same ones if they have no live credentials. */
    public static Map<String, Object> current(Map<String, Object> properties) {
        return properties.get(KEY) instanceof LiveCredentials live ? merged(properties, live.latest) : properties;
    }

    /**
     * Uses the credentials of other properties for all new connections, and reads their files again. Blocks.
     *
     * @throws ClientException if Kafka's client cannot load them; nothing changes then
     */
    public synchronized void replace(Map<String, Object> properties) {
        Revision next = new Revision(latest.number() + 1, select(properties, true));
        load(next).close();
        latest = next;
    }

    private ChannelBuilder load(Revision revision) {
        return ClientException.explaining(
                merged(fixed, revision),
                current -> ClientUtils.createChannelBuilder(
                        new AdminClientConfig(current), Time.SYSTEM, new LogContext()));
    }

    /** Returns the number of replacements so far. */
    public long revision() {
        return latest.number();
    }

    /** Makes the clients reopen the connections of earlier revisions, whose principal may be about to lose its permissions. */
    public void retireBefore(long revision) {
        synchronized (connections) {
            connections.forEach((socket, opened) -> {
                if (opened < revision && socket.isConnected()) {
                    try {
                        // The client's own thread then reads the end of the stream, as if the broker had closed it.
                        socket.shutdownInput();
                    } catch (IOException e) {
                        LOG.debug("{} is already closed", socket, e);
                    }
                }
            });
        }
    }

    /**
     * Creates a client whose later connections follow the live credentials in its properties, if there are any.
     *
     * @param path the private fields that lead from the client to its {@code NetworkClient}
     * @throws ClientException if Kafka cannot create it
     */
    public static <C> C client(
            Map<String, Object> properties, Function<Map<String, Object>, C> factory, String... path) {
        if (!(properties.get(KEY) instanceof LiveCredentials live)) {
            return ClientException.explaining(TokenRequests.observed(properties), factory);
        }
        Revision first = live.latest;
        C client = ClientException.explaining(merged(properties, first), factory);
        try {
            Object selector = AnswerLimit.member(AnswerLimit.member(client, path), "selector");
            Field builder = AnswerLimit.field(selector, "channelBuilder");
            builder.set(selector, live.new Channels((ChannelBuilder) builder.get(selector), first.number()));
        } catch (ReflectiveOperationException e) {
            LOG.warn("with this version of the Kafka clients, changed credentials need a restart of the daemon", e);
        }
        return client;
    }

    /** Confined to the network thread of one client. */
    private final class Channels implements ChannelBuilder {
        private volatile ChannelBuilder delegate;
        private volatile long loaded;

        Channels(ChannelBuilder delegate, long loaded) {
            this.delegate = delegate;
            this.loaded = loaded;
        }

        @Override
        public KafkaChannel buildChannel(
                String id, SelectionKey key, int maxReceiveSize, MemoryPool pool, ChannelMetadataRegistry registry) {
            Revision wanted = latest;
            if (wanted.number() != loaded) {
                try {
                    ChannelBuilder previous = delegate;
                    delegate = load(wanted);
                    loaded = wanted.number();
                    previous.close();
                } catch (KafkaException e) {
                    LOG.debug(
                            "a file has become unusable since the reload, which the rehearsal reports; keeping the loaded credentials",
                            e);
                }
            }
            synchronized (connections) {
                connections.put((SocketChannel) key.channel(), loaded);
            }
            return delegate.buildChannel(id, key, maxReceiveSize, pool, registry);
        }

        @Override
        public void configure(Map<String, ?> configs) {
            delegate.configure(configs);
        }

        @Override
        public void close() {
            delegate.close();
        }
    }
}
