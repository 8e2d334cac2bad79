// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

/**
 * The local log as its leader has it.
 *
 * @param end LEO, and what is being appended
 * @param lastEpoch epoch of the last batch, -1 for none; if the source has compacted it away, the one that it lists instead
 */
public record LogEnd(long token, long start, long end, long highWatermark, int lastEpoch) {
    static final LogEnd UNREAD = new LogEnd(-1, -1, -1, -1, -1);
}
