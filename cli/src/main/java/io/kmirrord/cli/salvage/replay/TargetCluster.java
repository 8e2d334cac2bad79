// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.AnswerLimit;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.RoutedClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/**
 * The operator's connection to the active cluster. It sends its own fetches, because a consumer shows neither the aborted transactions
 * nor the log end offset. For one thread; blocks, and throws Kafka's exceptions once retries have taken the configured timeout.
 */
final class TargetCluster implements AutoCloseable {
    /** The last version that names topics. */
    private static final short FETCH_VERSION = 12;

    static final int FETCH_BYTES = 4 << 20;
    private static final Duration BACKOFF = Duration.ofMillis(200);

    private final String name;
    private final StateTopicConfig config;
    private final Cluster cluster;
    private final NetworkClient network;
    private final Map<String, TargetTopic> topics = new HashMap<>();

    TargetCluster(String name, StateTopicConfig config) {
        this.name = name;
        this.config = config;
        this.network = AnswerLimit.of(RoutedClients.network(properties()), SalvageFile.MAX_BATCH_BYTES + FETCH_BYTES);
        this.cluster = Cluster.connect(properties(), TargetCluster::failure);
    }

    String name() {
        return name;
    }

    StateTopicConfig config() {
        return config;
    }

    Map<String, Object> properties() {
        Map<String, Object> properties = new HashMap<>(config.clientProperties());
        properties.putIfAbsent("client.id", "kmirrord-replay");
        return properties;
    }

    Optional<TargetTopic> topic(String topic) {
        try {
            return Optional.of(topics.computeIfAbsent(topic, this::describe));
        } catch (UnknownTopicOrPartitionException e) {
            return Optional.empty();
        }
    }

    private TargetTopic describe(String topic) {
        TopicDescription description = cluster.topic(topic).orElseThrow(UnknownTopicOrPartitionException::new);
        Map<String, String> configs = new HashMap<>();
        cluster.config(ConfigResource.Type.TOPIC, topic)
                .entries()
                .forEach(entry -> configs.put(entry.name(), entry.value()));
        return new TargetTopic(description, configs);
    }

    /** Creates a topic or adds its missing partitions. A run on another host may be doing the same. */
    TargetTopic create(NewTopic wanted) {
        return retrying(() -> {
            Optional<TargetTopic> found = topic(wanted.name());
            if (found.isPresent() && found.get().partitions() >= wanted.numPartitions()) {
                return found.get();
            }
            try {
                cluster.call(
                        "creating topic " + wanted.name(),
                        admin -> found.isEmpty()
                                ? admin.createTopics(List.of(wanted)).all()
                                : admin.createPartitions(
                                                Map.of(wanted.name(), NewPartitions.increaseTo(wanted.numPartitions())))
                                        .all());
            } catch (TopicExistsException | InvalidPartitionsException e) {
                throw new LeaderNotAvailableException(e.getMessage(), e);
            }
            throw new LeaderNotAvailableException("topic " + wanted.name() + " was created, but is not available yet");
        });
    }

    long logStart(TopicPartition partition) {
        return retrying(() ->
                listOffset(partition, ListOffsetsRequest.EARLIEST_TIMESTAMP).offset());
    }

    /**
     * Includes records above the high watermark, which a killed run may have left. The end of the current leader epoch shows them to a
     * consumer, whereas ListOffsets does so only for a replica id, which newer brokers restrict to CLUSTER_ACTION.
     */
    long logEnd(TopicPartition partition) {
        return retrying(() -> {
            ListOffsetsResponseData.ListOffsetsPartitionResponse latest =
                    listOffset(partition, ListOffsetsRequest.LATEST_TIMESTAMP);
            OffsetForLeaderEpochResponseData.EpochEndOffset end = ((OffsetsForLeaderEpochResponse)
                            send(partition, epochEndRequest(partition, latest.leaderEpoch())))
                    .data()
                    .topics()
                    .iterator()
                    .next()
                    .partitions()
                    .getFirst();
            Errors.forCode(end.errorCode()).maybeThrow();
            return Math.max(latest.offset(), end.endOffset());
        });
    }

    static OffsetsForLeaderEpochRequest.Builder epochEndRequest(TopicPartition partition, int epoch) {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData();
        request.topics()
                .add(new OffsetForLeaderEpochRequestData.OffsetForLeaderTopic()
                        .setTopic(partition.topic())
                        .setPartitions(List.of(new OffsetForLeaderEpochRequestData.OffsetForLeaderPartition()
                                .setPartition(partition.partition())
                                .setCurrentLeaderEpoch(epoch)
                                .setLeaderEpoch(epoch))));
        return OffsetsForLeaderEpochRequest.Builder.forConsumer(request.topics());
    }

    static ListOffsetsRequest.Builder offsetRequest(TopicPartition partition, long timestamp) {
        return ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(List.of(new ListOffsetsRequestData.ListOffsetsTopic()
                        .setName(partition.topic())
                        .setPartitions(List.of(new ListOffsetsRequestData.ListOffsetsPartition()
                                .setPartitionIndex(partition.partition())
                                .setTimestamp(timestamp)))));
    }

