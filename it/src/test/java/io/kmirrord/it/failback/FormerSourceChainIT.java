// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A failover closes its source and no other cluster (I31). West has three brokers, east mirrors it, and north mirrors east. That a topic
 * stays open is checked after a later failover has closed another one, because the cluster has then read the earlier failover too.
 */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FormerSourceChainIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final String INSISTING = " --yes --accept SOURCE_RUNNING --timeout 3m";
    private static final List<String> TOPICS = List.of("restored", "absent", "chained", "returned", "later");

    private static Site west;
    private static Site east;
    private static Map<String, String> environment;

    @BeforeAll
    static void start() throws IOException {
        Map<String, String> closing = Map.of("close.after.failover", Site.DEFAULT);
        west = CLUSTERS.manage(
                Site.start(CLUSTERS, "west", KafkaCluster.builder().brokers(3), closing));
        east = CLUSTERS.manage(Site.start(CLUSTERS, "east", KafkaCluster.builder(), closing));
        Site north = CLUSTERS.manage(Site.start(CLUSTERS, "north", KafkaCluster.builder(), closing));
        StringBuilder named = new StringBuilder();
        Map.of("west", west, "east", east, "north", north)
                .forEach((name, site) -> named.append("%s.bootstrap.servers=%s%n"
                        .formatted(name, site.cluster().bootstrapServers())));
        Path file = Files.writeString(CLUSTERS.dir().resolve("clusters.properties"), named);
        environment = Map.of("MIRRORCTL_CLUSTERS", file.toString());
        connect(east, "west", west);
        connect(east, "north", north);
        connect(north, "east", east);
        connect(west, "north", north);
        for (String topic : TOPICS) {
            Records.create(west.cluster(), topic, 1, 3);
            Records.write(west.cluster(), topic, 1, 10);
        }
        Records.create(east.cluster(), "own", 1, 1);
        run("east create west --source west --set replication.factor=1 --topics " + String.join(",", TOPICS));
        run("east start west --timeout 3m");
        TOPICS.forEach(topic -> UnevenSites.awaitEnd(east, new TopicPartition(topic, 0), 10));
        run("north create east --source east --topics chained,own");
        run("north start east --timeout 3m");
        UnevenSites.awaitEnd(north, new TopicPartition("chained", 0), 10);
    }

    private static void connect(Site site, String name, Site peer) {
        site.daemons()
                .profiles()
                .write(name, Map.of("bootstrap.servers", peer.cluster().bootstrapServers()));
    }

    private static String run(String line) {
        Console run = Console.script(environment, ("--cluster " + line).split(" ", -1));
        assertThat(run.exitCode()).as(line + "\n" + run.out() + run.err()).isEqualTo(ExitCode.OK);
        return run.out() + run.err();
    }

    private static void awaitClosed(Site site, String name, String topic) {
        eventually(() -> assertThat(run(name + " list")).containsPattern("rejects writes to: [a-z, ]*" + topic));
        eventually(() -> assertThat(FormerSourceIT.accepts(site, topic)).isFalse());
    }

    @Test
    @Order(1)
    void aRestoredStateClosesNothingUntilTheFailoverIsRepeated() throws Exception {
        Path export = CLUSTERS.dir().resolve("east.jsonl");
        run("east failover west --topics restored" + INSISTING);
        run("east state export " + export);
        east.daemons().beside(1).kill();
        east.offsets().admin().deleteTopics(List.of("__mirror_state")).all().get();
        run("east state import --force " + export);
        east.reopenMirrors();
        east.daemons().beside(1).start();
        connect(west, "east", east);

        eventually(() -> assertThat(run("west list")).contains("both clusters accept writes to: restored"));
        assertThat(FormerSourceIT.accepts(west, "restored")).isTrue();
        run("east failover west --topics restored" + INSISTING);
        awaitClosed(west, "west", "restored");
    }

    @Test
    @Order(2)
    void theMiddleOfAChainStaysOpenAfterItsOwnLaterFailover() {
        run("north failover east --topics chained" + INSISTING);
        assertThat(FormerSourceIT.accepts(west, "chained")).isTrue();
        run("east failover west --topics chained" + INSISTING);
        awaitClosed(west, "west", "chained");

        run("north failover east --topics own" + INSISTING);
        awaitClosed(east, "east", "own");
        assertThat(FormerSourceIT.accepts(east, "chained")).isTrue();
    }

    @Test
    @Order(3)
    void theActiveClusterStaysOpenAfterTheMirrorThatOpenedItIsDeleted() {
        run("east failover west --topics returned" + INSISTING);
        awaitClosed(west, "west", "returned");
        Records.write(east.cluster(), "returned", 1, 1);
        run("east failback west --topics returned --yes --active east --timeout 3m");
        TopicPartition returned = new TopicPartition("returned", 0);
        UnevenSites.awaitEnd(west, returned, east.offsets().require(returned).highWatermark());
        run("west promote east --quiet-period 1s --yes --timeout 3m");
        run("west delete east --yes");

        run("east failover west --topics later" + INSISTING);
        awaitClosed(west, "west", "later");
        assertThat(FormerSourceIT.accepts(west, "returned")).isTrue();
    }

    @Test
    @Order(4)
    void aBrokerThatWasAbsentAtTheClosureRejectsWritesAsTheLeader() throws Exception {
        TopicPartition absent = new TopicPartition("absent", 0);
        int preferred = partition(absent).replicas().getFirst().id();
        KafkaNode broker = west.cluster().brokers().stream()
                .filter(node -> node.id() == preferred)
                .findFirst()
                .orElseThrow();
        west.daemons().beside(preferred).stop();
        broker.stop();
        run("east failover west --topics absent" + INSISTING);
        awaitClosed(west, "west", "absent");

        broker.start();
        eventually(() -> assertThat(partition(absent).isr()).hasSize(3));
        west.offsets()
                .admin()
                .electLeaders(ElectionType.PREFERRED, Set.of(absent))
                .partitions()
                .get();
        eventually(() -> assertThat(partition(absent).leader().id()).isEqualTo(preferred));
        assertThat(FormerSourceIT.accepts(west, "absent")).isFalse();
        run("west reopen west --topics absent --yes");
        eventually(() -> assertThat(FormerSourceIT.accepts(west, "absent")).isTrue());
    }

    private static TopicPartitionInfo partition(TopicPartition partition) {
        return answer(west.offsets()
                        .admin()
                        .describeTopics(List.of(partition.topic()))
                        .allTopicNames())
                .values()
                .stream()
                .flatMap(topic -> topic.partitions().stream())
                .findFirst()
                .orElseThrow();
    }
}
