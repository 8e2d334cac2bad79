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
import java.util.Collections;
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
    private static final int DESCRIBE_LIGHT = 46;
    private static final long FRAME_BYTES = 32 << 20;
    private static final int EPOCH_BYTES = Integer.BYTES + Long.BYTES;
    private static final Fence FENCE = new Fence("west", 1, Phase.MIRRORING, -1, new TreeMap<>());

    private final FakeBridge bridge = new FakeBridge();

    private static List<TopicIdPartition> partitions(int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> new TopicIdPartition(new UUID(1, index / 3), index % 3))
                .toList();
    }

    /** Responds as a bridge before 0.6.0. */
    private static Object respond(Request request, int epochs) {
        if (request instanceof Request.DescribeLight) {
            return new BridgeException(ErrorCode.INVALID_REQUEST, DESCRIBE_LIGHT, "unknown request");
        }
        List<TopicIdPartition> ids = ((Request.Describe) request).partitions();
        if (ids.get(0).partition() == Integer.MAX_VALUE) {
            return new Response.Description(1, Map.of(ids.get(0).topicId(), FENCE), List.of());
        }
        if ((long) ids.size() * epochs * EPOCH_BYTES > FRAME_BYTES) {
            return new BridgeException(ErrorCode.FRAME_TOO_LARGE, "too large");
        }
        Map<UUID, Fence> fences = new HashMap<>();
        ids.forEach(id -> fences.put(id.topicId(), FENCE));
        List<Response.EpochEntry> history = Collections.nCopies(epochs, new Response.EpochEntry(1, 0));
        return new Response.Description(
                1, fences, ids.stream().map(id -> log(id, history)).toList());
    }

    private static Response.PartitionDescription log(TopicIdPartition id, List<Response.EpochEntry> epochs) {
        return new Response.PartitionDescription(
                id, "orders", true, 1, 2, 3, 6, 5, 4, epochs, List.of(), 7, 8, 9, true, false, false, List.of());
    }

    @ParameterizedTest
    @CsvSource({"300, 1000, 1", "300, 10000, 29", "3, 1000000, 4", "3000, 1000, 26", "9000, 1, 18"})
    void everyPartitionAndFenceIsDescribedOnce(int count, int epochs, int requests) {
        bridge.rule(request -> respond(request, epochs));
        Response.Description all =
                ChunkedDescribe.withoutEpochs(bridge, partitions(count)).join();
        assertThat(all.partitions())
                .isEqualTo(
                        partitions(count).stream().map(id -> log(id, List.of())).toList());
        assertThat(all.fences()).hasSize(count / 3);
        assertThat(bridge.requests(Request.Describe.class)).hasSize(requests);
    }

    @Test
    void onlyTheChunkThatMetAnOverloadIsRetried() {
        bridge.rule(request -> bridge.requests().size() == 4
                ? new BridgeException(ErrorCode.OVERLOADED, "retry")
                : respond(request, 1));
        assertThat(ChunkedDescribe.withoutEpochs(bridge, partitions(600)).join().partitions())
                .hasSize(600);
        assertThat(bridge.requests(Request.Describe.class))
                .extracting(request -> request.partitions().size())
                .containsExactly(500, 100, 100);
    }

    @Test
    void aPartitionThatExceedsTheFrameKeepsItsFenceAndAffectsNoOther() {
        List<TopicIdPartition> ids = partitions(7).subList(2, 7);
        bridge.rule(request -> respond(
                request,
                request instanceof Request.Describe full && full.partitions().contains(ids.get(0)) ? 3_000_000 : 1));
        Response.Description all = ChunkedDescribe.withoutEpochs(bridge, ids).join();
        assertThat(all.partitions())
                .extracting(Response.PartitionDescription::partition)
                .isEqualTo(ids.subList(1, 5));
        assertThat(all.fences()).hasSize(3);
    }

    @Test
    void aCurrentBridgeSendsNoHistory() {
        assertThat(ChunkedDescribe.withoutEpochs(bridge, partitions(600)).join().partitions())
                .hasSize(600);
        assertThat(bridge.requests()).hasSize(2).hasOnlyElementsOfType(Request.DescribeLight.class);
    }
}
