// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.LogTail;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** MirrorMaker 2, with a new process for each replication. A pair of clusters runs at most one replication for each source alias. */
final class MirrorMaker implements Copier {
    static final String NAME = "MirrorMaker 2";
    static final String TUNED_NAME = NAME + ", tuned";

    private static final String MAIN_CLASS = "org.apache.kafka.connect.mirror.MirrorMaker";

    private static final int HEAP_MB = 1024;

    /** Four tasks, and larger fetches and batches. */
    private static final Map<String, String> TUNED = Map.of(
            "tasks.max", "4",
            "SOURCE.consumer.max.partition.fetch.bytes", "1048576",
            "SOURCE.consumer.max.poll.records", "5000",
            "destination.producer.batch.size", "500000",
            "destination.producer.linger.ms", "50");

    private final Testbed testbed;
    private final Topics destination;
    private final String alias;
    private final Map<String, String> settings;
    private final List<String> jvmOptions;
    private Optional<SupervisedProcess> process = Optional.empty();

    MirrorMaker(Testbed testbed, boolean tuned) {
        this(testbed, tuned ? "tuned" : "default", tuned ? TUNED : Map.of(), JavaCommand.BOTH_COMPILERS);
    }

    /** @param settings override all others */
    MirrorMaker(Testbed testbed, String alias, Map<String, String> settings, List<String> jvmOptions) {
        this.settings = settings;
        this.jvmOptions = jvmOptions;
        this.testbed = testbed;
        this.destination = testbed.destinationTopics();
        this.alias = alias;
    }

    @Override
    public String name() {
        return settings.equals(TUNED) ? TUNED_NAME : NAME;
    }

    /** Its JVM is new, and warms up in this time. */
    @Override
    public Duration untimed() {
        return Duration.ofSeconds(15);
    }

    @Override
    public void start(Topic topic) {
        var dir = testbed.source().dir().resolveSibling("mirror-maker");
        try {
            Files.createDirectories(dir);
            var file = Files.writeString(dir.resolve(alias + ".properties"), properties(topic.name()));
            process = Optional.of(SupervisedProcess.start(
                    new JavaCommand("mirror-maker", MAIN_CLASS, KafkaClassPath.mirrorMaker(Versions.DEFAULT))
                            .heapMb(HEAP_MB)
                            .jvmOptions(jvmOptions)
                            .arguments(List.of(file.toString()))
                            .build(dir, dir.resolve(alias + ".log"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String properties(String topic) {
        var text = """
                clusters=SOURCE,destination
                destination.bootstrap.servers=%s
                SOURCE->destination.enabled=true
                SOURCE->destination.topics=%s
                destination->SOURCE.enabled=false
                replication.factor=1
                offset-syncs.topic.replication.factor=1
                checkpoints.topic.replication.factor=1
                heartbeats.topic.replication.factor=1
                config.storage.replication.factor=1
                offset.storage.replication.factor=1
                status.storage.replication.factor=1
                """.formatted(testbed.destination().bootstrapServers(), topic);
        return (text + lines("SOURCE.", testbed.far()) + lines("", settings)).replace("SOURCE", alias);
    }

    private static String lines(String prefix, Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(entry -> prefix + entry.getKey() + "=" + entry.getValue() + "\n")
                .collect(Collectors.joining());
    }

    @Override
    public double copied(Topic topic) {
        if (!running().isAlive()) {
            throw new IllegalStateException(
                    "MirrorMaker 2 ended by itself: " + LogTail.of(running().logFile(), 5));
        }
        return (double) destination.records(nameOfCopy(topic), topic.partitions()) / topic.records();
    }

    @Override
    public void remove(Topic topic) {
        stop();
        destination.delete(name -> name.contains(alias + "."));
    }

    void stop() {
        running().close();
    }

    String nameOfCopy(Topic topic) {
        return alias + "." + topic.name();
    }

    @Override
    public Map<String, Long> processes() {
        Map<String, Long> pids = new HashMap<>(
                Map.of(SOURCE, testbed.source().node(Testbed.LEADER).pid()));
        testbed.destination()
                .brokers()
                .forEach(broker -> pids.put(Copier.numbered(DESTINATION, broker.id()), broker.pid()));
        process.filter(SupervisedProcess::isAlive).ifPresent(started -> pids.put(COPIER, started.pid()));
        return pids;
    }

    private SupervisedProcess running() {
        return process.orElseThrow(() -> new IllegalStateException("not started"));
    }
}
