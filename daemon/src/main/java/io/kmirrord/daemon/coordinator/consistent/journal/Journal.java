// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.bridge.wire.JournalTopics;
import io.kmirrord.daemon.coordinator.consistent.journal.JournalFormat.Refusal;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Span;
import io.kmirrord.daemon.threads.LeaseEnded;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.ClientSettings;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.RoutedClients;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.DeleteRecordsOptions;
import org.apache.kafka.clients.admin.DeleteTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicDeletionDisabledException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The journal topic of a mirror on the destination. Thread-safe unless stated otherwise; calls block, and fail with {@link NoAnswerException}. */
public final class Journal {
    public static final String DESTINATION = "the destination";

    /** For {@link #trim}: all records. */
    static final long END = -1;

    /** For each of the index, decisions and incomplete entries. */
    static final long MOST_BYTES_IN_MEMORY = 64L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);
    private static final int REPLICAS = 3;
    private static final Duration MOST_READING = Duration.ofMinutes(2);

    /** Short, because a failover waits behind these calls. */
    private static final int ADMIN_TIMEOUT_MS = 5_000;

    /**
     * Only the coordinator deletes records: the journal must outlast a source outage for as long as the operator takes to decide. One
     * replica is enough, as for the state topic. The size limit is for a daemon that is not allowed to delete.
     */
    private static final Map<String, String> CONFIGS = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.CLEANUP_POLICY_DELETE,
            TopicConfig.RETENTION_MS_CONFIG,
            "-1",
            TopicConfig.RETENTION_BYTES_CONFIG,
            Integer.toString(1 << 30),
            TopicConfig.SEGMENT_BYTES_CONFIG,
            Integer.toString(16 << 20),
            TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
            Integer.toString(1 << 20),
            TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG,
            "LogAppendTime",
            TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
            "1",
            TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
            "false");

    private final TopicPartition partition;
    private final StateTopicConfig config;
    private final Cluster cluster;

    /** Counts as a journal entry, so that a journal that can be read but not written does not hide it. */
    private volatile Optional<Refusal> unstored = Optional.empty();

    /** Confined to the caller of {@link #read}, like {@link #topicId} and {@link #position}. */
    private Contents contents = new Contents(MOST_BYTES_IN_MEMORY);

    private Uuid topicId = Uuid.ZERO_UUID;
    private long position;

    private interface RecordHandler {
        void take(long offset, byte[] key, byte[] value);
    }

    /** @param cluster of the destination; not closed here */
    public Journal(String mirror, StateTopicConfig config, Cluster cluster) {
        this.partition = new TopicPartition(JournalTopics.TOPIC_PREFIX + mirror, 0);
        this.config = config;
        this.cluster = cluster;
    }

    /** Creates the topic unless it exists. */
    void create() {
        int brokers = cluster.within(Duration.ofMillis(ADMIN_TIMEOUT_MS))
                .registeredBrokers()
                .size();
        NewTopic topic = new NewTopic(partition.topic(), 1, (short) Math.min(REPLICAS, brokers)).configs(CONFIGS);
        call("created", cluster.admin().createTopics(List.of(topic)).all(), TopicExistsException.class);
    }

    /** Deletes the records below an offset. */
    public void trim(long offset) {
        DeleteRecordsOptions options = new DeleteRecordsOptions().timeoutMs(ADMIN_TIMEOUT_MS);
        call(
                "trimmed",
                cluster.admin()
                        .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)), options)
                        .all(),
                UnknownTopicOrPartitionException.class);
    }

    /**
     * Deletes the topic if it exists, or empties it on a cluster with {@code delete.topic.enable=false}. No {@link Writer} may be open, or
     * the broker would recreate it.
     */
    public void delete() {
        unstored = Optional.empty();
        DeleteTopicsOptions options = new DeleteTopicsOptions().timeoutMs(ADMIN_TIMEOUT_MS);
        try {
            call(
                    "deleted",
                    cluster.admin()
                            .deleteTopics(List.of(partition.topic()), options)
                            .all(),
                    UnknownTopicOrPartitionException.class);
        } catch (NoAnswerException e) {
            if (!(e.reason() instanceof TopicDeletionDisabledException)) {
                throw e;
            }
            trim(DeleteRecordsRequest.HIGH_WATERMARK);
        }
    }

    private void call(String what, KafkaFuture<Void> result, Class<? extends KafkaException> harmless) {
        try {
            cluster.await("changing the journal", result);
        } catch (NoAnswerException e) {
            if (!harmless.isInstance(e.reason())) {
                throw failed(what, e.reason());
            }
        }
    }

    private NoAnswerException failed(String what, Throwable reason) {
        String remedy = reason instanceof AuthorizationException
                ? "; "
                        + Permission.grants(
                                        Scope.of(List.of(), List.of(), Set.of(Feature.CONSISTENT_FAILOVER)),
                                        Role.DAEMON)
                                .get(0)
                                .advice(Role.DAEMON)
                : "";
        if (reason instanceof PolicyViolationException && what.equals("created")) {
            remedy =
                    "; exempt it from the policy, or create it with one partition and the accepted values that are nearest to "
                            + new TreeMap<>(CONFIGS);
        }
        return new NoAnswerException(
                "topic " + partition.topic() + " cannot be " + what + ": " + Problems.text(reason) + remedy, reason);
    }

    /** Continues reading to the end, always on the same thread. A journal that does not exist is empty. */
    public Contents read(WireClient destination) {
        ClusterMetadata metadata = metadata(destination);
        ClusterMetadata.Topic topic = metadata.topic(partition.topic());
        if (topic == null || topic.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
            restart(Uuid.ZERO_UUID);
            return contents;
        }
        long start = offset(destination, OffsetSpec.earliest());
        // Unlike a fetch, this fails while a new leader's high watermark is still too low, and could hide a decision.
        long end = offset(destination, OffsetSpec.latest());
        if (!topic.id().equals(topicId) || end < position) {
            restart(topic.id());
        }
        contents.trim(start);
        position = Math.max(position, start);
        scan(destination, metadata, position, Long.MAX_VALUE, contents.reader::skip, (offset, key, value) -> {
            contents.take(offset, key, value);
            position = offset + 1;
        });
        position = Math.max(position, end);
        contents.reader
                .takeSkipped()
                .ifPresent(skipped -> LOG.warn(
                        "skipped records of {} that no daemon wrote; check who has WRITE on the topic: {}",
                        partition.topic(),
                        skipped));
        return contents;
    }

    private void restart(Uuid id) {
        contents = new Contents(MOST_BYTES_IN_MEMORY);
        topicId = id;
        position = 0;
    }

    /** Returns why no recording may be used, in memory or as of the last {@link #read}. On the thread of that call. */
    public Optional<String> refusal() {
        return unstored.or(contents::refusal).map(Refusal::reason);
    }

    /** Returns the rounds of consecutive spans. */
    public List<Round> rounds(WireClient destination, List<Span> spans) {
        Contents.Loader loader = new Contents.Loader(spans);
        // The index has reported the damaged records.
        scan(
                destination,
                metadata(destination),
                spans.get(0).offset(),
                spans.getLast().endOffset(),
                damage -> {},
                loader::take);
        return loader.rounds();
    }

    private ClusterMetadata metadata(WireClient destination) {
        return LogScanner.response(DESTINATION, destination.metadata(TopicSelection.names(partition.topic())));
    }

    private long offset(WireClient destination, OffsetSpec spec) {
        return Objects.requireNonNull(
                LogScanner.response(DESTINATION, LogScanner.offsets(DESTINATION, destination, List.of(partition), spec))
                        .get(partition));
    }

    private void scan(
            WireClient destination,
            ClusterMetadata metadata,
            long from,
            long until,
            Consumer<String> damaged,
            RecordHandler handler) {
        try (LogScanner scanner = new LogScanner(DESTINATION, destination, metadata, Map.of(partition, from))) {
            long deadlineNanos = System.nanoTime() + MOST_READING.toNanos();
            scanner.read((read, batch) -> {
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new NoAnswerException("topic " + partition.topic() + " cannot be read within "
                            + MOST_READING.toSeconds() + " s; check that only the daemons can write to it");
                }
                Optional<String> damage = LogScanner.damage(batch);
                damage.ifPresent(damaged);
                for (Record record : damage.isEmpty() ? batch : List.<Record>of()) {
                    // A batch that straddles the first offset is returned whole.
                    if (record.offset() >= from) {
                        handler.take(record.offset(), bytes(record.key()), bytes(record.value()));
                    }
                }
                if (batch.nextOffset() >= until) {
                    scanner.finish(partition);
                }
            });
        }
    }

    private static byte[] bytes(@Nullable ByteBuffer buffer) {
        return buffer == null ? new byte[0] : Utils.toArray(buffer);
    }

    /** Stores a decision. */
    public void write(Decision decision) {
        try (Writer writer = new Writer()) {
            writer.write(JournalFormat.records(decision));
        }
    }

    /** Forbids a consistent failover until the journal is trimmed past this moment. Does not block; see {@link #storeRefusal}. */
    void refuse(String reason) {
        unstored = Optional.of(new Refusal(reason));
    }

    /** Makes the last {@link #refuse} durable, unless it already is. Must succeed before another round is written. */
    void storeRefusal() {
        unstored.ifPresent(refusal -> {
            create();
            try (Writer writer = new Writer()) {
                writer.write(JournalFormat.records(refusal));
            }
            unstored = Optional.empty();
        });
    }

    Writer writer() {
        return new Writer();
    }

    /** Appends to the journal. Confined to one thread. */
    final class Writer implements AutoCloseable {
        private final Producer<byte[], byte[]> producer =
                RoutedClients.producer(ClientSettings.journalProducer(config, JournalTopics.CLIENT_ID_PREFIX));

        /** Returns once all records are replicated. */
        void write(Map<String, byte[]> records) {
            List<CompletableFuture<Long>> offsets = new ArrayList<>();
            try {
                records.forEach((key, value) -> offsets.add(send(key, value)));
                await(() -> CompletableFuture.allOf(offsets.toArray(CompletableFuture<?>[]::new)));
            } catch (InterruptException e) {
                throw new LeaseEnded();
            } catch (KafkaException | NoAnswerException e) {
                throw failed("written", e instanceof NoAnswerException failed ? failed.reason() : e);
            }
        }

        private CompletableFuture<Long> send(String key, byte[] value) {
            CompletableFuture<Long> offset = new CompletableFuture<>();
            var _ = producer.send(
                    new ProducerRecord<>(partition.topic(), 0, key.getBytes(StandardCharsets.UTF_8), value),
                    (written, problem) -> {
                        if (problem == null) {
                            offset.complete(written.offset());
                        } else {
                            offset.completeExceptionally(problem);
                        }
                    });
            return offset;
        }

        /** The end of a lease interrupts the thread, and the producer would not release its own thread then. */
        @Override
        public void close() {
            boolean interrupted = Thread.interrupted();
            try {
                producer.close(Duration.ZERO);
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
