// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import io.kmirrord.statetopic.StateTopicConfig;
import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;

/** An Admin client for a try-with-resources statement (hazards.md#closing-an-admin-client). Thread-safe. */
public record ScopedAdmin(Admin client) implements AutoCloseable {
    /** With zero, Kafka would wait for its thread without a limit. */
    private static final Duration CLOSE = Duration.ofMillis(500);

    /** Creates a client of the state topic's cluster. Throws {@code KafkaException} if the properties cannot be used. */
    public static ScopedAdmin open(StateTopicConfig config) {
        return new ScopedAdmin(RoutedClients.admin(ClientSettings.admin(config)));
    }

    /** Blocks for at most 500 ms. Requests that are still pending then fail. */
    @Override
    public void close() {
        client.close(CLOSE);
    }
}
