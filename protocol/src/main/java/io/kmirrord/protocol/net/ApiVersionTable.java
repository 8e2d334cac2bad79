// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import io.kmirrord.protocol.WireException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Versions that the peer supports, according to its ApiVersions response. Immutable. */
public final class ApiVersionTable {

    private record Range(short min, short max) {}

    private final Map<Short, Range> ranges;

    private ApiVersionTable(Map<Short, Range> ranges) {
        this.ranges = ranges;
    }

    static ApiVersionTable of(ApiVersionsResponseData answer) {
        Map<Short, Range> ranges = new HashMap<>();
        answer.apiKeys().forEach(k -> ranges.put(k.apiKey(), new Range(k.minVersion(), k.maxVersion())));
        return new ApiVersionTable(Map.copyOf(ranges));
    }

    /**
     * The newest version within [oldest, newest] that both sides support.
     *
     * @throws WireException FATAL, naming both ranges
     */
    public short newest(ApiMessageType api, int oldest, int newest) {
        Range peer = ranges.get(api.apiKey());
        int low = Math.max(oldest, api.lowestSupportedVersion());
        int high = Math.min(newest, api.highestSupportedVersion(false));
        if (peer == null) {
            throw WireException.found(
                    Errors.UNSUPPORTED_VERSION,
                    "the broker does not support " + api + " (required: versions " + low + " to " + high + ")");
        }
        int version = Math.min(high, peer.max);
        if (version < Math.max(low, peer.min)) {
            throw WireException.found(
                    Errors.UNSUPPORTED_VERSION,
                    "the broker supports " + api + " versions " + peer.min + " to " + peer.max + "; required: " + low
                            + " to " + high + ". Sources must run Kafka 2.1 or later");
        }
        return (short) version;
    }

    /** The newest version that both sides support. */
    public short newest(ApiMessageType api) {
        return newest(api, api.lowestSupportedVersion(), api.highestSupportedVersion(false));
    }
}
