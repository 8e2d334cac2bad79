// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * Calls from one bridge to another in tagged fields of AllocateProducerIds, one frame in each: a request that brokers alone may
 * send, and whose unknown fields Kafka hands on unread. It names no broker, so that a controller without the bridge refuses it
 * with STALE_BROKER_EPOCH and gives out no ids. Stateless.
 */
public final class ControllerEnvelope {
    /** Far above the tags that Kafka numbers from 0 on. */
    private static final int FIRST_TAG = 0x6b6d0000;

    private static final int NO_BROKER = -1;

    private ControllerEnvelope() {}

    /** Carries out the calls of one request. Called on a thread of the controller: must not block. */
    public interface Service {
        /** Returns the answers in the order of the calls, or a NotControllerException, for which Kafka asks the next controller. */
        CompletableFuture<List<byte[]>> call(List<byte[]> frames);
    }

    /** Returns the request that carries calls. */
    public static AllocateProducerIdsRequestData request(List<byte[]> frames) {
        AllocateProducerIdsRequestData data =
                new AllocateProducerIdsRequestData().setBrokerId(NO_BROKER).setBrokerEpoch(-1);
        put(frames, data.unknownTaggedFields());
        return data;
    }

    /** Returns the answers in a response, none if a controller without the bridge gave it. */
    public static List<byte[]> answers(AllocateProducerIdsResponseData data) {
        return take(data.unknownTaggedFields());
    }

    /** Returns a future of the response to the calls in a request, or null if it has none or nobody serves them. */
    static @Nullable Object serve(AllocateProducerIdsRequestData data, @Nullable Service service) {
        List<byte[]> frames = data.brokerId() == NO_BROKER ? take(data.unknownTaggedFields()) : List.of();
        return frames.isEmpty() || service == null
                ? null
                : service.call(frames).thenApply(ControllerEnvelope::response);
    }

    private static AllocateProducerIdsResponseData response(List<byte[]> frames) {
        AllocateProducerIdsResponseData data = new AllocateProducerIdsResponseData();
        put(frames, data.unknownTaggedFields());
        return data;
    }

    /** In ascending order: Kafka throws while it writes others, and the broker ends with the thread that it throws on. */
    private static void put(List<byte[]> frames, List<RawTaggedField> fields) {
        frames.forEach(frame -> fields.add(new RawTaggedField(FIRST_TAG + fields.size(), frame)));
    }

    private static List<byte[]> take(List<RawTaggedField> fields) {
        List<byte[]> frames = new ArrayList<>();
        for (RawTaggedField field : fields) {
            if (field.tag() >= FIRST_TAG) {
                frames.add(field.data());
            }
        }
        return frames;
    }
}
