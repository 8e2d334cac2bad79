// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.demo;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.lab.site.OrderProducer;
import io.kmirrord.lab.site.ReversibleSite;
import io.kmirrord.lab.site.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.NewTopics;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Utils;

/** Takes one topic through a disaster and back: failover, failback, switchover and replay. The {@link Bank} fails over too. Not thread-safe. */
final class Story {
    private static final String TOPIC = "demo-orders";
    private static final int PARTITIONS = 3;
    private static final int UNREPLICATED = 12;

    private final ReversibleSite clusters;
    private final Site site;
    private final Console progress;
    private final Duration timeout;
    private final Set<String> acknowledged = new HashSet<>();

    /** @param progress receives the output of the commands */
    Story(ReversibleSite clusters, Console progress, Duration timeout) {
        this.clusters = clusters;
        this.site = clusters.site();
        this.progress = progress;
        this.timeout = timeout;
    }

    /** Starts after {@link Site#mirror}. */
    Accounts tell() {
        Bank bank = new Bank(clusters, progress, timeout);
        bank.start();
        mirror();
        bank.lagBehind();
        failOver();
        Bank.Ledger ledger = bank.failOver();
        failBack();
        Duration pause = switchOver();
        List<String> active = read(site.source());
        Poll.until(timeout, () -> read(site.destination()).size() >= active.size());
        return Accounts.of(
                acknowledged, salvaged(), recover(), List.of(active, read(site.destination())), pause, ledger);
    }

    private void mirror() {
        try (Admin admin = Admin.create(site.application(site.source()))) {
            short replicas = (short) Math.min(3, site.source().brokers().size());
            NewTopics.create(admin, timeout, new NewTopic(TOPIC, PARTITIONS, replicas));
        } catch (TimeoutException e) {
            throw new CliException(ExitCode.TIMEOUT, "cannot write to the source: " + e.getMessage(), e);
        }
        write(site.source(), 1_000, "before-");
        onDestination("start", "");
        if (!Poll.until(timeout, () -> read(site.destination()).size() == acknowledged.size())) {
            throw new CliException(
                    ExitCode.TIMEOUT, TOPIC + " was not replicated within " + timeout.toSeconds() + " s");
        }
    }

    private void failOver() {
        note("pausing the mirror, so that " + UNREPLICATED + " records stay only on the source");
        onDestination("pause", "");
        write(site.source(), UNREPLICATED, "unreplicated-");
        note("killing the source");
        site.source().nodes().forEach(KafkaNode::kill);
        onDestination("failover", " --yes");
        write(site.destination(), 500, "after-");
    }

    private void failBack() {
        note("restarting the source, with daemons of its own");
        site.source().nodes().forEach(KafkaNode::launch);
        site.source().awaitReady(timeout);
        clusters.startSourceDaemons();
        onDestination(
                "failback",
                " --peer source " + clusters.reverseSource() + " --confirm-loss " + UNREPLICATED + " --yes");
    }

    private Duration switchOver() {
        note("switching back to the source while a producer is running");
        try (OrderProducer producer =
                new OrderProducer(clusters.pointTo(site.destination()), TOPIC, PARTITIONS, "running-")) {
            producer.write(PARTITIONS);
            producer.longestWait();
            producer.keepWriting();
            clusters.switchTo(site.source(), progress);
            acknowledged.addAll(producer.finish());
            return producer.longestWait();
        }
    }

    private List<String> recover() {
        note("recovering the unreplicated records into " + TOPIC + ".recovered");
        clusters.run(progress, "--cluster source salvage replay destination --peer destination --topics " + TOPIC);
        return read(site, site.source(), TOPIC + ".recovered", PARTITIONS, timeout);
    }

    private void onDestination(String command, String options) {
        clusters.run(
                progress,
                "--cluster destination " + command + " " + Site.MIRROR + " --topics " + TOPIC + options + " --timeout "
                        + timeout.toSeconds() + "s");
    }

    private void write(KafkaCluster cluster, int count, String prefix) {
        note("writing " + count + " records to " + TOPIC + " on the " + cluster.name());
        try (OrderProducer producer = new OrderProducer(site.application(cluster), TOPIC, PARTITIONS, prefix)) {
            acknowledged.addAll(producer.write(count));
        }
    }

    private List<String> read(KafkaCluster cluster) {
        return read(site, cluster, TOPIC, PARTITIONS, timeout);
    }

    /** Returns the committed values of a topic. */
    static List<String> read(Site site, KafkaCluster cluster, String topic, int count, Duration timeout) {
        List<TopicPartition> partitions = IntStream.range(0, count)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        List<String> values = new ArrayList<>();
        Map<String, Object> settings = new HashMap<>(site.application(cluster));
        // Otherwise the old cluster would move this reader with the application.
        settings.put("client.id", "kmirrord-demo");
        settings.put("isolation.level", "read_committed");
        try (Consumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            boolean whole = Poll.until(timeout, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
            if (!whole) {
                throw new CliException(ExitCode.TIMEOUT, "cannot read " + topic + " on the " + cluster.name());
            }
        }
        return values;
    }

    /** A salvage file is a Kafka log segment. */
    private Set<String> salvaged() {
        Set<String> values = new HashSet<>();
        try (Stream<Path> files = Files.walk(site.dir().resolve("source-daemons/salvage"))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".log")).toList()) {
                try (FileRecords segment = FileRecords.open(file.toFile(), false)) {
                    segment.records().forEach(record -> values.add(Utils.utf8(record.value())));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the salvage files", e);
        }
        return values;
    }

    private void note(String line) {
        progress.note("demo: " + line);
    }
}
