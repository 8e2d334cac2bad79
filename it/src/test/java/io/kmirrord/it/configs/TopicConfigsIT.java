// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.configs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the guide's table of how topic configs are synced, between an older source and a destination of one broker. */
@Tag("sync")
class TopicConfigsIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String HOUR = "3600000";
    private static final String DAY = "86400000";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static TopicSettings there;
    private static TopicSettings here;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                Sites.oneBroker(Versions.OLD_SOURCES.get(0)).property("message.max.bytes", "2000000"),
                KafkaCluster.builder().brokers(1),
                List.of(),
                Map.of(
                        "configs.sync.interval.ms",
                        "300",
                        "source.shrink.delay.ms",
                        HOUR,
                        "topic.properties.exclude",
                        "flush.ms",
                        "topic.config.segment.ms",
                        HOUR));
        KafkaCluster source = fixture.source();
        there = CLUSTERS.manage(new TopicSettings(source));
        here = CLUSTERS.manage(new TopicSettings(fixture.destination()));
    }

    private static void mirrored(String topic, Map<String, String> configs) {
        there.create(topic, configs);
        fixture.startTopics(List.of(topic));
        fixture.mirrors().awaitState(fixture.mirror(), topic, 1, StateName.MIRRORING, SOON);
    }

    /** Omits the timestamp limit that every topic of a source before Kafka 4 gets. */
    private static Map<String, String> own(String topic) {
        Map<String, String> own = new HashMap<>(here.own(topic));
        own.remove("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
        return own;
    }

    private static void awaitHere(String topic, Map<String, String> configs) {
        assertThat(Poll.until(SOON, () -> own(topic).equals(configs)))
                .as(() -> own(topic) + " instead of " + configs + "\n" + fixture.notSynced() + "\n"
                        + fixture.daemonLogs())
                .isTrue();
    }

    private static void awaitReported(String words) {
        assertThat(Poll.until(SOON, () -> fixture.notSynced().contains(words)))
                .as(() -> words + " is not in " + fixture.notSynced() + "\n" + fixture.daemonLogs())
                .isTrue();
    }

    private static RecordValue.ConfigSync memory(String topic) {
        return (RecordValue.ConfigSync) fixture.mirrors()
                .topic()
                .readToEnd(view -> {
                    long generation =
                            view.desired(fixture.mirror(), topic).orElseThrow().generation();
                    return view.get(new RecordKey.ConfigSync(fixture.mirror(), topic, generation))
                            .orElseThrow();
                })
                .join();
    }

    @Test
    void setChangedRemovedOverriddenExcluded() {
        mirrored("rows", Map.of("retention.ms", DAY, "flush.ms", "5", "segment.ms", DAY, "max.message.bytes", "70000"));
        Map<String, String> created = Map.of("retention.ms", DAY, "segment.ms", HOUR, "max.message.bytes", "70000");
        assertThat(own("rows")).as("from the first byte on").isEqualTo(created);
        assertThat(here.own("rows").containsKey("message.timestamp.after.max.ms"))
                .isEqualTo(fixture.source().version().compareTo(KafkaVersion.parse("4.0.0")) < 0);

        there.set("rows", Map.of("compression.type", "gzip", "max.message.bytes", "80000", "min.insync.replicas", "1"));
        here.set("rows", Map.of("flush.messages", "7", "flush.ms", "9"));
        awaitHere(
                "rows",
                Map.of(
                        "retention.ms", DAY,
                        "segment.ms", HOUR,
                        "max.message.bytes", "80000",
                        "compression.type", "gzip",
                        "flush.messages", "7",
                        "flush.ms", "9"));

        here.set("rows", Map.of("max.message.bytes", "90000", "segment.ms", DAY));
        here.remove("rows", "compression.type");
        awaitHere(
                "rows",
                Map.of(
                        "retention.ms", DAY,
                        "segment.ms", HOUR,
                        "max.message.bytes", "80000",
                        "compression.type", "gzip",
                        "flush.messages", "7",
                        "flush.ms", "9"));

        // The destination's default retention is longer, so no records are lost.
        there.remove("rows", "retention.ms", "max.message.bytes", "compression.type", "flush.ms");
        awaitHere("rows", Map.of("segment.ms", HOUR, "flush.messages", "7", "flush.ms", "9"));
    }

    @Test
    void aTopicWithAnObsoleteValueIsCreatedWithTheNearestOneAndReplicated() {
        assumeThat(fixture.source().version())
                .as("Kafka 4 accepts no segments this small, as a source neither")
                .isLessThan(KafkaVersion.parse("4.0.0"));
        mirrored("small-segments", Map.of("segment.bytes", "20000", "retention.ms", DAY));
        assertThat(own("small-segments"))
                .isEqualTo(Map.of("retention.ms", DAY, "segment.ms", HOUR, "segment.bytes", "1048576"));
        Records.write(fixture.source(), "small-segments", 1, 10);
        fixture.awaitMirrored(List.of("small-segments"));
        assertThat(fixture.notSynced()).doesNotContain("small-segments segment.bytes");
    }

    @Test
    @DisplayName(
            "Source data loss: a change that lowers the mirror's retention waits, is reported, and is dropped if it is reverted")
    void aRetentionReductionIsDelayed() {
        mirrored("shrinks", Map.of("retention.ms", DAY));
        mirrored("mistaken", Map.of("cleanup.policy", "compact"));
        mirrored("events", Map.of());
        there.set("shrinks", Map.of("retention.ms", HOUR));
        there.set("mistaken", Map.of("cleanup.policy", "delete", "max.message.bytes", "70000"));
        awaitReported("config shrinks retention.ms is " + HOUR + " on the source, " + DAY
                + " on the destination: the change would retain less data");
        there.set("events", Map.of("cleanup.policy", "compact", "max.message.bytes", "70000"));
        awaitReported("config events cleanup.policy is compact on the source, delete on the destination: the change"
                + " would retain less data");
        awaitHere("events", Map.of("segment.ms", HOUR, "max.message.bytes", "70000"));
        there.remove("events", "cleanup.policy");
        assertThat(Poll.until(SOON, () -> memory("events").shrinks().isEmpty())).isTrue();
        // The other config changes were not delayed.
        awaitHere("mistaken", Map.of("cleanup.policy", "compact", "segment.ms", HOUR, "max.message.bytes", "70000"));
        assertThat(memory("mistaken").shrinks()).containsKey("cleanup.policy");
        assertThat(own("shrinks")).containsEntry("retention.ms", DAY);
        there.set("mistaken", Map.of("cleanup.policy", "compact"));
        assertThat(Poll.until(SOON, () -> memory("mistaken").shrinks().isEmpty()))
                .isTrue();
        Console shorter =
                Console.at(fixture.destination(), "config", fixture.mirror(), "--set", "source.shrink.delay.ms=100");
        assertThat(shorter.exitCode()).as(shorter.err()).isEqualTo(ExitCode.OK);
        awaitHere("shrinks", Map.of("retention.ms", HOUR, "segment.ms", HOUR));
        assertThat(own("mistaken")).containsEntry("cleanup.policy", "compact");
        assertThat(own("events")).doesNotContainKey("cleanup.policy");
    }

    @Test
    void unsyncableConfigsAreReportedAndTheRestSyncsWithoutSteadyStateWrites() {
        mirrored("odd", Map.of("unclean.leader.election.enable", "true"));
        mirrored("pacer", Map.of());
        there.set("odd", Map.of("compression.type", "lz4"));
        boolean old = fixture.source().version().compareTo(KafkaVersion.parse("4.0.0")) < 0;
        if (old) {
            // Kafka 4 does not accept segments this small, even as a source.
            there.set("odd", Map.of("segment.bytes", "20000"));
        }
        awaitHere(
                "odd",
                old
                        ? Map.of("segment.ms", HOUR, "compression.type", "lz4", "segment.bytes", "1048576")
                        : Map.of("segment.ms", HOUR, "compression.type", "lz4"));
        awaitReported("topic odd the source may elect a leader that lacks records");
        awaitReported("config max.message.bytes defaults to 2000000 on the source and 1048588 on the destination:"
                + " the destination would reject larger records after a failover");
        RecordValue.ConfigSync before = memory("odd");
        for (String bytes : List.of("50000", "60000", "70000")) {
            there.set("pacer", Map.of("max.message.bytes", bytes));
            awaitHere("pacer", Map.of("segment.ms", HOUR, "max.message.bytes", bytes));
        }
        assertThat(memory("odd")).as("rounds have passed").isEqualTo(before);
    }
}
