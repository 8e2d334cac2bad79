// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static io.kmirrord.daemon.coordinator.consistent.journal.Journal.DESTINATION;
import static io.kmirrord.daemon.coordinator.consistent.journal.LogScanner.response;
import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.Denials;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupCommits;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.coordinator.sync.groups.OffsetParts;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.cluster.Cluster;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Resets the destination's groups to the offsets of a decision, including backwards. Blocks, and fails with {@link NoAnswerException}.
 *
 * @param commits creates a committer, which is closed after use
 * @param delete deletes offsets of a group
 */
record GroupReset(
        ClusterGroups groups,
        Supplier<GroupCommits> commits,
        BiFunction<String, Set<TopicPartition>, Future<Void>> delete) {
    static GroupReset of(MirrorCalls calls, Cluster cluster) {
        return new GroupReset(
                calls.parts().groups(),
                () -> calls.parts().commits().apply(GroupType.CONSUMER, calls.mirror()),
                (group, partitions) -> OffsetParts.delete(cluster, group, partitions));
    }

    /**
     * The changes that remain.
     *
     * @param active groups with members that may have read records that are undone, or that exceed a ceiling
     * @param deletions offsets that only undone transactions committed
     */
    record Changes(
            Set<String> active,
            Map<String, Map<TopicPartition, OffsetAndMetadata>> commits,
            Map<String, Set<TopicPartition>> deletions) {
        long count() {
            return commits.values().stream().mapToLong(Map::size).sum()
                    + deletions.values().stream().mapToLong(Set::size).sum();
        }

        Optional<String> obstacle() {
            return GroupReset.obstacle(active);
        }
    }

    static Optional<String> obstacle(Set<String> active) {
        return active.isEmpty()
                ? Optional.empty()
                : Optional.of("groups have active members on the destination: "
                        + NameList.of(active).stored()
                        + ". Stop these applications, or add the groups to groups.exclude");
    }

    Changes changes(Decision decision, Scope scope) {
        GroupScope synced = new GroupScope(scope.settings().groups());
        GroupList list = response(DESTINATION, () -> groups.list(synced));
        if (!list.problems().isEmpty()) {
            throw new NoAnswerException(
                    "the destination's groups cannot be listed: " + String.join("; ", list.problems()));
        }
        Set<String> active = new TreeSet<>();
        Set<String> idle = new HashSet<>();
        Set<String> capped =
                decision.ceilings().stream().map(Decision.Offset::group).collect(Collectors.toSet());
        Set<String> running = new HashSet<>();
        for (String group : synced.of(list)) {
            boolean known = decision.groups().contains(group);
            if (list.groups().get(group) == GroupList.Kind.ACTIVE) {
                if (known) {
                    active.add(group);
                } else if (capped.contains(group)) {
                    running.add(group);
                }
            } else if (known || !decision.localGroups().contains(group)) {
                // Group sync can have created a group whose first commit is newer than the journal.
                idle.add(group);
            }
        }
        DestinationGroups destination = new DestinationGroups(groups);
        GroupOffsets present = destination.read(idle);
        // Kafka rejects a commit for a group with members.
        above(decision, scope, destination.read(running)).forEach(ceiling -> active.add(ceiling.group()));
        Changes changes = compare(decision, synced, active, present);
        above(decision, scope, present)
                .forEach(ceiling -> changes.commits()
                        .computeIfAbsent(ceiling.group(), _ -> new HashMap<>())
                        .put(
                                new TopicPartition(ceiling.topic(), ceiling.partition()),
                                new OffsetAndMetadata(ceiling.offset(), ceiling.metadata())));
        return changes;
    }

    /** Returns the ceilings that groups exceed, except for a group that has read what clients wrote after the stop: it has moved. */
    private static Stream<Decision.Offset> above(Decision decision, Scope scope, GroupOffsets present) {
        return decision.ceilings().stream().filter(ceiling -> {
            TopicPartition partition = new TopicPartition(ceiling.topic(), ceiling.partition());
            CommittedOffset now =
                    present.offsets().getOrDefault(ceiling.group(), Map.of()).get(partition);
            Recorded state = scope.states().get(partition);
            return now != null
                    && now.offset() > ceiling.offset()
                    && state != null
                    && isRewindable(state, now.offset(), ceiling.offset());
        });
    }

    /** A group that has passed the mark keeps its offset if the ceiling is the end of the mirrored records, which is the same position. */
    private static boolean isRewindable(Recorded state, long offset, long ceiling) {
        Position position = state.position();
        return (state.state() != StateName.STOPPED || offset <= state.openedAt())
                && (position == null || !position.isKnown() || ceiling < position.lmo());
    }

    private static Changes compare(Decision decision, GroupScope synced, Set<String> active, GroupOffsets present) {
        Changes changes = new Changes(active, new HashMap<>(), new HashMap<>());
        present.offsets()
                .forEach((group, offsets) -> changes.deletions()
                        .put(
                                group,
                                offsets.keySet().stream()
                                        .filter(decision::hasTarget)
                                        .collect(Collectors.toCollection(HashSet::new))));
        for (Decision.Offset wanted : decision.offsets()) {
            TopicPartition partition = new TopicPartition(wanted.topic(), wanted.partition());
            CommittedOffset now =
                    present.offsets().getOrDefault(wanted.group(), Map.of()).get(partition);
            changes.deletions().getOrDefault(wanted.group(), new HashSet<>()).remove(partition);
            boolean equal = now != null
                    && now.offset() == wanted.offset()
                    && wanted.metadata().equals(now.metadata());
            if (!equal && synced.means(wanted.group())) {
                changes.commits()
                        .computeIfAbsent(wanted.group(), group -> new HashMap<>())
                        .put(partition, new OffsetAndMetadata(wanted.offset(), wanted.metadata()));
            }
        }
        changes.deletions().values().removeIf(Set::isEmpty);
        return changes;
    }

    /**
     * Sets the offsets. Idempotent.
     *
     * @return the remaining work; empty once the offsets were read back as decided
     */
    Optional<String> apply(Decision decision, Scope scope) {
        try (GroupCommits holder = commits.get()) {
            // Fences the group sync, and waits for the end of its last transaction or of ours.
            Calls.explained("group offsets cannot be committed", () -> {
                holder.begin();
                return holder;
            });
            Changes changes = changes(decision, scope);
            if (changes.obstacle().isPresent() || changes.count() == 0) {
                return changes.obstacle();
            }
            Calls.explained("group offsets cannot be committed", () -> holder.commit(changes.commits()))
                    .forEach((group, why) -> {
                        throw new NoAnswerException(
                                "the offsets of group '" + group + "' cannot be committed: " + why.text());
                    });
            changes.deletions().forEach((group, partitions) -> {
                try {
                    await(() -> delete.apply(group, partitions));
                } catch (NoAnswerException e) {
                    throw new NoAnswerException(
                            "the offsets of group '" + group + "' cannot be deleted: "
                                    + Denials.refusal(e.reason(), Permission.DELETE_GROUPS.on(group)),
                            e.reason());
                }
            });
            return Optional.of("the group offsets are being set");
        }
    }
}
