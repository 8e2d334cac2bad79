// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.it.fixture.ClusterOffsets;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Mirrors;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.compare.ClusterReader;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.workload.ContinuousLoad;
import io.kmirrord.testkit.workload.LoadAudit;
import io.kmirrord.testkit.workload.LoadResult;
import io.kmirrord.testkit.workload.LoadSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Upgrades from each released commit as the runbook describes it, under load and with unchanged daemon files: first the bridges,
 * then the daemons. The earlier release's own {@code mirrorctl} creates and starts the mirror.
 */
@Tag("upgrade")
@Timeout(900)
final class UpgradeIT {
    static final String BEFORE_PROFILES = "888f127a01d438c4e901d5a6b35e396abf919288";
    static final String WITH_PROFILES = "f57735e0a4e5a3854c9346ad603b8cb17ee49309";
    static final String WITH_JOURNALS = "e9b468cbff1ca7d9077cb6257543834b6df16d7f";
    static final String WITH_RPO_LIMITS = "bea5797e4ae22e657451433a9d4ae91cbbdd154b";
    static final String WITH_OFFSET_GAPS = "f10ab2653e1a76657ac8cb08bd585633b913cfc7";
    static final String WITH_ROUNDS = "72530212476eb5c246b63f628836311277ef4cfa";
    static final String WITH_DRILL_RECORDS = "bdbdbe065a029689bbfbd637ccae40264eccdf21";
    private static final String PREFIX = "west.";
    private static final String MIRROR = "west";
    private static final String REJECTED = "Mirror forged cannot replicate";
    private static final int PARTITIONS = 2;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;

    @BeforeAll
    static void startSource() {
        source = CLUSTERS.start("source", KafkaCluster.builder().brokers(1));
    }

    @Test
    @Tag("push")
    void aMirrorThatNamesItsSourceByAddressKeepsRunningAndNoForgedAddressIsAccepted() throws Exception {
        try (UpgradedSite site =
                        new UpgradedSite(CLUSTERS, "from-888f127", Release.released(BEFORE_PROFILES), Map.of());
                ServerSocketChannel decoy = decoy();
                ContinuousLoad load = replicate(site, "orders", source.bootstrapServers())) {
            upgrade(site, "orders", "--unset source.bootstrap.servers --set source.profile=NAME");

            forge(site, decoy);
            int node = site.cluster().brokers().get(0).id();
            site.awaitReady(node, REJECTED);
            site.restartDaemon(node);
            assertThat(site.awaitReady(node, REJECTED)).contains("keeps replicating");
            awaitProgress(site, "orders");

            Console create = Console.at(site.cluster(), "create", "east", "--source", source.bootstrapServers());
            assertThat(create.exitCode()).as(create.err()).isEqualTo(3);
            assertThat(create.err()).contains("KM2027");
            failOver(site, "orders", load.stop(), "--confirm", MIRROR);
            assertThat(decoy.accept()).as("a connection to the forged address").isNull();
        }
    }

    @Test
    void aMirrorWithAProfileKeepsRunningAndAnAddressForgedBeforeTheUpgradeStaysRejected() throws Exception {
        Map<String, Map<String, String>> profiles =
                Map.of("west", Map.of("bootstrap.servers", source.bootstrapServers()));
        try (UpgradedSite site =
                        new UpgradedSite(CLUSTERS, "from-f57735e0", Release.released(WITH_PROFILES), profiles);
                ServerSocketChannel decoy = decoy();
                ContinuousLoad load = replicate(site, "users", "west")) {
            forge(site, decoy);
            upgrade(site, "users", REJECTED);
            failOver(site, "users", load.stop(), "--yes");
            assertThat(decoy.accept()).as("a connection to the forged address").isNull();
        }
    }

    /** North is lost before the upgrade, so its consistent failover depends on the journal of the earlier release. */
    @Test
    void aPrefixedMirrorAJournalAndAHoldOutlastTheUpgrade() throws Exception {
        KafkaCluster north = CLUSTERS.start("north", KafkaCluster.builder().brokers(1));
        Map<String, Map<String, String>> profiles = Map.of(
                "west", Map.of("bootstrap.servers", source.bootstrapServers()),
                "north", Map.of("bootstrap.servers", north.bootstrapServers()));
        try (UpgradedSite site =
                        new UpgradedSite(CLUSTERS, "from-e9b468cb", Release.released(WITH_JOURNALS), profiles);
                ContinuousLoad load = replicate(site, PREFIX + "bills", "west", "--set", "topic.prefix=" + PREFIX)) {
            LoadResult journaled = journal(site, north);
            north.close();
            HeldTopic held = HeldTopic.create(site);

            upgrade(site, PREFIX + "bills", "ok");

            held.requireHeld();
            held.release();
            succeeds(site, List.of("failover", "north", "--consistent", "--yes"));
            audit(site, journaled.spec().topic(), journaled);
            failOver(site, PREFIX + "bills", load.stop(), "--yes");
        }
    }

    @Test
    @Timeout(1500)
    void anRpoLimitAJournalAndAHoldOutlastTheUpgradeOfBothClusters() throws Exception {
        upgradeBothClusters(WITH_RPO_LIMITS, "refunds", false);
    }