    private ListOffsetsResponseData.ListOffsetsPartitionResponse listOffset(TopicPartition partition, long timestamp) {
        ListOffsetsResponseData.ListOffsetsPartitionResponse response = ((ListOffsetsResponse)
                        send(partition, offsetRequest(partition, timestamp)))
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        Errors.forCode(response.errorCode()).maybeThrow();
        return response;
    }

    /** See {@link ActiveLog.Reader#batches}. */
    List<RecordBatch> batches(TopicPartition partition, long offset, int bytes) {
        try {
            return List.copyOf(Utils.toList(FetchResponse.recordsOrFail(
                            retrying(() -> fetch(partition, offset, IsolationLevel.READ_UNCOMMITTED, bytes)))
                    .batches()));
        } catch (OffsetOutOfRangeException _) {
            long start = logStart(partition);
            return offset < start ? batches(partition, start, bytes) : List.of();
        }
    }

    /** Returns the aborted transactions that span an offset. */
    AbortedAtStop abortedAt(TopicPartition partition, long lmo, boolean compacted) {
        FetchResponseData.PartitionData data;
        try {
            data = retrying(() -> fetch(partition, lmo, IsolationLevel.READ_COMMITTED, 1));
        } catch (OffsetOutOfRangeException e) {
            return AbortedAtStop.UNKNOWN;
        }
        Map<Long, Long> firstOffsets = new HashMap<>();
        Stream.ofNullable(data.abortedTransactions())
                .flatMap(List::stream)
                .filter(one -> one.firstOffset() < lmo)
                .forEach(one -> firstOffsets.put(one.producerId(), one.firstOffset()));
        return new AbortedAtStop(firstOffsets, !compacted && FetchResponse.recordsSize(data) > 0);
    }

    /** Passes on the next records from an offset below the log end, once they are replicated. Returns the offset after them. */
    long read(TopicPartition partition, long from, Consumer<Record> records) {
        return retrying(() -> {
            long next = from;
            for (RecordBatch batch : FetchResponse.recordsOrFail(
                            fetch(partition, from, IsolationLevel.READ_UNCOMMITTED, FETCH_BYTES))
                    .batches()) {
                if (!batch.isTransactional() && !batch.isControlBatch()) {
                    SalvageFile.records(batch, records);
                }
                next = batch.nextOffset();
            }
            if (next <= from) {
                throw Errors.OFFSET_NOT_AVAILABLE.exception(
                        "the high watermark of " + partition + " has not passed offset " + from);
            }
            return next;
        });
    }

    private FetchResponseData.PartitionData fetch(
            TopicPartition partition, long offset, IsolationLevel isolation, int bytes) {
        FetchRequest.PartitionData wanted =
                new FetchRequest.PartitionData(Uuid.ZERO_UUID, offset, -1, bytes, Optional.empty());
        FetchResponse response = (FetchResponse) send(
                partition,
                FetchRequest.Builder.forConsumer(FETCH_VERSION, 500, 1, Map.of(partition, wanted))
                        .isolationLevel(isolation));
        response.error().maybeThrow();
        if (response.data().responses().isEmpty()) {
            throw new NetworkException("the fetch of " + partition + " was throttled");
        }
        FetchResponseData.PartitionData data =
                response.data().responses().get(0).partitions().get(0);
        Errors.forCode(data.errorCode()).maybeThrow();
        return data;
    }

    private AbstractResponse send(TopicPartition partition, AbstractRequest.Builder<?> request) {
        Node leader = topic(partition.topic())
                .filter(topic -> partition.partition() < topic.partitions())
                .map(topic -> topic.description()
                        .partitions()
                        .get(partition.partition())
                        .leader())
                .filter(node -> !node.isEmpty())
                .orElseThrow(() -> new LeaderNotAvailableException(partition + " has no leader"));
        return RoutedClients.send(network, leader, request, config.timeout());
    }

    private <T> T retrying(Supplier<T> call) {
        long start = System.nanoTime();
        while (true) {
            try {
                return call.get();
            } catch (RetriableException e) {
                topics.clear();
                if (System.nanoTime() - start > config.timeout().toNanos()) {
                    throw e;
                }
                network.poll(BACKOFF.toMillis(), Time.SYSTEM.milliseconds());
            }
        }
    }

    /** The {@link Cluster.ErrorMapping} of a replay, which handles Kafka's own exceptions. */
    static RuntimeException failure(String what, Throwable cause) {
        return switch (cause) {
            case KafkaException known -> known;
            case InterruptedException interrupt -> new InterruptException(interrupt);
            default -> new KafkaException(what + " failed: " + Problems.text(cause), cause);
        };
    }

    @Override
    public void close() {
        network.close();
        cluster.close(Duration.ZERO);
    }
}
