// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.ShareGroups;
import io.kmirrord.it.fixture.Shared;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Share groups start on the destination at the offset that they had reached on the source (KIP-932). */
@Tag("push")
class ShareGroupsIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int RECORDS = 1_000;
    private static final int MORE = 100;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static ShareGroups there;
    private static ShareGroups here;

    @BeforeAll
    static void start() {
        fixture = CLUSTERS.share(Shared.ONE_TO_ONE);
        fixture.define(Map.of("groups.sync.interval.ms", "300"));
        KafkaCluster source = fixture.source();
        there = CLUSTERS.manage(new ShareGroups(source));
        here = CLUSTERS.manage(new ShareGroups(fixture.destination()));
    }

    private static TopicPartition mirrored(String topic) {
        Records.create(fixture.source(), topic, 1, 1);
        Records.write(fixture.source(), topic, 1, RECORDS);
        fixture.startTopics(List.of(topic));
        fixture.awaitMirrored(List.of(topic));
        return new TopicPartition(topic, 0);
    }

    private static void awaitStart(String group, TopicPartition partition, long start) {
        assertThat(Poll.until(SOON, () -> here.start(group, partition) == start))
                .as(() -> group + " is at " + here.start(group, partition) + ", not at " + start + "\n"
                        + fixture.notSynced() + fixture.daemonLogs())
                .isTrue();
    }

    private static Set<Long> receive(KafkaShareConsumer<byte[], byte[]> consumer, int count) {
        Set<Long> offsets = new TreeSet<>();
        assertThat(Poll.until(SOON, () -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                    return offsets.size() >= count;
                }))
                .as(() -> offsets.size() + " of " + count + " records were received")
                .isTrue();
        return offsets;
    }

    private static void acknowledge(KafkaShareConsumer<byte[], byte[]> consumer, int count) {
        assertThat(receive(consumer, count)).hasSize(count);
        assertThat(consumer.commitSync(SOON).values()).containsExactly(Optional.empty());
    }

    @Test
    void aGroupContinuesWithoutLossAndFollowsMovesInBothDirections() {
        TopicPartition partition = mirrored("shared");
        there.fromTheBeginning("g");
        try (KafkaShareConsumer<byte[], byte[]> consumer = there.consumer("g", "shared")) {
            // Kafka stores each acknowledgement with the start offset from before it. If the consumer merged both into
            // one request, the stored start offset would stay 0.
            acknowledge(consumer, RECORDS);
            Records.write(fixture.source(), partition, MORE, 10);
            acknowledge(consumer, MORE);
        }
        long start = there.start("g", partition);
        assertThat(start).isGreaterThanOrEqualTo(RECORDS);
        awaitStart("g", partition, start);
        there.set("g", partition, 300);
        awaitStart("g", partition, 300);
        there.set("g", partition, 700);
        awaitStart("g", partition, 700);
        fixture.mirrors().request(fixture.mirror(), List.of("shared"), Desired.STOPPED);
        fixture.mirrors().awaitState(fixture.mirror(), "shared", 1, StateName.STOPPED, SOON);
        there.set("g", partition, 100);
        Set<Long> read;
        try (KafkaShareConsumer<byte[], byte[]> consumer = here.consumer("g", "shared")) {
            read = receive(consumer, RECORDS + MORE - 700);
        }
        assertThat(read).first().isEqualTo(700L);
        assertThat(read).hasSize(RECORDS + MORE - 700);
    }

    @Test
    void aGroupThatIsUsedOnTheDestinationIsSkippedAndReported() {
        TopicPartition partition = mirrored("used");
        there.set("u", partition, 200);
        awaitStart("u", partition, 200);
        try (KafkaShareConsumer<byte[], byte[]> consumer = here.consumer("u", "used")) {
            assertThat(Poll.until(
                            SOON, () -> !consumer.poll(Duration.ofMillis(100)).isEmpty()))
                    .isTrue();
            there.set("u", partition, 900);
            assertThat(Poll.until(SOON, () -> {
                        consumer.poll(Duration.ofMillis(100));
                        return fixture.notSynced().contains("group u");
                    }))
                    .as(fixture::notSynced)
                    .isTrue();
        }
    }
}
