// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import io.kmirrord.statetopic.StateTopicConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Settings of Kafka's clients: the caller's, overridden by those that correctness depends on. Pure functions. */
public final class ClientSettings {
    /** Age from which any daemon may abort an open transaction in the state topic, regardless of its producer. */
    public static final Duration HANGING_AFTER = Duration.ofSeconds(15);

    /**
     * The time that a transaction of a dead writer hides later records, plus up to 10 s until the coordinator checks.
     */
    public static final int MIN_TRANSACTION_TIMEOUT_MS = 10_000;

    /** The longest timeout of a daemon's transactions, which the brokers' {@code transaction.max.timeout.ms} must allow. */
    public static final int MAX_TRANSACTION_TIMEOUT_MS = 15_000;

    private static final int DELIVERY_TIMEOUT_MS = 8_000;
    private static final int REQUEST_TIMEOUT_MS = 4_000;

    private static final int SHORT_FETCH_WAIT_MS = 40;
    private static final int LONG_FETCH_WAIT_MS = 1_500;
    private static final int TRANSACTION_LINGER_MS = 500;
    /** Holds a partition's share of the largest transaction. */
    private static final int TRANSACTION_BATCH_BYTES = 128 << 10;

    /** Settings meant for other clients that share the properties file; they would change the behaviour of ours. */
    private static final List<String> NOT_OURS = List.of(
            ConsumerConfig.GROUP_ID_CONFIG,
            ConsumerConfig.GROUP_INSTANCE_ID_CONFIG,
            ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG,
            ConsumerConfig.CLIENT_RACK_CONFIG,
            ProducerConfig.PARTITIONER_CLASS_CONFIG,
            ProducerConfig.TRANSACTIONAL_ID_CONFIG);

    private ClientSettings() {}

    /** Returns the transactional id of a node's writer: its state topic distinguishes installations on one cluster. */
    public static String transactionalId(StateTopicConfig config, int nodeId) {
        return "kmirrord-" + config.stateTopic() + "-" + nodeId;
    }

    public static Map<String, Object> admin(StateTopicConfig config) {
        Map<String, Object> settings = base(config, "kmirrord-state-admin");
        settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, Math.min(REQUEST_TIMEOUT_MS, timeoutMs(config)));
        settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, timeoutMs(config));
        return settings;
    }

    public static Map<String, Object> consumer(StateTopicConfig config) {
        Map<String, Object> settings = base(config, "kmirrord-state-view");
        settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        // An out-of-range position must be reported, never reset silently (hazards.md#state-topic-rollback).
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 5_000);
        return settings;
    }

    /**
     * Returns the settings of a short-lived consumer. It ends its fetch sessions only after the fetch requests in flight have returned,
     * which takes 500 ms by default.
     */
    public static Map<String, Object> briefConsumer(StateTopicConfig config) {
        Map<String, Object> settings = consumer(config);
        settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, SHORT_FETCH_WAIT_MS);
        return settings;
    }

    /**
     * Returns the settings of a long-lived consumer. Every daemon polls every leader of the state topic, and most responses are empty. A
     * record ends the wait immediately, but a partition with a new leader can wait this long for the request in flight.
     */
    public static Map<String, Object> lastingConsumer(StateTopicConfig config) {
        Map<String, Object> settings = consumer(config);
        settings.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, LONG_FETCH_WAIT_MS);
        return settings;
    }

    /** Picks a random transaction timeout, by which a writer later recognizes itself. */
    public static int transactionTimeoutMs(RandomGenerator random) {
        return random.nextInt(MIN_TRANSACTION_TIMEOUT_MS, MAX_TRANSACTION_TIMEOUT_MS);
    }

    public static Map<String, Object> transactionalProducer(StateTopicConfig config, int nodeId, int timeoutMs) {
        Map<String, Object> settings = producer(config, "kmirrord-state-writer-" + nodeId);
        settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId(config, nodeId));
        settings.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, timeoutMs);
        settings.put(ProducerConfig.RETRY_BACKOFF_MS_CONFIG, TransactionBackoff.INITIAL_MS);
        // The commit flushes, so this delays nothing. Each further produce request would add a record to the
        // transaction log.
        settings.put(ProducerConfig.LINGER_MS_CONFIG, TRANSACTION_LINGER_MS);
        settings.put(ProducerConfig.BATCH_SIZE_CONFIG, TRANSACTION_BATCH_BYTES);
        // A second batch would overtake a first one that collided with another broker's, and the producer then spins
        // until it may retry.
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, DELIVERY_TIMEOUT_MS);
        return settings;
    }

    /** Returns the settings of a producer whose records wait indefinitely for a leader. */
    public static Map<String, Object> patientProducer(StateTopicConfig config, int nodeId) {
        Map<String, Object> settings = producer(config, "kmirrord-state-writer-" + nodeId);
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Integer.MAX_VALUE);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, DELIVERY_TIMEOUT_MS);
        return settings;
    }

    public static Map<String, Object> plainProducer(StateTopicConfig config) {
        Map<String, Object> settings = producer(config, "kmirrord-state-plain-writer");
        settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, Math.min(REQUEST_TIMEOUT_MS, timeoutMs(config)));
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, timeoutMs(config));
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, timeoutMs(config));
        return settings;
    }

    /** Returns the settings of the producer of a mirror's journal, whose client id the storage bridge checks. */
    public static Map<String, Object> journalProducer(StateTopicConfig config, String clientId) {
        Map<String, Object> settings = producer(config, clientId);
        settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4");
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 2 * DELIVERY_TIMEOUT_MS);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, DELIVERY_TIMEOUT_MS);
        return settings;
    }

    /** Late progress reports have little value, so this producer drops them rather than waits. */
    public static Map<String, Object> progressProducer(StateTopicConfig config) {
        Map<String, Object> settings = producer(config, "kmirrord-progress-writer");
        settings.put(ProducerConfig.ACKS_CONFIG, "1");
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 50);
        settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4");
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_TIMEOUT_MS);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, REQUEST_TIMEOUT_MS);
        return settings;
    }

    public static Map<String, Object> progressConsumer(StateTopicConfig config) {
        Map<String, Object> settings = briefConsumer(config);
        settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, "kmirrord-progress-reader");
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_uncommitted");
        // A record has up to 200 kB.
        settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 100);
        // Retention may overtake the reader, but the deleted records are too old to matter.
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, Math.min(REQUEST_TIMEOUT_MS, timeoutMs(config)));
        settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, timeoutMs(config));
        return settings;
    }

    private static Map<String, Object> producer(StateTopicConfig config, String clientId) {
        Map<String, Object> settings = base(config, clientId);
        settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS);
        settings.put(ProducerConfig.RETRIES_CONFIG, Integer.MAX_VALUE);
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 5);
        return settings;
    }

    private static Map<String, Object> base(StateTopicConfig config, String clientId) {
        Map<String, Object> settings = new HashMap<>(config.clientProperties());
        NOT_OURS.forEach(settings::remove);
        settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, clientId);
        return settings;
    }

    private static int timeoutMs(StateTopicConfig config) {
        return Math.toIntExact(Math.min(Integer.MAX_VALUE, config.timeout().toMillis()));
    }
}
