// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the state machine for each mirror partition that the local broker leads, and carries out its effects.
 *
 * <p>Threads: Engine runs on kmirrord-node. Each PartitionActor stays on one kmirrord-shard-N.
 */
@NullMarked
package io.kmirrord.daemon.datapath.partition;

import org.jspecify.annotations.NullMarked;
