// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that an open partition was reset before it accepts an append: once per log instance, leader epoch and generation. The instance
 * counts because a log may be replaced without a leadership change (another log dir). Thread-safe.
 */
final class ResetKeeper {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.reset");

    private final LogLine line;
    private final Map<TopicPartition, Done> done = new ConcurrentHashMap<>();
    private final ForgottenBatches forgotten =
            new ForgottenBatches(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));

    ResetKeeper(LogLine line) {
        this.line = line;
    }

    ForgottenBatches forgotten() {
        return forgotten;
    }

    private record Done(WeakReference<UnifiedLog> log, int leaderEpoch, long generation, int stopEpoch) {
        @SuppressWarnings("ReferenceEquality") // A reopened log is another object.
        boolean covers(UnifiedLog other, int epoch, FenceEntry fence) {
            return log.get() == other
                    && leaderEpoch == epoch
                    && generation == fence.generation()
                    && stopEpoch == fence.stopEpoch();
        }
    }

    /** Resets the log unless it has already been reset, in which case the call costs one map lookup. */
    void ensure(UnifiedLog log, int leaderEpoch, MirroredPart part) {
        FenceEntry fence = part.fence();
        TopicPartition partition = log.topicPartition();
        Done known = done.get(partition);
        if (known != null && known.covers(log, leaderEpoch, fence)) {
            return;
        }
        synchronized (BrokerMembers.lock(log)) {
            known = done.get(partition);
            if (known != null && known.covers(log, leaderEpoch, fence)) {
                return;
            }
            ProducerReset.Boundary boundary = ProducerReset.Boundary.of(log, part, line);
            forgotten.keep(log, boundary.offset());
            ProducerReset.Outcome outcome = ProducerReset.run(log.producerStateManager(), boundary, line);
            done.put(partition, new Done(new WeakReference<>(log), leaderEpoch, fence.generation(), fence.stopEpoch()));
            LOG.info(
                    "{}: forgot {} producers and cleaned {} of the mirrored part below offset {}, leader epoch {}",
                    partition,
                    outcome.forgotten(),
                    outcome.trimmed(),
                    outcome.mark(),
                    leaderEpoch);
        }
    }

    /**
     * Saves the boundary before a new log start offset removes it from an open replica. Kafka remembers producers whose batches are
     * deleted, and a later reset would mistake all of them for mirrored ones.
     */
    void beforeLogStart(UnifiedLog log, MirroredPart part, long offset) {
        if (offset <= log.logStartOffset()) {
            return;
        }
        synchronized (BrokerMembers.lock(log)) {
            long end = part.endOffset(log);
            if (offset >= end && end < log.logEndOffset()) {
                ProducerReset.Boundary.of(log, part, line).save(log, part);
            }
        }
    }

    /** Forgets the topics that no longer exist. */
    void retain(Predicate<String> exists) {
        done.keySet().removeIf(partition -> !exists.test(partition.topic()));
    }

    /** Drops the state of a partition that this broker no longer leads. */
    void forget(TopicPartition partition) {
        done.remove(partition);
    }
}
