// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.client.NettyWireClient;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.protocol.security.KafkaSecurity;
import io.kmirrord.statetopic.kafka.BootstrapAddresses;
import io.kmirrord.statetopic.kafka.LiveCredentials;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Reads raw batches from the daemon's own cluster, in the same way as from a source. Thread-safe. */
public record DestinationClient(WireClient client, KafkaSecurity security) implements AutoCloseable {
    /**
     * Reads files and connects to nothing yet.
     *
     * @param properties of Kafka's clients of this cluster
     * @param name the client id
     * @throws IllegalArgumentException if the properties cannot be used
     */
    public static DestinationClient open(Map<String, Object> properties, String name, NettyResources network) {
        List<Endpoint> bootstrap =
                BootstrapAddresses.of(properties).stream().map(Endpoint::parse).toList();
        WireConfig config = WireConfig.of(bootstrap, name, new Random());
        KafkaSecurity security = KafkaSecurity.of(resolved(LiveCredentials.current(properties)));
        return new DestinationClient(NettyWireClient.create(config.withSecurity(security), network), security);
    }

    /** Substitutes the values of {@code config.providers}, as Kafka's own clients do. */
    private static Map<String, Object> resolved(Map<String, Object> properties) {
        try {
            return new AbstractConfig(new ConfigDef(), properties, false).originals();
        } catch (KafkaException e) {
            throw new IllegalArgumentException(
                    "kafka.config.providers failed: " + e.getMessage() + "; check the files that the settings name", e);
        }
    }

    @Override
    public void close() {
        client.close();
        security.close();
    }
}
