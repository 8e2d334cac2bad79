// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HttpListenerTest {
    private static final String GET = "GET / HTTP/1.1\r\n\r\n";

    private final List<ApiRequest> received = new CopyOnWriteArrayList<>();
    private final Semaphore entered = new Semaphore(0);
    private final CompletableFuture<ApiResponse> response = new CompletableFuture<>();
    private final HttpListener listener = new HttpListener(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Optional.empty(),
            new TrustedProxies(List.of("127.0.0.1", "10.1.0.0/16", "fd00::/8")),
            request -> switch (request.method()) {
                case "POST" -> HttpListener.Lane.URGENT;
                case "PUT" -> HttpListener.Lane.RESERVED;
                default -> HttpListener.Lane.ORDINARY;
            },
            request -> {
                received.add(request);
                entered.release();
                return response.join();
            });

    @AfterEach
    void close() {
        response.cancel(false);
        listener.close();
    }

    private Socket send(String request) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.port());
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static String read(Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void invalidAndIncompleteRequestsNeverReachTheHandler() throws IOException {
        Socket incomplete = send("POST / HTTP/1.1\r\nContent-Length: 9\r\n\r\n{}");

        assertThat(read(send("GET /?a=%zz HTTP/1.1\r\n\r\n"))).startsWith("HTTP/1.1 400");
        assertThat(read(send("nonsense\r\n\r\n"))).startsWith("HTTP/1.1 400");
        assertThat(read(send("POST / HTTP/1.1\r\nContent-Length: " + (HttpListener.MAX_BODY_BYTES + 1) + "\r\n\r\n")))
                .startsWith("HTTP/1.1 413");
        assertThat(read(incomplete)).isEmpty();
        assertThat(entered.availablePermits()).isZero();
    }

    @Test
    void requestsAboveTheLimitAreRejectedWhileTheOthersRun() throws IOException, InterruptedException {
        List<Socket> running = new ArrayList<>();
        while (running.size() < HttpListener.MAX_REQUESTS / 2) {
            running.add(send(GET + GET));
        }
        assertThat(entered.tryAcquire(running.size(), 1, TimeUnit.MINUTES)).isTrue();

        assertThat(read(send(GET))).startsWith("HTTP/1.1 429").contains("Retry-After: 1", "KM4010");
        running.add(send("POST /failover HTTP/1.1\r\n\r\n"));
        running.add(send("GET / HTTP/1.1\r\nX-Forwarded-For: 192.0.2.7\r\n\r\n"));
        running.add(send("PUT / HTTP/1.1\r\n\r\n"));
        assertThat(entered.tryAcquire(3, 1, TimeUnit.MINUTES)).isTrue();

        response.complete(ApiResponse.ok("done"));
        for (Socket socket : running) {
            assertThat(read(socket)).containsOnlyOnce("HTTP/1.1 200");
        }
        assertThat(read(send(GET))).contains("done");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "192.0.2.1, 192.0.2.2 | 192.0.2.2",
                "192.0.2.1, 10.1.9.9, fd00::1 | 192.0.2.1",
                "192.0.2.1, 10.2.0.1 | 10.2.0.1",
                "192.0.2.1, unknown | 127.0.0.1"
            })
    void onlyTrustedProxiesNameTheCaller(String header, String caller) throws IOException {
        response.complete(ApiResponse.ok("done"));
        assertThat(read(send("GET / HTTP/1.1\r\nX-Forwarded-For: " + header + "\r\n\r\n")))
                .contains("done");
        assertThat(received).map(ApiRequest::address).containsExactly(caller);
        assertThat(new TrustedProxies(List.of()).caller("127.0.0.1", header)).isEqualTo("127.0.0.1");
    }

    @Test
    void noParameterOfALongQueryIsDropped() throws IOException {
        response.complete(ApiResponse.ok("done"));
        assertThat(read(send("GET /?" + "topics=a&".repeat(1_500) + "consistent=true HTTP/1.1\r\n\r\n")))
                .contains("done");
        assertThat(received.get(0).query()).containsKey("consistent");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 4194304\r\n\r\nBODY" + GET,
                "Transfer-Encoding: chunked\r\n\r\n400000\r\nBODY\r\n0\r\n\r\n" + GET,
                "Expect: 100-continue\r\nContent-Length: 4194304\r\n\r\n"
            })
    void anOversizedBodyGetsAnErrorThatNamesTheLimit(String rest) throws IOException {
        Socket socket = send("POST / HTTP/1.1\r\n" + rest.replace("BODY", "x".repeat(4 << 20)));
        socket.shutdownOutput();

        assertThat(read(socket))
                .startsWith("HTTP/1.1 413")
                .containsOnlyOnce("HTTP/1.1")
                .contains("KM1040", "up to 262144 bytes");
        assertThat(received).isEmpty();
    }
}
