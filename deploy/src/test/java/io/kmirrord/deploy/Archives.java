// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static io.kmirrord.deploy.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.ProfileFiles;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import io.kmirrord.testkit.security.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** The unpacked archives, run through their launchers, and so with the class path that users have. Not thread-safe. */
final class Archives {
    private final Clusters clusters;
    private final Path bin;
    private final Path bridge;
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, String> named = new TreeMap<>();
    private int processes;

    /** @param jvmOptions for the daemons and mirrorctl, which get them as the manual says */
    Archives(Clusters clusters, String... jvmOptions) throws IOException, InterruptedException {
        this.clusters = clusters;
        Path home = unpack("kmirrord");
        bin = home.resolve("bin");
        bridge = unpack("kmirrord-bridge").resolve("bridge/storage-bridge.jar");
        Path options = home.resolve("etc/jvm.options");
        Files.writeString(
                options,
                Files.readString(options) + "-XX:TieredStopAtLevel=1\n" + String.join("\n", jvmOptions) + "\n");
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("MIRRORCTL_JVM_OPTIONS", String.join(" ", jvmOptions));
        environment.put(
                "MIRRORCTL_CLUSTERS",
                clusters.dir().resolve("clusters.properties").toString());
    }

    private Path unpack(String name) throws IOException, InterruptedException {
        return Packages.unpackTar(name, Files.createDirectory(clusters.dir().resolve(name)));
    }

    /** Selects the Java of the programs that start later. */
    void javaHome(Path home) {
        environment.put("JAVA_HOME", home.toString());
    }

    Bridges bridges() {
        return new Bridges(bridge, clusters.socketDir(), Map.of());
    }

    ProfileFiles profiles(KafkaCluster cluster) {
        return new ProfileFiles(cluster.dir().resolve("sources"));
    }

    /** Starts the daemon of a cluster with one broker. {@code client} has Kafka's client properties, with the address. */
    SupervisedProcess daemon(KafkaCluster cluster, Bridges bridges, Map<String, ?> client) {
        Map<String, Object> settings = new HashMap<>();
        client.forEach((key, value) -> settings.put(key.equals("bootstrap.servers") ? key : "kafka." + key, value));
        settings.put("bridge.socket", bridges.socket(cluster.brokers().get(0).id()));
        settings.put("sources.dir", profiles(cluster).dir());
        settings.put("data.dir", cluster.dir().resolve("kmirrord"));
        settings.put(
                "http.listen", "127.0.0.1:" + FreePorts.pick(1, new Random()).get(0));
        Path file = SecretFile.write(cluster.dir().resolve("main.properties"), settings);
        return start(
                "kmirrord-" + cluster.name(), List.of(bin.resolve("kmirrord").toString(), file.toString()));
    }

    /** Defines or replaces a named cluster. */
    void name(KafkaCluster cluster, Map<String, ?> client) {
        Path file = SecretFile.write(cluster.dir().resolve("operator.properties"), client);
        named.put(cluster.name() + ".bootstrap.servers", String.valueOf(client.get("bootstrap.servers")));
        named.put(cluster.name() + ".command.config", file.toString());
        SecretFile.write(clusters.dir().resolve("clusters.properties"), named);
    }

    /** Runs a command line that starts with the name of its cluster. */
    Tool run(String line, Map<String, String> moreEnvironment) throws IOException, InterruptedException {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(moreEnvironment);
        return Tool.run(all, mirrorctl(line), Duration.ofMinutes(5));
    }

    /** As {@link #run}, for a command that must succeed; returns its output. */
    String succeed(String line) throws IOException, InterruptedException {
        Tool tool = run(line, Map.of());
        assertThat(tool.exitCode()).as("%s: %s", line, tool.output()).isZero();
        return tool.output();
    }

    /** As {@link #run}, for a command that keeps running. */
    SupervisedProcess serve(String line) {
        return start("mirrorctl", mirrorctl(line));
    }

    private List<String> mirrorctl(String line) {
        List<String> command = new ArrayList<>(List.of(bin.resolve("mirrorctl").toString(), "--cluster"));
        command.addAll(List.of(line.split(" ", -1)));
        return command;
    }

    private SupervisedProcess start(String name, List<String> command) {
        Path log = clusters.dir().resolve(name + "-" + ++processes + ".log");
        return clusters.manage(
                SupervisedProcess.start(new ProcessSpec(name, command, environment, clusters.dir(), log)));
    }

    static void awaitLog(SupervisedProcess process, String... texts) {
        eventually(
                Duration.ofMinutes(3),
                () -> assertThat(Files.readString(process.logFile())).contains(texts));
    }
}
