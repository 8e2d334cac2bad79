// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.DrillOffsets;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Saves the groups' offsets before partitions open for a drill, and restores them at its end, which may have no source to sync from. Pure.
 *
 * @param opening the offsets saved so far for the partitions that open for a drill
 * @param ending the offsets to restore
 * @param starting the partitions that are not stopping
 */
record DrillRound(
        String mirror,
        GroupType type,
        Map<TopicPartition, DrillOffsets> opening,
        Map<TopicPartition, DrillOffsets> ending,
        Set<TopicPartition> starting) {
    /** The JSON of an entry without its offset and its texts, which are ASCII. */
    private static final long ENTRY_BYTES = 60;
    /** The key of a record and its other components. */
    private static final int OTHER_BYTES = 2_000;

    /** Returns whether a topic starts or ends a drill. The view need not have the partitions' newest states. */
    static boolean concerns(StateView view, String mirror, Set<TopicPartition> partitions) {
        return partitions.stream()
                .map(TopicPartition::topic)
                .distinct()
                .flatMap(topic -> view.desiredTopic(mirror, topic).stream())
                .anyMatch(topic -> view.isDrilled(topic) || topic.state() != Desired.STOPPED);
    }

    static DrillRound read(StateView view, String mirror, GroupType type, Set<TopicPartition> partitions) {
        DrillRound round = new DrillRound(mirror, type, new HashMap<>(), new HashMap<>(), new HashSet<>());
        for (TopicPartition partition : partitions) {
            view.desiredTopic(mirror, partition.topic())
                    .ifPresent(topic -> Optional.ofNullable(topic.topicId())
                            .flatMap(id -> view.partition(new PartitionId(mirror, id, partition.partition())))
                            .ifPresent(state -> round.add(view, topic, partition, state)));
        }
        return round;
    }

    private void add(StateView view, StateView.DesiredTopic topic, TopicPartition partition, Recorded state) {
        if (state.state() == StateName.STOPPING && view.isDrilled(topic)) {
            DrillOffsets saved = DrillOffsets.of(view, key(partition), state.stopEpoch())
                    .orElseGet(() -> new DrillOffsets(state.stopEpoch(), List.of(), false, 0));
            if (!saved.complete()) {
                opening.put(partition, saved);
            }
        } else if (state.state() == StateName.PREPARING) {
            starting.add(partition);
            DrillEnd.of(view, mirror, topic.topic(), topic.generation())
                    .filter(end -> end.isPending(state))
                    .flatMap(end -> DrillOffsets.of(view, key(partition), end.stopEpoch()))
                    .ifPresent(saved -> ending.put(partition, saved));
        }
    }

    private RecordKey.DrillOffsets key(TopicPartition partition) {
        return new RecordKey.DrillOffsets(mirror, partition.topic(), partition.partition(), type == GroupType.SHARE);
    }

    /**
     * Returns the records to write. An earlier attempt may have moved a group past the mark, so its entries stay.
     *
     * @param omitted receives the groups that do not fit into a partition's record, which is then incomplete
     */
    List<StateRecord> saved(GroupOffsets present, GroupFacts facts, boolean complete, long nowMs, Set<String> omitted) {
        Map<String, Set<String>> readers = new HashMap<>();
        present.offsets()
                .forEach((group, offsets) -> offsets.keySet()
                        .forEach(partition -> readers.computeIfAbsent(partition.topic(), topic -> new HashSet<>())
                                .add(group)));
        List<StateRecord> records = new ArrayList<>();
        opening.forEach((partition, earlier) -> {
            Map<String, DrillOffsets.Saved> groups = new TreeMap<>();
            earlier.groups().forEach(one -> groups.put(one.id(), one));
            for (String group : readers.getOrDefault(partition.topic(), Set.of())) {
                CommittedOffset offset = clamped(
                        facts,
                        new GroupPlan.Pair(group, partition),
                        present.offsets()
                                .getOrDefault(group, Map.of())
                                .getOrDefault(partition, new CommittedOffset(-1, -1, "")));
                groups.computeIfAbsent(
                        URLEncoder.encode(group, StandardCharsets.UTF_8),
                        id -> new DrillOffsets.Saved(
                                id,
                                Math.min(offset.offset(), 1L << 60),
                                Math.max(-1, offset.leaderEpoch()),
                                URLEncoder.encode(offset.metadata(), StandardCharsets.UTF_8)));
            }
            List<String> excess = excess(groups.values());
            excess.forEach(id -> omitted.add(decoded(id)));
            excess.forEach(groups::remove);
            // end-drill reports a partition that has no complete record of its consumer groups.
            if (type == GroupType.CONSUMER || !groups.isEmpty()) {
                records.add(new StateRecord(
                        key(partition),
                        new DrillOffsets(
                                earlier.stopEpoch(),
                                List.copyOf(groups.values()),
                                complete && excess.isEmpty(),
                                nowMs)));
            }
        });
        return records;
    }

    /** Returns the ids of the largest entries, without which the others fit into a record. */
    private static List<String> excess(Collection<DrillOffsets.Saved> entries) {
        ToLongFunction<DrillOffsets.Saved> bytes = one -> ENTRY_BYTES
                + Long.toString(one.offset()).length()
                + one.id().length()
                + one.metadata().length();
        List<String> excess = new ArrayList<>();
        long left = RecordSize.MAX_BYTES - OTHER_BYTES;
        for (DrillOffsets.Saved one :
                entries.stream().sorted(Comparator.comparingLong(bytes)).toList()) {
            left -= bytes.applyAsLong(one);
            if (left < 0) {
                excess.add(one.id());
            }
        }
        return excess;
    }

    /** The next generation does not know the truncations that a group has not followed yet. */
    private static CommittedOffset clamped(GroupFacts facts, GroupPlan.Pair pair, CommittedOffset offset) {
        long to = facts.cutTo(pair);
        return to >= 0 && to < offset.offset() && !facts.progressed(pair, offset.offset(), Long.MAX_VALUE)
                ? new CommittedOffset(to, -1, "")
                : offset;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /**
     * Adds the consumer groups whose first commit to a topic was made during the drill. They had no offset, and would otherwise skip the
     * records that the test has read.
     */
    DrillRound withLaterGroups(GroupOffsets present) {
        if (type != GroupType.CONSUMER) {
            return this;
        }
        Map<TopicPartition, DrillOffsets> all = new HashMap<>();
        ending.forEach((partition, saved) -> {
            Map<String, DrillOffsets.Saved> groups = new TreeMap<>();
            saved.groups().forEach(one -> groups.put(one.id(), one));
            present.offsets().forEach((group, offsets) -> {
                if (saved.complete() && offsets.containsKey(partition)) {
                    groups.computeIfAbsent(
                            URLEncoder.encode(group, StandardCharsets.UTF_8),
                            id -> new DrillOffsets.Saved(id, -1, -1, ""));
                }
            });
            all.put(
                    partition,
                    new DrillOffsets(saved.stopEpoch(), List.copyOf(groups.values()), saved.complete(), saved.atMs()));
        });
        return new DrillRound(mirror, type, opening, all, starting);
    }

    Set<String> savedGroups() {
        return ending.values().stream()
                .flatMap(saved -> saved.groups().stream())
                .map(one -> decoded(one.id()))
                .collect(Collectors.toSet());
    }

    /** The changes that restore the saved offsets, by group. */
    record Changes(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> commits, Map<String, Set<TopicPartition>> removals) {}

    Changes changes(GroupOffsets present, Set<String> skipped) {
        Changes changes = new Changes(new HashMap<>(), new HashMap<>());
        ending.forEach((partition, saved) -> saved.groups().forEach(one -> {
            String group = decoded(one.id());
            CommittedOffset now =
                    present.offsets().getOrDefault(group, Map.of()).get(partition);
            CommittedOffset before = one.offset() < 0
                    ? null
                    : new CommittedOffset(one.offset(), one.leaderEpoch(), decoded(one.metadata()));
            if (skipped.contains(group) || Objects.equals(now, before)) {
                return;
            }
            if (before == null) {
                changes.removals()
                        .computeIfAbsent(group, name -> new HashSet<>())
                        .add(partition);
            } else {
                changes.commits()
                        .computeIfAbsent(group, name -> new HashMap<>())
                        .put(
                                partition,
                                new OffsetAndMetadata(
                                        before.offset(),
                                        Optional.of(before.leaderEpoch()).filter(epoch -> epoch >= 0),
                                        before.metadata()));
            }
        }));
        return changes;
    }

    /** Returns the tombstones of the partitions whose groups are all restored. */
    List<StateRecord> restored(Set<String> skipped) {
        return ending.entrySet().stream()
                .filter(saved ->
                        saved.getValue().groups().stream().noneMatch(one -> skipped.contains(decoded(one.id()))))
                .map(saved -> new StateRecord(key(saved.getKey()), null))
                .toList();
    }
}
