// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.process.ProcessSpec;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A distributed Connect worker: a source connector writes a growing file to a topic, and a sink writes that topic to the ledger. Not thread-safe. */
public final class ConnectWorker implements AutoCloseable {
    static final String SINK_GROUP = "connect-sink";

    /** The topic of both connectors, and the prefix of the internal topics. */
    public static final String ID = Client.CONNECT.id();

    private final String url =
            "http://127.0.0.1:" + FreePorts.pick(1, new Random()).get(0);
    private final ScheduledExecutorService feed = Executors.newSingleThreadScheduledExecutor();
    private final Path dir;
    private final Function<KafkaVersion, List<Path>> runtime;

    /** MirrorMaker's class path contains the Connect runtime. */
    ConnectWorker(Path dir) {
        this(dir, KafkaClassPath::mirrorMaker);
    }

    /** Takes the class path of a worker, to which it adds the FileStream connectors. */
    public ConnectWorker(Path dir, Function<KafkaVersion, List<Path>> runtime) {
        this.runtime = runtime;
        this.dir = dir;
    }

    /** Returns the worker's command, with further lines for its properties. */
    public ProcessSpec command(String bootstrap, String... overrides) throws IOException {
        Path settings = Files.writeString(
                dir.resolve("worker.properties"), """
                bootstrap.servers=%1$s
                listeners=%2$s
                group.id=%3$s
                config.storage.topic=%3$s-configs
                config.storage.replication.factor=1
                offset.storage.topic=%3$s-offsets
                offset.storage.replication.factor=1
                offset.storage.partitions=2
                status.storage.topic=%3$s-status
                status.storage.replication.factor=1
                status.storage.partitions=2
                offset.flush.interval.ms=1000
                key.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=org.apache.kafka.connect.storage.StringConverter
                plugin.discovery=service_load
                """.formatted(bootstrap, url, ID) + String.join("\n", overrides));
        Path connectors = JavaCommand.ownClassPath().stream()
                .filter(jar -> jar.toString().contains("connect-file"))
                .findFirst()
                .orElseThrow();
        List<Path> classPath = new ArrayList<>(runtime.apply(Versions.DEFAULT));
        classPath.add(connectors);
        return new JavaCommand(ID, "org.apache.kafka.connect.cli.ConnectDistributed", classPath)
                .jvmOptions(Application.JVM_OPTIONS)
                .arguments(List.of(settings.toString()))
                .build(dir, dir.resolve("client.log"));
    }

    /** Creates both connectors once the worker is up, and starts to append to the source's file. */
    public void startConnectors() {
        var _ = feed.scheduleWithFixedDelay(
                () -> Application.append(input(), Long.toString(System.currentTimeMillis())),
                0,
                100,
                TimeUnit.MILLISECONDS);
        configure("source", "FileStreamSource", "topic", input());
        configure("sink", "FileStreamSink", "topics", Application.ledger(dir));
    }

    private void configure(String name, String type, String topicKey, Path file) {
        configure(name, """
                {"connector.class": "%s", "%s": "%s", "file": "%s"}""".formatted(type, topicKey, ID, file));
    }

    /** Creates a connector from its JSON config, once the worker is up. */
    public void configure(String name, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/connectors/" + name + "/config"))
                .header("Content-Type", "application/json")
                .timeout(Duration.ofMinutes(1))
                .PUT(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        await("connector " + name)
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                    assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
                });
    }

    /** Returns the lines of the source's file. */
    public List<Long> lines() {
        return Application.values(input());
    }

    /** Returns the lines of the sink's file. */
    public List<Long> delivered() {
        return Application.values(Application.ledger(dir));
    }

    Path input() {
        return dir.resolve("input");
    }

    /** Stops appending to the source's file. */
    @Override
    public void close() {
        feed.shutdown();
        assertThat(Poll.until(Duration.ofSeconds(30), feed::isTerminated)).isTrue();
    }
}
