// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.SharedCluster;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.codec.ProgressCodec;
import io.kmirrord.statetopic.kafka.ClientSettings;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.progress.ProgressLog.Period;
import io.kmirrord.statetopic.progress.SnapshotRecords.Contents;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("state")
final class ConsumerLogIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final PartitionProgress REPORT =
            new PartitionProgress(new PartitionId("west", new UUID(1, 2), 0), "orders", 1, 0, 9, 9, 9, 0, -1, 1, "", 1);

    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    @Test
    void aPeriodOfOneNodeHasOnlyItsRecordsAndPeriodsDoNotOverlap() throws Exception {
        StateTopicConfig config = SHARED.config("periods");
        List<Integer> nodes = IntStream.rangeClosed(1, 15).boxed().toList();
        try (StateTopic topic = SHARED.open(config);
                Producer<byte[], byte[]> producer = new KafkaProducer<>(ClientSettings.progressProducer(config));
                Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(ClientSettings.progressConsumer(config))) {
            assertThat(topic.health().isHealthy()).isTrue();
            List<Long> timestamps = new ArrayList<>();
            for (int node : nodes) {
                for (ProducerRecord<byte[], byte[]> record :
                        SnapshotRecords.of(new ProgressCodec(), config.progressTopic(), node, List.of(REPORT))) {
                    timestamps.add(producer.send(record).get().timestamp());
                }
            }
            assertThat(Poll.until(
                            PATIENCE,
                            () -> nodes(new ConsumerLog(consumer, config.progressTopic()), new Period(0, Period.END))
                                            .size()
                                    == nodes.size()))
                    .isTrue();
            ProgressLog log = new ConsumerLog(consumer, config.progressTopic());
            long middleMs = timestamps.get(8);
            assertThat(nodes(log, new Period(middleMs, Period.END)))
                    .containsExactlyInAnyOrderElementsOf(nodes.stream()
                            .filter(node -> timestamps.get(node - 1) >= middleMs)
                            .toList());
            assertThat(nodes(log, new Period(0, middleMs)))
                    .containsExactlyInAnyOrderElementsOf(nodes.stream()
                            .filter(node -> timestamps.get(node - 1) < middleMs)
                            .toList());
            for (int node : nodes) {
                assertThat(nodes(log, new Period(0, Period.END, OptionalInt.of(node))))
                        .containsExactly(node);
            }
        }
    }

    private static List<Integer> nodes(ProgressLog log, Period period) {
        List<Integer> nodes = new ArrayList<>();
        assertThat(log.scan(
                        period,
                        Deadline.in(PATIENCE),
                        record -> nodes.add(
                                Contents.read(record.headers()).orElseThrow().nodeId())))
                .isTrue();
        return nodes;
    }
}
