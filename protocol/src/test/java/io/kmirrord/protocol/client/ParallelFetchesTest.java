// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.ParallelFetches;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sessionless fetches: concurrent, on dedicated connections, and from spare memory. */
final class ParallelFetchesTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Uuid ID = new Uuid(5, 5);
    private static final TopicIdPartition A0 = new TopicIdPartition(ID, 0, "a");
    private static final int MEMORY = 20_000;

    private final FakeBroker broker = new FakeBroker();
    private final NettyResources resources = NettyResources.start(1, MEMORY);
    private final WireClient client = NettyWireClient.create(config(), resources);
    private final BlockingQueue<FakeBroker.Received> held = new LinkedBlockingQueue<>();

    /** A link that failed waits for minutes before it connects again. */
    private WireConfig config() {
        WireConfig usual = WireConfig.of(List.of(broker.address()), "test", new Random(1));
        return new WireConfig(
                usual.bootstrap(),
                usual.clientId(),
                usual.addressMap(),
                Duration.ofSeconds(5),
                Duration.ofSeconds(2),
                Duration.ofSeconds(5),
                new Backoff(Duration.ofMinutes(5), Duration.ofMinutes(5)),
                usual.idleTimeout(),
                usual.maxFrameBytes(),
                usual.security(),
                usual.resolver(),
                usual.random(),
                usual.clusterId());
    }

    @BeforeEach
    void holdFetches() throws Exception {
        broker.script(request -> {
            if (request.api() == ApiMessageType.FETCH) {
                held.add(request);
            } else {
                broker.ordinary(request);
            }
        });
        client.metadata(TopicSelection.none()).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    @AfterEach
    void close() {
        client.close();
        assertThat(Poll.until(LIMIT, () -> resources.budget().reservedBytes() == 0))
                .isTrue();
        resources.close();
        broker.close();
    }

    private static FetchPosition at(long offset) {
        return new FetchPosition(A0, offset, 3, -1, 4_000);
    }

    private FakeBroker.Received received() throws InterruptedException {
        FakeBroker.Received request = held.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(request).isNotNull();
        return request;
    }

    private static FetchResponseData answer(Errors error) {
        FetchResponseData answer = new FetchResponseData().setErrorCode(error.code());
        if (error == Errors.NONE) {
            answer.responses()
                    .add(new FetchableTopicResponse()
                            .setTopicId(ID)
                            .setPartitions(List.of(new PartitionData()
                                    .setPartitionIndex(0)
                                    .setHighWatermark(77)
                                    .setRecords(MemoryRecords.withRecords(
                                            Compression.NONE, new SimpleRecord(new byte[100]))))));
        }
        return answer;
    }

    @Test
    void aResultShowsThatTheBrokerClosedItsConnectionAfterTheResponse() throws Exception {
        try (ParallelFetches fetches = client.parallelFetches(1)) {
            CompletableFuture<FetchResult> response = fetches.fetch(at(5)).orElseThrow();
            FakeBroker.Received request = received();
            request.answer(answer(Errors.NONE));
            try (FetchResult result = response.get(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                BrokerConnection connection = result.connection();
                assertThat(connection.isOpen()).isTrue();
                request.disconnect();
                // Earlier than the client's own idle timeout.
                assertThat(Poll.until(LIMIT, () -> !connection.isOpen())).isTrue();
            }
        }
    }

    @Test
    void severalFetchesAreInFlightConcurrentlyWithoutASession() throws Exception {
        try (ParallelFetches fetches = client.parallelFetches(1)) {
            List<CompletableFuture<FetchResult>> results = new ArrayList<>();
            results.add(fetches.fetch(at(5)).orElseThrow());
            results.add(fetches.fetch(at(50)).orElseThrow());
            List<FakeBroker.Received> requests = List.of(received(), received());
            for (FakeBroker.Received request : requests) {
                FetchRequestData fetch = (FetchRequestData) request.body();
                assertThat(fetch.sessionId()).isZero();
                assertThat(fetch.sessionEpoch())
                        .as("the broker keeps no session")
                        .isEqualTo(-1);
                request.answer(answer(Errors.NONE));
            }
            List<Long> offsets = new ArrayList<>();
            for (CompletableFuture<FetchResult> result : results) {
                try (FetchResult answered = result.get(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                    offsets.add(answered.partitions().get(0).position().fetchOffset());
                    assertThat(answered.partitions().get(0).records().isReadable())
                            .isTrue();
                    assertThat(answered.timing().firstByteNanos()).isPositive();
                }
            }
            assertThat(offsets).containsExactly(5L, 50L);
        }
    }

    @Test
    void aQuarterOfTheMemoryIsLeftToOrdinaryFetches() throws Exception {
        try (ParallelFetches fetches = client.parallelFetches(1)) {
            List<CompletableFuture<FetchResult>> three = new ArrayList<>();
            for (int offset = 5; offset < 8; offset++) {
                three.add(fetches.fetch(at(offset)).orElseThrow());
            }
            assertThat(fetches.fetch(at(8))).isEmpty();
            // Each has its own connection, so they can arrive in any order: respond to all of them first.
            for (int i = 0; i < three.size(); i++) {
                received().answer(answer(Errors.NONE));
            }
            for (CompletableFuture<FetchResult> fetch : three) {
                fetch.get(LIMIT.toSeconds(), TimeUnit.SECONDS).close();
            }
            assertThat(fetches.fetch(at(8)))
                    .as("another fetch is accepted again")
                    .isPresent();
        }
    }

    @Test
    void noFetchWaitsForAConnectionThatBroke() throws Exception {
        try (ParallelFetches fetches = client.parallelFetches(1)) {
            CompletableFuture<FetchResult> broken = fetches.fetch(at(5)).orElseThrow();
            var _ = received().channel().close();
            assertThatThrownBy(() -> broken.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .hasCauseInstanceOf(WireException.class);
            CompletableFuture<FetchResult> next = fetches.fetch(at(5)).orElseThrow();
            received().answer(answer(Errors.NONE));
            next.get(LIMIT.toSeconds(), TimeUnit.SECONDS).close();
        }
    }

    @Test
    void aRejectionOrACloseFailsTheFetch() throws Exception {
        ParallelFetches fetches = client.parallelFetches(1);
        CompletableFuture<FetchResult> refused = fetches.fetch(at(5)).orElseThrow();
        received().answer(answer(Errors.UNKNOWN_TOPIC_ID));
        assertThatThrownBy(() -> refused.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .hasCauseInstanceOf(WireException.class)
                .hasMessageContaining("UNKNOWN_TOPIC_ID");
        CompletableFuture<FetchResult> cut = fetches.fetch(at(5)).orElseThrow();
        received();
        fetches.close();
        assertThatThrownBy(() -> cut.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).hasCauseInstanceOf(WireException.class);
        assertThat(fetches.fetch(at(5)).orElseThrow()).isCompletedExceptionally();
    }
}
