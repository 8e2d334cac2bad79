// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LiveCredentialsTest {
    private static final int TLS_HANDSHAKE = 22;

    @Test
    void aClientKeepsItsLoadedKeyStoreIfTheFileBreaksAfterTheReload(@TempDir Path dir) throws Exception {
        Path keyStore = dir.resolve("keys.p12");
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        try (OutputStream out = Files.newOutputStream(keyStore)) {
            keys.store(out, "secret".toCharArray());
        }
        try (ServerSocket broker = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            broker.setSoTimeout(30_000);
            Map<String, Object> properties = Map.of(
                    "bootstrap.servers",
                    "127.0.0.1:" + broker.getLocalPort(),
                    "security.protocol",
                    "SSL",
                    "ssl.keystore.type",
                    "PKCS12",
                    "ssl.keystore.location",
                    keyStore.toString(),
                    "ssl.keystore.password",
                    "secret");
            LiveCredentials credentials = new LiveCredentials(properties);
            Admin admin = RoutedClients.admin(credentials.properties());
            try {
                try (Socket first = broker.accept()) {
                    assertThat(first.getInputStream().read()).isEqualTo(TLS_HANDSHAKE);
                    credentials.replace(properties);
                    Files.writeString(keyStore, "half written");
                }
                try (Socket second = broker.accept()) {
                    assertThat(second.getInputStream().read()).isEqualTo(TLS_HANDSHAKE);
                }
                assertThatThrownBy(() -> credentials.replace(properties)).isInstanceOf(KafkaException.class);
                assertThat(credentials.revision()).isEqualTo(1);
            } finally {
                admin.close(Duration.ZERO);
            }
        }
    }
}
