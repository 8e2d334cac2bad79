// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

/**
 * Times of one fetch, counted from when its request was sent. Without a wait for data, the first is about the round trip.
 *
 * @param firstByteNanos until the first byte of the response, 0 or more
 * @param lastByteNanos until it was complete, not below the first
 */
public record FetchTiming(long firstByteNanos, long lastByteNanos) {}
