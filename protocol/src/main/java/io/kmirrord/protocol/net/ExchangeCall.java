// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import io.netty.buffer.ByteBuf;
import java.time.Duration;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;

/** A request of an authentication exchange, in the newest version that both sides support. */
record ExchangeCall(ApiMessageType api, ApiMessage body, Duration timeout) implements Call<ApiMessage> {

    /** The largest response of a peer that is not authenticated yet. */
    static final int MOST_ANSWER_BYTES = 1 << 20;

    static ExchangeCall of(ApiMessage request, Duration timeout) {
        return new ExchangeCall(ApiMessageType.fromApiKey(request.apiKey()), request, timeout);
    }

    @Override
    public short version(ApiVersionTable peer) {
        return peer.newest(api);
    }

    @Override
    public ApiMessage request(short version) {
        return body;
    }

    @Override
    public int maxAnswerBytes() {
        return MOST_ANSWER_BYTES;
    }

    @Override
    public Answer<ApiMessage> decode(ByteBuf frame, short version) {
        try {
            ApiMessage answer = api.newResponse();
            answer.read(new ByteBufReadable(frame), version);
            if (frame.isReadable()) {
                throw new IllegalArgumentException(frame.readableBytes() + " bytes follow the response");
            }
            return new Answer<>(answer, 0);
        } finally {
            frame.release();
        }
    }
}
