// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.statemachine.TrailingGap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;

/**
 * Confirms that a source's log ends in a {@link TrailingGap}. An empty response alone proves nothing: a broker also returns one if other
 * partitions have filled the response, or if a read from tiered storage times out. Thread-safe; does not block.
 */
final class TrailingGapProbe {
    /** A refuted probe has fetched a batch outside the mirror's throughput limit, so its permit returns only after this time. */
    private static final long PAUSE_SECONDS = 10;

    private final MirrorSource source;
    private final Semaphore permits = new Semaphore(8);

    TrailingGapProbe(MirrorSource source) {
        this.source = source;
    }

    /**
     * Returns true if the leader returns no batch for the gap alone, both before and after it has returned an earlier batch, and the topic
     * is compacted and not tiered. False also means that too many probes are running.
     */
    CompletableFuture<Boolean> confirms(MirrorPartition partition, TrailingGap gap) {
        if (!permits.tryAcquire()) {
            return completedFuture(false);
        }
        return source.topic(partition)
                .thenCompose(topic -> confirms(partition, topic, gap))
                .whenComplete((confirmed, problem) -> {
                    long pause = Boolean.TRUE.equals(confirmed) ? 0 : PAUSE_SECONDS;
                    CompletableFuture.delayedExecutor(pause, TimeUnit.SECONDS, Runnable::run)
                            .execute(permits::release);
                });
    }

    private CompletableFuture<Boolean> confirms(MirrorPartition partition, SourceTopic topic, TrailingGap gap) {
        return emptyAt(partition, topic, gap)
                .thenCompose(logStart -> logStart.isEmpty()
                        ? completedFuture(false)
                        : servesBelow(partition, topic, logStart.get(), gap.from()))
                .thenCompose(serves -> serves ? isCompacted(partition.topic()) : completedFuture(false))
                .thenCompose(compacted -> compacted
                        ? emptyAt(partition, topic, gap).thenApply(Optional::isPresent)
                        : completedFuture(false));
    }

    /** Returns the log start offset if a fetch at the gap has no records. A new leader hides those above a lower high watermark. */
    private CompletableFuture<Optional<Long>> emptyAt(MirrorPartition partition, SourceTopic topic, TrailingGap gap) {
        return source.fetchAt(partition, topic, gap.from()).thenApply(response -> {
            try (FetchResult result = response) {
                return result.partitions().stream()
                        .filter(one -> one.error() == Errors.NONE
                                && !one.records().isReadable()
                                && one.highWatermark() >= gap.to())
                        .map(FetchedPartition::logStartOffset)
                        .findAny();
            }
        });
    }

    /** The source may have removed the last replicated batch too, so its first one is the second choice. */
    private CompletableFuture<Boolean> servesBelow(
            MirrorPartition partition, SourceTopic topic, long logStart, long end) {
        return source.batchAt(partition, topic, Math.max(logStart, end - 1))
                .thenCompose(
                        last -> last.isPresent() ? completedFuture(last) : source.batchAt(partition, topic, logStart))
                .thenApply(found ->
                        found.filter(batch -> batch.nextOffset() <= end).isPresent());
    }

    private CompletableFuture<Boolean> isCompacted(String topic) {
        return Calls.start(() -> source.admin().configs().read(Set.of(topic))).thenApply(responses -> {
            ConfigAnswer response = responses.get(topic);
            TopicConfigs configs = response == null ? null : response.configs();
            return configs != null && configs.isCompacted() && !configs.isTrue(ConfigSettings.REMOTE_STORAGE);
        });
    }
}
