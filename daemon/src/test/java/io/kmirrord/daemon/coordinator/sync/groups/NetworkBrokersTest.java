// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class NetworkBrokersTest {
    @Test
    void everyAddressOfAHostIsTried() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, loopback(1))) {
            CompletableFuture<Void> served = CompletableFuture.runAsync(() -> serveOneConnection(server));
            assertThat(responded(server.getLocalPort(), loopback(2), loopback(3), loopback(1)))
                    .containsExactly("call");
            served.get();
        }
    }

    @Test
    void theExchangeEndsWhenEveryAddressHasFailed() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, loopback(1))) {
            assertThat(responded(server.getLocalPort(), loopback(2), loopback(3)))
                    .isEmpty();
        }
    }

    private static InetAddress loopback(int last) throws IOException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }

    private static Set<String> responded(int port, InetAddress... addresses) {
        Node broker = new Node(1, "east", port);
        try (Brokers brokers = new NetworkBrokers(
                Map.of("bootstrap.servers", "east:" + port), "test", List.of(broker), host -> addresses)) {
            return brokers.exchange(Map.of("call", new Brokers.Call(broker, new ApiVersionsRequest.Builder())), 1)
                    .keySet();
        }
    }

    /** Responds to the client's own ApiVersions request, and then to the test's. */
    private static void serveOneConnection(ServerSocket server) {
        ApiVersionsResponseData versions = new ApiVersionsResponseData();
        versions.apiKeys().add(ApiVersionsResponse.toApiVersion(ApiKeys.API_VERSIONS));
        try (Socket socket = server.accept()) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            for (int request = 0; request < 2; request++) {
                RequestHeader header = RequestHeader.parse(ByteBuffer.wrap(in.readNBytes(in.readInt())));
                byte[] response = Utils.toArray(RequestUtils.serialize(
                        header.toResponseHeader().data(), (short) 0, versions, header.apiVersion()));
                out.writeInt(response.length);
                out.write(response);
            }
            assertThat(in.read()).as("the end of the stream").isEqualTo(-1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
