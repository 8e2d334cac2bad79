// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statetopic.RawRecords;
import io.kmirrord.statetopic.SharedCluster;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.Cluster;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the abort of a dead daemon's transaction while another daemon writes (hazards.md#aborted-state-write). */
@Tag("push")
final class HangingTransactionsIT {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    @Test
    void aLaterTransactionInTheSamePartitionKeepsItsRecords() throws Exception {
        StateTopicConfig config = SHARED.config("hanging");
        String topic = config.stateTopic();
        SHARED.create(topic, 1, 3, Map.of());
        try (Producer<String, String> dead = begin("hanging-dead");
                Producer<String, String> live = begin("hanging-live");
                RawRecords records = new RawRecords(config)) {
            long oldEnd = dead.send(new ProducerRecord<>(topic, "dead")).get().offset() + 1;
            live.send(new ProducerRecord<>(topic, "live")).get();

            new HangingTransactions(
                            new Cluster(SHARED.admin(), Duration.ofMinutes(1), IllegalStateException::new), topic)
                    .abort(Map.of(0, oldEnd));
            live.commitTransaction();

            assertThat(records.read(0)).map(ConsumerRecord::value).containsExactly("live");
        }
    }

    /** Starts a transaction that its coordinator does not abort within the time of the test. */
    private static Producer<String, String> begin(String id) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                SHARED.cluster().bootstrapServers(),
                "transactional.id",
                id,
                "transaction.timeout.ms",
                900_000);
        Producer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }
}
