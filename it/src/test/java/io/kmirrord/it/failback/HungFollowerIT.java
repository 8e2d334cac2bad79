// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.NewTopics;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A follower keeps its session, but its first write of a leader epoch checkpoint never returns. */
@Tag("failback")
final class HungFollowerIT {
    private static final String TOPIC = "wide";

    /** Several times the marks that may be in flight; {@code MarkEffectsTest} counts those. */
    private static final int COUNT = 400;

    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, COUNT)
            .mapToObj(number -> new TopicPartition(TOPIC, number))
            .toList();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void aFailoverOpensEveryPartitionWithItsMarkOnTheOtherReplicas() throws Exception {
        UnevenSites sites = UnevenSites.start(CLUSTERS);
        KafkaCluster west = sites.west().cluster();
        NewTopics.create(sites.east().offsets().admin(), Duration.ofMinutes(5), new NewTopic(TOPIC, COUNT, (short) 1));

        sites.run(ExitCode.OK, "west create east --source east --topics wide --set replication.factor=3");
        sites.run(ExitCode.OK, "west start east --timeout 5m");
        // A broker whose fetcher hangs may stop applying metadata, so it must lead nothing.
        Admin admin = sites.west().offsets().admin();
        Optional<NewPartitionReassignment> order = Optional.of(new NewPartitionReassignment(List.of(1, 2, 3)));
        admin.alterPartitionReassignments(PARTITIONS.stream().collect(Collectors.toMap(one -> one, _ -> order)))
                .all()
                .get();
        eventually(() -> {
            admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(PARTITIONS))
                    .partitions()
                    .get();
            assertThat(admin.describeTopics(List.of(TOPIC))
                            .allTopicNames()
                            .get()
                            .values())
                    .flatMap(TopicDescription::partitions)
                    .allMatch(one -> one.leader().id() == 1 && one.isr().size() == 3);
        });
        write(sites.east().cluster());
        eventually(() -> assertThat(PARTITIONS).allMatch(partition -> batches(west, 3, partition) == 1));

        sites.run(ExitCode.OK, "west verify east --timeout 5m");
        sites.east().cluster().node(1).kill();
        assertThat(sites.output("west diff east")).contains("cannot reach the source", "Connection refused");
        assertThat(sites.output("west check east")).contains("0 of 3 daemons", "(unknown): the source cannot be read");

        List<Path> pipes = PARTITIONS.stream()
                .map(partition -> west.node(3).logDirs().getFirst().resolve(partition + "/leader-epoch-checkpoint.tmp"))
                .toList();
        List<String> command = new ArrayList<>(List.of("mkfifo"));
        pipes.forEach(pipe -> command.add(pipe.toString()));
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
        try {
            sites.run(ExitCode.OK, "west failover east --yes --timeout 5m");

            assertThat(PARTITIONS).allSatisfy(partition -> {
                assertThat(batches(west, 2, partition))
                        .isEqualTo(batches(west, 1, partition))
                        .isGreaterThan(1);
                assertThat(batches(west, 3, partition))
                        .as("the follower is still hung")
                        .isOne();
            });
            write(west);
            assertThat(sites.output("west plan failback east")).contains("is unreachable", "Connection refused");
        } finally {
            west.node(3).kill();
        }
    }

    private static void write(KafkaCluster cluster) {
        Records.write(
                cluster,
                PARTITIONS.stream()
                        .map(one -> new ProducerRecord<byte[], byte[]>(TOPIC, one.partition(), null, new byte[1]))
                        .toList());
    }

    private static int batches(KafkaCluster cluster, int node, TopicPartition partition) {
        return LogBytes.batches(cluster.node(node), partition).size();
    }
}
