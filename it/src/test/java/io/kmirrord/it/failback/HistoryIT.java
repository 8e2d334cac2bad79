// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** West keeps everything by its brokers' default, and east has Kafka's seven days (I15, I16). */
@Tag("failback")
class HistoryIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final int OLD = 400;
    private static final int YOUNG = 600;
    private static final String DAY = "86400000";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;

    @BeforeAll
    static void start() {
        sites = TwoSites.start(CLUSTERS, prompt().property("log.retention.ms", "-1"), prompt());
    }

    private static KafkaClusterBuilder prompt() {
        return KafkaCluster.builder()
                .property("log.retention.check.interval.ms", "500")
                .property("log.initial.task.delay.ms", "500");
    }

    private static void write(String cluster, String topic, int count, Duration age) {
        long time = System.currentTimeMillis() - age.toMillis();
        Records.write(
                sites.cluster(cluster),
                IntStream.range(0, count)
                        .mapToObj(number -> new ProducerRecord<byte[], byte[]>(topic, 0, time, null, new byte[10]))
                        .toList());
    }

    /** Mirrors a topic whose first records are 30 days old; the mirror has the topic's name. Returns what the check printed. */
    private static String mirror(String topic, Map<String, String> configs, String settings) {
        Records.create(sites.cluster("west"), new NewTopic(topic, 1, (short) 1).configs(configs));
        write("west", topic, OLD, Duration.ofDays(30));
        String checked = sites.run(
                ExitCode.OK,
                "--cluster east create " + topic + " --source west --check --topics " + topic
                        + " --set configs.sync.interval.ms=1000 --set source.shrink.delay.ms=1000" + settings);
        sites.run(ExitCode.OK, "--cluster east start " + topic);
        awaitEnd("east", topic, OLD);
        write("west", topic, YOUNG, Duration.ZERO);
        awaitEnd("east", topic, OLD + YOUNG);
        return checked;
    }

    private static long logStart(String cluster, String topic) {
        return sites.site(cluster)
                .offsets()
                .require(new TopicPartition(topic, 0))
                .logStart();
    }

    private static long end(String cluster, String topic) {
        return sites.site(cluster)
                .offsets()
                .require(new TopicPartition(topic, 0))
                .highWatermark();
    }

    private static void awaitEnd(String cluster, String topic, long end) {
        assertThat(Poll.until(SOON, () -> end(cluster, topic) >= end))
                .as("%s reaches %d on %s", topic, end, cluster)
                .isTrue();
    }

    private static void awaitStart(String cluster, String topic, long start) {
        assertThat(Poll.until(SOON, () -> logStart(cluster, topic) == start))
                .as("%s starts at %d on %s", topic, start, cluster)
                .isTrue();
    }

    private static Map<String, String> configs(String cluster, String topic) {
        try (TopicSettings settings = new TopicSettings(sites.cluster(cluster))) {
            return settings.own(topic);
        }
    }

    private static JsonNode json(String line) {
        try {
            return sites.run(line + " -o json").json();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitReason(String cluster, String mirror, String reason) {
        assertThat(Poll.until(
                        SOON,
                        () -> json("--cluster " + cluster + " describe " + mirror)
                                .at("/mirrors/0/notSyncedCounts")
                                .has(reason)))
                .as("%s reports %s", mirror, reason)
                .isTrue();
    }

    private static void deleteBefore(String cluster, String topic, long offset) throws Exception {
        new TopicChanges(sites.site(cluster).offsets().admin()).deleteBefore(new TopicPartition(topic, 0), offset);
    }

    /** Requires that the reverse mirror replicates and syncs for longer than the shrink delay. */
    private static void outlastDelay(String reverse, String topic) {
        long sinceNs = System.nanoTime();
        while (System.nanoTime() - sinceNs < Duration.ofSeconds(5).toNanos()) {
            write("east", topic, 1, Duration.ZERO);
            awaitEnd("west", topic, end("east", topic));
            sites.run(ExitCode.OK, "--cluster west sync " + reverse);
        }
    }

    @Test
    void aMigrationKeepsTheRetentionOfTheSourcesBrokers() {
        assertThat(mirror("migrated", Map.of(), "")).contains("retention.ms=-1");
        assertThat(configs("east", "migrated")).containsEntry("retention.ms", "-1");
        sites.run(ExitCode.OK, "--cluster east sync migrated");
        assertThat(configs("east", "migrated")).as("after a sync").containsEntry("retention.ms", "-1");
        assertThat(json("--cluster east verify migrated").path("olderOnSource").asLong(-1))
                .isZero();
        sites.run(ExitCode.OK, "--cluster east promote migrated --yes --quiet-period 1s");
        assertThat(logStart("east", "migrated")).isZero();
    }

    @Test
    @Tag("invariant")
    void aSwitchoverAndBackKeepTheHistoryAndTheConfigsOfBothClusters() throws Exception {
        String topic = "switched";
        Map<String, String> ofWest = Map.of("retention.ms", "-1");
        assertThat(mirror(
                        topic,
                        ofWest,
                        " --set topic.config.retention.ms=" + DAY + " --set topic.config.flush.ms=999999"))
                .contains("retention.ms=" + DAY);
        awaitStart("east", topic, OLD);
        awaitReason("east", topic, "OLDER_ON_SOURCE");
        assertThat(json("--cluster east verify " + topic).path("olderOnSource").asLong())
                .isEqualTo(OLD);
        assertThat(json("--cluster east plan failover " + topic)
                        .path("warnings")
                        .toString())
                .contains(" " + OLD + " ");
        Map<String, String> ofEast = configs("east", topic);

        JsonNode plan = json("--cluster east plan switchover " + topic);
        assertThat(plan.at("/details/older records only on west").asText()).isEqualTo(Integer.toString(OLD));
        String reverse = plan.at("/details/reverse mirror").asText();
        sites.run(ExitCode.OK, "--cluster east switchover " + topic + " --yes");
        awaitReason("west", reverse, "OWN_RETENTION");
        deleteBefore("east", topic, OLD + 1);
        outlastDelay(reverse, topic);
        assertThat(logStart("west", topic)).isZero();
        assertThat(configs("west", topic)).isEqualTo(ofWest);

        sites.run(ExitCode.OK, "--cluster west switchover " + reverse + " --yes");
        sites.run(ExitCode.OK, "--cluster east sync " + topic);
        assertThat(logStart("west", topic)).isZero();
        assertThat(List.of(configs("west", topic), configs("east", topic))).containsExactly(ofWest, ofEast);
    }

    @Test
    @Tag("invariant")
    void aFailbackRemovesOnlyTheConfirmedTailAndThenFollowsNewDeletions() throws Exception {
        String topic = "returned";
        mirror(topic, Map.of(), "");
        sites.run(ExitCode.OK, "--cluster east failover " + topic + " --yes");
        write("west", topic, 10, Duration.ofHours(1));
        write("east", topic, 20, Duration.ZERO);
        deleteBefore("east", topic, OLD);

        String failback = "--cluster east failback " + topic + " --active east --confirm-loss 10";
        assertThat(json(failback + " --dry-run")
                        .at("/details/older records only on west")
                        .asText())
                .isEqualTo(Integer.toString(OLD));
        JsonNode done = json(failback + " --yes");
        String reverse = done.path("mirror").asText();
        outlastDelay(reverse, topic);
        assertThat(logStart("west", topic)).isZero();
        assertThat(configs("west", topic)).isEmpty();

        deleteBefore("east", topic, OLD + 50);
        awaitStart("west", topic, OLD + 50);
    }
}
