// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.consistent;

import static io.kmirrord.daemon.consistent.journal.Journal.DESTINATION;
import static io.kmirrord.daemon.consistent.journal.LogScanner.response;

import io.kmirrord.daemon.consistent.journal.Decision;
import io.kmirrord.daemon.shard.NoAnswerException;
import io.kmirrord.daemon.sync.groups.ClusterGroups;
import io.kmirrord.daemon.sync.groups.GroupList;
import io.kmirrord.daemon.sync.groups.GroupOffsets;
import io.kmirrord.daemon.sync.groups.GroupScope;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.settings.NameList;
import io.kmirrord.statemachine.settings.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** Adapts a decision to the groups that run on the destination. Blocks, and fails with {@link NoAnswerException}. */
record DestinationGroups(ClusterGroups groups) {
    private static final int MOST_NAMED = 20;

    /**
     * Leaves the groups that run on both clusters at their own offsets, because the source's would make them skip records.
     *
     * @param local the topics in which each such group has its own offsets
     */
    Decision keeping(Decision decision, Map<String, Set<String>> local) {
        if (local.isEmpty()) {
            return decision;
        }
        GroupOffsets present = response(DESTINATION, groups.offsets(local.keySet()));
        if (!present.failed().isEmpty()) {
            throw new NoAnswerException("the offsets of these groups cannot be read on the destination: "
                    + NameList.of(present.failed().keySet()).stored());
        }
        Predicate<Decision.Offset> synced =
                one -> !local.getOrDefault(one.group(), Set.of()).contains(one.topic());
        List<Decision.Offset> offsets =
                new ArrayList<>(decision.offsets().stream().filter(synced).toList());
        present.offsets()
                .forEach((group, own) -> own.forEach((partition, now) -> {
                    if (decision.hasTarget(partition)
                            && local.getOrDefault(group, Set.of()).contains(partition.topic())) {
                        Rewind rewind = Objects.requireNonNull(decision.topics().get(partition.topic()))
                                .rewind();
                        long end = Objects.requireNonNull(rewind.partitions().get(partition.partition()))
                                .end();
                        offsets.add(new Decision.Offset(
                                group,
                                partition.topic(),
                                partition.partition(),
                                Math.min(now.offset(), end),
                                now.offset() <= end ? now.metadata() : ""));
                    }
                }));
        return decision.withOffsets(
                offsets, decision.ceilings().stream().filter(synced).toList());
    }

    /** Names the groups whose ceilings cannot be applied, because Kafka rejects commits for a group with members. */
    Decision namingActive(Decision decision, GroupScope scope) {
        if (decision.ceilings().isEmpty()) {
            return decision;
        }
        GroupList list = response(DESTINATION, groups.list(scope));
        return decision.changing(
                decision.point().changedOffsets(),
                decision.ceilings().stream()
                        .map(Decision.Offset::group)
                        .distinct()
                        .filter(group -> list.groups().get(group) == GroupList.Kind.ACTIVE)
                        .sorted()
                        .limit(MOST_NAMED)
                        .map(group -> "group " + Printable.shortLine(group)
                                + ", which has members and keeps offsets that can be newer than the recovery point")
                        .toList());
    }
}
