// SPDX-License-Identifier: Apache-2.0
/**
 * Fetches batches from the source and appends them. The pure CopyMachine runs inside the state MIRRORING.
 *
 * <p>Threads: the partition's kmirrord-shard-N owns its state. Network callbacks and ContentChecks post to it.
 * The shards share FetchRounds and its lanes, which have locks; kmirrord-limits starts their rounds.
 */
@NullMarked
package io.kmirrord.daemon.datapath.replication;

import org.jspecify.annotations.NullMarked;
