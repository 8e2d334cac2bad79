// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * A partition's knowledge of the source's tombstones. Called on the shard's queue; does not block.
 *
 * @param mayBeGone whether the source may have removed some that are not replicated yet
 * @param refresh updates that for records that are missing from an offset on
 */
public record Tombstones(BooleanSupplier mayBeGone, LongFunction<CompletableFuture<?>> refresh) {}
