// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.datapath.limits.Retention;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.statemachine.decision.Failure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Settings and services that the partitions of a mirror share.
 *
 * @param tails compares the last batch of a log with the source's, until its result is cancelled; thread-safe
 * @param partitionMaxBytes of one partition in one fetch
 * @param pace at which the rate limits admit fetches
 * @param refresh requests source metadata; thread-safe
 * @param answer the same; completes when the response to a request started after the call has been reported, and not while the source is
 *     unreachable; cancellable and thread-safe
 * @param awaySinceMs wall-clock time of the source's last response, -1 while it is reachable; thread-safe
 * @param blocked why a topic may not be mirrored from this source, null if it may; thread-safe
 * @param compacted whether the log cleaner processes a topic on the destination, or may soon; thread-safe
 * @param retention of a topic on the source; thread-safe
 * @param checks reads the records that the cleaner will read
 * @param random for jitter; used by one shard only
 */
public record CopySettings(
        BridgeClient bridge,
        WireClient source,
        Function<CopyRunner.Target, CompletableFuture<LastBatch>> tails,
        CompactedEpochs compactedEpochs,
        Limits limits,
        FetchOptions fetchOptions,
        int partitionMaxBytes,
        FetchPace.Mirror pace,
        FetchRounds rounds,
        Runnable refresh,
        Supplier<CompletableFuture<Void>> answer,
        LongSupplier awaySinceMs,
        Function<String, @Nullable Failure> blocked,
        Predicate<String> compacted,
        Function<String, Retention> retention,
        LimitedTopics limited,
        Executor checks,
        RandomGenerator random,
        CopyMeter meter) {
    /** Examines leader epochs that the source does not list (hazards.md#compacted-epoch). Thread-safe; does not block. */
    public interface CompactedEpochs {
        /** Returns whether compaction explains that the source lacks the local epochs above {@code epoch}, up to {@code endOffset}. Cancellable. */
        CompletableFuture<Boolean> above(CopyRunner.Target target, int epoch, long endOffset);
    }
}
