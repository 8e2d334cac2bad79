// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.it.fixture.ClusterOffsets;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.compare.ClusterReader;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.process.Jdks;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.workload.ContinuousLoad;
import io.kmirrord.testkit.workload.LoadAudit;
import io.kmirrord.testkit.workload.LoadResult;
import io.kmirrord.testkit.workload.LoadSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Upgrades from the previous release as the runbook describes it, under load and with unchanged daemon files: first the bridges,
 * then the daemons. The earlier release's own {@code mirrorctl} creates and starts the mirror.
 */
@Tag("upgrade")
@Timeout(900)
final class UpgradeIT {
    private static final String PREFIX = "west.";
    private static final String MIRROR = "west";
    private static final int PARTITIONS = 2;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;

    @BeforeAll
    static void startSource() {
        source = CLUSTERS.start("source", KafkaCluster.builder().brokers(1));
    }

    /**
     * North is lost before the upgrade, so its consistent failover depends on the journal of the earlier release. The destination of
     * the RPO limit is upgraded before its source. East's brokers stay on Java 17.
     */
    @Test
    @Timeout(1500)
    void everyKindOfMirrorOutlastsTheUpgrade() throws Exception {
        Release former = Release.released(Release.PREVIOUS);
        Path oldestJava =
                Jdks.find(17).orElseGet(() -> Assumptions.abort("No JDK 17 found: install one and set JAVA_HOME_17"));
        KafkaCluster north = CLUSTERS.start("north", KafkaCluster.builder().brokers(1));
        try (UpgradedSite south = new UpgradedSite(CLUSTERS, "south", former, Map.of(), 1);
                UpgradedSite site = new UpgradedSite(
                        CLUSTERS,
                        "east",
                        former,
                        Map.of(
                                "west",
                                Map.of("bootstrap.servers", source.bootstrapServers()),
                                "north",
                                Map.of("bootstrap.servers", north.bootstrapServers()),
                                LimitedSource.NAME,
                                Map.of("bootstrap.servers", south.cluster().bootstrapServers())),
                        KafkaCluster.builder().brokers(2).javaHome(oldestJava))) {
            LoadResult journaled = journal(site, north);
            north.close();
            LimitedSource limited = new LimitedSource(south, site);
            limited.limit();
            HeldTopic held = HeldTopic.create(site);
            StoppedMirror stopped = StoppedMirror.create(source, site, former);
            DrilledMirror drilled = DrilledMirror.create(source, site);

            try (ContinuousLoad load = replicate(site, MIRROR, "receipts")) {
                awaitProgress(site, "receipts");
                new StoredSamples(site).exportState();
                site.upgradeBridges();
                upgradeDaemon(site, 0, "receipts");
                upgradeDaemon(site, 1, "receipts");
                failOver(site, MIRROR, "receipts", load.stop());
            }
            limited.upgrade();

            limited.failOver();
            held.requireHeld();
            held.release();
            succeeds(site, "failover", "north", "--consistent", "--yes");
            audit(site, journaled.spec().topic(), journaled);
            stopped.requireSameResultOfARetry();
            stopped.requireCountedClientWrites();
            drilled.end();
        }
    }

    /** While each release runs one of the two daemons, each release's {@code mirrorctl} fails over a mirror. */
    @Test
    @Tag("push")
    void mirrorsFailOverDuringTheUpgradeAndAfterIt() throws Exception {
        Map<String, Map<String, String>> profiles =
                Map.of("west", Map.of("bootstrap.servers", source.bootstrapServers()));
        String topic = PREFIX + "bills";
        try (UpgradedSite site = new UpgradedSite(CLUSTERS, "mixed", Release.released(Release.PREVIOUS), profiles);
                ContinuousLoad load = replicate(site, MIRROR, topic, "--set", "topic.prefix=" + PREFIX);
                ContinuousLoad orders = replicate(site, "orders", "orders");
                ContinuousLoad users = replicate(site, "users", "users")) {
            awaitProgress(site, topic);
            site.upgradeBridges();
            awaitProgress(site, topic);

            upgradeDaemon(site, 0, topic);
            failOver(site, "orders", "orders", orders.stop());
            LoadResult written = users.stop();
            awaitEnd(source, site, "users");
            site.formerMirrorctl("failover", "users", "--yes");
            audit(site, "users", written);

            upgradeDaemon(site, 1, topic);
            assertThat(Poll.until(
                            UpgradedSite.PATIENCE,
                            () -> Console.at(site.cluster(), "plan", "failover", MIRROR)
                                    .out()
                                    .contains("recovery point: 2")))
                    .as("the mirror of 0.7.0 starts its journal without a setting")
                    .isTrue();
            failOver(site, MIRROR, topic, load.stop());
        }
    }

    /** Mirrors transactions of north until the recovery point includes all of them. */
    private static LoadResult journal(UpgradedSite site, KafkaCluster north) throws IOException {
        String topic = "transfers";
        Records.create(north, topic, PARTITIONS, 1);
        site.formerMirrorctl(
                "create", "north", "--source", "north", "--topics", topic, "--set", "consistent.failover=true");
        site.formerMirrorctl("start", "north");
        LoadResult written;
        try (ContinuousLoad load =
                ContinuousLoad.start(north.bootstrapServers(), new LoadSpec(topic, PARTITIONS, 1, 50, 100, 10))) {
            site.formerMirrorctl("plan", "failover", "north", "--consistent");
            written = load.stop();
        }
        awaitEnd(north, site, topic);
        assertThat(Poll.until(UpgradedSite.PATIENCE, () -> truncatesNothing(site)))
                .as(site::logs)
                .isTrue();
        new StoredSamples(site).exportJournal("north");
        return written;
    }

