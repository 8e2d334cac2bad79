// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.statetopic.kafka.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the pages over plain HTTP without authentication, on a loopback address unless configured otherwise. It handles four requests at a
 * time, queues sixteen more, and disconnects the rest. A request must have no body and must arrive within five seconds. Thread-safe.
 */
public final class MonitoringServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MonitoringServer.class);
    private static final int THREADS = 4;
    private static final int WAITING = 16;
    private static final long IDLE_THREAD_SECONDS = 30;

    /** The JDK's server reads its limits only from these properties, once, when the first server is created. */
    private static final Map<String, String> BOUNDS = Map.of(
            "sun.net.httpserver.maxReqTime", "5",
            "sun.net.httpserver.maxRspTime", "30",
            "sun.net.httpserver.maxReqHeaders", "50",
            "sun.net.httpserver.maxReqHeaderSize", "16384",
            "sun.net.httpserver.maxIdleConnections", "16");

    private final HttpServer server;
    private final ThreadPoolExecutor executor;

    /** Sets the bounds of all HTTP servers in this JVM. A JVM that has other servers must call it before the first is created. */
    public static void setBounds() {
        BOUNDS.forEach((key, value) -> System.setProperty(key, System.getProperty(key, value)));
    }

    /**
     * Starts listening.
     *
     * @throws IOException if the address cannot be bound; the message names the address and the remedy
     */
    public MonitoringServer(Endpoint listen, MonitoringPages pages) throws IOException {
        setBounds();
        try {
            server = HttpServer.create(new InetSocketAddress(listen.host(), listen.port()), WAITING);
        } catch (IOException | RuntimeException e) {
            throw new IOException(
                    "cannot listen on http.listen = '" + listen + "': " + e.getMessage()
                            + "; accepted: an address of this host with a free port; each daemon on a host needs its own port",
                    e);
        }
        executor = executor();
        server.setExecutor(executor);
        server.createContext("/", exchange -> answer(exchange, pages));
        server.start();
        LOG.info("metrics and health on http://{}/metrics, /healthz, /readyz", listen);
    }

    private static ThreadPoolExecutor executor() {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_THREAD_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING),
                task -> Threads.daemon("kmirrord-http-" + number.getAndIncrement(), task));
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    private static void answer(HttpExchange exchange, MonitoringPages pages) throws IOException {
        try (exchange) {
            Page page = page(exchange, pages);
            byte[] body = page.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", page.contentType());
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            page.headers().forEach(exchange.getResponseHeaders()::set);
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.getResponseHeaders().set("Content-Length", String.valueOf(body.length));
                exchange.sendResponseHeaders(page.status(), -1);
            } else {
                exchange.sendResponseHeaders(page.status(), body.length);
                exchange.getResponseBody().write(body);
                // Java 25 drops a buffered response when it disconnects a client whose body was not read.
                exchange.getResponseBody().flush();
            }
        }
    }

    private static Page page(HttpExchange exchange, MonitoringPages pages) {
        String method = exchange.getRequestMethod();
        if (!method.equals("GET") && !method.equals("HEAD")) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            return Page.error(405, method + " is not allowed; accepted: GET, HEAD");
        }
        String length = exchange.getRequestHeaders().getFirst("Content-Length");
        if (exchange.getRequestHeaders().containsKey("Transfer-Encoding") || (length != null && !length.equals("0"))) {
            // The body is never opened, and therefore never read: closing the exchange disconnects the client.
            return Page.error(413, "the request has a body; accepted: none");
        }
        // The empty body is opened, or closing the exchange would disconnect keep-alive clients.
        exchange.getRequestBody();
        try {
            return pages.page(exchange.getRequestURI().getPath());
        } catch (RuntimeException e) {
            LOG.error("an HTTP request failed; this is a bug in kmirrord, please report it", e);
            return Page.error(500, "the request failed; see the daemon's log");
        }
    }

    /** Disconnects all clients. Returns within 1 s. Idempotent. */
    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }
}
