// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Release;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A restarted broker applies a deleted topic's configs to its successor (hazards.md#configs-of-a-deleted-topic). */
@Tag("upgrade")
@Timeout(900)
final class ReusedNamesIT {
    private static final String RETENTION = "retention.ms";
    private static final int PARTITIONS = 3;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void replacedTopicsKeepNoConfigsOfTheirPredecessors() throws Exception {
        KafkaCluster west = CLUSTERS.start("west", KafkaCluster.builder().brokers(1));
        Map<String, Map<String, String>> profiles =
                Map.of("west", Map.of("bootstrap.servers", west.bootstrapServers()));
        try (UpgradedSite site = new UpgradedSite(CLUSTERS, "east", Release.released(Release.PREVIOUS), profiles, 3);
                Admin admin = site.cluster().admin()) {
            KafkaCluster east = site.cluster();
            KafkaNode last = east.brokers().get(2);
            List<String> topics = List.of("old", "replaced", "recreated");
            for (String topic : topics) {
                Records.create(west, topic, PARTITIONS, 1);
                Records.write(west, topic, PARTITIONS, 1);
            }
            site.formerMirrorctl("create", "west", "--source", "west", "--set", "replication.factor=3");
            createEmpty(east, "old");
            site.formerMirrorctl("start", "west", "--topics", "old", "--replace-empty");
            site.formerMirrorctl("pause", "west");
            site.upgradeBridges();
            east.brokers().forEach(node -> site.restartDaemon(node.id()));
            requireNamedByCheckAndDiff(site, admin, last);
            run(site, "resume", "west");
            awaitNoOverrides(site);

            createEmpty(east, "replaced");
            createEmpty(east, "recreated");
            admin.deleteTopics(Set.of("recreated")).all().get();
            await().atMost(UpgradedSite.PATIENCE)
                    .until(() -> !admin.listTopics().names().get().contains("recreated"));
            run(site, "start", "west", "--topics", "replaced,recreated", "--replace-empty");
            topics.forEach(topic -> awaitRecords(east, topic, PARTITIONS));
            // Paused, so that no repair hides a leftover.
            run(site, "pause", "west");
            restart(east, last);
            awaitNoOverrides(site);

            run(site, "failover", "west", "--yes");
            restart(east, last);
            admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
            for (String topic : topics) {
                Records.write(east, topic, PARTITIONS, 1);
                awaitRecords(east, topic, 2 * PARTITIONS);
            }
        }
    }

    /** One broker has a lower default than the others. */
    private static void requireNamedByCheckAndDiff(UpgradedSite site, Admin admin, KafkaNode broker) {
        alterDefault(admin, broker, AlterConfigOp.OpType.SET);
        await().atMost(UpgradedSite.PATIENCE).untilAsserted(() -> {
            Console diff = Console.at(site.cluster(), "diff", "west", "--only", "configs", "-o", "json");
            assertThat(diff.json().findParents("note").stream()
                            .filter(row -> row.path("note").asText().startsWith("only on broker " + broker.id() + ":"))
                            .map(row -> row.path("name").asText()))
                    .as("%s", diff)
                    .containsExactly("old retention.bytes");
        });
        Console check = Console.at(site.cluster(), "check", "west", "--strict");
        assertThat(check.exitCode()).as("%s", check).isNotZero();
        assertThat(check.out())
                .contains("configs: some brokers apply", "broker " + broker.id())
                .contains("--topic old --add-config retention.bytes=-1");
        await().atMost(UpgradedSite.PATIENCE)
                .untilAsserted(() -> assertThat(
                                Console.at(site.cluster(), "describe", "west").out())
                        .contains("RETAINS_LESS"));
        alterDefault(admin, broker, AlterConfigOp.OpType.DELETE);
    }

    private static void alterDefault(Admin admin, KafkaNode broker, AlterConfigOp.OpType operation) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker.id()));
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry("log.retention.bytes", "900000000"), operation);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    /** The source's topics have no configs, so every override on any broker is a row. */
    private static void awaitNoOverrides(UpgradedSite site) {
        await().atMost(UpgradedSite.PATIENCE).untilAsserted(() -> {
            Console diff = Console.at(site.cluster(), "diff", "west", "--only", "configs", "-o", "json");
            assertThat(diff.exitCode()).as("%s", diff).isZero();
            assertThat(diff.json().findParents("note")).as("%s", diff).isEmpty();
        });
        try (Admin admin = site.cluster().admin()) {
            ConfigResource old = new ConfigResource(ConfigResource.Type.TOPIC, "old");
            await().atMost(UpgradedSite.PATIENCE)
                    .untilAsserted(() -> assertThat(admin.describeConfigs(List.of(old))
                                    .all()
                                    .get()
                                    .values())
                            .flatExtracting(config -> config.entries().stream()
                                    .map(ConfigEntry::source)
                                    .toList())
                            .doesNotContain(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG));
        }
    }

    private static void createEmpty(KafkaCluster cluster, String topic) {
        Records.create(cluster, new NewTopic(topic, 1, (short) 3).configs(Map.of(RETENTION, "3600000")));
    }

    private static void restart(KafkaCluster cluster, KafkaNode broker) {
        assertThat(broker.stop()).isTrue();
        broker.start();
        cluster.awaitReady(UpgradedSite.PATIENCE);
        try (Admin admin = cluster.admin()) {
            await().atMost(UpgradedSite.PATIENCE)
                    .until(() ->
                            admin
                                    .describeTopics(admin.listTopics().names().get())
                                    .allTopicNames()
                                    .get()
                                    .values()
                                    .stream()
                                    .flatMap(topic -> topic.partitions().stream())
                                    .allMatch(partition -> partition.isr().size()
                                            == partition.replicas().size()));
        }
    }

    private static void awaitRecords(KafkaCluster cluster, String topic, int count) {
        await().atMost(UpgradedSite.PATIENCE)
                .untilAsserted(() ->
                        assertThat(Committed.records(cluster, topic)).as(topic).hasSize(count));
    }

    private static void run(UpgradedSite site, String... command) {
        Console run = Console.at(
                site.cluster(),
                Stream.concat(Stream.of(command), Stream.of("--timeout", "180s"))
                        .toArray(String[]::new));
        assertThat(run.exitCode()).as(() -> run + site.logs()).isZero();
    }
}
