// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

/**
 * Limits of each fetch of a session.
 *
 * @param maxWaitMs how long the source may hold the request when there is less than minBytes, 0 or more
 * @param minBytes the source responds as soon as it has this many bytes, 0 or more
 * @param maxBytes size of a response, above 0; reserved from {@code ByteBudget} before the request is sent
 */
public record FetchOptions(int maxWaitMs, int minBytes, int maxBytes) {

    public FetchOptions {
        if (maxWaitMs < 0 || minBytes < 0 || maxBytes <= 0) {
            throw new IllegalArgumentException("fetch options maxWaitMs " + maxWaitMs + ", minBytes " + minBytes
                    + ", maxBytes " + maxBytes + "; accepted: 0 or more, 0 or more, above 0");
        }
    }
}
