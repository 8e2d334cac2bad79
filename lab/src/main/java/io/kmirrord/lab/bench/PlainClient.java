// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A program that does the work of a command with Kafka's clients, the only library on its class path. Immutable. */
public record PlainClient(String source, String destination, List<String> topics, List<TopicPartition> partitions) {
    static final String OWN_TOPIC = "plain-client";
    static final List<String> GROUPS = List.of("billing", "search", "shipping");

    enum Work {
        /** Writes one acknowledged record to the destination. */
        WRITE_ONE,
        /** Creates the topics on the source, and waits until their leaders respond. */
        CREATE_TOPICS,
        /** Reads the groups' offsets on the source, and commits them there again, which leaves the mirror's sync undisturbed. */
        COPY_OFFSETS,
        /** Lists the destination's topics. */
        LIST_TOPICS,
        /** Reads the topics and their end offsets on the destination. */
        DESCRIBE,
        /** Reads the topics, their configs and the groups' offsets on both clusters. */
        READ_METADATA,
        /** Consumes every record on both clusters. */
        CONSUME,
        /** Reads the end offsets and the groups' offsets on both clusters. */
        READ_OFFSETS,
        /** Changes a config of each topic on the source, and writes to each partition. */
        ALTER_AND_WRITE
    }

    /** Takes the {@link Work}, the addresses of the source and the destination, and the arguments of {@link WideTopics#of(String, int, int)}. */
    public static void main(String[] arguments) {
        List<String> topics = IntStream.range(0, Integer.parseInt(arguments[4]))
                .mapToObj(number -> arguments[3] + "-" + number)
                .toList();
        List<TopicPartition> partitions = topics.stream()
                .flatMap(topic -> IntStream.range(0, Integer.parseInt(arguments[5]))
                        .mapToObj(number -> new TopicPartition(topic, number)))
                .toList();
        new PlainClient(arguments[1], arguments[2], topics, partitions).run(Work.valueOf(arguments[0]));
    }

    private void run(Work work) {
        List<String> both = List.of(source, destination);
        switch (work) {
            case WRITE_ONE -> write(destination, List.of(new TopicPartition(OWN_TOPIC, 0)));
            case CREATE_TOPICS -> withAdmin(source, this::create);
            case COPY_OFFSETS ->
                withAdmin(
                        source,
                        admin -> GROUPS.forEach(group -> join(admin.alterConsumerGroupOffsets(
                                        group,
                                        join(admin.listConsumerGroupOffsets(group)
                                                .partitionsToOffsetAndMetadata()))
                                .all())));
            case LIST_TOPICS ->
                withAdmin(destination, admin -> join(admin.listTopics().names()));
            case DESCRIBE ->
                withAdmin(destination, admin -> {
                    join(admin.describeTopics(topics).allTopicNames());
                    join(ends(admin));
                });
            case READ_METADATA ->
                both.forEach(cluster -> withAdmin(cluster, admin -> {
                    join(admin.describeTopics(topics).allTopicNames());
                    join(admin.describeConfigs(resources()).all());
                    readGroups(admin);
                }));
            case CONSUME -> both.forEach(this::consume);
            case READ_OFFSETS ->
                both.forEach(cluster -> withAdmin(cluster, admin -> {
                    join(ends(admin));
                    readGroups(admin);
                }));
            case ALTER_AND_WRITE -> {
                List<AlterConfigOp> change = List.of(
                        new AlterConfigOp(new ConfigEntry("max.message.bytes", "2000000"), AlterConfigOp.OpType.SET));
                withAdmin(
                        source,
                        admin -> join(admin.incrementalAlterConfigs(
                                        resources().stream().collect(Collectors.toMap(topic -> topic, _ -> change)))
                                .all()));
                write(source, partitions);
            }
        }
    }

    private void create(Admin admin) {
        join(admin.createTopics(topics.stream()
                        .map(topic -> new NewTopic(topic, partitions.size() / topics.size(), (short) 1))
                        .toList())
                .all());
        // The broker learns of the topics after the controller. The benchmark ends this process if it never does.
        boolean served = false;
        while (!served) {
            served = ends(admin)
                    .toCompletionStage()
                    .handle((_, failure) -> failure == null)
                    .toCompletableFuture()
                    .join();
        }
    }

    private KafkaFuture<?> ends(Admin admin) {
        return admin.listOffsets(
                        partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> OffsetSpec.latest())))
                .all();
    }

    private List<ConfigResource> resources() {
        return topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
    }

    private static void readGroups(Admin admin) {
        GROUPS.forEach(group -> join(admin.listConsumerGroupOffsets(group).all()));
    }

    private void consume(String cluster) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                // A pending fetch would delay the close by its maximum wait.
                Map.of("bootstrap.servers", cluster, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(partitions);
            long unread = consumer.endOffsets(partitions).values().stream()
                    .mapToLong(end -> end)
                    .sum();
            while (unread > 0) {
                unread -= consumer.poll(Duration.ofSeconds(1)).count();
            }
        }
    }

    private static void write(String cluster, List<TopicPartition> targets) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster, "batch.size", 512),
                new StringSerializer(),
                new StringSerializer())) {
            // A single thread would wait for a metadata request of its own for each topic.
            try (ExecutorService lookups = Executors.newVirtualThreadPerTaskExecutor()) {
                targets.stream()
                        .map(TopicPartition::topic)
                        .distinct()
                        .forEach(topic -> lookups.execute(() -> producer.partitionsFor(topic)));
            }
            Writes.all(
                    producer,
                    targets.stream()
                            .map(target -> new ProducerRecord<String, String>(
                                    target.topic(), target.partition(), null, "record")));
        }
    }

    private static void withAdmin(String cluster, Consumer<Admin> work) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster))) {
            work.accept(admin);
        }
    }

    private static <T> T join(KafkaFuture<T> response) {
        return response.toCompletionStage().toCompletableFuture().join();
    }
}
