// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.testkit.security.CertificateAuthority;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ListenerProbeTest {
    private static final short UNSUPPORTED_SASL_MECHANISM = 33;
    private static final short ILLEGAL_SASL_STATE = 34;

    @Test
    void aClusterIsDownOnlyIfAllItsAddressesRefuseConnections() throws IOException {
        try (Listener up = new Listener(ServerSocketFactory.getDefault(), ILLEGAL_SASL_STATE)) {
            String down;
            try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                down = "127.0.0.1:" + closed.getLocalPort();
            }
            ConnectionCheck.requireListening(StateTopicConfig.of(down + "," + up.address()));
            assertThatThrownBy(() -> ConnectionCheck.requireListening(StateTopicConfig.of(down)))
                    .hasMessageContaining(down + ": Connection refused");
        }
    }

    @Test
    void aClusterRespondsUnlessAllItsAddressesAreSilent() throws IOException {
        try (Listener up = new Listener(ServerSocketFactory.getDefault(), ILLEGAL_SASL_STATE);
                ServerSocket neverAccepting = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            String frozen = "127.0.0.1:" + neverAccepting.getLocalPort();

            assertThat(ConnectionCheck.responds(StateTopicConfig.of(frozen + "," + up.address())))
                    .isTrue();
            assertThat(ConnectionCheck.responds(StateTopicConfig.of(frozen))).isFalse();
        }
    }

    /** Responds to each request as a broker's listener does: with the correlation id and an error. */
    private static final class Listener implements AutoCloseable {
        private final ServerSocket server;

        Listener(ServerSocketFactory sockets, short error) throws IOException {
            this(sockets.createServerSocket(0, 10, InetAddress.getLoopbackAddress()), error);
        }

        Listener(ServerSocket server, short error) {
            this.server = server;
            Threads.start("listener", () -> {
                while (!server.isClosed()) {
                    serveOne(error);
                }
            });
        }

        private void serveOne(short error) {
            try (var socket = server.accept()) {
                var in = new DataInputStream(socket.getInputStream());
                var request = in.readNBytes(in.readInt());
                var out = new DataOutputStream(socket.getOutputStream());
                out.writeInt(10);
                out.write(request, 4, 4);
                out.writeShort(error);
                out.writeInt(0);
            } catch (IOException e) {
                // A probe with another protocol closes the connection, and so does the end of the test.
                assertThat(e).isNotNull();
            }
        }

        String address() {
            return "127.0.0.1:" + server.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }

    private static ServerSocketFactory tls(Path dir) throws Exception {
        var issued = CertificateAuthority.create(dir).issue("broker", "dns:elsewhere");
        var password = CertificateAuthority.PASSWORD.toCharArray();
        var keys = KeyStore.getInstance("PKCS12");
        try (var in = new FileInputStream(issued.keyStore().toFile())) {
            keys.load(in, password);
        }
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, password);
        var context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context.getServerSocketFactory();
    }

    @Test
    void eachSecurityProtocolIsRecognised(@TempDir Path dir) throws Exception {
        var plain = ServerSocketFactory.getDefault();
        var tls = tls(dir);
        try (var plaintext = new Listener(plain, ILLEGAL_SASL_STATE);
                var saslPlaintext = new Listener(plain, UNSUPPORTED_SASL_MECHANISM);
                var ssl = new Listener(tls, ILLEGAL_SASL_STATE);
                var saslSsl = new Listener(tls, UNSUPPORTED_SASL_MECHANISM)) {
            assertThat(ListenerProbe.protocol(plaintext.address())).hasValue("PLAINTEXT");
            assertThat(ListenerProbe.protocol(saslPlaintext.address())).hasValue("SASL_PLAINTEXT");
            assertThat(ListenerProbe.protocol(ssl.address())).hasValue("SSL");
            assertThat(ListenerProbe.protocol(saslSsl.address())).hasValue("SASL_SSL");
            aMissingAnswerIsExplained(plaintext.address(), saslSsl.address());
        }
    }

    @Test
    void aListenerThatRequiresACertificateFitsBothProtocolsWithTls(@TempDir Path dir) throws Exception {
        var socket = (SSLServerSocket) tls(dir).createServerSocket(0, 10, InetAddress.getLoopbackAddress());
        socket.setNeedClientAuth(true);
        try (var listener = new Listener(socket, UNSUPPORTED_SASL_MECHANISM)) {
            for (String protocol : List.of("SSL", "SASL_SSL")) {
                assertThat(ConnectionCheck.explain(StateTopicConfig.of(
                                Map.of("bootstrap.servers", listener.address(), "security.protocol", protocol))))
                        .isEmpty();
            }
            assertThatThrownBy(() -> ConnectionCheck.explain(StateTopicConfig.of(listener.address())))
                    .hasMessageContaining("uses SSL or SASL_SSL");
        }
    }

    @Test
    void aDeadAddressOfANameIsSkipped() throws Exception {
        try (var listener = new Listener(ServerSocketFactory.getDefault(), ILLEGAL_SASL_STATE)) {
            List<InetAddress> addresses =
                    List.of(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}), InetAddress.getLoopbackAddress());
            assertThat(ListenerProbe.protocol(addresses, listener.server.getLocalPort()))
                    .hasValue("PLAINTEXT");
            assertThat(ConnectionCheck.explain(StateTopicConfig.of("PLAINTEXT://" + listener.address() + ",")))
                    .isEmpty();
        }
    }

    @Test
    void canonicalNamesReplaceTheEntriesOnlyOnRequest() {
        String servers = "SSL://127.0.0.1:1, invalid";
        assertThat(BootstrapAddresses.of(Map.of("bootstrap.servers", servers)))
                .containsExactly("127.0.0.1:1", "invalid");
        assertThat(BootstrapAddresses.of(Map.of(
                        "bootstrap.servers", servers, "client.dns.lookup", "resolve_canonical_bootstrap_servers_only")))
                .containsExactly(InetAddress.getLoopbackAddress().getCanonicalHostName() + ":1", "invalid");
    }

    private static void aMissingAnswerIsExplained(String plaintext, String saslSsl) {
        assertThat(ConnectionCheck.explain(StateTopicConfig.of(plaintext))).isEmpty();
        assertThat(ConnectionCheck.explain(StateTopicConfig.of("127.0.0.1:1")))
                .singleElement()
                .asString()
                .startsWith("127.0.0.1:1: ");
        assertThatThrownBy(() -> ConnectionCheck.explain(StateTopicConfig.of("127.0.0.1:1, " + saslSsl)))
                .isInstanceOf(StateTopicException.class)
                .hasMessage(saslSsl + " uses SASL_SSL, but this client's security.protocol is PLAINTEXT");
    }

    @Test
    void anAddressWithoutAListenerIsNamed() {
        assertThatThrownBy(() -> ListenerProbe.protocol("127.0.0.1:1")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> ListenerProbe.protocol("nowhere"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("accepted: host:port");
    }
}
