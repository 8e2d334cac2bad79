// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.EpochEnd;
import io.kmirrord.protocol.EpochQuery;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.net.NettyResources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Counts the requests of many lookups while their source does not respond. */
final class LeaderLookupTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final TopicPartition A0 = SourceAnswers.A0.topicPartition();
    private static final int LOOKUPS = 200;

    private final FakeBroker broker = new FakeBroker();
    private final CompletableFuture<Void> responds = new CompletableFuture<>();
    private final NettyResources resources = NettyResources.start(1, 20_000);
    private final WireClient client =
            NettyWireClient.create(WireConfig.of(List.of(broker.address()), "test", new Random(1)), resources);

    LeaderLookupTest() {
        broker.script(request -> {
            var _ = responds.thenRun(() -> new SourceAnswers(broker).answer(request));
        });
    }

    @AfterEach
    void close() {
        client.close();
        resources.close();
        broker.close();
    }

    private CompletableFuture<Map<TopicPartition, EpochEnd>> lookUp(TopicPartition partition) {
        return client.endOffsetsForEpoch(Map.of(partition, new EpochQuery(3, 2)));
    }

    /** Returns once the only event loop has started all earlier lookups. */
    private void awaitStarted() {
        resources.nextLoop().submit(() -> {}).syncUninterruptibly();
    }

    /** Omits the requests without topics, which greet a connection. */
    private List<List<String>> requestedTopics() {
        return broker.received(ApiMessageType.METADATA).stream()
                .map(request -> ((MetadataRequestData) request.body())
                        .topics().stream()
                                .map(MetadataRequestData.MetadataRequestTopic::name)
                                .toList())
                .filter(topics -> !topics.isEmpty())
                .toList();
    }

    @Test
    void lookupsShareTheirMetadataRequests() {
        var lookups = IntStream.range(0, LOOKUPS).mapToObj(_ -> lookUp(A0)).toList();
        awaitStarted();

        responds.complete(null);

        assertThat(lookups)
                .allSatisfy(lookup -> assertThat(lookup)
                        .succeedsWithin(LIMIT)
                        .isEqualTo(Map.of(A0, new EpochEnd(Errors.NONE, 2, 7))));
        assertThat(requestedTopics()).containsExactly(List.of("a"), List.of("a"));
    }

    @Test
    void aCancelledLookupSendsNoFurtherRequest() {
        var first = lookUp(A0);
        var abandoned = IntStream.range(0, LOOKUPS)
                .mapToObj(number -> lookUp(new TopicPartition("abandoned", number)))
                .toList();
        var last = lookUp(A0);
        awaitStarted();

        first.cancel(false);
        abandoned.forEach(lookup -> lookup.cancel(false));
        responds.complete(null);

        assertThat(last).succeedsWithin(LIMIT);
        assertThat(requestedTopics()).containsExactly(List.of("a"), List.of("a"));
        assertThat(broker.received(ApiMessageType.OFFSET_FOR_LEADER_EPOCH)).hasSize(1);
    }
}
