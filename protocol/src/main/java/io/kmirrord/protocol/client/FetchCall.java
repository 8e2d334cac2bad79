// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchTiming;
import io.kmirrord.protocol.net.ApiVersionTable;
import io.kmirrord.protocol.net.ByteBudget;
import io.kmirrord.protocol.net.ByteBufReadable;
import io.kmirrord.protocol.net.Call;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** One fetch of a session. Confined to the event loop of the session. */
final class FetchCall implements Call<RawFetch> {
    private final BrokerConnection connection;
    private final SessionState state;
    private final FetchOptions options;
    private final ByteBudget.Reservation reservation;
    private final Duration timeout;
    private long sentNanos;
    private long begunNanos;

    FetchCall(
            BrokerConnection connection,
            SessionState state,
            FetchOptions options,
            ByteBudget.Reservation reservation,
            Duration timeout) {
        this.connection = connection;
        this.state = state;
        this.options = options;
        this.reservation = reservation;
        this.timeout = timeout;
    }

    @Override
    public Duration timeout() {
        return timeout;
    }

    @Override
    public ApiMessageType api() {
        return ApiMessageType.FETCH;
    }

    @Override
    public short version(ApiVersionTable peer) {
        int newest = state.canUseTopicIds()
                ? ApiMessageType.FETCH.highestSupportedVersion(false)
                : SessionState.TOPIC_IDS_SINCE - 1;
        return peer.newest(ApiMessageType.FETCH, ApiMessageType.FETCH.lowestSupportedVersion(), newest);
    }

    @Override
    public ApiMessage request(short version) {
        sentNanos = System.nanoTime();
        return state.next(version, options);
    }

    /** Bounded by the client's largest frame alone: a batch that is larger than requested is returned whole. */
    @Override
    public int maxAnswerBytes() {
        return Integer.MAX_VALUE;
    }

    /** From now on the budget holds the actual size of the response, which exceeds the reservation for an oversized batch. */
    @Override
    public void onAnswerSize(int bytes) {
        begunNanos = System.nanoTime();
        reservation.resize(bytes);
    }

    @Override
    public Answer<RawFetch> decode(ByteBuf frame, short version) {
        try {
            int size = frame.capacity();
            ByteBufReadable readable = new ByteBufReadable(frame);
            FetchResponseData message = new FetchResponseData(readable, version);
            if (frame.isReadable()) {
                throw new IllegalArgumentException(frame.readableBytes() + " bytes follow the response");
            }
            FetchTiming timing = new FetchTiming(begunNanos - sentNanos, System.nanoTime() - sentNanos);
            return new Answer<>(
                    new RawFetch(message, readable.records(), frame, size, timing, connection),
                    message.throttleTimeMs());
        } catch (RuntimeException e) {
            frame.release();
            throw e;
        }
    }
}
