// SPDX-License-Identifier: Apache-2.0
/**
 * Compares the replicas of mirror partitions with their source, batch by batch, while replication continues.
 *
 * <p>Threads: reads block on kmirrord-verify. Plans and comparisons are pure.
 */
@NullMarked
package io.kmirrord.daemon.datapath.verify;

import org.jspecify.annotations.NullMarked;
