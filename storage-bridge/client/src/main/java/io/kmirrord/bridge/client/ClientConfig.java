// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.client;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of a client. Immutable.
 *
 * @param socketPath the bridge's socket
 * @param name shown in the broker's audit log; the process id is added
 * @param maxFrameBytes the largest frame in either direction. A request that exceeds it, or the bridge's {@code max.frame.bytes}, is
 *     rejected before it is sent
 * @param maxInFlightBytes the limit on the total size of frames that await a response; a single request may exceed it
 * @param requestTimeout from the call of {@code send} to the response; AWAIT and RESTART_AT add their own timeout to it. It is suspended
 *     for a partition that the bridge is truncating
 * @param minBackoff the delay before the first reconnect attempt; doubled after each failed attempt
 * @param maxBackoff the upper bound of the doubled delay; up to 50% of random jitter is added
 */
public record ClientConfig(
        Path socketPath,
        String name,
        int maxFrameBytes,
        long maxInFlightBytes,
        Duration requestTimeout,
        Duration minBackoff,
        Duration maxBackoff) {

    /** The highest {@code max.frame.bytes} of a bridge, so that only the bridge's setting limits a frame. */
    public static final int ANY_FRAME_BYTES = 1 << 30;

    /** Returns the defaults: the bridge's frame limit, 64 MiB in flight, 30 s, back-off from 100 ms to 5 s. */
    public static ClientConfig of(Path socketPath, String name) {
        return new ClientConfig(
                socketPath,
                name,
                ANY_FRAME_BYTES,
                64L << 20,
                Duration.ofSeconds(30),
                Duration.ofMillis(100),
                Duration.ofSeconds(5));
    }
}
