// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static io.kmirrord.daemon.coordinator.consistent.journal.Journal.DESTINATION;
import static io.kmirrord.daemon.coordinator.consistent.journal.LogScanner.response;

import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.statemachine.Rewind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Adapts a decision to the groups that run on the destination. Blocks, and fails with {@link NoAnswerException}. */
record DestinationGroups(ClusterGroups groups) {

    /**
     * Leaves the groups that run on both clusters at their own offsets, because the source's would make them skip records.
     *
     * @param local the topics in which each such group has its own offsets
     */
    Decision keeping(Decision decision, Map<String, Set<String>> local) {
        if (local.isEmpty()) {
            return decision;
        }
        GroupOffsets present = read(local.keySet());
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

    /**
     * Keeps groups without transactions at or below their synced offsets. Their output can be in a topic that lags behind the recovery
     * point of their input, and only the group sync waits for it.
     */
    Decision notAdvancing(Decision decision, Set<String> plain) {
        Map<String, Map<TopicPartition, CommittedOffset>> synced = read(decision.offsets().stream()
                        .map(Decision.Offset::group)
                        .filter(plain::contains)
                        .collect(Collectors.toSet()))
                .offsets();
        return decision.withOffsets(
                decision.offsets().stream()
                        .map(one -> {
                            CommittedOffset now = synced.getOrDefault(one.group(), Map.of())
                                    .get(new TopicPartition(one.topic(), one.partition()));
                            return now == null || now.offset() >= one.offset()
                                    ? one
                                    : new Decision.Offset(
                                            one.group(), one.topic(), one.partition(), now.offset(), now.metadata());
                        })
                        .toList(),
                decision.ceilings());
    }

    /** Returns the offsets of all these groups. */
    GroupOffsets read(Set<String> names) {
        GroupOffsets present = response(DESTINATION, () -> groups.offsets(names));
        if (!present.failed().isEmpty()) {
            throw new NoAnswerException("the offsets of these groups cannot be read on the destination: "
                    + NameList.first(
                                    present.failed().entrySet().stream()
                                            .map(one -> one.getKey() + " (" + one.getValue() + ")")
                                            .toList(),
                                    3)
                            .stored());
        }
        return present;
    }
}
