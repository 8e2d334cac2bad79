// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;

/** The main class of the Java applications, which exit on any error that they cannot retry. {@link Application} lists the arguments. */
public final class JavaApplication {
    private static final long PACE_MS = 100;

    private final Map<String, Object> settings = new HashMap<>();
    private final CountDownLatch failed = new CountDownLatch(1);
    private final String name;
    private final String topic;
    private final Path ledger;

    private JavaApplication(List<String> arguments) {
        name = arguments.get(2);
        topic = arguments.get(3);
        ledger = Path.of(arguments.get(4));
        settings.putAll(Map.of("bootstrap.servers", arguments.get(1), "client.id", name));
        arguments.stream().skip(5).map(pair -> pair.split("=", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
    }

    public static void main(String[] arguments) throws InterruptedException {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace(System.err);
            System.exit(1);
        });
        JavaApplication application = new JavaApplication(List.of(arguments));
        switch (arguments[0]) {
            case "producer" -> application.produce();
            case "transactions" -> application.transact();
            case "consumer" -> application.consume();
            case "streams" -> application.count();
            default -> throw new IllegalArgumentException("unknown role " + arguments[0]);
        }
        System.exit(1);
    }

    private boolean runsAfterPause() throws InterruptedException {
        return !failed.await(PACE_MS, TimeUnit.MILLISECONDS);
    }

    private void note(String value) {
        Application.append(ledger, value);
    }

    private void produce() throws InterruptedException {
        Producer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        while (runsAfterPause()) {
            String value = Long.toString(System.currentTimeMillis());
            var _ = producer.send(new ProducerRecord<>(topic, value, value), (at, error) -> {
                if (error == null) {
                    note(value);
                } else {
                    error.printStackTrace(System.err);
                    failed.countDown();
                }
            });
        }
    }

    private void transact() throws InterruptedException {
        settings.put("transactional.id", name);
        Producer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        while (runsAfterPause()) {
            String value = Long.toString(System.currentTimeMillis());
            try {
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>(topic, value, value));
                producer.commitTransaction();
                note(value);
            } catch (KafkaException e) {
                e.printStackTrace(System.err);
                // Throws if the error was fatal.
                producer.abortTransaction();
            }
        }
    }

    private void consume() throws InterruptedException {
        settings.putAll(Map.of("group.id", name, "auto.offset.reset", "earliest"));
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        while (runsAfterPause()) {
            consumer.poll(Duration.ofSeconds(1)).forEach(record -> note(record.value()));
        }
    }

    /** Numbers the input records through a repartition topic and a state store, and writes "NUMBER VALUE" for each. */
    private void count() throws InterruptedException {
        settings.putAll(Map.of(
                "application.id",
                name,
                "state.dir",
                "state",
                "commit.interval.ms",
                500,
                "statestore.cache.max.bytes",
                0,
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class));
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(topic)
                .groupBy((key, value) -> "all")
                .aggregate(() -> "0 0", (key, value, last) -> (Long.parseLong(last.split(" ", 2)[0]) + 1) + " " + value)
                .toStream()
                .peek((key, numbered) -> note(numbered.split(" ", 2)[1]))
                .to(name);
        KafkaStreams streams = new KafkaStreams(builder.build(), new StreamsConfig(settings));
        streams.setStateListener((state, previous) -> {
            if (state == KafkaStreams.State.ERROR) {
                failed.countDown();
            }
        });
        streams.start();
        failed.await();
    }
}
