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
 * Wraps calls from one bridge to another in tagged fields of AllocateProducerIds, one frame per field. Only brokers may send this request,
 * and Kafka passes its unknown fields through. The request names no broker, so a controller without the bridge rejects it with
 * STALE_BROKER_EPOCH and allocates no ids. Stateless.
 */
public final class ControllerEnvelope {
    /** Far above Kafka's own tags, which start at 0. */
    private static final int FIRST_TAG = 0x6b6d0000;

    private static final int NO_BROKER = -1;

    private ControllerEnvelope() {}

    /** Executes the calls of one request. Called on a thread of the controller: must not block. */
    public interface Service {
        /** Returns the responses in the order of the calls, or a NotControllerException, which makes Kafka try the next controller. */
        CompletableFuture<List<byte[]>> call(List<byte[]> frames);
    }

    /** Returns the request that carries calls. */
    public static AllocateProducerIdsRequestData request(List<byte[]> frames) {
        AllocateProducerIdsRequestData data =
                new AllocateProducerIdsRequestData().setBrokerId(NO_BROKER).setBrokerEpoch(-1);
        put(frames, data.unknownTaggedFields());
        return data;
    }

    /** Returns the response frames in a response; none if it came from a controller without the bridge. */
    public static List<byte[]> answers(AllocateProducerIdsResponseData data) {
        return take(data.unknownTaggedFields());
    }

    /** Returns a future of the response to the calls in a request, or null if it has none or no service is registered. */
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

    /** Adds the tags in ascending order. Otherwise Kafka throws while it writes them, which kills the thread and with it the broker. */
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
