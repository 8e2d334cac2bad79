// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** An application that copies from NAME-in to NAME-left and NAME-right. Its group and its transactional id are NAME. Not thread-safe. */
final class Copier implements AutoCloseable {
    final String name;
    final TopicPartition in;
    private final Producer<String, String> input;
    private final Producer<String, String> output;
    private int copied;

    /** Creates the topics. The last broker leads NAME-right, and the first one the others. */
    Copier(KafkaCluster source, String name) {
        this(source, name, "-in");
    }

    /** Creates the topics, with another suffix for the input. */
    Copier(KafkaCluster source, String name, String inputSuffix) {
        this.name = name;
        in = new TopicPartition(name + inputSuffix, 0);
        List<Integer> brokers = source.brokers().stream().map(KafkaNode::id).toList();
        for (String topic : topics()) {
            List<Integer> replicas = new ArrayList<>(brokers);
            Collections.rotate(replicas, topic.endsWith("-right") ? 1 : 0);
            Records.create(source, new NewTopic(topic, Map.of(0, replicas)));
        }
        input = Clients.idempotent(source.bootstrapServers());
        output = Clients.transactional(source.bootstrapServers(), name);
    }

    List<String> topics() {
        return List.of(in.topic(), name + "-left", name + "-right");
    }

    int copied() {
        return copied;
    }

    /** Commits a transaction for each of this many new input records. */
    @SuppressWarnings("removal") // A group without members has no other way to send offsets to a transaction.
    void copy(int count) {
        for (int i = 0; i < count; i++) {
            String value = Integer.toString(copied++);
            answer(input.send(new ProducerRecord<>(in.topic(), value, value)));
            output.beginTransaction();
            answer(output.send(new ProducerRecord<>(name + "-left", value, value)));
            answer(output.send(new ProducerRecord<>(name + "-right", value, value)));
            output.sendOffsetsToTransaction(Map.of(in, new OffsetAndMetadata(copied)), new ConsumerGroupMetadata(name));
            output.commitTransaction();
        }
    }

    @Override
    public void close() {
        input.close();
        output.close();
    }
}
