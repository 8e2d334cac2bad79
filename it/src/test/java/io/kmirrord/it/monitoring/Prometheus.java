// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.testkit.drawing.Line;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A real Prometheus that scrapes a daemon and has the alert rules that are shipped. Thread-safe. */
final class Prometheus implements AutoCloseable {
    /** The interval between two values of a series. */
    static final int STEP_SECONDS = 2;

    private static final String PROGRAM = "prometheus";
    private static final Path RULES = Path.of("..", "deploy", "prometheus", "kmirrord.rules.yml");
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Pattern LABEL = Pattern.compile("\\{\\{(\\w+)}}");

    private final HttpClient client = HttpClient.newHttpClient();
    private final String url;
    private final SupervisedProcess process;

    private Prometheus(String address, SupervisedProcess process) {
        this.url = "http://" + address;
        this.process = process;
    }

    /** Skips the test if Prometheus is not installed. */
    static void assumeInstalled() {
        boolean installed = Arrays.stream(System.getenv("PATH").split(":", -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, PROGRAM)));
        assumeTrue(installed, PROGRAM + " is not on PATH here: install it to run this test");
    }

    /**
     * Starts Prometheus, and waits until it is ready.
     *
     * @param dir the directory for its data and log, which this method creates
     * @param daemon the address of the daemon's metrics
     */
    static Prometheus start(Path dir, String daemon) throws IOException {
        Files.createDirectories(dir);
        Path config = Files.writeString(
                dir.resolve("prometheus.yml"), """
                global: {scrape_interval: %ds, evaluation_interval: %<ds}
                rule_files: ["%s"]
                scrape_configs:
                  - job_name: kmirrord
                    static_configs:
                      - targets: ["%s"]
                        labels: {cluster: east}
                """.formatted(STEP_SECONDS, RULES.toRealPath(), daemon));
        String address = "127.0.0.1:" + FreePorts.pick(1, new Random()).get(0);
        SupervisedProcess process = SupervisedProcess.start(new ProcessSpec(
                PROGRAM,
                List.of(
                        PROGRAM,
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + dir.resolve("data"),
                        "--web.listen-address=" + address),
                Map.of(),
                dir,
                dir.resolve("prometheus.log")));
        Prometheus started = new Prometheus(address, process);
        assertThat(Poll.until(SOON, started::isReady))
                .as("%s is ready; see %s", process, process.logFile())
                .isTrue();
        return started;
    }

    /** Prometheus listens before it has opened its storage, and meanwhile responds with 503. */
    private boolean isReady() {
        try {
            return send("/-/ready").statusCode() == 200;
        } catch (ConnectException e) {
            return false;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the series that an expression currently yields; fails if it cannot be evaluated. */
    List<JsonNode> query(String expression) throws IOException {
        return get("query?query=" + encoded(expression))
                .path("result")
                .valueStream()
                .toList();
    }

    /** Returns the result of a panel's query for a time range, in epoch seconds. Lines without a number are omitted. */
    List<Line> lines(Panel.Query query, long from, long to) throws IOException {
        String range = "&start=" + (query.instant() ? to : from) + "&end=" + to + "&step=" + STEP_SECONDS;
        return get("query_range?query=" + encoded(query.expression()) + range)
                .path("result")
                .valueStream()
                .map(series -> line(query.legend(), series))
                .filter(line -> !line.points().isEmpty())
                .toList();
    }

    private static Line line(String legend, JsonNode series) {
        String name = LABEL.matcher(legend)
                .replaceAll(label -> series.path("metric").path(label.group(1)).asText());
        NavigableMap<Double, Double> points = new TreeMap<>();
        for (JsonNode point : series.path("values")) {
            double value = Double.parseDouble(point.get(1).asText());
            if (!Double.isNaN(value)) {
                points.put(point.get(0).asDouble(), value);
            }
        }
        return new Line(name, points);
    }

    /** Returns the values that a label has in the series of a selector. */
    List<String> labelValues(String selector, String label) throws IOException {
        return get("label/" + label + "/values?match%5B%5D=" + encoded(selector))
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Returns the alert rules, with fields {@code name}, {@code query} and {@code health}. */
    List<JsonNode> rules() throws IOException {
        return get("rules")
                .path("groups")
                .valueStream()
                .flatMap(group -> group.path("rules").valueStream())
                .toList();
    }

    private JsonNode get(String path) throws IOException {
        String body = send("/api/v1/" + path).body();
        JsonNode response = JSON.readTree(body);
        assertThat(response.path("status").asText()).as("%s: %s", path, body).isEqualTo("success");
        return response.path("data");
    }

    private HttpResponse<String> send(String path) throws IOException {
        try {
            return client.send(
                    HttpRequest.newBuilder(URI.create(url + path)).timeout(SOON).build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        process.close();
    }
}
