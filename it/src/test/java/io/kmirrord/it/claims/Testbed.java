// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.tiered.TieredBrokers;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The clusters west and east of one layout, each with daemons. Not thread-safe.
 *
 * @param links by the address of a broker of west; they carry all connections of east's daemons to west
 * @param namedClusters the file that defines both clusters for {@code mirrorctl}
 */
record Testbed(Layout layout, Site west, Site east, Map<String, FaultLink> links, Path namedClusters)
        implements AutoCloseable {
    private static final int LOG_LINES = 25;
    private static final AtomicInteger BARRIERS = new AtomicInteger(1_000_000);

    /** The name is that of its directory, and is unique in the test class. */
    static Testbed start(Clusters clusters, String name, Layout layout) {
        Path dir = clusters.dir().resolve(name);
        KafkaClusterBuilder east =
                layout == Layout.ONE_TO_TIERED ? TieredBrokers.of(dir.resolve("remote")) : KafkaCluster.builder();
        KafkaClusterBuilder west = KafkaCluster.builder();
        if (layout == Layout.THREE_TO_THREE) {
            prepareOutages(clusters, west);
            prepareOutages(clusters, east);
        }
        Map<String, String> daemons = Map.of(
                "discovery.interval.ms",
                Long.toString(layout.discovery.toMillis()),
                "close.after.failover",
                Site.DEFAULT);
        return clusters.both(
                () -> clusters.manage(Site.start(clusters, name + "/west", sized(west, layout.westBrokers), daemons)),
                () -> clusters.manage(Site.start(clusters, name + "/east", sized(east, layout.eastBrokers), daemons)),
                (one, other) -> new Testbed(layout, one, other, links(clusters, one), define(dir, one, other)));
    }

    private static void prepareOutages(Clusters clusters, KafkaClusterBuilder builder) {
        builder.logDirsPerBroker(2)
                .startTimeout(Patience.RECOVERY.multipliedBy(2))
                .property("min.insync.replicas", "2")
                // An exceeded replication quota then throttles a reassignment for the whole history.
                .property("replication.quota.window.size.seconds", "120");
        if (Volume.canMount()) {
            builder.eachNode((node, options) ->
                    clusters.manage(Volume.mount(node.logDirs().get(1))));
        }
    }

    private static KafkaClusterBuilder sized(KafkaClusterBuilder builder, int brokers) {
        return builder.brokers(brokers)
                .property("default.replication.factor", Integer.toString(brokers))
                .property("log.initial.task.delay.ms", "500")
                // After so short a delay, a restarted broker can apply retention before it has the scenario's dynamic
                // default.
                .property("log.retention.ms", "-1")
                .property("log.retention.check.interval.ms", "1000")
                .property("log.cleaner.backoff.ms", "1000")
                // A snapshot copies the indexes at their preallocated size.
                .property("log.index.size.max.bytes", "65536");
    }

    private static Map<String, FaultLink> links(Clusters clusters, Site west) {
        Map<String, FaultLink> links = new HashMap<>();
        for (KafkaNode broker : west.cluster().brokers()) {
            InetSocketAddress target = new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), broker.plan().port());
            links.put(broker.address(), clusters.manage(FaultLink.open(target)));
        }
        return links;
    }

    private static Path define(Path dir, Site west, Site east) {
        String definitions = "west.bootstrap.servers=%s%neast.bootstrap.servers=%s%n"
                .formatted(west.cluster().bootstrapServers(), east.cluster().bootstrapServers());
        try {
            return Files.writeString(dir.resolve("clusters.properties"), definitions);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the value of {@code source.address.map} that leads a mirror through the links. */
    String addressMap() {
        return links.entrySet().stream()
                .map(link -> link.getKey() + "=127.0.0.1:"
                        + link.getValue().address().getPort())
                .collect(Collectors.joining(","));
    }

    /** Gives each cluster a source profile of the other, as {@code setup} does. A former source then learns of its failover. */
    void connect() {
        west.daemons()
                .profiles()
                .write("east", Map.of("bootstrap.servers", east.cluster().bootstrapServers()));
        east.daemons()
                .profiles()
                .write("west", Map.of("bootstrap.servers", west.cluster().bootstrapServers()));
    }

    /** Keeps a source from reading its standby, as a disaster does. These reads cannot be led through a link. */
    void blind(String source) {
        boolean isWest = source.equals("west");
        Path profiles = (isWest ? west : east).daemons().profiles().dir();
        try {
            Files.deleteIfExists(profiles.resolve((isWest ? "east" : "west") + ".properties"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns once every broker has the scenario's defaults. */
    void configure(Scenario scenario) {
        configure(west, scenario.west().brokerConfigs());
        configure(east, scenario.east().brokerConfigs());
    }

    /** Returns once every broker has applied all earlier metadata. They apply it in order, so a config without effect marks the place. */
    static void awaitMetadata(Site site) {
        configure(site, Map.of("max.connections", Integer.toString(BARRIERS.incrementAndGet())));
    }

    private static void configure(Site site, Map<String, String> defaults) {
        Admin admin = site.offsets().admin();
        List<AlterConfigOp> changes = defaults.entrySet().stream()
                .map(entry ->
                        new AlterConfigOp(new ConfigEntry(entry.getKey(), entry.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        answer(admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), changes))
                .all());
        List<ConfigResource> brokers = site.cluster().brokers().stream()
                .map(broker -> new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker.id())))
                .toList();
        if (!Poll.until(
                Patience.RECOVERY,
                () -> answer(admin.describeConfigs(brokers).all()).values().stream()
                        .allMatch(config -> contains(config, defaults)))) {
            throw new AssertionError(site.cluster() + " does not apply " + defaults);
        }
    }

    private static boolean contains(Config config, Map<String, String> values) {
        return values.entrySet().stream()
                .allMatch(entry ->
                        entry.getValue().equals(config.get(entry.getKey()).value()));
    }

    /** Removes all mirrors, and the topics whose names contain a text. */
    void clear(String text, History history) {
        history.advice().end();
        for (String cluster : List.of("west", "east")) {
            Operator lister = new Operator(namedClusters, cluster, "", history);
            for (JsonNode mirror : lister.report("list").path("mirrors")) {
                Operator operator = lister.of(cluster, mirror.path("mirror").asText());
                operator.run("stop", "--yes", "--accept", Operator.TORN, "--timeout", "3m");
                if (operator.run("delete", "--yes").exitCode() != 0) {
                    history.violation("the stopped mirror " + operator.mirror() + " cannot be deleted");
                }
            }
        }
        for (Site site : List.of(west, east)) {
            Admin admin = site.offsets().admin();
            List<String> topics = answer(admin.listTopics().names()).stream()
                    .filter(topic -> topic.contains(text) && !topic.startsWith("__"))
                    .toList();
            answer(admin.deleteTopics(topics).all());
        }
    }

    /** Returns the end of each daemon's log. */
    String daemonLogs() {
        return Stream.of(west, east)
                .flatMap(site -> site.daemons().byNode().values().stream())
                .map(daemon -> "== " + daemon.logFile() + "\n" + daemon.logTail(LOG_LINES))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        east.close();
        west.close();
        links.values().forEach(FaultLink::close);
    }
}