    private static boolean truncatesNothing(UpgradedSite site) {
        Console plan = Console.at(site.cluster(), "plan", "failover", "north", "--consistent", "-o", "json");
        try {
            return plan.exitCode() == 0
                    && plan.json().findPath("truncatedOffsets").asLong(-1) == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the source's name of a topic. All other methods take the destination's name. */
    private static String onSource(String topic) {
        return topic.startsWith(PREFIX) ? topic.substring(PREFIX.length()) : topic;
    }

    private static ContinuousLoad replicate(UpgradedSite site, String mirror, String topic, String... options)
            throws Exception {
        try (ClusterOffsets west = new ClusterOffsets(source.bootstrapServers())) {
            west.admin()
                    .createTopics(List.of(new NewTopic(onSource(topic), PARTITIONS, (short) 1)))
                    .all()
                    .get();
        }
        site.formerMirrorctl(
                Stream.concat(Stream.of("create", mirror, "--source", "west", "--topics", topic), Stream.of(options))
                        .toArray(String[]::new));
        site.formerMirrorctl("start", mirror);
        return ContinuousLoad.start(
                source.bootstrapServers(), new LoadSpec(onSource(topic), PARTITIONS, 1, 50, 100, 10));
    }

    private static void upgradeDaemon(UpgradedSite site, int index, String topic) {
        int node = site.cluster().brokers().get(index).id();
        site.restartDaemon(node);
        site.awaitReady(node, "ok");
        awaitProgress(site, topic);
        awaitReportsInBothReleases(site, topic);
    }

    /** Each release's {@code describe} must follow the source's end offsets, whichever release's daemon reports them. */
    private static void awaitReportsInBothReleases(UpgradedSite site, String topic) {
        Map<Integer, Long> ends = new HashMap<>();
        try (ClusterOffsets west = new ClusterOffsets(source.bootstrapServers())) {
            west.of(List.of(onSource(topic)))
                    .forEach((partition, end) -> ends.put(partition.partition(), end.highWatermark()));
        }
        String[] describe = {"describe", MIRROR, "--output", "json"};
        List<Callable<String>> releases =
                List.of(() -> Console.at(site.cluster(), describe).out(), () -> site.formerMirrorctl(describe));
        for (Callable<String> release : releases) {
            await().atMost(UpgradedSite.PATIENCE).untilAsserted(() -> {
                String output = release.call();
                JsonNode partitions = new ObjectMapper()
                        .readTree(output.substring(output.indexOf('{')))
                        .at("/mirrors/0/topics/0/partitions");
                assertThat(partitions).as(output).hasSize(PARTITIONS).allSatisfy(partition -> {
                    long end = ends.getOrDefault(partition.path("partition").asInt(), Long.MAX_VALUE);
                    assertThat(partition.path("sourceOffset").asLong(-1)).isGreaterThanOrEqualTo(end);
                });
            });
        }
    }

    /** Waits until every partition has replicated a record that was written after this call. */
    private static void awaitProgress(UpgradedSite site, String topic) {
        try (ClusterOffsets west = new ClusterOffsets(source.bootstrapServers())) {
            west.of(List.of(onSource(topic)))
                    .forEach((partition, end) -> awaitOffset(
                            site, new TopicPartition(topic, partition.partition()), end.highWatermark() + 1));
        }
    }

    private static void awaitOffset(UpgradedSite site, TopicPartition partition, long offset) {
        try (ClusterOffsets east = new ClusterOffsets(site.cluster().bootstrapServers())) {
            boolean reached = Poll.until(
                    UpgradedSite.PATIENCE,
                    () -> east.find(partition)
                            .filter(now -> now.highWatermark() >= offset)
                            .isPresent());
            assertThat(reached)
                    .as(() -> partition + " did not reach offset " + offset + "\n" + site.logs())
                    .isTrue();
        }
    }

    /** Requires equal bytes on every replica, a successful failover, and every acknowledged record after it. */
    private static void failOver(UpgradedSite site, String mirror, String topic, LoadResult written) {
        awaitEnd(source, site, topic);
        succeeds(site, "verify", mirror);
        succeeds(site, "failover", mirror, "--yes");
        audit(site, topic, written);
    }

    private static void awaitEnd(KafkaCluster from, UpgradedSite site, String topic) {
        List<String> topics = List.of(onSource(topic));
        try (ClusterOffsets offsets = new ClusterOffsets(from.bootstrapServers())) {
            assertThat(Poll.until(UpgradedSite.PATIENCE, () -> offsets.everyTransactionHasItsMarker(topics)))
                    .isTrue();
            offsets.of(topics)
                    .forEach((partition, end) ->
                            awaitOffset(site, new TopicPartition(topic, partition.partition()), end.highWatermark()));
        }
    }

    private static void audit(UpgradedSite site, String topic, LoadResult written) {
        LoadSpec spec = written.spec();
        LoadSpec renamed = new LoadSpec(
                topic,
                spec.partitions(),
                spec.seed(),
                spec.recordsPerSecond(),
                spec.valueBytes(),
                spec.recordsPerTransaction());
        try (ClusterReader reader =
                new ClusterReader("destination", site.cluster().bootstrapServers())) {
            LoadAudit audit =
                    LoadAudit.check(reader, new LoadResult(renamed, written.acknowledged(), written.inDoubt()));
            assertThat(audit.problems()).isEmpty();
            assertThat(audit.checked())
                    .isPositive()
                    .isGreaterThanOrEqualTo(written.acknowledged().size());
        }
    }

    private static void succeeds(UpgradedSite site, String... command) {
        Console run = Console.at(
                site.cluster(),
                Stream.concat(Stream.of(command), Stream.of("--timeout", "180s"))
                        .toArray(String[]::new));
        assertThat(run.exitCode()).as(() -> run.out() + run.err() + site.logs()).isZero();
    }
}
