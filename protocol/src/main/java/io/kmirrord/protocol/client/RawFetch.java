// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.FetchTiming;
import io.netty.buffer.ByteBuf;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;

/**
 * A fetch response as received.
 *
 * @param records one slice of the frame for each partition whose records are not null, in response order
 * @param frame the network buffer; the holder of this record releases it once
 * @param sizeInBytes of the frame
 */
record RawFetch(
        FetchResponseData message,
        List<ByteBuf> records,
        ByteBuf frame,
        int sizeInBytes,
        FetchTiming timing,
        BrokerConnection connection) {}
