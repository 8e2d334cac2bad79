// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import io.kmirrord.bridge.wire.JournalTopics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Saves what the earlier release stored on a site in {@code target/samples}, for {@code src/test/resources/releases}. */
record StoredSamples(UpgradedSite site) {
    private static final int JOURNAL_RECORDS = 8;

    void exportState() throws IOException {
        Path file = file("export-of-a-cluster.jsonl");
        Files.deleteIfExists(file);
        site.formerMirrorctl("state", "export", file.toString());
    }

    void exportJournal(String mirror) throws IOException {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                site.cluster().bootstrapServers(),
                "auto.offset.reset",
                "earliest",
                "max.poll.records",
                JOURNAL_RECORDS);
        List<String> lines = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(JournalTopics.TOPIC_PREFIX + mirror, 0)));
            consumer.poll(UpgradedSite.PATIENCE).forEach(record -> lines.add(record.key() + "\t" + record.value()));
        }
        Files.write(file("journal.tsv"), lines);
    }

    private Path file(String name) throws IOException {
        return Files.createDirectories(
                        Path.of("target/samples").resolve(site.dir().getFileName()))
                .resolve(name)
                .toAbsolutePath();
    }
}
