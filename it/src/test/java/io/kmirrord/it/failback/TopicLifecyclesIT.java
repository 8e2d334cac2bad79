// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Topics that are reused, promoted in waves, expired or not the mirror's. Each test has a mirror of the topics NAME-.*. */
@Tag("failback")
class TopicLifecyclesIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;

    @BeforeAll
    static void start() {
        sites = TwoSites.start(CLUSTERS, prompt(), prompt());
    }

    private static KafkaClusterBuilder prompt() {
        return KafkaCluster.builder()
                .property("log.retention.check.interval.ms", "500")
                .property("log.initial.task.delay.ms", "500");
    }

    private static Admin admin(String cluster) {
        return sites.site(cluster).offsets().admin();
    }

    private static String run(String cluster, String line) {
        return sites.run(ExitCode.OK, "--cluster " + cluster + " " + line);
    }

    private static void create(String cluster, String topic, int records) {
        Records.create(sites.cluster(cluster), topic, 1, 1);
        write(cluster, topic, records);
    }

    private static void write(String cluster, String topic, int records) {
        Records.write(sites.cluster(cluster), new TopicPartition(topic, 0), records, 10);
    }

    private static void mirror(String name) {
        run("east", "create " + name + " --source west --topics " + name + "-.*");
        run("east", "start " + name);
    }

    private static void awaitOffset(String cluster, String topic, OffsetSpec which, long offset) {
        TopicPartition partition = new TopicPartition(topic, 0);
        assertThat(Poll.until(
                        SOON,
                        () -> admin(cluster)
                                .listOffsets(Map.of(partition, which))
                                .partitionResult(partition)
                                .toCompletionStage()
                                .toCompletableFuture()
                                .handle((found, missing) -> found != null && found.offset() == offset)
                                .join()))
                .as("%s reaches %d on %s", topic, offset, cluster)
                .isTrue();
    }

    private static void awaitReported(String mirror, String text) {
        assertThat(Poll.until(
                        SOON,
                        () -> sites.run("--cluster east describe " + mirror + " -o json")
                                .out()
                                .contains(text)))
                .as("%s reports %s", mirror, text)
                .isTrue();
    }

    /** Returns the reverse mirror. */
    private static String switchover(String cluster, String mirror) throws IOException {
        Console result = sites.run("--cluster " + cluster + " switchover " + mirror + " --yes -o json");
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        return result.json().at("/details/reverse mirror").asText();
    }

    @Test
    void aReusedNameIsMirroredOrReportedAndCounted() throws Exception {
        List.of("t-live", "t-old", "t-kept").forEach(topic -> create("west", topic, 5));
        mirror("t");
        admin("west").deleteTopics(List.of("t-old", "t-kept")).all().get();
        run("east", "stop t --topics t-old,t-kept");
        admin("east").deleteTopics(List.of("t-old")).all().get();

        create("west", "t-old", 500);
        create("west", "t-kept", 777);

        awaitOffset("east", "t-old", OffsetSpec.latest(), 500);
        awaitReported("t", "EXISTS_AT_DESTINATION");
        assertThat(sites.run("--cluster east plan failover t").out()).contains("t-kept", "777 records");

        admin("east").deleteTopics(List.of("t-kept")).all().get();
        awaitOffset("east", "t-kept", OffsetSpec.latest(), 777);
    }

    @Test
    void theNextWaveLeavesAPromotedTopicAlone() throws Exception {
        TopicPartition first = new TopicPartition("wave-1", 0);
        create("west", "wave-1", 100);
        create("west", "wave-2", 100);
        admin("west")
                .alterConsumerGroupOffsets("app", Map.of(first, new OffsetAndMetadata(40)))
                .all()
                .get();
        run("east", "create wave --source west --topics wave-.*");
        run("east", "start wave --topics wave-1");
        run("east", "promote wave --topics wave-1 --yes --quiet-period 1s");
        admin("east")
                .alterConsumerGroupOffsets("app", Map.of(first, new OffsetAndMetadata(100)))
                .all()
                .get();

        assertThat(run("east", "start wave")).contains("taken them over: wave-1");

        awaitOffset("east", "wave-2", OffsetSpec.latest(), 100);
        run("east", "sync wave");
        assertThat(admin("east")
                        .listConsumerGroupOffsets("app")
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(first))
                .extracting(OffsetAndMetadata::offset)
                .isEqualTo(100L);
        write("east", "wave-1", 1);
    }

    @Test
    void aStandbyThatHasExpiredIsSwitchedBack() throws Exception {
        String topic = "expired-a";
        Records.create(sites.cluster("west"), topic, 1, 1);
        mirror("expired");
        String reverse = switchover("east", "expired");
        write("east", topic, 100);
        awaitOffset("west", topic, OffsetSpec.latest(), 101);
        run("west", "config " + reverse + " --set topic.config.retention.ms=1000 --set on.source.shrink=apply");
        run("west", "sync " + reverse);
        awaitOffset("west", topic, OffsetSpec.earliest(), 101);
        // Otherwise the next mark expires before east has replicated it, which is a gap.
        run("west", "config " + reverse + " --set topic.config.retention.ms=3600000");
        run("west", "sync " + reverse);

        // The raised retention no longer explains the missing records.
        switchover("west", reverse + " --accept BEGINNING_LOST");

        assertThat(sites.run("--cluster west describe " + reverse + " --all -o json")
                        .json()
                        .findValuesAsText("lastMirrorEpoch"))
                .containsOnly("-1");
        awaitOffset("east", topic, OffsetSpec.latest(), 102);
        assertThat(Committed.records(sites.cluster("east"), topic)).hasSize(100);
    }

    @Test
    void aReplacementNamesTheConfigsThatItDrops() {
        create("west", "empty-a", 5);
        Records.create(
                sites.cluster("east"), new NewTopic("empty-a", 1, (short) 1).configs(Map.of("retention.ms", "-1")));
        run("east", "create empty --source west --topics empty-.*");

        assertThat(run("east", "start empty --replace-empty --dry-run")).contains("empty-a (retention.ms=-1)");
        assertThat(run("east", "start empty --replace-empty")).contains("empty-a (retention.ms=-1)");
    }

    @Test
    void theStandbysOwnTopicsStayOutOfBothDirections() throws Exception {
        create("west", "own-a", 5);
        create("east", "own-east", 5);
        mirror("own");
        awaitReported("own", "LOCAL_TOPIC");
        String definition = run("east", "export own");

        run("east", "failover own --yes");
        create("east", "own-new", 7);

        Console failback = sites.run("--cluster east failback own --active east --yes -o json");
        assertThat(failback.exitCode()).as(failback.out() + failback.err()).isZero();
        assertThat(failback.out()).contains("as the standby: own-east");
        assertThat(run("east", "failback own --active east --yes")).contains("as the standby: own-east");
        assertThat(run("east", "plan failback own")).contains("as the standby: own-east");
        awaitOffset("west", "own-new", OffsetSpec.latest(), 7);
        switchover("west", failback.json().path("mirror").asText());

        assertThat(admin("west").listTopics().names().get()).doesNotContain("own-east");
        assertThat(run("east", "export own")).isEqualTo(definition);
        write("east", "own-east", 1);
    }
}
