// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.model.view.TombstoneHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Steps of the tests of compacted topics. */
final class Tables {
    private Tables() {}

    /** Returns the latest value of each key that is not deleted. */
    static Map<String, String> of(Site site, TopicPartition log) {
        Map<String, String> table = new HashMap<>();
        read(site, log, record -> table.compute(record.key(), (key, old) -> record.value()));
        return table;
    }

    static void read(
            Site site, TopicPartition log, java.util.function.Consumer<ConsumerRecord<String, String>> reader) {
        Map<String, Object> configs = new HashMap<>(site.cluster().client());
        configs.putAll(Map.of(
                "max.poll.records", 50_000, "auto.offset.reset", "earliest", "isolation.level", "read_committed"));
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(log));
            long end = Objects.requireNonNull(consumer.endOffsets(List.of(log)).get(log));
            long deadline = System.nanoTime() + Duration.ofMinutes(10).toNanos();
            while (consumer.position(log) < end) {
                assertThat(deadline - System.nanoTime())
                        .as("time left to read %s", log)
                        .isPositive();
                consumer.poll(Duration.ofMillis(200)).forEach(reader);
            }
        }
    }

    /** Runs the printed kafka-configs.sh command, and waits until the coordinator has seen its effect. */
    static void followAdvice(Site site, String mirror, String output) throws Exception {
        Matcher command = Pattern.compile(
                        "`kafka-configs.sh --bootstrap-server \\S+ --alter --topic (\\S+) --add-config (\\S+)`")
                .matcher(output);
        assertThat(command.find()).as(output).isTrue();
        long changedMs = System.currentTimeMillis();
        new TopicChanges(site.offsets().admin())
                .set(
                        command.group(1),
                        Stream.of(command.group(2).split(",", -1))
                                .map(config -> config.split("=", 2))
                                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
        UnevenSites.eventually(() -> {
            TombstoneHistory history = site.mirrors()
                    .read(view -> TombstoneHistory.afterStop(
                            view, view.desiredTopic(mirror, command.group(1)).orElseThrow()));
            assertThat(history.deadlineMs(history.reachedMs(0)))
                    .as("%s", history)
                    .isGreaterThan(changedMs + Duration.ofDays(7).toMillis());
        });
    }
}
