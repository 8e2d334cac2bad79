// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.fake.FakeBridge;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChunkedDescribeTest {
    private static final Fence FENCE = new Fence("west", 1, Phase.MIRRORING, -1, new TreeMap<>());

    private final FakeBridge bridge = new FakeBridge();

    private static List<TopicIdPartition> partitions(int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> new TopicIdPartition(new UUID(1, index / 3), index % 3))
                .toList();
    }

    private static Response respond(Request request) {
        List<TopicIdPartition> ids = ((Request.DescribeLight) request).partitions();
        Map<UUID, Fence> fences = new HashMap<>();
        ids.forEach(id -> fences.put(id.topicId(), FENCE));
        return new Response.Description(
                1, fences, ids.stream().map(ChunkedDescribeTest::log).toList());
    }

    private static Response.PartitionDescription log(TopicIdPartition id) {
        return new Response.PartitionDescription(
                id, "orders", true, 1, 2, 3, 6, 5, 4, List.of(), List.of(), 7, 8, 9, true, false, false, List.of());
    }

    @ParameterizedTest
    @CsvSource({"300, 1", "501, 2", "9000, 18"})
    void everyPartitionAndFenceIsDescribedOnce(int count, int requests) {
        bridge.rule(ChunkedDescribeTest::respond);
        Response.Description all =
                ChunkedDescribe.withoutEpochs(bridge, partitions(count)).join();
        assertThat(all.partitions())
                .isEqualTo(
                        partitions(count).stream().map(ChunkedDescribeTest::log).toList());
        assertThat(all.fences()).hasSize(count / 3);
        assertThat(bridge.requests(Request.DescribeLight.class)).hasSize(requests);
    }

    @Test
    void onlyTheChunkThatMetAnOverloadIsRetried() {
        bridge.rule(request ->
                bridge.requests().size() == 2 ? new BridgeException(ErrorCode.OVERLOADED, "retry") : respond(request));
        assertThat(ChunkedDescribe.withoutEpochs(bridge, partitions(600)).join().partitions())
                .hasSize(600);
        assertThat(bridge.requests(Request.DescribeLight.class))
                .extracting(request -> request.partitions().size())
                .containsExactly(500, 100, 100);
    }
}
