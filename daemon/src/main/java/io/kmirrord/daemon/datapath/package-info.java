// SPDX-License-Identifier: Apache-2.0
/**
 * Replicates the partitions that the local broker leads.
 *
 * <p>Threads: kmirrord-shard-N and kmirrord-net-N are event loops, and never block.
 */
@NullMarked
package io.kmirrord.daemon.datapath;

import org.jspecify.annotations.NullMarked;
