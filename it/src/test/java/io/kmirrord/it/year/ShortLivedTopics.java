// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.year;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.DaemonPages;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;

/** The topics of one month, each with a committed transaction and a consumer group of its name. Immutable; blocks. */
record ShortLivedTopics(Map<String, Uuid> ids) {
    private static final String PREFIX = "orders-short-";

    /** Creates topics on the source and waits until they are mirrored. */
    static ShortLivedTopics create(AgingSite source, AgingSite destination, List<String> suffixes) {
        List<String> names = suffixes.stream().map(PREFIX::concat).toList();
        CreateTopicsResult created = source.admin()
                .createTopics(names.stream()
                        .map(name -> new NewTopic(name, 1, (short) 1))
                        .toList());
        Map<String, Uuid> ids = new TreeMap<>();
        names.forEach(name -> ids.put(name, answer(created.topicId(name))));
        // The controller responds before the broker knows the topics.
        await().atMost(YearIT.SOON)
                .until(() -> answer(source.admin().listTopics().names()).containsAll(names));
        Map<String, Object> settings = new HashMap<>(source.cluster().client());
        settings.put("transactional.id", "app-" + suffixes.get(0));
        try (Producer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            List<Future<RecordMetadata>> sends = names.stream()
                    .map(name -> producer.send(new ProducerRecord<>(name, name)))
                    .toList();
            sends.forEach(AdminAnswers::answer);
            producer.commitTransaction();
        }
        names.forEach(name -> commit(source, name, name, 1));
        names.forEach(name -> awaitOffset(destination, name, name, 1));
        return new ShortLivedTopics(ids);
    }

    static void commit(AgingSite site, String group, String topic, long offset) {
        answer(site.admin()
                .alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all());
    }

    static void awaitOffset(AgingSite site, String group, String topic, long offset) {
        await("the offset of group " + group)
                .atMost(YearIT.SOON)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(answer(
                                site.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()))
                        // The value is null after the sync has followed an expiry with the offset -1.
                        .extractingByKey(new TopicPartition(topic, 0))
                        .isNotNull()
                        .returns(offset, OffsetAndMetadata::offset));
    }

    ShortLivedTopics and(ShortLivedTopics others) {
        Map<String, Uuid> all = new TreeMap<>(ids);
        all.putAll(others.ids);
        return new ShortLivedTopics(all);
    }

    void deleteOn(AgingSite site) {
        answer(site.admin().deleteTopics(ids.keySet()).all());
    }

    /** Waits until no state record, config in the metadata log or metric series names one of the topics. */
    void awaitForgottenBy(AgingSite site) {
        await().atMost(YearIT.SOON).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            List<String> traces = new ArrayList<>();
            site.stateRecords().stream()
                    .filter(record -> !(record.value() instanceof RecordValue.Operation
                            || record.value() instanceof RecordValue.Outcome
                            || record.value() instanceof DaemonRequest))
                    .filter(record -> record.toString().contains(PREFIX))
                    .forEach(record -> traces.add(record.key().toString()));
            MetadataConfigs.keys(site.broker()).stream()
                    .filter(key -> ids.values().stream().anyMatch(id -> key.contains(id.toString())))
                    .forEach(traces::add);
            DaemonPages.read(site.daemon(), "/metrics")
                    .lines()
                    .filter(line -> line.contains(PREFIX))
                    .forEach(traces::add);
            assertThat(traces)
                    .as("traces of deleted topics on %s", site.cluster().name())
                    .isEmpty();
        });
    }
}
