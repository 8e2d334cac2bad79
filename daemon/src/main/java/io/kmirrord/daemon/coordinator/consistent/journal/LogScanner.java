// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.datapath.replication.check.BatchCheck;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.PartitionLeader;
import io.kmirrord.protocol.WireClient;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Reads the raw batches of many partitions from their leaders, including transaction markers, which a Kafka consumer hides. It does
 * not follow a change of leader. Confined to one thread; calls block, and fail with {@link NoAnswerException}, after which the
 * scanner must be closed.
 */
public final class LogScanner implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int PARTITION_BYTES = 1 << 20;
    private static final long MOST_BATCH_BYTES = 32L << 20;
    private static final FetchOptions OPTIONS = new FetchOptions(0, 0, 4 << 20);

    private final String cluster;
    private final WireClient client;
    private final Map<TopicPartition, Cursor> cursors = new HashMap<>();
    private final Map<Integer, FetchSession> sessions = new HashMap<>();

    private static final class Cursor {
        final TopicIdPartition partition;
        final PartitionLeader leader;
        long position;
        long sent = -1;

        /** As last reported: a fetch session omits unchanged partitions. */
        long highWatermark = -1;

        long target;
        boolean finished;

        Cursor(TopicIdPartition partition, PartitionLeader leader, long position) {
            this.partition = partition;
            this.leader = leader;
            this.position = position;
        }
    }

    private record Fetched(TopicPartition partition, Errors error, long highWatermark, ByteBuffer records) {}

    /**
     * @param cluster "the source" or "the destination", for messages
     * @param metadata the client's latest, with the topics of the positions
     * @param positions the first offset to read, by partition
     */
    public LogScanner(
            String cluster, WireClient client, ClusterMetadata metadata, Map<TopicPartition, Long> positions) {
        this.cluster = cluster;
        this.client = client;
        Map<String, ClusterMetadata.Topic> topics = new HashMap<>();
        metadata.topics().forEach(topic -> topics.put(String.valueOf(topic.name()), topic));
        positions.forEach((partition, position) -> {
            ClusterMetadata.Topic topic = topics.get(partition.topic());
            PartitionLeader leader = client.leader(partition).orElse(null);
            if (topic == null || leader == null) {
                throw failed(cluster, partition, Errors.LEADER_NOT_AVAILABLE);
            }
            cursors.put(partition, new Cursor(new TopicIdPartition(topic.id(), partition), leader, position));
        });
    }

    /** Waits for a response of a cluster, but not for as long as its clients would retry. */
    public static <T> T response(String cluster, CompletableFuture<T> response) {
        try {
            return await(
                    cluster + " cannot be read", () -> response.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (NoAnswerException e) {
            throw e.reason() instanceof java.util.concurrent.TimeoutException
                    ? new NoAnswerException(
                            cluster + " did not respond within " + TIMEOUT.toSeconds() + " s", e.reason())
                    : e;
        }
    }

    /** As the other overload, for blocking code. */
    public static <T> T response(String cluster, Supplier<T> calls) {
        return response(cluster, Calls.start(calls));
    }

    /** Looks up offsets. The result fails unless it has all of them. Does not block. */
    public static CompletableFuture<Map<TopicPartition, Long>> offsets(
            String cluster, WireClient client, Collection<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        partitions.forEach(partition -> specs.put(partition, spec));
        return client.listOffsets(specs).thenApply(listed -> {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            listed.forEach((partition, one) -> {
                if (one.error() != Errors.NONE) {
                    throw failed(cluster, partition, one.error());
                }
                offsets.put(partition, one.offset());
            });
            return offsets;
        });
    }

    static NoAnswerException failed(String cluster, Object subject, Errors error) {
        String topic = subject instanceof TopicPartition partition ? partition.topic() : subject.toString();
        String advice = cluster.equals(SourceLogs.SOURCE)
                ? Permission.READ_TRANSACTION_LOG.on(topic).advice(Role.MIRROR)
                : Permission.READ_JOURNALS.on(topic).advice(Role.DAEMON);
        return new NoAnswerException(cluster + " returned " + error + " for " + subject
                + (error == Errors.TOPIC_AUTHORIZATION_FAILED ? "; " + advice : ""));
    }

    /** Returns whether nothing is missing between an offset and the end of the batch that was read at that offset. */
    public static boolean isComplete(long expected, RecordBatch batch) {
        return batch.baseOffset() <= expected
                && Objects.equals(batch.countOrNull(), (int) (batch.nextOffset() - batch.baseOffset()));
    }

    /**
     * Returns why a batch's records must not be iterated: Kafka's reader allocates whatever their size fields declare, and
     * decompresses all of them at once.
     */
    static Optional<String> damage(RecordBatch batch) {
        if (batch.magic() < RecordBatch.MAGIC_VALUE_V2) {
            return Optional.of("batch at offset " + batch.lastOffset() + ": message format " + batch.magic());
        }
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        batch.writeTo(bytes);
        return BatchCheck.content(Unpooled.wrappedBuffer(bytes.flip()), MOST_BATCH_BYTES);
    }

    /** Returns the next offset to read. During {@link #read}, that is the one before the current batch. */
    public long position(TopicPartition partition) {
        return Objects.requireNonNull(cursors.get(partition)).position;
    }

    /** Ends the reading of a partition after the current batch. For the handler of {@link #read}. */
    public void finish(TopicPartition partition) {
        Objects.requireNonNull(cursors.get(partition)).finished = true;
    }

    /** Passes on every batch that was below its partition's high watermark when this call started, and possibly more. */
    public void read(BiConsumer<TopicPartition, RecordBatch> handler) {
        Map<Integer, List<Cursor>> brokers = new HashMap<>();
        for (Cursor cursor : cursors.values()) {
            if (!client.leader(cursor.partition.topicPartition()).equals(Optional.of(cursor.leader))) {
                throw failed(cluster, cursor.partition.topicPartition(), Errors.NOT_LEADER_OR_FOLLOWER);
            }
            brokers.computeIfAbsent(cursor.leader.brokerId(), id -> new ArrayList<>())
                    .add(cursor);
        }
        fetch(brokers, handler);
        for (Cursor cursor : cursors.values()) {
            if (cursor.highWatermark < 0) {
                throw failed(cluster, cursor.partition.topicPartition(), Errors.OFFSET_NOT_AVAILABLE);
            }
            cursor.target = cursor.highWatermark;
        }
        while (true) {
            brokers.values()
                    .removeIf(led ->
                            led.stream().allMatch(cursor -> cursor.finished || cursor.position >= cursor.target));
            if (brokers.isEmpty()) {
                return;
            }
            if (!fetch(brokers, handler)) {
                throw new NoAnswerException(cluster + " returned no records below its high watermark");
            }
        }
    }

    /** Fetches once from each broker; returns whether any partition advanced. */
    private boolean fetch(Map<Integer, List<Cursor>> brokers, BiConsumer<TopicPartition, RecordBatch> handler) {
        List<CompletableFuture<List<Fetched>>> responses = new ArrayList<>();
        brokers.forEach((broker, led) -> {
            List<FetchPosition> changed = new ArrayList<>();
            List<TopicIdPartition> removed = led.stream()
                    .filter(cursor -> cursor.finished)
                    .map(cursor -> cursor.partition)
                    .toList();
            led.removeIf(cursor -> cursor.finished);
            for (Cursor cursor : led) {
                if (cursor.sent != cursor.position) {
                    cursor.sent = cursor.position;
                    changed.add(new FetchPosition(
                            cursor.partition, cursor.position, cursor.leader.leaderEpoch(), -1, PARTITION_BYTES));
                }
            }
            responses.add(sessions.computeIfAbsent(broker, id -> client.openSession(id, OPTIONS))
                    .fetchUnthrottled(changed, removed)
                    .thenApply(LogScanner::copy));
        });
        boolean any = false;
        for (CompletableFuture<List<Fetched>> response : responses) {
            // A copy, so that a timeout does not skip the stage that releases the buffer.
            for (Fetched fetched : response(cluster, response.copy())) {
                long before = position(fetched.partition());
                take(fetched, handler);
                any |= position(fetched.partition()) > before;
            }
        }
        return any;
    }

    /** Copies to the heap, because replication shares the memory of fetch responses. */
    private static List<Fetched> copy(FetchResult result) {
        try (result) {
            List<Fetched> copies = new ArrayList<>();
            for (FetchedPartition one : result.partitions()) {
                copies.add(new Fetched(
                        one.position().partition().topicPartition(),
                        one.error(),
                        one.highWatermark(),
                        ByteBuffer.wrap(
                                one.records().isReadable() ? ByteBufUtil.getBytes(one.records()) : new byte[0])));
            }
            return copies;
        }
    }

    private void take(Fetched fetched, BiConsumer<TopicPartition, RecordBatch> handler) {
        if (fetched.error() == Errors.OFFSET_OUT_OF_RANGE) {
            throw new NoAnswerException(
                    cluster + " no longer has offset " + position(fetched.partition()) + " of " + fetched.partition(),
                    fetched.error().exception());
        }
        if (fetched.error() != Errors.NONE) {
            throw failed(cluster, fetched.partition(), fetched.error());
        }
        Cursor cursor = Objects.requireNonNull(cursors.get(fetched.partition()));
        cursor.highWatermark = fetched.highWatermark();
        try {
            for (RecordBatch batch :
                    MemoryRecords.readableRecords(fetched.records()).batches()) {
                batch.ensureValid();
                if (batch.nextOffset() <= cursor.position) {
                    throw new InvalidRecordException("it ends at offset " + batch.lastOffset());
                }
                handler.accept(fetched.partition(), batch);
                cursor.position = batch.nextOffset();
                if (cursor.finished) {
                    return;
                }
            }
        } catch (KafkaException e) {
            throw new NoAnswerException(
                    cluster + " returned a damaged batch at offset " + cursor.position + " of " + fetched.partition()
                            + ": " + e.getMessage(),
                    e);
        }
    }

    @Override
    public void close() {
        sessions.values().forEach(FetchSession::close);
    }
}
