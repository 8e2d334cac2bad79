// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.AddressMap;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.ChannelSecurity;
import io.kmirrord.protocol.EpochQuery;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.Mutations;
import io.kmirrord.testkit.process.Poll;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a source that sends corrupt responses: every request completes, no memory is retained, and the next response is usable. */
final class CorruptResponsesTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final TopicPartition A0 = SourceAnswers.A0.topicPartition();

    /** Average memory of the network threads for one input, including the valid responses around it. */
    private static final long MOST_BYTES = 1 << 20;

    private static final List<ApiMessageType> APIS = List.of(
            ApiMessageType.API_VERSIONS,
            ApiMessageType.METADATA,
            ApiMessageType.LIST_OFFSETS,
            ApiMessageType.OFFSET_FOR_LEADER_EPOCH,
            ApiMessageType.FETCH,
            ApiMessageType.FETCH);

    /** Bytes that stay undamaged: length, correlation id, tags and throttle time, which ConnectionTest covers. */
    private static final int AFTER_THROTTLE_TIME = 13;

    private final FakeBroker broker = new FakeBroker();
    private final SourceAnswers answers = new SourceAnswers(broker);
    private final NettyResources resources = NettyResources.start(1, 1 << 20);

    /**
     * Damage done to one response.
     *
     * @param nth the index of the response within its API, from 0
     * @param seed of the damage
     * @param whole whether the length and the correlation id are damaged too; then the source closes the connection
     */
    private record Damage(ApiMessageType api, int nth, long seed, boolean whole) {}

    @AfterEach
    void close() {
        resources.close();
        broker.close();
    }

    @Test
    void everyRequestCompletesRegardlessOfTheResponse() {
        int rounds = HostileInput.rounds(300);
        int accepted = new HostileInput("answers of a source", rounds, 16 << 20).feed(this::damage, this::isAccepted);
        assertThat(accepted).isPositive();
        assertThat(HostileInput.allocatedBy("kmirrord-net-")).isLessThan((16L << 20) + rounds * MOST_BYTES);
    }

    private Damage damage(RandomGenerator random) {
        return new Damage(
                APIS.get(random.nextInt(APIS.size())), random.nextInt(2), random.nextLong(), random.nextInt(8) == 0);
    }

    private boolean isAccepted(Damage damage) throws Exception {
        AtomicInteger asked = new AtomicInteger();
        broker.script(request -> {
            if (request.api() == damage.api() && asked.getAndIncrement() == damage.nth()) {
                send(damage, request);
            } else {
                answers.answer(request);
            }
        });
        try (WireClient client = NettyWireClient.create(config(), resources)) {
            boolean accepted = ask(client, damage.api());
            assertThat(Poll.until(LIMIT, () -> resources.budget().reservedBytes() == 0))
                    .as("the memory of fetches is released")
                    .isTrue();
            return accepted;
        }
    }

    private void send(Damage damage, FakeBroker.Received request) {
        ByteBuf frame = answers.frame(request);
        byte[] valid = ByteBufUtil.getBytes(frame);
        frame.release();
        Random random = new Random(damage.seed());
        if (damage.whole()) {
            request.send(Unpooled.wrappedBuffer(Mutations.of(valid, random)));
            request.disconnect();
            return;
        }
        int from = damage.api() == ApiMessageType.API_VERSIONS ? 2 * Integer.BYTES : AFTER_THROTTLE_TIME;
        byte[] rest;
        do {
            rest = Mutations.of(Arrays.copyOfRange(valid, from, valid.length), random);
        } while (damage.api() == ApiMessageType.API_VERSIONS && throttles(rest, request.version()));
        request.send(Unpooled.buffer()
                .writeInt(from - Integer.BYTES + rest.length)
                .writeBytes(valid, Integer.BYTES, from - Integer.BYTES)
                .writeBytes(rest));
    }

    private static boolean throttles(byte[] apiVersions, short version) {
        try {
            ByteBufferAccessor bytes = new ByteBufferAccessor(ByteBuffer.wrap(apiVersions));
            return new ApiVersionsResponseData(bytes, version).throttleTimeMs() > 0;
        } catch (RuntimeException e) {
            // The test cannot parse it any more than the client can.
            return false;
        }
    }

    /** The client never connects to an address from a corrupt response. */
    private WireConfig config() {
        return new WireConfig(
                List.of(broker.address()),
                "test",
                AddressMap.identity(),
                Duration.ofSeconds(5),
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                new Backoff(Duration.ofMillis(1), Duration.ofMillis(2)),
                Duration.ofMinutes(1),
                1 << 20,
                ChannelSecurity.plaintext(),
                host -> {
                    if (host.equals(broker.address().host())) {
                        return List.of(InetAddress.getLoopbackAddress());
                    }
                    throw new UnknownHostException(host);
                },
                new Random(1),
                null);
    }

    private static boolean ask(WireClient client, ApiMessageType api) throws Exception {
        return switch (api) {
            case LIST_OFFSETS -> ends(client.listOffsets(Map.of(A0, OffsetSpec.latest())));
            case OFFSET_FOR_LEADER_EPOCH -> ends(client.endOffsetsForEpoch(Map.of(A0, new EpochQuery(3, 2))));
            case FETCH -> fetch(client);
            default -> {
                boolean accepted = ends(client.metadata(TopicSelection.all()));
                yield ends(client.metadata(TopicSelection.all())) && accepted;
            }
        };
    }

    /** Two fetches, and a third that must succeed unless the earlier responses have led the session elsewhere. */
    private static boolean fetch(WireClient client) throws Exception {
        assertThat(ends(client.metadata(TopicSelection.all()))).isTrue();
        boolean accepted = true;
        try (FetchSession session = client.openSession(1, new FetchOptions(0, 1, 100_000))) {
            for (int i = 0; i < 3; i++) {
                FetchPosition position = new FetchPosition(SourceAnswers.A0, 5, 3, 2, 50_000);
                CompletableFuture<FetchResult> fetched = session.fetch(List.of(position), List.of());
                boolean good = ends(fetched);
                if (good) {
                    for (FetchedPartition partition : fetched.join().partitions()) {
                        partition.records().readableBytes();
                    }
                    fetched.join().close();
                }
                accepted &= good;
            }
        }
        return accepted;
    }

    /** Returns whether the request succeeded. */
    private static boolean ends(CompletableFuture<?> question) throws Exception {
        try {
            question.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException e) {
            assertThat(e.getCause())
                    .isInstanceOf(WireException.class)
                    .hasMessageNotContaining("unexpected error: ")
                    .message()
                    .isNotBlank();
            return false;
        }
    }
}
