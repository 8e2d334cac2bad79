// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static io.kmirrord.deploy.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.process.Jdks;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A broker can have an older Java than the daemon and mirrorctl need. */
@Tag("push")
final class OldestJavaIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void thePackagedProgramsReplicateAndFailOverWithABrokerOnJava17() throws Exception {
        Path java17 =
                Jdks.find(17).orElseGet(() -> Assumptions.abort("No JDK 17 found: install one and set JAVA_HOME_17"));
        Archives archives = new Archives(CLUSTERS);
        // The programs skip the broker's Java, and find their own.
        archives.javaHome(java17);
        Bridges bridges = archives.bridges();
        List<KafkaCluster> both = CLUSTERS.both(
                () -> CLUSTERS.start("west", KafkaCluster.builder()),
                () -> CLUSTERS.start(
                        "east", bridges.installIn(KafkaCluster.builder().javaHome(java17))),
                List::of);
        KafkaCluster west = both.get(0);
        KafkaCluster east = both.get(1);
        write(west, "before the failover");

        Map<String, String> client = Map.of("bootstrap.servers", east.bootstrapServers());
        archives.name(east, client);
        archives.profiles(east).write("west", Map.of("bootstrap.servers", west.bootstrapServers()));
        SupervisedProcess daemon = archives.daemon(east, bridges, client);
        assertThat(archives.succeed("east --version"))
                .contains("Java " + Runtime.version().feature());
        archives.succeed("east create west --source west --topics orders");
        Archives.awaitLog(daemon, "the state topic __mirror_state is open");
        archives.succeed("east start west --timeout 3m");
        awaitRecords(east, "before the failover");

        west.brokers().get(0).kill();
        archives.succeed("east failover west --yes");
        write(east, "after the failover");
        awaitRecords(east, "before the failover", "after the failover");
    }

    private static void write(KafkaCluster cluster, String value) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(cluster.client(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(ORDERS.topic(), value)).get();
        }
    }

    private static void awaitRecords(KafkaCluster cluster, String... expected) {
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(cluster.client(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            List<String> read = new ArrayList<>();
            eventually(() -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.value()));
                assertThat(read).containsExactly(expected);
            });
        }
    }
}
