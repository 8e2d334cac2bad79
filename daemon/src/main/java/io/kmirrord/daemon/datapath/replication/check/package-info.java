// SPDX-License-Identifier: Apache-2.0
/**
 * Finds record batches that would harm a broker that reads their records.
 *
 * <p>Threads: kmirrord-check-MIRROR, because decompression takes too long for a shard.
 */
@NullMarked
package io.kmirrord.daemon.datapath.replication.check;

import org.jspecify.annotations.NullMarked;
