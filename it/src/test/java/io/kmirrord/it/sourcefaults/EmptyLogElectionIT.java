// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourcefaults;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Elections on the source while partitions that were started with {@code --from latest} are still empty. */
@Tag("sources")
final class EmptyLogElectionIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final TopicPartition UNCLEAN = new TopicPartition("unclean", 0);
    private static final TopicPartition CLEAN = new TopicPartition("clean", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void recordsThatReuseOffsetsBelowTheStartAreReplicated() {
        MirrorFixture fixture = MirrorFixture.start(
                CLUSTERS, Sites.source(), KafkaCluster.builder().brokers(1), List.of(), Map.of());
        KafkaCluster source = fixture.source();
        for (TopicPartition partition : List.of(UNCLEAN, CLEAN)) {
            Records.create(
                    source,
                    new NewTopic(partition.topic(), Map.of(0, List.of(1, 2)))
                            .configs(Map.of("unclean.leader.election.enable", "true", "min.insync.replicas", "1")));
        }
        Records.write(source, UNCLEAN, 100, "kept");
        Records.write(source, CLEAN, 200, "kept");
        source.node(2).kill();
        Records.write(source, UNCLEAN, 100, "lost");
        Console start = Console.at(
                fixture.destination(), "start", fixture.mirror(), "--topics", "unclean,clean", "--from", "latest");
        assertThat(start.exitCode()).as(start.out() + start.err()).isZero();
        awaitOffsets(fixture, UNCLEAN, 200, 200);

        fixture.daemons().beside(1).kill();
        source.node(1).kill();
        source.node(2).start();
        Records.write(source, UNCLEAN, 150, "new");
        Records.write(source, CLEAN, 50, "new");
        fixture.daemons().beside(1).start();

        awaitOffsets(fixture, UNCLEAN, 100, 250);
        awaitOffsets(fixture, CLEAN, 200, 250);
    }

    private static void awaitOffsets(MirrorFixture fixture, TopicPartition partition, long start, long end) {
        Offsets expected = new Offsets(start, end, end);
        assertThat(Poll.until(
                        SOON,
                        () -> fixture.destinationOffsets().require(partition).equals(expected)))
                .as(() -> fixture.destinationOffsets().require(partition) + fixture.daemonLogs())
                .isTrue();
    }
}
