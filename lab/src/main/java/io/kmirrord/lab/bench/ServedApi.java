// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/** A running {@code mirrorctl serve} on loopback, without authentication, and its client. Thread-safe. */
record ServedApi(HttpClient http, String address) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LISTENING = Pattern.compile("listening on (http://\\S+)\\n");
    private static final Duration LIMIT = Duration.ofMinutes(6);

    static ServedApi start(
            InstalledMirrorctl mirrorctl, Map<String, String> clusters, String cluster, Cleanup cleanup) {
        Map<String, String> environment = new HashMap<>();
        // An empty value removes a variable, such as the JVM options of bench/run.
        System.getenv().keySet().stream()
                .filter(name -> name.startsWith("MIRRORCTL_"))
                .forEach(name -> environment.put(name, ""));
        environment.putAll(clusters);
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        Path log = mirrorctl.home().resolve("serve.log");
        List<String> command =
                mirrorctl.launcher("--cluster", cluster, "serve", "--evaluation", "--listen=127.0.0.1:0");
        cleanup.process(SupervisedProcess.start(new ProcessSpec("serve", command, environment, mirrorctl.home(), log)));
        String address = Poll.some(
                        Duration.ofMinutes(1),
                        () -> LISTENING.matcher(text(log)).results().findFirst())
                .orElseThrow(() -> new IllegalStateException("mirrorctl serve did not start: " + text(log)))
                .group(1);
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        cleanup.process(http::shutdownNow);
        ServedApi api = new ServedApi(http, address);
        // Keeps the start of this client out of the first measurement.
        api.send("GET", "/v1/mirrors", "");
        return api;
    }

    private static String text(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + log, e);
        }
    }

    /**
     * Returns the duration of a query, or of a change until its operation has ended. Throws unless it succeeds.
     *
     * @param pause between two polls of an operation
     */
    double seconds(String method, String path, String body, Duration pause) {
        long startNanos = System.nanoTime();
        JsonNode response = send(method, path, body);
        if (!method.equals("GET")) {
            String url = response.path("url").asText();
            boolean ended = Poll.until(LIMIT, pause, () -> hasSucceeded(send("GET", url, "")));
            if (!ended) {
                throw new IllegalStateException(method + " " + path + " exceeded " + LIMIT.toSeconds() + " s");
            }
        }
        return (System.nanoTime() - startNanos) / 1e9;
    }

    private static boolean hasSucceeded(JsonNode operation) {
        return switch (operation.path("state").asText()) {
            case "SUCCEEDED" -> true;
            case "RUNNING" -> false;
            default -> throw new IllegalStateException("the operation did not succeed: %.2000s".formatted(operation));
        };
    }

    private JsonNode send(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .timeout(LIMIT)
                .build();
        HttpResponse<String> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException(
                    method + " " + path + " returned " + response.statusCode() + ": " + response.body());
        }
        try {
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + path + " returned no JSON", e);
        }
    }
}
