// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.CreateTopicsResult.TopicMetadataAndConfig;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class NewTopicsTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition LATE = new TopicPartition("orders", 1);
    private static final int REJECTIONS = 2;

    private final List<Set<?>> requests = new ArrayList<>();
    private final Admin admin = (Admin) Proxy.newProxyInstance(
            Admin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "createTopics" -> created();
                case "listOffsets" -> offsets((Map<?, ?>) arguments[0]);
                default -> throw new AssertionError(method);
            });

    static Stream<NewTopic> twoPartitions() {
        return Stream.of(
                new NewTopic("orders", 2, (short) 1),
                new NewTopic("orders", Map.of(0, List.of(1), 1, List.of(1))),
                new NewTopic("orders", Optional.empty(), Optional.empty()));
    }

    @ParameterizedTest
    @MethodSource("twoPartitions")
    void waitsForTheLastLeader(NewTopic topic) {
        NewTopics.create(admin, Duration.ofMinutes(1), topic);
        assertThat(requests).hasSize(REJECTIONS + 1).containsOnly(Set.of(FIRST, LATE));
    }

    @Test
    void aTimeoutNamesTheTopicAndTheLastError() {
        assertThatThrownBy(() -> NewTopics.create(admin, Duration.ZERO, new NewTopic("orders", 2, (short) 1)))
                .isInstanceOf(TimeoutException.class)
                .hasMessageContainingAll("topic orders", "no log yet")
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
    }

    private static CreateTopicsResult created() {
        TopicMetadataAndConfig topic = new TopicMetadataAndConfig(Uuid.ONE_UUID, 2, 1, new Config(List.of()));
        return new CreateTopicsResult(Map.of("orders", KafkaFuture.completedFuture(topic))) {};
    }

    private ListOffsetsResult offsets(Map<?, ?> request) {
        requests.add(request.keySet());
        ListOffsetsResultInfo empty = new ListOffsetsResultInfo(0, -1, Optional.empty());
        KafkaFutureImpl<ListOffsetsResultInfo> late = new KafkaFutureImpl<>();
        if (requests.size() <= REJECTIONS) {
            late.completeExceptionally(new UnknownTopicOrPartitionException("no log yet"));
        } else {
            late.complete(empty);
        }
        return new ListOffsetsResult(Map.of(FIRST, KafkaFuture.completedFuture(empty), LATE, late));
    }
}
