// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** A TLS listener responds to the first request of a plaintext client with an alert, which reads as a frame of 352 MB. */
final class AnswerLimitTest {
    private static final byte[] ALERT = {0x15, 3, 3, 0, 2, 2, 0x50};
    private static final int PATIENCE_MS = 20_000;

    /** Returns the client's reaction to the alert: -1 if it closes the connection rather than waiting for more. */
    private static int afterAnAlert(ServerSocket server) throws IOException {
        try (Socket client = server.accept()) {
            client.setSoTimeout(PATIENCE_MS);
            int size = new java.io.DataInputStream(client.getInputStream()).readInt();
            client.getInputStream().readNBytes(size);
            client.getOutputStream().write(ALERT);
            return client.getInputStream().read();
        }
    }

    private static ServerSocket server() throws IOException {
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        server.setSoTimeout(PATIENCE_MS);
        return server;
    }

    private static Map<String, Object> client(ServerSocket server) {
        return Map.of("bootstrap.servers", "127.0.0.1:" + server.getLocalPort(), "request.timeout.ms", 60_000);
    }

    /** The first connection races with the creation. */
    @RepeatedTest(value = 50, failureThreshold = 1)
    void anAdminClientDoesNotWaitForAnOversizedResponse() throws IOException {
        try (ServerSocket server = server();
                Admin admin = RoutedClients.admin(client(server))) {
            var _ = admin.describeCluster().clusterId();
            assertThat(afterAnAlert(server)).isEqualTo(-1);
            admin.close(Duration.ZERO);
        }
    }

    @Test
    void aConsumerDoesNotWaitForAnOversizedResponse() throws Exception {
        try (ServerSocket server = server();
                KafkaConsumer<byte[], byte[]> consumer = AnswerLimit.of(new KafkaConsumer<>(
                        client(server), new ByteArrayDeserializer(), new ByteArrayDeserializer()))) {
            consumer.assign(List.of(new TopicPartition("t", 0)));
            Thread reader = new Thread(() -> {
                try {
                    consumer.poll(Duration.ofMillis(PATIENCE_MS));
                } catch (org.apache.kafka.common.errors.WakeupException e) {
                    // The test is over.
                }
            });
            reader.start();
            assertThat(afterAnAlert(server)).isEqualTo(-1);
            consumer.wakeup();
            reader.join();
        }
    }

    @Test
    void aReconnectingProducerDoesNotWaitForAnOversizedResponse() throws IOException {
        try (ServerSocket server = server()) {
            Map<String, Object> properties = new HashMap<>(client(server));
            properties.put("key.serializer", ByteArraySerializer.class);
            properties.put("value.serializer", ByteArraySerializer.class);
            Producer<byte[], byte[]> producer = RoutedClients.producer(properties);
            try {
                server.accept().close();
                assertThat(afterAnAlert(server)).isEqualTo(-1);
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    @Test
    void groupsAreSpreadOverFewRequests() {
        assertThat(AnswerLimit.inParts(List.of(), part -> part)).isEmpty();
        assertThat(AnswerLimit.inParts(List.of("a", "b"), part -> part)).containsEntry("a", Set.of("a", "b"));
        List<String> groups = IntStream.range(0, 10_000)
                .mapToObj(n -> (n < 160 ? "wide-" : "narrow-") + n)
                .toList();
        Map<String, Set<String>> parts = AnswerLimit.inParts(groups, part -> part);
        assertThat(groups).allMatch(group -> parts.getOrDefault(group, Set.of()).contains(group));
        assertThat(parts.values().stream()
                        .distinct()
                        .map(part -> part.stream()
                                .filter(group -> group.startsWith("wide"))
                                .count()))
                .hasSize(8)
                .containsOnly(20L);
    }
}
