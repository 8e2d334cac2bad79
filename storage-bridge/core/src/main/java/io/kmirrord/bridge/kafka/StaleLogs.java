// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Empties the log of a replica that was removed from the assignment and added back while its broker was down or did not notice
 * (hazards.md#returning-replica). Kafka deletes a log if it finds that the replica is not assigned, and assumes that any other log is
 * valid. If the partition was truncated in between, the log still has the truncated records, which cannot be distinguished from their
 * replacements if the epochs are the same. Also truncates the log of a replica that missed a truncation (decision 0004). Called by the
 * thread that applies metadata.
 */
final class StaleLogs {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.replicas");

    private final BrokerNode node;
    private final Map<TopicPartition, Good> good = new ConcurrentHashMap<>();

    StaleLogs(BrokerNode node) {
        this.node = node;
    }

    /** A log that was empty or valid at a leader epoch. A log that has since been deleted and recreated is a different instance. */
    private record Good(WeakReference<UnifiedLog> log, int leaderEpoch) {}

    /**
     * Checks the log of a replica that has started to follow a new leader epoch, before its fetcher starts.
     *
     * @param image the metadata that is being applied
     */
    void followerMade(Partition partition, @Nullable MetadataImage image) {
        Option<Uuid> topicId = partition.topicId();
        if (image == null || topicId.isEmpty() || !node.fences().anyFence()) {
            return;
        }
        int index = partition.partitionId();
        PartitionRegistration registration = image.topics().getPartition(topicId.get(), index);
        MirroredPart part = node.fences().mirrored(topicId.get(), index);
        if (registration == null || part == null) {
            return;
        }
        UnifiedLog log = partition.localLogOrException();
        if (!part.isFenced() && hasFollowedSinceStop(log, part)) {
            return;
        }
        judge(partition, registration, node.fences().replicas(topicId.get(), index));
        if (!part.isFenced()
                && log.logEndOffset() == 0
                && IntStream.of(registration.isr).noneMatch(id -> id == node.nodeId())) {
            ReplicaNote.JOINED.write(log, part, List.of());
        }
    }

    /** Such a log was checked after the mirror's last truncation, so Kafka's own replication keeps it valid. */
    private static boolean hasFollowedSinceStop(UnifiedLog log, MirroredPart part) {
        return part.endOffset(log) < log.logEndOffset()
                || ReplicaNote.JOINED.read(log, part).isPresent();
    }

    private void judge(Partition partition, PartitionRegistration registration, @Nullable KnownReplicas known) {
        UnifiedLog log = partition.localLogOrException();
        TopicPartition name = partition.topicPartition();
        int epoch = registration.leaderEpoch;
        switch (KnownReplicas.judge(known, registration, node.nodeId(), goodSince(name, log))) {
            case KEEP -> {
                if (log.logEndOffset() == 0) {
                    good.put(name, new Good(new WeakReference<>(log), epoch));
                }
            }
            case KEEP_AS_GOOD -> good.put(name, new Good(new WeakReference<>(log), epoch));
            case TRUNCATE -> {
                long end = known == null ? 0 : known.validEnd(node.nodeId(), goodSince(name, log));
                removeFetchers(name);
                truncate(partition, end, registration);
                good.put(name, new Good(new WeakReference<>(log), epoch));
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // A reopened log is another object.
    private int goodSince(TopicPartition name, UnifiedLog log) {
        Good known = good.get(name);
        return known == null || known.log.get() != log ? KnownReplicas.TRUSTED : known.leaderEpoch;
    }

    private void truncate(Partition partition, long end, PartitionRegistration registration) {
        UnifiedLog log = partition.localLogOrException();

        // At exactly that offset, the broker may have died between the truncation and the check of its result.
        if (log.logEndOffset() < end || (log.logEndOffset() == end && !hasCleanableTransaction(log))) {
            // A former leader's epoch without records would be above those that follow.
            EpochTrim.barrier(partition, () -> true);
            return;
        }
        if (partition.futureLog().isDefined()) {
            partition.truncateFullyAndStartAt(0, true, Optional.empty());
        }
        if (!keepsBelow(partition, log, end)) {
            empty(partition, log, registration);
        }
    }

    /**
     * Truncates the log, and returns whether what remains is complete. The cleaner's checkpoint cannot show that, because a broker that
     * dies in a cleaning round records nothing. But no round reads the active segment, except for the markers of older transactions.
     */
    private boolean keepsBelow(Partition partition, UnifiedLog log, long end) {
        long active = log.activeSegment().baseOffset();
        boolean compacted = isCleanable(log);
        long start = Math.max(log.logStartOffset(), log.logSegments().get(0).baseOffset());
        if (end <= start
                || mayHaveInherited(log, end)
                || (compacted
                        && (end < active
                                || log.producerStateManager()
                                        .fetchSnapshot(active)
                                        .isEmpty()))) {
            return false;
        }
        LOG.info(
                "{}: this replica missed a truncation to offset {}; its log ends at {} and is truncated now",
                partition.topicPartition(),
                end,
                log.logEndOffset());
        partition.truncateTo(end, false);
        return !hasCleanableTransaction(log);
    }

    private boolean mayHaveInherited(UnifiedLog log, long end) {
        try {
            return log.config().compact
                    && !node.fences().holdsCompaction(log, end)
                    && new InheritedCompaction(node.line().partition(), log).createdMs(end) > 0;
        } catch (IOException e) {
            LOG.warn("{}: cannot check whether the log is complete below offset {}", log.topicPartition(), end, e);
            return true;
        }
    }

    /** Returns whether an open transaction has records below the active segment of a compacted log. */
    private boolean hasCleanableTransaction(UnifiedLog log) {
        long active = log.activeSegment().baseOffset();
        return ProducerStates.firstOpenOffset(log).orElse(active) < active && isCleanable(log);
    }

    private boolean isCleanable(UnifiedLog log) {
        return log.numberOfSegments() > 1 && (log.config().compact || wasCompacted(log));
    }

    private boolean wasCompacted(UnifiedLog log) {
        LogCleaner cleaner = node.line().partition().cleaner(replicaManager());
        return cleaner != null
                && cleaner.cleanerManager().allCleanerCheckpoints().containsKey(log.topicPartition());
    }

    private void empty(Partition partition, UnifiedLog log, PartitionRegistration registration) {
        TopicPartition name = partition.topicPartition();
        LOG.warn(
                "{}: this replica is joining with a log ([{}, {}), epochs {}) that predates its assignment or a truncation;"
                        + " the log is emptied and replicated from scratch from leader {} (leader epoch {})",
                name,
                log.logStartOffset(),
                log.logEndOffset(),
                node.line().partition().epochs(log),
                registration.leader,
                registration.leaderEpoch);
        partition.truncateFullyAndStartAt(0, false, Optional.empty());
    }

    /** A response that is in flight would be appended after the truncation. */
    private void removeFetchers(TopicPartition name) {
        scala.collection.Set<TopicPartition> names = CollectionConverters.asScala(Set.of(name));
        replicaManager().replicaFetcherManager().removeFetcherForPartitions(names);
        replicaManager().replicaAlterLogDirsManager().removeFetcherForPartitions(names);
    }

    private ReplicaManager replicaManager() {
        return Objects.requireNonNull(node.replicaManagerOrNull(), "a follower on a node that is no broker");
    }

    /** Forgets the topics that no longer exist. */
    void retain(Predicate<String> exists) {
        good.keySet().removeIf(partition -> !exists.test(partition.topic()));
    }

    /** Drops the state of a partition that this node leads. */
    void forget(TopicPartition name) {
        good.remove(name);
    }
}
