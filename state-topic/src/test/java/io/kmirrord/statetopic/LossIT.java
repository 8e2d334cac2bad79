// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static io.kmirrord.statetopic.Waiting.failure;
import static io.kmirrord.statetopic.Waiting.get;
import static io.kmirrord.statetopic.Waiting.reason;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.Health.State;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.statetopic.export.StateExport;
import io.kmirrord.statetopic.reader.Opening;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that clients stop acting on a state topic that is deleted, replaced or rolled back (hazards.md#state-topic-rollback,
 * hazards.md#lost-state-topic).
 */
@Tag("state")
final class LossIT {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    private static final class Reports implements StateTopic.Listener {
        private final List<Health> healths = new CopyOnWriteArrayList<>();

        @Override
        public void changed(StateView view, List<StateRecord> records) {
            assertThat(view.records()).containsAll(records);
        }

        @Override
        public void health(Health health) {
            healths.add(health);
        }
    }

    private static void writeAndRead(StateTopic topic, StateWriter writer) {
        get(writer.write(List.of(Samples.mirror("west", 1), Samples.beat(7, 1))));
        int records = get(topic.readToEnd(view -> view.records().size()));
        assertThat(records).as("with the format's").isEqualTo(3);
    }

    private static void lost(StateTopic topic, StateWriter writer, Reports reported, String... texts) {
        Waiting.until("LOST", () -> topic.health().state() == State.LOST);
        assertThat(topic.health().text()).contains(texts).contains("mirrorctl state import");
        Waiting.until("the listener is notified", () -> reported.healths.contains(topic.health()));
        assertThat(reported.healths.get(0)).isEqualTo(Health.HEALTHY);
        assertThat(reason(writer.write(List.of(Samples.beat(1, 9))))).isEqualTo(Reason.LOST);
        assertThat(reason(topic.readToEnd(view -> true))).isEqualTo(Reason.LOST);
        boolean known = get(topic.read(view -> view.mirror("west").isPresent()));
        assertThat(known).as("what was known can still be looked at").isTrue();
    }

    @Test
    void aDeletedTopicIsLost() {
        StateTopicConfig config = SHARED.config("deleted");
        Reports reported = new Reports();
        try (StateTopic topic = SHARED.open(config);
                StateWriter writer = StateClients.transactionalWriter(config, topic, 1)) {
            topic.listen(reported);
            writeAndRead(topic, writer);
            SHARED.delete(config.stateTopic());
            lost(topic, writer, reported, "was deleted");
        }
    }

    @Test
    void aTopicThatWasReplacedByAnotherOfItsNameIsLost() {
        StateTopicConfig config = SHARED.config("replaced");
        Reports reported = new Reports();
        try (StateTopic topic = SHARED.open(config);
                StateWriter writer = StateClients.transactionalWriter(config, topic, 1)) {
            topic.listen(reported);
            writeAndRead(topic, writer);
            SHARED.delete(config.stateTopic());
            try (StateTopic another = SHARED.open(config)) {
                lost(
                        topic,
                        writer,
                        reported,
                        "was replaced",
                        topic.topicId().toString(),
                        another.topicId().toString());
            }
        }
    }

    @Test
    void aRecreatedTopicIsRejectedAfterARestartUntilAnExportIsImported(@TempDir Path memory) throws IOException {
        StateTopicConfig config = SHARED.config("anew");
        StateTopicConfig remembering = config.withMemory(memory);
        StringWriter export = new StringWriter();
        Uuid first;
        try (StateTopic topic = SHARED.open(remembering);
                StateWriter writer = StateClients.plainWriter(config, topic)) {
            writeAndRead(topic, writer);
            first = topic.topicId();
            get(StateExport.export(topic, config, export, 5));
        }
        get(StateClients.open(remembering, false)).close();
        SHARED.delete(config.stateTopic());
        try (StateTopic anew = SHARED.open(config);
                StateWriter writer = StateClients.plainWriter(config, anew)) {
            StateTopicException refusal = failure(StateClients.open(remembering, false));
            assertThat(refusal.reason()).isEqualTo(Reason.LOST);
            assertThat(refusal)
                    .hasMessageContainingAll(
                            first.toString(), anew.topicId().toString(), memory.toString(), "mirrorctl state import");

            get(StateExport.importInto(anew, writer, new StringReader(export.toString()), false));
            try (StateTopic restored = get(StateClients.open(remembering, false))) {
                assertThat(restored.topicId()).isEqualTo(anew.topicId());
            }
        }
        try (Stream<Path> files = Files.walk(memory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .singleElement()
                    .satisfies(file -> assertThat(Files.readString(file)).doesNotContain(first.toString()));
        }
    }

    @Test
    void anOpeningThatTimesOutNamesTheDeletionOfItsTopic() {
        StateTopicConfig config = SHARED.config("vanished");
        KafkaNode owner = createOnOneBroker(config);
        // Without a leader, the opening waits for offsets until its timeout.
        assertThat(owner.stop()).isTrue();
        try {
            StateTopicConfig brief = config.withTimeout(Duration.ofSeconds(15));
            assertThat(failure(StateClients.open(brief, false)))
                    .hasMessageContaining("reading offsets")
                    .hasMessageNotContaining("deleted");

            CompletableFuture<StateTopic> opening = StateClients.open(brief, false);
            Waiting.until("the opening has found the topic", LossIT::anOpeningWaitsForOffsets);
            SHARED.delete(config.stateTopic());

            StateTopicException failure = failure(opening);
            assertThat(failure.reason()).isEqualTo(Reason.UNREACHABLE);
            assertThat(failure).hasMessageContainingAll("vanished-state", "was deleted while it was being opened");
        } finally {
            owner.start();
            SHARED.cluster().awaitReady(Duration.ofMinutes(2));
        }
        try (StateTopic retried = SHARED.open(config)) {
            assertThat(retried.health()).isEqualTo(Health.HEALTHY);
        }
    }

    private static boolean anOpeningWaitsForOffsets() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().equals(Opening.class.getName())
                        && frame.getMethodName().equals("offsets"));
    }

    @Test
    void manuallyDeletedRecordsAreALoss() {
        StateTopicConfig config = SHARED.config("trimmed");
        Reports reported = new Reports();
        try (StateTopic topic = SHARED.open(config);
                StateWriter writer = StateClients.transactionalWriter(config, topic, 1)) {
            topic.listen(reported);
            writeAndRead(topic, writer);
            SHARED.set(config.stateTopic(), "cleanup.policy", "delete");
            TopicPartition partition = new TopicPartition(config.stateTopic(), 7);
            Waiting.until("records are deleted", () -> deleted(partition));
            lost(topic, writer, reported, "records of partition 7", "were deleted");
        }
    }

    private static boolean deleted(TopicPartition partition) {
        return SHARED.admin()
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .handle((done, error) -> error == null)
                .join();
    }

    /** One replica, whose disk is lost: its leader comes back with an empty log. */
    @Test
    void aRolledBackPartitionIsLost() throws IOException {
        StateTopicConfig config = SHARED.config("rolled-back");
        KafkaNode owner = createOnOneBroker(config);
        Reports reported = new Reports();
        try (StateTopic topic = get(StateClients.open(config, false));
                StateWriter writer = StateClients.plainWriter(config, topic)) {
            topic.listen(reported);
            writeAndRead(topic, writer);
            owner.kill();
            empty(owner.logDirs().get(0).resolve(config.stateTopic() + "-7"));
            owner.start();
            lost(topic, writer, reported, "records vanished", "partition " + config.stateTopic() + "-7");
        }
    }

    /** The only replica loses its unflushed tail, after the coordinator has completed both transactions. */
    @Test
    void aDaemonReadsPastTransactionsWhoseMarkersWereLost(@TempDir Path memory) throws Exception {
        StateTopicConfig config = SHARED.config("markers");
        KafkaNode owner = createOnOneBroker(config);
        Map<Path, Long> withoutMarkers = new HashMap<>();
        for (int partition : List.of(7, 8)) {
            Path segment = owner.logDirs()
                    .get(0)
                    .resolve(config.stateTopic() + "-" + partition + "/" + "0".repeat(20) + ".log");
            try (Producer<String, String> producer = transactional("markers-" + partition)) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(config.stateTopic(), partition, "key", "value"))
                        .get();
                withoutMarkers.put(segment, Files.size(segment));
                if (partition == 7) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
            Waiting.until("the marker is written", () -> isCompleted("markers-" + partition));
        }
        owner.kill();
        for (Map.Entry<Path, Long> segment : withoutMarkers.entrySet()) {
            try (FileChannel file = FileChannel.open(segment.getKey(), StandardOpenOption.WRITE)) {
                assertThat(file.size()).isGreaterThan(segment.getValue());
                file.truncate(segment.getValue());
            }
        }
        owner.start();

        try (StateTopic topic = get(StateClients.open(config.withMemory(memory), false));
                StateWriter writer = StateClients.plainWriter(config, topic)) {
            writeAndRead(topic, writer);
        }
    }

    private static Producer<String, String> transactional(String id) {
        Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", SHARED.cluster().bootstrapServers(), "transactional.id", id),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static boolean isCompleted(String id) {
        TransactionState state = SharedCluster.answer(
                        SHARED.admin().describeTransactions(List.of(id)).description(id))
                .state();
        return state == TransactionState.COMPLETE_COMMIT || state == TransactionState.COMPLETE_ABORT;
    }

    private static KafkaNode createOnOneBroker(StateTopicConfig config) {
        KafkaNode owner = SHARED.cluster().node(3);
        SHARED.create(new NewTopic(
                        config.stateTopic(),
                        IntStream.range(0, 50).boxed().collect(Collectors.toMap(p -> p, p -> List.of(owner.id()))))
                .configs(Map.of("cleanup.policy", "compact", "min.insync.replicas", "1")));
        try (RawRecords raw = new RawRecords(config)) {
            raw.writeMagic();
        }
        return owner;
    }

    private static void empty(Path dir) throws IOException {
        try (Stream<Path> files = Files.list(dir)) {
            for (Path file :
                    files.filter(it -> !it.endsWith("partition.metadata")).toList()) {
                Files.delete(file);
            }
        }
    }
}
