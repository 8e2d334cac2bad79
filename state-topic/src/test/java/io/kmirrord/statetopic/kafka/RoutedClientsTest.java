// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.statetopic.StateTopicConfig;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.Test;

/** Fails when a new kafka-clients changes the private members that the address map needs. */
final class RoutedClientsTest {
    private static final InetSocketAddress ADVERTISED = InetSocketAddress.createUnresolved("broker.invalid", 9092);

    private static StateTopicConfig mappedTo(ServerSocket server) throws IOException {
        server.setSoTimeout(30_000);
        Map<String, Object> properties = new HashMap<>(Routes.properties(Map.of(
                ADVERTISED,
                InetSocketAddress.createUnresolved(server.getInetAddress().getHostAddress(), server.getLocalPort()))));
        properties.put("bootstrap.servers", "broker.invalid:9092");
        return StateTopicConfig.of(properties);
    }

    @Test
    void theAdminClientConnectsToTheMappedPortOfANameThatDoesNotResolve() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Admin admin = RoutedClients.admin(ClientSettings.admin(mappedTo(server)));
            try (Socket accepted = server.accept()) {
                assertThat(new DataInputStream(accepted.getInputStream()).readInt())
                        .isPositive();
            } finally {
                admin.close(Duration.ZERO);
            }
        }
    }

    @Test
    void theConsumerConnectsToTheMappedPortOfANameThatDoesNotResolve() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                KafkaConsumer<byte[], byte[]> consumer =
                        RoutedClients.consumer(ClientSettings.consumer(mappedTo(server)))) {
            assertThatThrownBy(() -> consumer.listTopics(Duration.ofMillis(200)))
                    .isInstanceOf(RetriableException.class);
            try (Socket accepted = server.accept()) {
                assertThat(accepted.isConnected()).isTrue();
            }
        }
    }
}
