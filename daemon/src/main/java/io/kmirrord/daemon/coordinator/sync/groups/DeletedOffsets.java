// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.daemon.coordinator.sync.groups.OffsetOrigins.Orphans;
import io.kmirrord.model.view.SyncedGroup.Origin;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides on offsets that the source no longer has (hazards.md#deleted-groups). Kafka also omits a group's offsets in a
 * topic that was deleted or that the principal may not describe, and a failover needs those. Blocks.
 */
record DeletedOffsets(GroupType type, ClusterGroups source, ClusterGroups destination) {

    /** Returns the partitions in which a complete reading of the source shows no offset of a group. */
    static Set<TopicPartition> missing(
            GroupType type, GroupList list, GroupOffsets offsets, String group, Set<TopicPartition> partitions) {
        // Kafka's client silently omits a share partition whose coordinator is unavailable, so the whole group must be
        // gone.
        boolean mayBeOmitted = type == GroupType.SHARE
                && list.groups().getOrDefault(group, GroupList.Kind.OTHER) != GroupList.Kind.OTHER;
        if (!list.isComplete() || offsets.failed().containsKey(group) || mayBeOmitted) {
            return Set.of();
        }
        Set<TopicPartition> missing = new HashSet<>(partitions);
        missing.removeAll(offsets.offsets().getOrDefault(group, Map.of()).keySet());
        return Collections.unmodifiableSet(missing);
    }

    /** Plans the removal of the offsets that only the sync wrote, and reports the rest. Sends no request if nothing is missing. */
    void plan(GroupPlanner planner, GroupRound round, List<Orphans> found, VanishedOffsets vanished) {
        List<Orphans> open = found.stream()
                .filter(one ->
                        one.tracked().origin() != Origin.LOCAL && !one.tracked().isLeft() && !vanished.keeps(one))
                .toList();
        List<Orphans> confirmed = open.isEmpty() ? List.of() : confirm(planner, round, open);
        if (!confirmed.isEmpty()) {
            OffsetsLog log = source.offsetsLog();
            vanished.detect(found, confirmed, log);
            confirmed.stream().filter(one -> !vanished.keeps(one)).forEach(one -> follow(planner, one, log));
        }
        for (Orphans one : found) {
            if (one.tracked().origin() == Origin.LOCAL) {
                planner.deletedButUsed(one.group(), one.topic());
            } else if (one.tracked().origin() == Origin.UNKNOWN && !vanished.keeps(one)) {
                planner.deletedOfUnknownOrigin(one.group(), one.topic(), type);
            }
        }
    }

    /** Follows a deletion, unless the request that would have shown a loss has failed. */
    private static void follow(GroupPlanner planner, Orphans one, OffsetsLog log) {
        boolean undecided = one.tracked().knowsLogEnd() && log.isUnread(one.group());
        if (one.tracked().origin() != Origin.SYNC) {
            if (!undecided && one.isWhole()) {
                one.tracked().leave();
            }
        } else if (undecided) {
            planner.deletionUnconfirmed(
                    one.group(), one.topic(), "its partition of __consumer_offsets cannot be read on the source");
        } else {
            planner.remove(one.group(), one.partitions());
        }
    }

    /** Returns the offsets that are missing in a second reading too, although the source has their partitions. */
    private List<Orphans> confirm(GroupPlanner planner, GroupRound round, List<Orphans> synced) {
        List<Orphans> confirmed = new ArrayList<>();
        Set<TopicPartition> partitions =
                synced.stream().flatMap(one -> one.partitions().stream()).collect(Collectors.toSet());
        Set<String> groups = synced.stream().map(Orphans::group).collect(Collectors.toSet());
        LogRanges ours = destination.logs(partitions);
        LogRanges theirs = source.logs(partitions);
        // The first reading may have preceded a granted permission, or a consumer's commit on the destination.
        GroupOffsets committed = source.offsets(groups);
        GroupOffsets present = destination.offsets(groups);
        for (Orphans one : synced) {
            Optional<String> doubt = one.partitions().stream()
                    .sorted(PartitionMaps.BY_NAME)
                    .flatMap(partition -> doubt(round, partition, ours, theirs).stream())
                    .findFirst();
            boolean unchanged =
                    one.partitions().equals(missing(type, round.source(), committed, one.group(), one.partitions()))
                            && round.present()
                                    .offsets()
                                    .getOrDefault(one.group(), Map.of())
                                    .equals(present.offsets().get(one.group()));
            if (doubt.isEmpty() && unchanged) {
                confirmed.add(one);
            } else if (one.tracked().origin() == Origin.SYNC) {
                planner.deletionUnconfirmed(one.group(), one.topic(), doubt.orElse("a second reading differed"));
            }
        }
        return confirmed;
    }

    /** Returns why the source's partition may not be the one that was replicated. */
    private static Optional<String> doubt(
            GroupRound round, TopicPartition partition, LogRanges destination, LogRanges source) {
        LogRange ours = destination.ranges().get(partition);
        LogRange theirs = source.ranges().get(partition);
        if (round.facts().states().get(partition) != StateName.MIRRORING) {
            return Optional.of(partition + " is not MIRRORING");
        }
        if (ours == null || theirs == null) {
            return Optional.of(partition + " cannot be read on the " + (theirs == null ? "source" : "destination")
                    + ": " + (theirs == null ? source : destination).failed().getOrDefault(partition, "no response"));
        }
        return theirs.end() < ours.end()
                ? Optional.of(partition + " is shorter on the source, which may have been restored or recreated")
                : Optional.empty();
    }
}
