// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.model.view.Skipped;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Plan of a round. Immutable.
 *
 * @param commits by group
 * @param removals by group, the partitions whose offsets the source has deleted
 * @param outcomes of each pair that is decided
 * @param skipped groups that are skipped, and why
 * @param undecided partitions whose log could not be read, so that the round does not count for them
 * @param asOfMs if offsets are held back, when those that the destination has after the round were read; otherwise -1
 * @param firstEnds where the first replication ends, of the partitions that are in their first round and have not reached that
 */
record GroupPlan(
        Map<String, Map<TopicPartition, OffsetAndMetadata>> commits,
        Map<String, Set<TopicPartition>> removals,
        Map<Pair, Outcome> outcomes,
        List<Skipped> skipped,
        Set<TopicPartition> undecided,
        long asOfMs,
        Map<TopicPartition, Long> firstEnds) {
    static final GroupPlan NOTHING = new GroupPlan(Map.of(), Map.of(), Map.of(), List.of(), Set.of(), -1, Map.of());

    GroupPlan {
        commits = Map.copyOf(commits);
        removals = Map.copyOf(removals);
        outcomes = Map.copyOf(outcomes);
        skipped = List.copyOf(skipped);
        undecided = Set.copyOf(undecided);
        firstEnds = PartitionMaps.copyOf(firstEnds);
    }

    /** A group in a partition. */
    record Pair(String group, TopicPartition partition) {}

    /** Position of a group in a partition after a round. */
    enum OffsetStatus {
        /** The offset matches the source's, as far as the mirror partition has been replicated. */
        SOURCE,
        /** As {@link #SOURCE}, or at a truncation offset, once the commit is done. */
        COMMITTED,
        /** The group has members on the destination. */
        MEMBERS,
        /** The group is further ahead on the destination than on the source. */
        AHEAD,
        /** Unknown so far: the source has no offset, or the mirror partition lags. */
        UNKNOWN
    }

    /**
     * Decision for a pair.
     *
     * @param theirs the source's offset, -1 if there is none
     * @param cutTo the offset of an unfollowed truncation that the group was beyond; -1 if it was not beyond one, or there was none
     */
    record Outcome(OffsetStatus status, long theirs, long cutTo) {
        /** Returns whether the source's offset was synced or deliberately skipped. */
        boolean taken() {
            return theirs >= 0 && status != OffsetStatus.MEMBERS;
        }
    }
}