    @Test
    @Timeout(1500)
    void anOffsetGapAnUnmarkedStopAndAReceiptAlsoOutlastTheUpgrade() throws Exception {
        upgradeBothClusters(WITH_OFFSET_GAPS, "returns", true);
    }

    @Test
    @Timeout(1500)
    void mirrorsThatReplicateInRoundsOutlastTheUpgrade() throws Exception {
        upgradeBothClusters(WITH_ROUNDS, "invoices", true);
    }

    @Test
    @Timeout(1500)
    void aDrillInProgressAlsoOutlastsTheUpgrade() throws Exception {
        upgradeBothClusters(WITH_DRILL_RECORDS, "receipts", true);
    }

    /** The destination of the limit is upgraded before its source. */
    private static void upgradeBothClusters(String commit, String topic, boolean withStoppedMirror) throws Exception {
        Release former = Release.released(commit);
        String name = commit.substring(0, 8);
        KafkaCluster north =
                CLUSTERS.start("north-of-" + name, KafkaCluster.builder().brokers(1));
        try (UpgradedSite south = new UpgradedSite(CLUSTERS, "south-of-" + name, former, Map.of(), 1);
                UpgradedSite site = new UpgradedSite(
                        CLUSTERS,
                        "from-" + name,
                        former,
                        Map.of(
                                "west",
                                Map.of("bootstrap.servers", source.bootstrapServers()),
                                "north",
                                Map.of("bootstrap.servers", north.bootstrapServers()),
                                LimitedSource.NAME,
                                Map.of("bootstrap.servers", south.cluster().bootstrapServers())))) {
            LoadResult journaled = journal(site, north);
            north.close();
            LimitedSource limited = new LimitedSource(south, site);
            limited.limit();
            HeldTopic held = HeldTopic.create(site);
            StoppedMirror stopped = withStoppedMirror ? StoppedMirror.create(source, site, former) : null;
            DrilledMirror drilled = commit.equals(WITH_DRILL_RECORDS) ? DrilledMirror.create(source, site) : null;

            try (ContinuousLoad load = replicate(site, topic, "west")) {
                upgrade(site, topic, "ok");
                failOver(site, topic, load.stop(), "--yes");
            }
            limited.upgrade();

            limited.failOver();
            held.requireHeld();
            held.release();
            succeeds(site, List.of("failover", "north", "--consistent", "--yes"));
            audit(site, journaled.spec().topic(), journaled);
            if (stopped != null) {
                stopped.requireSameResultOfARetry();
                stopped.requireCountedClientWrites();
            }
            if (drilled != null) {
                drilled.end();
            }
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

    /** Returns a loopback port that only queues connections. */
    private static ServerSocketChannel decoy() throws IOException {
        ServerSocketChannel decoy =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        decoy.configureBlocking(false);
        return decoy;
    }

    /** Writes a mirror straight to the state topic, as any client with WRITE on it can. */
    private static void forge(UpgradedSite site, ServerSocketChannel decoy) {
        try (Mirrors mirrors = Mirrors.open(site.cluster().bootstrapServers())) {
            mirrors.define(
                    "forged",
                    Map.of(
                            "source.bootstrap.servers",
                            "127.0.0.1:" + decoy.socket().getLocalPort()));
        }
    }

    private static ContinuousLoad replicate(UpgradedSite site, String topic, String namedSource, String... options)
            throws Exception {
        try (ClusterOffsets west = new ClusterOffsets(source.bootstrapServers())) {
            west.admin()
                    .createTopics(List.of(new NewTopic(onSource(topic), PARTITIONS, (short) 1)))
                    .all()
                    .get();
        }
        site.formerMirrorctl(Stream.concat(
                        Stream.of("create", MIRROR, "--source", namedSource, "--topics", topic), Stream.of(options))
                .toArray(String[]::new));
        site.formerMirrorctl("start", MIRROR);
        return ContinuousLoad.start(
                source.bootstrapServers(), new LoadSpec(onSource(topic), PARTITIONS, 1, 50, 100, 10));
    }

    /** @param note that {@code /readyz} of each upgraded daemon must show */
    private static void upgrade(UpgradedSite site, String topic, String note) throws IOException {
        awaitProgress(site, topic);
        new StoredSamples(site).exportState();
        site.upgradeBridges();
        awaitProgress(site, topic);
        // Daemons of the first release depend on the daemon on the active controller's node, so that one goes last.
        List<KafkaNode> controllersLast = site.cluster().brokers().stream()
                .sorted(Comparator.comparing(site.cluster().controllers()::contains))
                .toList();
        for (KafkaNode node : controllersLast) {
            site.restartDaemon(node.id());
            site.awaitReady(node.id(), note);
            awaitProgress(site, topic);
            awaitReportsInBothReleases(site, topic);
        }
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
    private static void failOver(UpgradedSite site, String topic, LoadResult written, String... confirmation) {
        awaitEnd(source, site, topic);
        succeeds(site, List.of("verify", MIRROR));
        succeeds(
                site,
                Stream.concat(Stream.of("failover", MIRROR), Stream.of(confirmation))
                        .toList());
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

    private static void succeeds(UpgradedSite site, List<String> command) {
        Console run = Console.at(
                site.cluster(),
                Stream.concat(command.stream(), Stream.of("--timeout", "180s")).toArray(String[]::new));
        assertThat(run.exitCode()).as(() -> run.out() + run.err() + site.logs()).isZero();
    }
}
