// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

/**
 * Offsets of a partition that consumers can read.
 *
 * @param start first offset of the log
 * @param end the high watermark
 */
public record LogRange(long start, long end) {
    long within(long offset) {
        return Math.max(start, Math.min(offset, end));
    }
}
