// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.protocol.Backoff;

/**
 * The replication limits of a mirror partition.
 *
 * @param appendsInFlight concurrent appends, 1 or more
 * @param bytesAhead the maximum above the high watermark; the append that crosses the limit is the last
 * @param doubtfulAttempts the consecutive retries before ENDED after an error that suggests corruption or a revoked permission
 * @param unpackedBytes memory that a broker may need to read the records of one batch of a compacted topic; 0 disables the check
 */
public record Limits(int appendsInFlight, long bytesAhead, Backoff backoff, int doubtfulAttempts, long unpackedBytes) {}
