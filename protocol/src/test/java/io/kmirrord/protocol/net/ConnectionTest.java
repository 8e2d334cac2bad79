// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.ChannelSecurity.Session;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.WireException;
import io.kmirrord.testkit.wire.Answers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ConnectionTest {

    private static final Endpoint ADDRESS = new Endpoint("broker", 9092);
    private static final short VERSION = 8;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Connection connection = new Connection(new Peer(3, ADDRESS, ADDRESS), "test", 1 << 28, channel);

    @BeforeEach
    void assemble() {
        channel.freezeTime();
        channel.pipeline().addLast(connection.frames(), connection);
        ApiVersionsResponseData versions = new ApiVersionsResponseData();
        versions.apiKeys()
                .add(new ApiVersionsResponseData.ApiVersion()
                        .setApiKey(ApiMessageType.METADATA.apiKey())
                        .setMinVersion((short) 0)
                        .setMaxVersion(VERSION));
        connection.versions(ApiVersionTable.of(versions));
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private CompletableFuture<MetadataResponseData> ask() {
        return connection.send(new MessageCall<>(
                ApiMessageType.METADATA,
                4,
                version -> new MetadataRequestData(),
                new MetadataResponseData(),
                MetadataResponseData::throttleTimeMs,
                Duration.ofSeconds(30)));
    }

    /** As {@link #ask}, where the response does not matter. */
    private void askSomething() {
        var _ = ask();
    }

    /** The correlation id of the next request that was sent, -1 when there is none. */
    private int sent() {
        ByteBuf request = channel.readOutbound();
        if (request == null) {
            return -1;
        }
        try {
            assertThat(request.readInt()).isEqualTo(request.readableBytes());
            assertThat(request.readShort()).isEqualTo(ApiMessageType.METADATA.apiKey());
            assertThat(request.readShort()).isEqualTo(VERSION);
            return request.readInt();
        } finally {
            request.release();
        }
    }

    private void answer(int correlationId, String clusterId, int throttleTimeMs) {
        MetadataResponseData body =
                new MetadataResponseData().setClusterId(clusterId).setThrottleTimeMs(throttleTimeMs);
        channel.writeInbound(Answers.frame(correlationId, body, VERSION));
    }

    private static WireException error(CompletableFuture<?> future) {
        WireException[] failure = new WireException[1];
        Futures.onDone(future, value -> {}, error -> failure[0] = error);
        assertThat(failure[0]).as("failure of %s", future).isNotNull();
        return failure[0];
    }

    @Test
    void requestsArePipelinedAndResponsesAreMatchedToThem() {
        CompletableFuture<MetadataResponseData> first = ask();
        CompletableFuture<MetadataResponseData> second = ask();
        assertThat(sent()).isZero();
        assertThat(sent()).isEqualTo(1);
        answer(0, "one", 0);
        assertThat(first.join().clusterId()).isEqualTo("one");
        assertThat(second).isNotDone();
        answer(1, "two", 0);
        assertThat(second.join().clusterId()).isEqualTo("two");
        assertThat(connection.served()).isTrue();
    }

    @Test
    void aFloodOfRequestsIsSentAsResponsesArriveAndKeepsItsOrder() {
        List<CompletableFuture<MetadataResponseData>> flood =
                Stream.generate(this::ask).limit(1_000).toList();
        for (int id = 0; id < 64; id++) {
            assertThat(sent()).isEqualTo(id);
        }
        for (int id = 0; id < flood.size(); id++) {
            assertThat(sent()).isEqualTo(-1);
            answer(id, "cluster " + id, 0);
            assertThat(flood.get(id).join().clusterId()).isEqualTo("cluster " + id);
            assertThat(sent()).isEqualTo(id + 64 < flood.size() ? id + 64 : -1);
        }
    }

    @Test
    void requestsThatWaitForRoomFailWithTheConnection() {
        List<CompletableFuture<MetadataResponseData>> flood =
                Stream.generate(this::ask).limit(1_000).toList();
        channel.advanceTimeBy(31, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertThat(flood)
                .allSatisfy(request -> assertThat(error(request).category()).isEqualTo(ErrorCategory.RETRY));
    }

    @Test
    void aWrongCorrelationIdEndsTheConnection() {
        CompletableFuture<MetadataResponseData> asked = ask();
        CompletableFuture<MetadataResponseData> other = ask();
        answer(7, "x", 0);
        assertThat(error(asked)).hasMessageContaining("correlation id 7").hasMessageContaining("expected: 0");
        assertThat(error(other).category()).isEqualTo(ErrorCategory.RETRY);
        assertThat(channel.isOpen()).isFalse();
        assertThat(connection.closed()).isCompleted();
    }

    @Test
    void unsolicitedBytesCloseTheConnection() {
        channel.writeInbound(Unpooled.buffer().writeInt(100));
        assertThat(channel.isOpen()).isFalse();
        assertThat(error(ask())).hasMessageContaining("with no request in flight");
    }

    @Test
    void anUnreadableResponseClosesTheConnection() {
        CompletableFuture<MetadataResponseData> asked = ask();
        channel.writeInbound(
                Unpooled.buffer().writeInt(12).writeInt(0).writeInt(0).writeInt(Integer.MAX_VALUE));
        assertThat(error(asked)).hasMessageContaining("METADATA version 8").hasMessageContaining("cannot be read");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void bytesAfterAResponseAreNotIgnored() {
        CompletableFuture<MetadataResponseData> asked = ask();
        ByteBuf frame = Answers.frame(0, new MetadataResponseData(), VERSION);
        frame.setInt(0, frame.getInt(0) + 2);
        channel.writeInbound(frame, Unpooled.wrappedBuffer(new byte[2]));
        assertThat(error(asked)).hasMessageContaining("2 bytes follow the response");
    }

    @Test
    void aResponseTimeoutClosesTheConnection() {
        CompletableFuture<MetadataResponseData> first = ask();
        channel.advanceTimeBy(29, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        assertThat(first).isNotDone();
        CompletableFuture<MetadataResponseData> second = ask();
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        channel.runPendingTasks();
        assertThat(error(first)).hasMessage("broker 3 at broker:9092 did not respond to METADATA within 30000 ms");
        assertThat(error(second).category()).isEqualTo(ErrorCategory.RETRY);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aResponseThatIsStillArrivingDoesNotTimeOut() {
        CompletableFuture<MetadataResponseData> asked = ask();
        ByteBuf frame = Answers.frame(0, new MetadataResponseData().setClusterId("slow"), VERSION);
        while (frame.isReadable()) {
            channel.advanceTimeBy(20, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
            channel.writeInbound(Unpooled.copiedBuffer(frame.readSlice(Math.min(6, frame.readableBytes()))));
        }
        assertThat(asked.join().clusterId()).isEqualTo("slow");
    }

    @Test
    void aStalledResponseTimesOut() {
        CompletableFuture<MetadataResponseData> asked = ask();
        ByteBuf frame = Answers.frame(0, new MetadataResponseData(), VERSION);
        channel.writeInbound(Unpooled.copiedBuffer(frame.readSlice(10)));
        for (int i = 0; i < 2; i++) {
            channel.advanceTimeBy(30, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
        }
        channel.runPendingTasks();
        assertThat(error(asked)).hasMessageContaining("did not respond");
    }

    @Test
    void aTimelyResponseCancelsTheTimeout() {
        CompletableFuture<MetadataResponseData> asked = ask();
        answer(0, "one", 0);
        channel.advanceTimeBy(60, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        assertThat(asked).isCompleted();
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void nothingIsSentWhileTheSourceThrottles() {
        CompletableFuture<MetadataResponseData> first = ask();
        assertThat(sent()).isZero();
        answer(0, "one", 400);
        assertThat(first).as("the response itself is not delayed").isCompleted();
        CompletableFuture<MetadataResponseData> second = ask();
        channel.advanceTimeBy(399, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(sent()).isEqualTo(-1);
        channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        assertThat(sent()).isEqualTo(1);
        answer(1, "two", 0);
        assertThat(second).isCompleted();
    }

    /** Otherwise nothing would ever report why a mirror is stalled. */
    @Test
    void aThrottleTimeOfWeeksIsCappedAtMinutes() {
        askSomething();
        assertThat(sent()).isZero();
        answer(0, "one", Integer.MAX_VALUE);
        askSomething();
        channel.advanceTimeBy(5, TimeUnit.MINUTES);
        channel.runScheduledPendingTasks();
        assertThat(sent()).isEqualTo(1);
    }

    @Test
    void heldRequestsFailWithTheConnection() {
        CompletableFuture<MetadataResponseData> first = ask();
        answer(0, "one", 400);
        assertThat(first).isCompleted();
        CompletableFuture<MetadataResponseData> held = ask();
        connection.close();
        channel.runPendingTasks();
        assertThat(error(held).category()).isEqualTo(ErrorCategory.RETRY);
    }

    private void pass(long milliseconds) {
        channel.advanceTimeBy(milliseconds, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        channel.runPendingTasks();
    }

    @Test
    void reauthenticationRunsBetweenTwoCallsBeforeTheSessionExpires() {
        List<CompletableFuture<Session>> logins = new ArrayList<>();
        connection.session(new Session(10_000), () -> {
            logins.add(new CompletableFuture<>());
            return logins.get(logins.size() - 1);
        });
        pass(8_499);
        CompletableFuture<MetadataResponseData> young = ask();
        assertThat(sent()).isZero();
        pass(1_001);
        assertThat(logins).as("nothing happens without a call").isEmpty();
        CompletableFuture<MetadataResponseData> held = ask();
        assertThat(sent()).as("the call waits").isEqualTo(-1);
        assertThat(logins)
                .as("the authentication waits for the requests in flight")
                .isEmpty();
        answer(0, "one", 0);
        assertThat(young).isCompleted();
        assertThat(logins).hasSize(1);
        CompletableFuture<MetadataResponseData> later = ask();
        assertThat(sent()).isEqualTo(-1);
        logins.get(0).complete(new Session(10_000));
        assertThat(sent()).isEqualTo(1);
        assertThat(sent()).isEqualTo(2);
        answer(1, "two", 0);
        answer(2, "three", 0);
        assertThat(held.join().clusterId()).isEqualTo("two");
        assertThat(later.join().clusterId()).isEqualTo("three");
        pass(9_500);
        askSomething();
        assertThat(logins).as("the next session ends too").hasSize(2);
    }

    @Test
    void reauthenticationWaitsForTheEndOfAThrottleTime() {
        List<CompletableFuture<Session>> logins = new ArrayList<>();
        connection.session(new Session(2_000), () -> {
            logins.add(new CompletableFuture<>());
            return logins.get(0);
        });
        askSomething();
        assertThat(sent()).isZero();
        answer(0, "one", 5_000);
        pass(2_000);
        askSomething();
        assertThat(logins).isEmpty();
        pass(3_000);
        assertThat(logins).hasSize(1);
        assertThat(sent()).isEqualTo(-1);
        logins.get(0).complete(Session.ENDLESS);
        assertThat(sent()).isEqualTo(1);
    }

    @Test
    void aFailedReauthenticationClosesTheConnectionWithTheReason() {
        connection.session(
                new Session(2_000),
                () -> CompletableFuture.failedFuture(
                        WireException.found(Errors.SASL_AUTHENTICATION_FAILED, "wrong password")));
        pass(2_000);
        CompletableFuture<MetadataResponseData> held = ask();
        channel.runPendingTasks();
        assertThat(error(held).category()).isEqualTo(ErrorCategory.UNAUTHENTICATED);
        assertThat(error(held).error()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
        assertThat(error(held)).hasMessageContaining("wrong password");
    }

    @ParameterizedTest
    @CsvSource({"1, 1100", "1000, 1100", "9223372036854775807, 82080000"})
    void aHostileSessionLifetimeIsClampedBetweenOneSecondAndOneDay(long lifetimeMs, long renewedAfterMs) {
        AtomicInteger logins = new AtomicInteger();
        connection.session(new Session(lifetimeMs), () -> {
            logins.incrementAndGet();
            return new CompletableFuture<>();
        });
        pass(1_099);
        askSomething();
        assertThat(logins).hasValue(0);
        assertThat(sent()).isZero();
        answer(0, "one", 0);
        pass(renewedAfterMs - 1_099);
        askSomething();
        assertThat(logins).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1, Long.MIN_VALUE})
    void aSessionWithoutALifetimeIsNotRenewed(long lifetimeMs) {
        connection.session(new Session(lifetimeMs), () -> {
            throw new IllegalStateException("a login");
        });
        pass(Duration.ofDays(30).toMillis());
        askSomething();
        assertThat(sent()).isZero();
    }

    @Test
    void aResponseOverTheLimitOfItsTypeIsRejectedBeforeAllocation() {
        CompletableFuture<MetadataResponseData> asked = ask();
        channel.writeInbound(Unpooled.buffer().writeInt(Call.MOST_ANSWER_BYTES + 1));
        assertThat(error(asked))
                .hasMessageContaining("broker 3 at broker:9092 announced 16777217 bytes as the response to METADATA")
                .hasMessageContaining("at most 16777216");
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aRequestThatThePeerIsTooOldForFailsFatallyWithoutAffectingOthers() {
        CompletableFuture<MetadataResponseData> byId = connection.send(new MessageCall<>(
                ApiMessageType.METADATA,
                12,
                version -> new MetadataRequestData(),
                new MetadataResponseData(),
                MetadataResponseData::throttleTimeMs,
                Duration.ofSeconds(30)));
        assertThat(error(byId).category()).isEqualTo(ErrorCategory.FATAL);
        assertThat(error(byId)).hasMessageContaining("0 to 8").hasMessageContaining("12 to");
        assertThat(channel.isOpen()).isTrue();
    }
}
