// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.NettyResources;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AbsentPartitionsTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Set<TopicPartition> NEXT = Set.of(new TopicPartition("a", 1), new TopicPartition("b", 1));

    private final FakeBroker broker = new FakeBroker();
    private final NettyResources resources = NettyResources.start(1, 20_000);
    private final WireClient client =
            NettyWireClient.create(WireConfig.of(List.of(broker.address()), "test", new Random(1)), resources);

    @AfterEach
    void close() {
        client.close();
        resources.close();
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "b, UNKNOWN_TOPIC_OR_PARTITION, true",
        "b, NONE, false",
        "b, NOT_LEADER_OR_FOLLOWER, false",
        "b, TOPIC_AUTHORIZATION_FAILED, false",
        "other, UNKNOWN_TOPIC_OR_PARTITION, false",
    })
    void oneRequestShowsWhetherAllPartitionsAreUnknown(String topic, Errors error, boolean lacks) {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        response.topics().add(result("a", Errors.UNKNOWN_TOPIC_OR_PARTITION));
        response.topics().add(result(topic, error));
        broker.script(request -> {
            if (request.api() == ApiMessageType.OFFSET_FOR_LEADER_EPOCH) {
                request.answer(response);
            } else {
                broker.ordinary(request);
            }
        });

        assertThat(client.lacksAll(NEXT)).succeedsWithin(LIMIT).isEqualTo(lacks);
        assertThat(broker.received(ApiMessageType.OFFSET_FOR_LEADER_EPOCH)).hasSize(1);
    }

    @Test
    void aBrokerThatFetchesByNameGetsNoRequest() {
        ApiVersionsResponseData versions = broker.versions();
        versions.apiKeys().find(ApiMessageType.FETCH.apiKey()).setMaxVersion((short) 12);
        broker.script(request -> {
            if (request.api() == ApiMessageType.API_VERSIONS) {
                request.answer(versions);
            } else {
                broker.ordinary(request);
            }
        });

        assertThat(client.lacksAll(NEXT))
                .failsWithin(LIMIT)
                .withThrowableThat()
                .withCauseInstanceOf(WireException.class);
        assertThat(broker.received(ApiMessageType.OFFSET_FOR_LEADER_EPOCH)).isEmpty();
    }

    private static OffsetForLeaderTopicResult result(String topic, Errors error) {
        return new OffsetForLeaderTopicResult()
                .setTopic(topic)
                .setPartitions(List.of(new EpochEndOffset().setPartition(1).setErrorCode(error.code())));
    }
}
