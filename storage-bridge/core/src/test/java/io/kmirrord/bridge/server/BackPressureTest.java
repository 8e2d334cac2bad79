// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import static io.kmirrord.bridge.server.ServerFixture.append;
import static io.kmirrord.bridge.server.ServerFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BackPressureTest {
    private static final Map<String, String> SMALL =
            Map.of("buffer.memory.bytes", "1048576", "max.frame.bytes", "524288", "frame.timeout.ms", "300");

    @Test
    void anExhaustedBudgetPausesReadsButSmallRequestsOfOtherPeersContinue() throws Exception {
        try (ServerFixture fixture = new ServerFixture(SMALL)) {
            CountDownLatch go = new CountDownLatch(1);
            fixture.operations.script(request -> {
                if (request instanceof Request.Append) {
                    assertThat(go.await(30, TimeUnit.SECONDS)).isTrue();
                }
                return FakeOperations.byDefault(request);
            });
            BridgeClient client = fixture.client();
            List<CompletableFuture<Response.Appended>> answers = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                answers.add(client.send(append(i % 3, i, ByteBuffer.allocate(250_000)), Response.Appended.class));
            }
            await("a pause", () -> fixture.server().counters().memoryPauses.get() > 0);
            BridgeClient other = fixture.client();
            for (int i = 0; i < 20; i++) {
                other.send(ServerFixture.await(7, 10), Response.Awaited.class).get(10, TimeUnit.SECONDS);
            }
            // Longer than frame.timeout.ms: a pause is not the peer's fault.
            long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(700);
            await("the frame timeout to pass", () -> System.nanoTime() - untilNs > 0);
            assertThat(fixture.server().memory().inUseBytes()).isBetween(750_000L, 1_048_576L);
            assertThat(fixture.operations.ran)
                    .filteredOn(Request.Append.class::isInstance)
                    .hasSizeLessThan(5);
            go.countDown();
            for (CompletableFuture<Response.Appended> answer : answers) {
                answer.get(10, TimeUnit.SECONDS);
            }
            await("all memory back", () -> fixture.server().memory().inUseBytes() == 0);
            assertThat(fixture.server().memory().peakBytes()).isLessThanOrEqualTo(1_048_576);
            assertThat(fixture.server().memory().committedBytes()).isLessThanOrEqualTo(1_048_576);
            assertThat(fixture.server().counters().memoryPausedNanos.get())
                    .isGreaterThan(TimeUnit.MILLISECONDS.toNanos(300));
        }
    }

    @Test
    void theLargestFrameIsNotStarvedByManySmallOnes() throws Exception {
        try (ServerFixture fixture = new ServerFixture(SMALL)) {
            List<BridgeClient> clients = List.of(fixture.client(), fixture.client(), fixture.client());
            List<CompletableFuture<Response.Appended>> answers = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                int bytes = i % 10 == 0 ? 520_000 : 30_000;
                answers.add(
                        clients.get(i % 3).send(append(i % 5, i, ByteBuffer.allocate(bytes)), Response.Appended.class));
            }
            for (CompletableFuture<Response.Appended> answer : answers) {
                answer.get(20, TimeUnit.SECONDS);
            }
            await("all memory back", () -> fixture.server().memory().inUseBytes() == 0);
        }
    }

    @Test
    void requestsOfAClosedConnectionAreNotExecutedAndReleaseTheirMemory() throws Exception {
        try (ServerFixture fixture = new ServerFixture(Map.of())) {
            CountDownLatch begun = new CountDownLatch(1);
            CountDownLatch go = new CountDownLatch(1);
            fixture.operations.script(request -> {
                begun.countDown();
                assertThat(go.await(30, TimeUnit.SECONDS)).isTrue();
                return FakeOperations.byDefault(request);
            });
            RawPeer peer = fixture.raw().hello();
            for (int i = 0; i < 10; i++) {
                peer.send(i + 2, append(0, i, ByteBuffer.allocate(20_000)));
            }
            await(
                    "the requests",
                    () -> fixture.server().counters().requestsInFlight.get() == 10);
            assertThat(begun.await(30, TimeUnit.SECONDS)).isTrue();
            peer.close();
            await("the close", () -> fixture.server().counters().connections.get() == 0);
            go.countDown();
            await("an end", () -> fixture.server().counters().requestsInFlight.get() == 0);
            assertThat(fixture.operations.ran).hasSize(1);
            assertThat(fixture.server().memory().inUseBytes()).isZero();
        }
    }

    @Test
    void unreadResponsesOfManyPeersTogetherStayWithinTheBudget() throws Exception {
        Map<String, String> settings = Map.of("max.frame.bytes", "4194304", "buffer.memory.bytes", "8388608");
        try (ServerFixture fixture = new ServerFixture(settings)) {
            List<RawPeer> peers = new ArrayList<>();
            for (int peer = 0; peer < 30; peer++) {
                peers.add(fixture.raw().hello());
            }
            // The server stops reading from a peer with unread responses, so none is ready before the last request.
            CountDownLatch go = new CountDownLatch(1);
            fixture.operations.script(request -> {
                assertThat(go.await(30, TimeUnit.SECONDS)).isTrue();
                return new Response.Records(1, 1, ByteBuffer.allocate(4_000_000));
            });
            for (RawPeer unwilling : peers) {
                for (int i = 0; i < 5; i++) {
                    unwilling.send(i + 2, new Request.Read(ServerFixture.partition(i), 0, 4_000_000));
                }
            }
            await(
                    "all requests",
                    () -> fixture.server().counters().requestsTotal.get() == 30 * 6);
            go.countDown();
            await(
                    "their end",
                    () -> fixture.server().counters().requestsInFlight.get() == 0);
            // Plus one for each thread that had already checked; minus the part of each response that the kernel has
            // since accepted.
            assertThat(fixture.server().counters().unreadBytes.get())
                    .isBetween(4_000_000L, 8_388_608L + 5 * 4_100_000L);
        }
    }

    /** As objects, the fields of a request take many times the bytes of its frame. */
    @Test
    void requestsWithoutRecordsAreBoundedIndividuallyAndInTotal() throws Exception {
        try (ServerFixture fixture = new ServerFixture(Map.of())) {
            CountDownLatch go = new CountDownLatch(1);
            fixture.operations.script(request -> {
                assertThat(go.await(30, TimeUnit.SECONDS)).isTrue();
                return FakeOperations.byDefault(request);
            });
            RawPeer peer = fixture.raw().hello();
            peer.send(2, describe(60_000));
            assertRefused(peer, ErrorCode.FRAME_TOO_LARGE);
            for (int i = 0; i < 5; i++) {
                peer.send(i + 3, describe(50_000));
            }
            assertRefused(peer, ErrorCode.OVERLOADED);
            go.countDown();
            for (int i = 0; i < 4; i++) {
                assertThat(peer.answer()).isInstanceOf(Response.Description.class);
            }
            peer.send(9, describe(50_000));
            assertThat(peer.answer()).isInstanceOf(Response.Description.class);
        }
    }

    private static Request describe(int partitions) {
        return new Request.Describe(IntStream.range(0, partitions)
                .mapToObj(ServerFixture::partition)
                .toList());
    }

    private static void assertRefused(RawPeer peer, ErrorCode code) throws Exception {
        assertThat(peer.answer())
                .isInstanceOfSatisfying(
                        Response.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(code));
    }

    @Test
    void aPeerThatDoesNotReadItsResponsesIsThrottledThenDisconnected() throws Exception {
        // One response must exceed the socket's buffer, of up to 2 MiB, or the kernel may take all of them.
        Map<String, String> settings = Map.of("max.frame.bytes", "4194304", "frame.timeout.ms", "500");
        try (ServerFixture fixture = new ServerFixture(settings)) {
            fixture.operations.script(request -> new Response.Records(1, 1, ByteBuffer.allocate(4_000_000)));
            RawPeer peer = fixture.raw().hello();
            for (int i = 0; i < 200; i++) {
                peer.send(i + 2, new Request.Read(ServerFixture.partition(i), 0, 4_000_000));
            }
            await("the close", () -> fixture.server().counters().connections.get() == 0);
            // The requests that were read before the output was full, and one per thread that was running.
            assertThat(fixture.operations.ran).hasSizeLessThan(10);
        }
    }
}
