// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.ProfileFiles;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A destination that starts on an earlier release and is upgraded in place. The daemons' files have only settings that an
 * operator of that release had: testkit's {@code Daemons} allows every source address, which would hide a rejected one. Not
 * thread-safe.
 */
public final class UpgradedSite implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(3);

    /** For {@code --cluster}. The sources have the names of their profiles. */
    static final String NAME = "east";

    private static final String CLUSTERS_FILE = "clusters.properties";

    private final Release former;
    private final Path dir;
    private final Path jar;
    private final KafkaCluster cluster;
    private final Map<Integer, Map<String, String>> settings = new TreeMap<>();
    private final Map<Integer, DaemonProcess> daemons = new TreeMap<>();
    private int commands;

    /** @param profiles source profiles by name */
    UpgradedSite(Clusters clusters, String name, Release former, Map<String, Map<String, String>> profiles)
            throws IOException {
        this(clusters, name, former, profiles, 2);
    }

    UpgradedSite(Clusters clusters, String name, Release former, Map<String, Map<String, String>> profiles, int brokers)
            throws IOException {
        this(clusters, name, former, profiles, KafkaCluster.builder().brokers(brokers));
    }

    public UpgradedSite(
            Clusters clusters,
            String name,
            Release former,
            Map<String, Map<String, String>> profiles,
            KafkaClusterBuilder builder)
            throws IOException {
        this.former = former;
        dir = Files.createDirectories(clusters.dir().resolve(name + "-files").toAbsolutePath());
        jar = Files.copy(former.bridge(), dir.resolve("storage-bridge.jar"));
        Bridges bridges = new Bridges(jar, clusters.socketDir(), Map.of());
        cluster = clusters.start(name, bridges.installIn(builder));
        ProfileFiles files = new ProfileFiles(dir.resolve("sources"));
        profiles.forEach(files::write);
        List<String> named = new ArrayList<>(List.of(NAME + ".bootstrap.servers=" + cluster.bootstrapServers()));
        profiles.forEach(
                (source, profile) -> named.add(source + ".bootstrap.servers=" + profile.get("bootstrap.servers")));
        Files.write(dir.resolve(CLUSTERS_FILE), named);
        for (KafkaNode node : cluster.brokers()) {
            Map<String, String> file = new TreeMap<>(Map.of(
                    "bootstrap.servers", cluster.bootstrapServers(),
                    "bridge.socket", bridges.socket(node.id()).toString(),
                    "data.dir", dir.resolve("data-" + node.id()).toString(),
                    "http.listen",
                            "127.0.0.1:" + FreePorts.pick(1, new Random()).get(0),
                    "retry.backoff.max.ms", "1000"));
            if (!profiles.isEmpty()) {
                file.put("sources.dir", files.dir().toString());
            }
            settings.put(node.id(), file);
            startDaemon(node.id(), former);
        }
    }

    public KafkaCluster cluster() {
        return cluster;
    }

    Path dir() {
        return dir;
    }

    /** Returns the source profile with which another site mirrors this one. */
    public Map<String, String> profile() {
        return Map.of("bootstrap.servers", cluster.bootstrapServers());
    }

    /** Writes a file for {@code MIRRORCTL_CLUSTERS} that names two sites west and east. */
    static Path pair(UpgradedSite west, UpgradedSite east) throws IOException {
        return Files.write(
                west.dir.resolve("both.properties"),
                List.of(
                        "west.bootstrap.servers=" + west.cluster.bootstrapServers(),
                        "east.bootstrap.servers=" + east.cluster.bootstrapServers()));
    }

    void write(String topic, String value) throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer = Clients.idempotent(cluster.bootstrapServers())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    void awaitValues(String topic, String... values) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(Committed.records(cluster, topic))
                        .map(ConsumerRecord::value)
                        .containsExactly(values));
    }

    private void startDaemon(int node, Release release) {
        Map<String, String> file = settings.getOrDefault(node, Map.of());
        daemons.put(node, new DaemonProcess("kmirrord-" + node, dir, release.classPath(), file).start());
    }

    /**
     * Runs the earlier release's {@code mirrorctl} until it succeeds: a start fails until the daemons have sent heartbeats.
     *
     * @return stdout and stderr of all attempts
     */
    public String formerMirrorctl(String... arguments) throws IOException {
        List<String> line = new ArrayList<>(List.of(arguments));
        if (!line.contains("--cluster")) {
            line.addAll(List.of("--bootstrap-server", cluster.bootstrapServers()));
        }
        Path log = dir.resolve("mirrorctl-" + ++commands + ".log");
        JavaCommand command = new JavaCommand("mirrorctl", "io.kmirrord.cli.Mirrorctl", former.classPath())
                .jvmOptions(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"))
                .environment(
                        Map.of("MIRRORCTL_CLUSTERS", dir.resolve(CLUSTERS_FILE).toString()))
                .arguments(line);
        boolean succeeded = Poll.until(PATIENCE, () -> {
            try (SupervisedProcess process = SupervisedProcess.start(command.build(dir, log))) {
                return process.awaitExit(PATIENCE) && process.exitCode().orElseThrow() == 0;
            }
        });
        String output = Files.readString(log);
        assertThat(succeeded).as("%s%n%s%n%s", line, output, logs()).isTrue();
        return output;
    }

    /** Replaces the jar as a package does, then restarts the brokers one by one. */
    public void upgradeBridges() throws IOException {
        Path next = Files.copy(Release.present().bridge(), jar.resolveSibling("storage-bridge.new"));
        Files.move(next, jar, StandardCopyOption.ATOMIC_MOVE);
        for (KafkaNode node : cluster.brokers()) {
            assertThat(node.stop()).isTrue();
            node.start();
            cluster.awaitReady(PATIENCE);
            try (Admin admin = cluster.admin()) {
                assertThat(Poll.until(PATIENCE, () -> isInSync(admin))).isTrue();
            }
        }
    }

    private static boolean isInSync(Admin admin) {
        return admin
                .describeTopics(List.of("__mirror_state", "__mirror_progress"))
                .allTopicNames()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .values()
                .stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition ->
                        partition.isr().size() == partition.replicas().size());
    }

    /** Restarts the daemon of a node on this build, with the same settings. */
    public void restartDaemon(int node) {
        assertThat(daemons.get(node)).matches(DaemonProcess::stop, "stops on SIGTERM");
        startDaemon(node, Release.present());
    }

    /** Shuts down a broker and its daemon. */
    public void stopHost(int node) {
        assertThat(daemons.get(node)).matches(DaemonProcess::stop, "stops on SIGTERM");
        assertThat(cluster.node(node).stop()).isTrue();
    }

    /** Waits until {@code /readyz} of a node's daemon responds with 200 and a text; returns the page. */
    public String awaitReady(int node, String text) {
        URI page = URI.create("http://" + settings.getOrDefault(node, Map.of()).get("http.listen") + "/readyz");
        StringBuilder last = new StringBuilder();
        boolean ready = Poll.until(PATIENCE, () -> {
            last.setLength(0);
            try (InputStream body = page.toURL().openStream()) {
                return last.append(new String(body.readAllBytes(), StandardCharsets.UTF_8))
                                .indexOf(text)
                        >= 0;
            } catch (IOException e) {
                last.append(e);
                return false;
            }
        });
        assertThat(ready)
                .as(() -> page + " lacks '" + text + "': " + last + "\n" + logs())
                .isTrue();
        return last.toString();
    }

    public String logs() {
        return daemons.values().stream()
                .map(daemon -> "== " + daemon.name() + "\n" + daemon.logTail(25))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        daemons.values().forEach(DaemonProcess::close);
        cluster.close();
    }
}
