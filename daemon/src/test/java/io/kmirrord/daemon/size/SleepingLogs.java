// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.size;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The responses of a broker that leads every partition: first all are empty, then each has one batch of one record. Thread-safe. */
final class SleepingLogs {
    static final String CLUSTER = "sleeping-source";
    static final int EPOCH = 1;
    private static final int BROKER = 1;

    private final MetadataResponseData metadata;
    private final MemoryRecords batch;
    private final Map<Integer, Map<Place, Asked>> sessions = new HashMap<>();
    private int lastSession;
    private boolean awake;

    private record Place(Uuid topic, int partition) {}

    /** @param reported high watermark of the last response for the partition, -1 for none */
    private record Asked(long offset, int maxBytes, long reported) {}

    SleepingLogs(int port, int topics, int partitionsEach, int bytesEach) {
        batch = MemoryRecords.withRecords(0, Compression.NONE, EPOCH, new SimpleRecord(new byte[bytesEach]));
        metadata = new MetadataResponseData().setClusterId(CLUSTER).setControllerId(BROKER);
        metadata.brokers()
                .add(new MetadataResponseBroker()
                        .setNodeId(BROKER)
                        .setHost("127.0.0.1")
                        .setPort(port));
        for (int topic = 0; topic < topics; topic++) {
            metadata.topics()
                    .add(new MetadataResponseTopic()
                            .setName(name(topic))
                            .setTopicId(id(topic))
                            .setPartitions(IntStream.range(0, partitionsEach)
                                    .mapToObj(SleepingLogs::partition)
                                    .toList()));
        }
    }

    static String name(int topic) {
        return "sleeping-%05d".formatted(topic);
    }

    static Uuid id(int topic) {
        return new Uuid(7, topic + 1L);
    }

    private static MetadataResponsePartition partition(int index) {
        return new MetadataResponsePartition()
                .setPartitionIndex(index)
                .setLeaderId(BROKER)
                .setLeaderEpoch(EPOCH)
                .setReplicaNodes(List.of(BROKER))
                .setIsrNodes(List.of(BROKER));
    }

    synchronized void wake() {
        awake = true;
        notifyAll();
    }

    ApiMessage answer(ApiMessageType api, ApiMessage request) {
        return switch (api) {
            case API_VERSIONS -> versions();
            case METADATA -> metadata;
            case FETCH -> fetch((FetchRequestData) request);
            default -> throw new IllegalArgumentException("an empty copy asks for no " + api);
        };
    }

    private static ApiVersionsResponseData versions() {
        ApiVersionsResponseData answer = new ApiVersionsResponseData();
        for (ApiMessageType api : List.of(ApiMessageType.API_VERSIONS, ApiMessageType.METADATA, ApiMessageType.FETCH)) {
            answer.apiKeys()
                    .add(new ApiVersion()
                            .setApiKey(api.apiKey())
                            .setMinVersion((short) 0)
                            .setMaxVersion(api.highestSupportedVersion(false)));
        }
        return answer;
    }

    /** Implements KIP-227 sessions: a request includes a partition when it changes, and a response includes it when it has updates. */
    private synchronized FetchResponseData fetch(FetchRequestData request) {
        if (request.sessionEpoch() < 0) {
            sessions.remove(request.sessionId());
            return new FetchResponseData();
        }
        int session = request.sessionEpoch() == 0 ? ++lastSession : request.sessionId();
        Map<Place, Asked> asked = sessions.computeIfAbsent(session, id -> new LinkedHashMap<>());
        request.forgottenTopicsData()
                .forEach(topic ->
                        topic.partitions().forEach(partition -> asked.remove(new Place(topic.topicId(), partition))));
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> asked.put(
                                new Place(topic.topicId(), partition.partition()),
                                new Asked(partition.fetchOffset(), partition.partitionMaxBytes(), -1))));
        return await(asked, request).setSessionId(session);
    }

    private synchronized FetchResponseData await(Map<Place, Asked> asked, FetchRequestData request) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(request.maxWaitMs());
        FetchResponseData answer = news(asked, request.maxBytes());
        try {
            while (answer.responses().isEmpty() && deadline - System.nanoTime() > 0) {
                wait(1 + TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
                answer = news(asked, request.maxBytes());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return answer;
    }

    private FetchResponseData news(Map<Place, Asked> asked, int maxBytes) {
        long end = awake ? 1 : 0;
        int bytes = 0;
        Map<Uuid, List<PartitionData>> found = new LinkedHashMap<>();
        for (Map.Entry<Place, Asked> entry : asked.entrySet()) {
            Asked one = entry.getValue();
            boolean data = one.offset() < end && bytes + batch.sizeInBytes() <= maxBytes;
            if (!data && (one.reported() == end || one.offset() < end)) {
                continue;
            }
            bytes += data ? batch.sizeInBytes() : 0;
            entry.setValue(new Asked(one.offset(), one.maxBytes(), end));
            found.computeIfAbsent(entry.getKey().topic(), topic -> new ArrayList<>())
                    .add(new PartitionData()
                            .setPartitionIndex(entry.getKey().partition())
                            .setHighWatermark(end)
                            .setLastStableOffset(end)
                            .setLogStartOffset(0)
                            .setRecords(data ? batch : MemoryRecords.EMPTY));
        }
        FetchResponseData answer = new FetchResponseData();
        found.forEach((topic, partitions) -> answer.responses()
                .add(new FetchableTopicResponse().setTopicId(topic).setPartitions(partitions)));
        return answer;
    }
}
