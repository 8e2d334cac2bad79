// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import io.netty.buffer.ByteBuf;
import java.time.Duration;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A request and the decoder of its response. All methods are called on the event loop of the connection.
 *
 * @param <R> the decoded response
 */
public interface Call<R> {

    /**
     * The largest response, except for fetches. Metadata takes 42 bytes for a partition of three replicas and at most 276 for a topic:
     * 50,000 topics of one partition, with the longest possible names, fit into it, and so do 390,000 partitions of a few topics.
     */
    int MOST_ANSWER_BYTES = 16 << 20;

    ApiMessageType api();

    /** The version to use; may throw {@link io.kmirrord.protocol.WireException} when the peer is too old. */
    short version(ApiVersionTable peer);

    /** The request in that version. Called once, right before it is sent. */
    ApiMessage request(short version);

    /** Returns how long to wait for the response. */
    Duration timeout();

    /** A response announced larger than this closes the connection before memory is allocated. */
    default int maxAnswerBytes() {
        return MOST_ANSWER_BYTES;
    }

    /** Called with the response's size in bytes when it starts to arrive, before the buffer is allocated. */
    default void onAnswerSize(int bytes) {}

    /**
     * Decodes the response.
     *
     * @param frame reader index at the body; owned by this method from now on, also when it throws
     * @throws RuntimeException when the bytes are malformed: the connection is closed
     */
    Answer<R> decode(ByteBuf frame, short version);

    /**
     * A decoded response.
     *
     * @param throttleTimeMs how long the peer throttles this client, 0 for no throttling (KIP-219)
     */
    record Answer<R>(R value, int throttleTimeMs) {}
}
