// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.testkit.compare.ApiSchemas;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.process.SupervisedProcess;
import io.kmirrord.testkit.security.CertificateAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** A {@code mirrorctl serve} process with TLS, and curl as its client. Every response is checked against the published OpenAPI document. */
public final class ServedApi implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private final Path dir;
    private final Path clusters;
    private final String cluster;
    private final List<String> options;
    private final CertificateAuthority authority;
    private final String pem;
    private final ApiSchemas schemas;
    private SupervisedProcess process;
    private String url = "";
    private int starts;

    public record Reply(int status, JsonNode body) {
        String text() {
            return body.toString();
        }
    }

    /** Serves the cluster east of a file. */
    ServedApi(Path dir, Path clusters) throws IOException {
        this(dir, clusters, "east");
    }

    public ServedApi(Path dir, Path clusters, String cluster, String... options) throws IOException {
        this.options = List.of(options);
        this.cluster = cluster;
        this.dir = dir;
        this.clusters = clusters;
        authority = CertificateAuthority.create(dir.resolve("api-certificates"));
        pem = authority.issue("api", "ip:127.0.0.1").pem().toString();
        schemas = new ApiSchemas(
                Json.MAPPER.readTree(Path.of("../docs/reference/openapi.json").toFile()));
        process = start();
    }

    private SupervisedProcess start() {
        Path log = dir.resolve("api-" + ++starts + ".log");
        List<String> arguments = new ArrayList<>(
                List.of("--cluster", cluster, "serve", "--listen", "127.0.0.1:0", "--tls-cert", pem, "--tls-key", pem));
        arguments.addAll(options);
        SupervisedProcess started =
                SupervisedProcess.start(new JavaCommand("api", "io.kmirrord.cli.Mirrorctl", JavaCommand.ownClassPath())
                        .heapMb(384)
                        .jvmOptions(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"))
                        .environment(Map.of("MIRRORCTL_CLUSTERS", clusters.toString()))
                        .arguments(arguments)
                        .build(dir, log));
        Poll.until(PATIENCE, () -> !started.isAlive() || read(log).contains("listening on"));
        url = Pattern.compile("listening on (\\S+)")
                .matcher(read(log))
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(read(log)))
                .group(1);
        return started;
    }

    void killAndRestart() {
        process.kill();
        process = start();
    }

    String log() {
        return read(process.logFile());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Reply send(String authorization, String request) {
        return send(authorization, request, UUID.randomUUID().toString());
    }

    /** @param request the method, the path after /v1/, and optionally a body with single quotes */
    Reply send(String authorization, String request, String key) {
        String[] parts = request.split(" ", 3);
        List<String> line = new ArrayList<>(List.of(
                "curl",
                "-sS",
                "--noproxy",
                "*",
                "-m",
                "240",
                "-w",
                "%{http_code}",
                "--cacert",
                authority.trustPem().toString(),
                "-X",
                parts[0]));
        line.addAll(List.of(
                "-H", "Authorization:" + authorization, "-H", "Idempotency-Key: " + key, url + "/v1/" + parts[1]));
        if (parts.length > 2) {
            line.addAll(List.of("-H", "Content-Type: application/json", "-d", parts[2].replace('\'', '"')));
        }
        try {
            Process curl = new ProcessBuilder(line).redirectErrorStream(true).start();
            String output = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(curl.onExit().join().exitValue()).as(output).isZero();
            int end = output.length() - 3;
            Reply reply =
                    new Reply(Integer.parseInt(output.substring(end)), Json.MAPPER.readTree(output.substring(0, end)));
            Files.writeString(
                    dir.resolve("api-responses.log"),
                    request + " " + reply + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            validate(request, reply);
            return reply;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ApiSchemas schemas() {
        return schemas;
    }

    private void validate(String request, Reply reply) {
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(schemas.response(request, reply.status()).toString(), InputFormat.JSON)
                        .validate(reply.body().toString(), InputFormat.JSON))
                .as("%s: %s", request, reply)
                .isEmpty();
    }

    /** Polls an accepted request until it has ended. */
    public JsonNode ended(String authorization, Reply accepted) {
        assertThat(accepted.status()).as(accepted.text()).isEqualTo(202);
        return Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> send(authorization, poll(accepted)).body(),
                        body -> !body.path("state").asText().equals("RUNNING"));
    }

    static String poll(Reply accepted) {
        return "GET " + accepted.body().path("url").asText().substring("/v1/".length());
    }

    /** Runs a change, asserts its success, and returns its result. */
    public JsonNode succeed(String authorization, String request) {
        JsonNode operation = ended(authorization, send(authorization, request));
        assertThat(operation.path("state").asText())
                .as("%s: %s", request, operation)
                .isEqualTo("SUCCEEDED");
        return operation.path("result");
    }

    @Override
    public void close() {
        process.close();
    }
}
