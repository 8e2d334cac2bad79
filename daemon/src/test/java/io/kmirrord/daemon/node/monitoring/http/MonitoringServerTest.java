// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.protocol.Endpoint;
import io.kmirrord.testkit.process.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class MonitoringServerTest {
    private static final Duration CLOSE_BOUND = Duration.ofSeconds(1);

    private final HttpClient client = HttpClient.newHttpClient();
    private final CountDownLatch release = new CountDownLatch(1);
    private List<String> problems = List.of();
    private Endpoint listen = new Endpoint("127.0.0.1", 9464);
    private MonitoringServer server;

    @BeforeEach
    void start() throws IOException {
        listen = new Endpoint("127.0.0.1", FreePorts.pick(1, new Random()).get(0));
        server = new MonitoringServer(
                listen,
                new MonitoringPages(
                        () -> "up 1\n",
                        () -> problems,
                        () -> List.of("bridge \"b\" away"),
                        List::of,
                        mirror -> new CompletableFuture<>()));
    }

    @AfterEach
    void close() {
        release.countDown();
        server.close();
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + listen + path)).timeout(Duration.ofSeconds(30));
    }

    private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void metricsUseThePrometheusTextFormat() throws IOException, InterruptedException {
        HttpResponse<String> answer = send(to("/metrics").build());
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type")).hasValue("text/plain; version=0.0.4; charset=utf-8");
        assertThat(answer.body()).isEqualTo("up 1\n");
    }

    @Test
    void aVerdictIs200WithoutProblemsAnd503WithThem() throws IOException, InterruptedException {
        assertThat(send(to("/healthz").build()).statusCode()).isEqualTo(200);
        HttpResponse<String> ready = send(to("/readyz").build());
        assertThat(ready.statusCode()).isEqualTo(503);
        assertThat(ready.headers().firstValue("Content-Type")).hasValue("application/json");
        assertThat(ready.body())
                .isEqualTo("{\n  \"problems\" : [ \"bridge \\\"b\\\" away\" ],\n  \"status\" : \"failing\"\n}\n");
        problems = List.of("queue kmirrord-shard-0 has made no progress for 5000 ms");
        assertThat(send(to("/healthz").build()).body()).contains("kmirrord-shard-0");
    }

    @Test
    void unsupportedRequestsAreRejectedByName() throws IOException, InterruptedException {
        HttpResponse<String> missing = send(to("/admin").build());
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(missing.body()).contains("/admin was not found", "/metrics, /healthz, /readyz");
        HttpResponse<String> delete = send(to("/metrics").DELETE().build());
        assertThat(delete.statusCode()).isEqualTo(405);
        assertThat(delete.headers().firstValue("Allow")).hasValue("GET, HEAD");
    }

    @Test
    void aBodyIsRejectedBeforeItIsSent() throws IOException {
        try (Socket socket = connect("GET /metrics HTTP/1.1\r\nHost: h\r\nContent-Length: 5000000000\r\n\r\n")) {
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(answer).startsWith("HTTP/1.1 413 ").endsWith("the request has a body; accepted: none\n");
        }
    }

    private Socket connect(String text) throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress(listen.host(), listen.port()));
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @Test
    void aHeadRequestReturnsOnlyTheHeaders() throws IOException, InterruptedException {
        HttpResponse<String> answer = send(to("/metrics")
                .method("HEAD", HttpRequest.BodyPublishers.noBody())
                .build());
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Length")).hasValue("5");
        assertThat(answer.body()).isEmpty();
    }

    @Test
    void aPageThatFailsReturns500AndTheNextOneIsServed() throws IOException, InterruptedException {
        server.close();
        server = new MonitoringServer(
                listen,
                new MonitoringPages(
                        () -> {
                            throw new IllegalStateException("boom");
                        },
                        List::of,
                        List::of,
                        List::of,
                        mirror -> new CompletableFuture<>()));
        assertThat(send(to("/metrics").build()).statusCode()).isEqualTo(500);
        assertThat(send(to("/healthz").build()).statusCode()).isEqualTo(200);
    }

    @Test
    void clientsThatNeverFinishTheirRequestAreDisconnected() throws IOException, InterruptedException {
        List<Socket> slow = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                slow.add(connect("GET /metrics HTTP/1.1\r\nHost"));
            }
            assertThat(send(to("/metrics").build()).statusCode()).isEqualTo(200);
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }

    @Test
    void aPortInUseIsReportedWithARemedy() {
        assertThatThrownBy(() -> new MonitoringServer(
                        listen,
                        new MonitoringPages(
                                () -> "", List::of, List::of, List::of, mirror -> new CompletableFuture<>())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot listen on http.listen = '" + listen + "': Address already in use")
                .hasMessageContaining("each daemon on a host needs its own port");
    }

    @Test
    void anUnknownHostIsNamedToo() {
        assertThatThrownBy(() -> new MonitoringServer(
                        new Endpoint("no-such-host.invalid", 1),
                        new MonitoringPages(
                                () -> "", List::of, List::of, List::of, mirror -> new CompletableFuture<>())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot listen on http.listen = 'no-such-host.invalid:1'");
    }

    @Test
    void theServerClosesInTimeWhileAPageIsAwaited() throws IOException, InterruptedException {
        server.close();
        CountDownLatch entered = new CountDownLatch(1);
        server = new MonitoringServer(
                listen,
                new MonitoringPages(
                        () -> {
                            entered.countDown();
                            awaitRelease();
                            return "";
                        },
                        List::of,
                        List::of,
                        List::of,
                        mirror -> new CompletableFuture<>()));
        var answer = client.sendAsync(to("/metrics").build(), HttpResponse.BodyHandlers.ofString());
        assertThat(entered.await(30, TimeUnit.SECONDS)).isTrue();
        long from = System.nanoTime();
        server.close();
        assertThat(Duration.ofNanos(System.nanoTime() - from)).isLessThan(CLOSE_BOUND);
        assertThat(answer).failsWithin(Duration.ofSeconds(30));
    }

    private void awaitRelease() {
        boolean released = false;
        while (!released) {
            try {
                released = release.await(30, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                // A page that ignores interrupts is the worst case for closing the server.
                released = release.getCount() == 0;
            }
        }
    }

    @Test
    void anUnknownRoleIsUnavailableAndHasNoHeaderThatMovesClients() throws IOException, InterruptedException {
        HttpResponse<String> response = send(to("/active/west").build());
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).startsWith("unknown: ");
        assertThat(response.headers().map().keySet())
                .noneMatch(name -> name.toLowerCase(Locale.ROOT).startsWith("kmirrord"));
    }
}
