// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

/**
 * The local log on its leader.
 *
 * @param end the LEO, including appends in flight
 * @param lastEpoch epoch of the last batch, -1 for none; if the source has compacted it away, the one that it lists instead
 */
public record LogEnd(long token, long start, long end, long highWatermark, int lastEpoch) {
    static final LogEnd UNREAD = new LogEnd(-1, -1, -1, -1, -1);
}
