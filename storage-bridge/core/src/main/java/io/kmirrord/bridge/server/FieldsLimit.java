// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import io.kmirrord.bridge.wire.BodyBuffer;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes of requests in flight that hold no records, because their decoded fields take up to 25 times as much of the broker's
 * heap. Records stay in the buffer that they were read into. Thread-safe.
 */
final class FieldsLimit {
    /** Enough to describe 50,000 partitions. */
    static final int MAX_REQUEST_BYTES = 1 << 20;

    private static final int MAX_BYTES = 4 << 20;

    private final AtomicLong inFlight = new AtomicLong();

    /**
     * Counts a body until it is released.
     *
     * @return the body to use instead
     * @throws BridgeException {@link ErrorCode#FRAME_TOO_LARGE}, or {@link ErrorCode#OVERLOADED} if others must complete first
     */
    BodyBuffer hold(BodyBuffer body) throws BridgeException {
        int bytes = body.buffer().limit();
        if (bytes > MAX_REQUEST_BYTES) {
            throw new BridgeException(
                    ErrorCode.FRAME_TOO_LARGE,
                    MAX_REQUEST_BYTES,
                    "request of " + bytes + " bytes; accepted without records: at most " + MAX_REQUEST_BYTES
                            + "; split the request");
        }
        if (inFlight.addAndGet(bytes) > MAX_BYTES) {
            inFlight.addAndGet(-bytes);
            throw new BridgeException(
                    ErrorCode.OVERLOADED,
                    MAX_BYTES,
                    "requests in flight use " + MAX_BYTES + " bytes, excluding records; retry later");
        }
        return new BodyBuffer(body.buffer(), () -> {
            inFlight.addAndGet(-bytes);
            body.release();
        });
    }
}
