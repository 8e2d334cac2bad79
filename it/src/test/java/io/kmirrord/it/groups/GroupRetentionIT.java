// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Brokers expire offsets some time after the last commit, in this test after a minute. A mirror's offsets last until its failover. */
@Tag("sync")
class GroupRetentionIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Duration FORGOTTEN = Duration.ofMinutes(5);
    private static final TopicPartition PARTITION = new TopicPartition("idle", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void anIdleGroupKeepsItsOffsetThroughAnOutageLongerThanOffsetRetention() {
        MirrorFixture fixture = MirrorFixture.start(
                CLUSTERS,
                Sites.oneBroker(),
                KafkaCluster.builder()
                        .brokers(1)
                        .property("offsets.retention.minutes", "1")
                        .property("offsets.retention.check.interval.ms", "500"),
                List.of(),
                // A request to a dead source must take less time than the destination's offset retention.
                Map.of(
                        "groups.sync.interval.ms", "300",
                        "groups.exclude", "forgotten",
                        "source.request.timeout.ms", "1000"));
        KafkaCluster source = fixture.source();
        Places here = CLUSTERS.manage(new Places(fixture.destination()));
        Records.create(source, PARTITION.topic(), 1, 1);
        Records.write(source, PARTITION.topic(), 1, 10);
        fixture.startTopics(List.of(PARTITION.topic()));
        fixture.awaitMirrored(List.of(PARTITION.topic()));
        try (Places there = new Places(source)) {
            there.commit("reader", PARTITION, 7);
        }
        assertThat(Poll.until(SOON, () -> here.offset("reader", PARTITION) == 7))
                .as(fixture::daemonLogs)
                .isTrue();
        source.brokers().forEach(KafkaNode::kill);

        // This commit is later than the last one that the source can have caused, so once it has expired, the earlier
        // one would have too.
        here.commit("forgotten", PARTITION, 5);
        assertThat(Poll.until(FORGOTTEN, () -> here.offset("forgotten", PARTITION) < 0))
                .isTrue();
        assertThat(here.offset("reader", PARTITION)).as(fixture::daemonLogs).isEqualTo(7);
        Console done = Console.at(fixture.destination(), "failover", fixture.mirror(), "--timeout", "60s");
        assertThat(done.exitCode()).as(done.err() + done.out()).isZero();
        assertThat(here.offset("reader", PARTITION)).isEqualTo(7);
    }
}
