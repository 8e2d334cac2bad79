// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.lab.bench.ClusterPair.Side;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A mirror of {@link Growth}, whose one topic has its name. It has a replica on every broker of the destination. Not thread-safe. */
record GrownMirror(ClusterPair pair, Side source, Side destination, String name, int partitions) {
    /** The cost of a step. The bytes are those of {@link Usage#bytesRead}. */
    record Cost(double seconds, double daemonBytes, double brokerBytes, double sourceBytes) {}

    /** A change of a partition's files. */
    interface Edit {
        void apply(LogFiles files) throws IOException;
    }

    void start() {
        change(
                "create",
                "--source " + source.name() + " --set failover.offset.gap=0 --set replication.factor="
                        + destination.cluster().brokers().size());
        change("start", "--topics " + name);
        awaitReplicated();
    }

    void change(String verb, String options) {
        pair.change(destination, verb + " " + name + " " + options);
    }

    /** Returns the output of a command, whatever its exit code. */
    String output(String verb) {
        try {
            return pair.output(destination, verb + " " + name);
        } catch (CliException e) {
            return String.valueOf(e.getMessage());
        }
    }

    void awaitReplicated() {
        try (Topics from = new Topics(source.cluster());
                Topics to = new Topics(destination.cluster())) {
            Topics.await(name + " is replicated", () -> {
                long records = from.records(name, partitions);
                return records > 0 && records == to.records(name, partitions);
            });
        }
    }

    void awaitRecoveryPoint() {
        Topics.await(name + " has a recovery point", () -> metric("kmirrord_mirror_consistent_recovery_point") > 0);
    }

    long logBytes() {
        try (Topics topics = new Topics(destination.cluster())) {
            return topics.bytes(name, List.of(1));
        }
    }

    /** Stops the destination, edits the files of each partition, and starts the broker, but not its daemon. */
    void restartBroker(Edit edit) throws IOException {
        daemon().stop();
        stopCleanly(destination);
        for (int partition = 0; partition < partitions; partition++) {
            edit.apply(LogFiles.of(destination, name, partition));
        }
        startBroker(destination);
    }

    static void stopCleanly(Side side) {
        if (!side.cluster().node(1).stop()) {
            throw new IllegalStateException(
                    side.name() + " did not stop cleanly, so Kafka would discard the prepared files");
        }
    }

    static void startBroker(Side side) {
        side.cluster().node(1).launch();
        side.cluster().awaitReady(Duration.ofMinutes(10));
    }

    void startDaemon() {
        ClusterPair.startDaemon(destination);
        BridgedCluster.awaitPage(daemon(), "/readyz");
    }

    private DaemonProcess daemon() {
        return destination.daemons().beside(1);
    }

    static Producer<byte[], byte[]> producer(Side side, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(side.cluster().client());
        settings.put("max.request.size", 16 << 20);
        settings.putAll(more);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Writes batches of one record to each partition. */
    void write(Side side, int batches, int valueBytes) {
        try (Producer<byte[], byte[]> producer = producer(side, Map.of("linger.ms", 0))) {
            for (int batch = 0; batch < batches * partitions; batch++) {
                send(producer, batch % partitions, valueBytes);
            }
        }
    }

    void send(Producer<byte[], byte[]> producer, int partition, int valueBytes) {
        try {
            producer.send(new ProducerRecord<>(name, partition, new byte[1], new byte[valueBytes]))
                    .get();
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while writing to " + name, e);
        }
    }

    Cost cost(Runnable step) {
        Cost before = totals();
        step.run();
        Cost after = totals();
        return new Cost(
                after.seconds - before.seconds,
                after.daemonBytes - before.daemonBytes,
                after.brokerBytes - before.brokerBytes,
                after.sourceBytes - before.sourceBytes);
    }

    /** Returns the counters since each process started. */
    Cost totals() {
        return new Cost(
                System.nanoTime() / 1e9,
                Usage.bytesRead(daemon().process().pid()),
                Usage.bytesRead(destination.cluster().node(1).pid()),
                Usage.bytesRead(source.cluster().node(1).pid()));
    }

    /** Returns how often a partition has failed since the daemon started, including the failures that were retried. */
    double failures() {
        return metric("kmirrord_failures_total");
    }

    private double metric(String metric) {
        URI page = URI.create("http://" + daemon().httpAddress().orElseThrow() + "/metrics");
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(metric + "{") && line.contains("mirror=\"" + name + "\""))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + page, e);
        }
    }

    /** Leaves nothing that a later measurement would count. */
    void remove() {
        change("failover", "--yes --accept TORN_TRANSACTIONS");
        change("delete", "--yes");
        for (Side side : List.of(source, destination)) {
            Topics.result(side.admin().deleteTopics(List.of(name)).all());
        }
    }
}
