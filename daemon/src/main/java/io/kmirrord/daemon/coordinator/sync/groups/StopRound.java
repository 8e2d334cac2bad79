// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.GroupOffset;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.StopOffsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Offsets that a stop commits before partitions open. Pure. */
record StopRound(GroupFacts facts, Map<TopicPartition, StopOffsets> stops) {
    /**
     * Offsets to commit, by group. No group is in both maps.
     *
     * @param clamped groups with an offset that would skip records immediately
     * @param advanced groups that only move past the offsets of the stop
     */
    record Commits(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> clamped,
            Map<String, Map<TopicPartition, OffsetAndMetadata>> advanced) {
        static final Commits NONE = new Commits(Map.of(), Map.of());

        Map<TopicPartition, OffsetAndMetadata> of(String group) {
            return clamped.getOrDefault(group, advanced.getOrDefault(group, Map.of()));
        }
    }

    /** Reads a view, on its thread; empty if the mirror does not exist. */
    static Optional<StopRound> read(StateView view, String mirror, GroupType type) {
        return GroupFacts.read(view, mirror, type)
                .map(facts -> new StopRound(facts, PresentStates.stopOffsets(view, mirror)));
    }

    /** Groups whose offsets a stop may change. */
    static Set<String> wanted(GroupScope scope, GroupList local) {
        Set<String> groups = new HashSet<>();
        local.groups().forEach((group, kind) -> {
            if (kind == GroupList.Kind.EMPTY && scope.means(group)) {
                groups.add(group);
            }
        });
        return groups;
    }

    /** Plans the commits for partitions with a known range; the others are left unchanged. */
    Commits commits(GroupOffsets present, Map<TopicPartition, LogRange> ranges) {
        Commits commits = new Commits(new HashMap<>(), new HashMap<>());
        present.offsets().forEach((group, offsets) -> {
            Map<TopicPartition, OffsetAndMetadata> changed = new HashMap<>();
            boolean clamps = false;
            for (Map.Entry<TopicPartition, CommittedOffset> one : offsets.entrySet()) {
                LogRange range = ranges.get(one.getKey());
                if (range == null) {
                    continue;
                }
                GroupOffset.Situation now = situation(new GroupPlan.Pair(group, one.getKey()), one.getValue(), range);
                StopOffsets stop = stops.getOrDefault(one.getKey(), StopOffsets.NONE);
                GroupOffset clamped = GroupOffset.beforeOpening(now);
                boolean stale = now.state() == StateName.STOPPING
                        && now.cutTo() >= 0
                        && facts.hasStaleState(new GroupPlan.Pair(group, one.getKey()), one.getValue());
                if (stop.skip(now, clamped) instanceof GroupOffset.Commit commit) {
                    clamps |= stale || clamped instanceof GroupOffset.Commit;
                    // The metadata, such as the stream time of Kafka Streams, stays true if the same records were read.
                    // The leader epoch ends at LMO, so a consumer would take a higher offset with it for a truncation.
                    String metadata =
                            !stale && one.getValue().offset() == stop.from() && stop.moves(stop.from(), commit.offset())
                                    ? one.getValue().metadata()
                                    : "";
                    changed.put(one.getKey(), new OffsetAndMetadata(commit.offset(), metadata));
                } else if (stale && range.start() <= range.end()) {
                    clamps = true;
                    changed.put(one.getKey(), one.getValue().withoutMetadata().toCommit());
                }
            }
            if (!changed.isEmpty()) {
                (clamps ? commits.clamped() : commits.advanced()).put(group, changed);
            }
        });
        return commits;
    }

    /** Returns the failed reads that a retry may fix. A group that our principal may not read is skipped. */
    static List<String> unseen(GroupList local, GroupOffsets present, LogRanges logs) {
        List<String> unseen = new ArrayList<>(local.problems());
        present.unreadNow()
                .forEach(group ->
                        unseen.add("group " + group + ": " + present.failed().get(group)));
        logs.failed().forEach((partition, why) -> unseen.add("log of " + partition + ": " + why));
        return unseen;
    }

    private GroupOffset.Situation situation(GroupPlan.Pair pair, CommittedOffset ours, LogRange range) {
        return new GroupOffset.Situation(
                facts.states().getOrDefault(pair.partition(), StateName.UNKNOWN),
                range.start(),
                range.end(),
                null,
                new GroupOffset.Committed(ours.offset(), ours.leaderEpoch()),
                -1,
                false,
                facts.progressed(pair, ours.offset(), range.end()) ? -1 : facts.cutTo(pair));
    }
}
