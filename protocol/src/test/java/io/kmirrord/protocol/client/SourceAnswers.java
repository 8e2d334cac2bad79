// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.testkit.wire.Answers;
import io.netty.buffer.ByteBuf;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Valid responses of a source with one broker, 1, and one partition, a-0, which it leads in epoch 3. */
record SourceAnswers(FakeBroker broker) {
    static final TopicIdPartition A0 = new TopicIdPartition(new Uuid(5, 5), 0, "a");
    private static final int SESSION = 4;

    void answer(FakeBroker.Received request) {
        request.send(frame(request));
    }

    /** The whole response, with its length. */
    ByteBuf frame(FakeBroker.Received request) {
        return Answers.frame(request.correlationId(), body(request), request.version());
    }

    private ApiMessage body(FakeBroker.Received request) {
        return switch (request.api()) {
            case API_VERSIONS -> broker.versions();
            case METADATA -> metadata();
            case LIST_OFFSETS -> offsets();
            case OFFSET_FOR_LEADER_EPOCH -> epochs();
            case FETCH -> fetched(((FetchRequestData) request.body()).sessionEpoch() < 0);
            default -> throw new IllegalArgumentException("nobody asks for " + request.api());
        };
    }

    private MetadataResponseData metadata() {
        MetadataResponseData answer =
                new MetadataResponseData().setClusterId("fake-cluster").setControllerId(1);
        answer.brokers()
                .add(new MetadataResponseBroker()
                        .setNodeId(1)
                        .setHost(broker.address().host())
                        .setPort(broker.address().port()));
        answer.topics()
                .add(new MetadataResponseTopic()
                        .setName("a")
                        .setTopicId(A0.topicId())
                        .setPartitions(List.of(new MetadataResponsePartition()
                                .setPartitionIndex(0)
                                .setLeaderId(1)
                                .setLeaderEpoch(3)
                                .setReplicaNodes(List.of(1))
                                .setIsrNodes(List.of(1)))));
        return answer;
    }

    private static ListOffsetsResponseData offsets() {
        return new ListOffsetsResponseData()
                .setTopics(List.of(new ListOffsetsTopicResponse()
                        .setName("a")
                        .setPartitions(List.of(new ListOffsetsPartitionResponse()
                                .setPartitionIndex(0)
                                .setOffset(9)
                                .setLeaderEpoch(3)))));
    }

    private static OffsetForLeaderEpochResponseData epochs() {
        OffsetForLeaderEpochResponseData answer = new OffsetForLeaderEpochResponseData();
        answer.topics()
                .add(new OffsetForLeaderTopicResult()
                        .setTopic("a")
                        .setPartitions(List.of(new EpochEndOffset()
                                .setPartition(0)
                                .setLeaderEpoch(2)
                                .setEndOffset(7))));
        return answer;
    }

    private FetchResponseData fetched(boolean farewell) {
        if (farewell) {
            return new FetchResponseData();
        }
        PartitionData data = new PartitionData()
                .setPartitionIndex(0)
                .setHighWatermark(9)
                .setLastStableOffset(9)
                .setLogStartOffset(0)
                .setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[50])));
        data.currentLeader().setLeaderId(1).setLeaderEpoch(3);
        FetchResponseData answer = new FetchResponseData().setSessionId(SESSION);
        answer.responses()
                .add(new FetchableTopicResponse()
                        .setTopic("a")
                        .setTopicId(A0.topicId())
                        .setPartitions(List.of(data)));
        answer.nodeEndpoints()
                .add(new NodeEndpoint()
                        .setNodeId(1)
                        .setHost(broker.address().host())
                        .setPort(broker.address().port()));
        return answer;
    }
}
