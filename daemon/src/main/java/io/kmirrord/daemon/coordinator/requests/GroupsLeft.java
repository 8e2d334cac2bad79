// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.requests.Obstacle.Cause;
import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.coordinator.sync.diff.GroupReading;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.coordinator.sync.groups.GroupSync;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.coordinator.sync.groups.LocalGroups;
import io.kmirrord.daemon.coordinator.sync.groups.OffsetsLeft;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.StopOffsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Compares the group offsets of a promotion's partitions with the source. The result of a sync is not enough: it covers
 * the whole mirror, and consumers on the source can commit after it. Confined to one thread; blocks.
 */
final class GroupsLeft {
    /** Kinds of skipped items that the comparison of offsets covers, and for the promoted partitions only. */
    private static final Set<String> COMPARED = Set.of("group", "partition", "topic");

    private static final String UNREADABLE = SyncReason.UNREADABLE.name();

    /** Only reported, because the operator chose the mirror's topics and where Connect runs. */
    private static final Set<String> ONLY_REPORTED = Set.of(
            SyncReason.CONNECT_ON_BOTH.name(),
            SyncReason.STREAMS_TOPICS_MISSING.name(),
            SyncReason.STREAMS_TOPICS_PREFIXED.name());

    private final Map<TopicPartition, Long> ends;
    private final Rule rule;
    private final Map<String, String> reasons = new HashMap<>();
    private final Set<Obstacle> obstacles = new LinkedHashSet<>();
    private final Set<String> notes = new TreeSet<>();
    private Map<TopicPartition, StopOffsets> stops = Map.of();

    /** The last sync has held offsets back, because a topic of the move lags. */
    private boolean lagging;

    /** The phase of the move, which determines how a group with different offsets is treated. */
    enum Rule {
        /** Before the stop of a promotion: the source's consumers must have stopped committing. */
        PROMOTING,
        /** The same, but a group may run on both clusters. */
        PROMOTING_CONFIRMED,
        /** After the stop of a promotion: no sync can follow. */
        PROMOTED,
        /** Before the stop of a switchover: consumers keep committing, so the offsets from before the sync must arrive. */
        SWITCHING,
        /** The same, but a group may have members or later offsets on the destination. */
        SWITCHING_CONFIRMED,
        /** After the stop of a switchover: later commits only cause records to be consumed again. */
        SWITCHED
    }

    /** @param ends the source's high watermarks of the promoted partitions */
    GroupsLeft(Map<TopicPartition, Long> ends, Rule rule) {
        this.rule = rule;
        this.ends = ends;
    }

    /**
     * Runs the syncs if the topics are still mirrored, and compares consumer groups and share groups.
     *
     * @param fenced whether a switchover has closed the source's topics
     */
    void check(MirrorCalls calls, MirrorFacts facts, List<GroupSync> syncs, boolean fenced) {
        try {
            GroupScope scope = new GroupScope(
                    MirrorSettings.parse(facts.definition().config()).groups());
            SourceAdmin source = calls.source().admin();
            if (rule == Rule.PROMOTING || rule == Rule.PROMOTING_CONFIRMED) {
                syncs.forEach(sync -> synced(sync.forMove(ends.keySet(), false)));
            }
            GroupReading consumers = GroupReading.of(source.groups(), scope);
            GroupReading shares = GroupReading.of(source.shareGroups(), scope);
            if (isSwitching()) {
                for (GroupSync sync : syncs) {
                    List<Skipped> skipped = sync.forMove(ends.keySet(), fenced);
                    synced(skipped);
                    // Before the fence, the mirror only has to keep up, and the offsets follow at its lag.
                    lagging |= !fenced
                            && skipped.stream()
                                    .anyMatch(one -> SyncReason.AWAITS_RECORDS.is(one.reason()) && isMoved(one.name()));
                }
            }
            stops = calls.state().readOwn(view -> PresentStates.stopOffsets(view, calls.mirror()));
            compare(
                    withoutLocal(
                            calls, GroupType.CONSUMER, consumers, calls.parts().groups(), scope),
                    source.groups(),
                    calls.parts().groups(),
                    scope);
            compare(
                    withoutLocal(calls, GroupType.SHARE, shares, calls.parts().shares(), scope),
                    source.shareGroups(),
                    calls.parts().shares(),
                    scope);
            for (OffsetsLeft offsets : List.of(
                    new OffsetsLeft(
                            GroupType.CONSUMER,
                            source.groups(),
                            calls.parts().groups(),
                            consumers.list(),
                            consumers.offsets()),
                    new OffsetsLeft(
                            GroupType.SHARE,
                            source.shareGroups(),
                            calls.parts().shares(),
                            shares.list(),
                            shares.offsets()))) {
                offsets.find(calls.state(), scope, ends.keySet()).forEach(left -> deleted(left, offsets.type()));
            }
        } catch (NoAnswerException e) {
            obstacles.add(Obstacle.passing(
                    Cause.NOT_CHECKED, "group offsets cannot be synced or compared: " + e.getMessage()));
        } catch (SettingsException | IllegalArgumentException e) {
            obstacles.add(Obstacle.lasting(Cause.BAD_SETTINGS, "the mirror's settings are invalid: " + e.getMessage()));
        }
        List<Obstacle> found = obstacles();
        obstacles.clear();
        found.forEach(one -> obstacles.add(
                new Obstacle(one.kind(), one.cause(), calls.state().completed(one.text()))));
    }

    List<Obstacle> obstacles() {
        return List.copyOf(obstacles);
    }

    /** Returns the findings that do not prevent a promotion, such as groups that keep their own offsets on the destination. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    /** Records the items that the final sync skipped. */
    void synced(List<Skipped> skipped) {
        for (Skipped one : skipped) {
            if (!SyncReason.isProblem(one.reason())) {
                continue;
            }
            String text = one.kind() + " " + one.name() + ": " + one.text();
            if (one.reason().equals(SyncReason.GROUP_CONFIGS_VANISHED.name())) {
                notes.add(text);
            } else if (!COMPARED.contains(one.kind())) {
                obstacles.add(
                        one.reason().equals(UNREADABLE) ? Obstacle.passing(one, text) : Obstacle.lasting(one, text));
            } else if (one.kind().equals("group") && one.reason().equals(UNREADABLE)) {
                // The source no longer lists a group that our principal may not describe, so only the sync knows it.
                obstacles.add(Obstacle.passing(one, text));
            } else if (ONLY_REPORTED.contains(one.reason())) {
                notes.add(text);
            } else if (one.kind().equals("group") && !SyncReason.GROUP_ON_BOTH.is(one.reason())) {
                reasons.put(one.name(), one.text());
            }
        }
    }

    /** Handles offsets that the source no longer has. The sync removes those that it wrote, unless it gave a reason. */
    void deleted(OffsetsLeft.Left left, GroupType type) {
        String text = "group " + left.group() + " has offsets in " + left.topic()
                + " on the destination that the source no longer has";
        String remedy =
                " (to restart it from auto.offset.reset, run " + type.tool() + " --delete-offsets on the destination)";
        String reason = reasons.get(left.group());
        if (rule == Rule.SWITCHED || (!left.synced() && reason == null)) {
            notes.add(text + ", which are kept" + remedy);
        } else {
            behind(Cause.GROUP_OFFSETS_DELETED, text + (reason == null ? "" : ": " + reason) + remedy);
        }
    }

    private boolean isMoved(String topic) {
        return ends.keySet().stream().anyMatch(partition -> partition.topic().equals(topic));
    }

    /** Names the groups that run on both clusters, and returns the source's offsets without theirs, which no sync will follow. */
    private GroupReading withoutLocal(
            MirrorCalls calls, GroupType type, GroupReading theirs, ClusterGroups destination, GroupScope scope) {
        Map<String, Set<String>> local =
                calls.state().readOwn(view -> LocalGroups.recorded(view, calls.mirror(), type));
        local.keySet().retainAll(theirs.offsets().offsets().keySet());
        if (local.isEmpty()) {
            return theirs;
        }
        GroupReading ours = new GroupReading(destination.list(scope), destination.offsets(local.keySet()));
        Map<String, Map<TopicPartition, CommittedOffset>> others =
                new HashMap<>(theirs.offsets().offsets());
        local.forEach((group, topics) -> {
            Map<TopicPartition, CommittedOffset> source = new HashMap<>(others.getOrDefault(group, Map.of()));
            boolean active = ours.list().groups().get(group) == GroupList.Kind.ACTIVE;
            topics.removeIf(topic -> !isMoved(topic)
                    || !LocalGroups.runsOnBoth(
                            topic,
                            theirs.list().groups().get(group) == GroupList.Kind.ACTIVE,
                            source,
                            active,
                            ours.offsets().offsets().getOrDefault(group, Map.of())));
            if (!topics.isEmpty() && !ours.offsets().failed().containsKey(group)) {
                onBoth(group, active, topics, type);
                source.keySet().removeIf(partition -> topics.contains(partition.topic()));
                others.put(group, source);
            }
        });
        return new GroupReading(
                theirs.list(),
                new GroupOffsets(
                        others, theirs.offsets().failed(), theirs.offsets().denied()));
    }

    private void onBoth(String group, boolean active, Set<String> topics, GroupType type) {
        String text = "group " + group + (active ? " has active members on the destination and" : "")
                + " runs on both clusters, so its offsets in " + String.join(", ", topics) + " are not synced";
        if (rule == Rule.PROMOTING || rule == Rule.SWITCHING) {
            obstacles.add(Obstacle.lasting(
                    Cause.GROUP_ON_BOTH,
                    text + " (to keep its offsets on the destination, pass --confirm-consumers; "
                            + LocalGroups.remedy(type, group, topics) + ")"));
        } else if (rule != Rule.SWITCHED) {
            notes.add(text + "; consumers that move continue from the destination's offsets");
        }
    }

    private boolean isSwitching() {
        return rule == Rule.SWITCHING || rule == Rule.SWITCHING_CONFIRMED;
    }

    private void compare(GroupReading theirs, ClusterGroups sourceGroups, ClusterGroups destination, GroupScope scope) {
        Set<String> groups = new TreeSet<>();
        theirs.offsets().offsets().forEach((group, offsets) -> {
            if (offsets.keySet().stream().anyMatch(ends::containsKey)) {
                groups.add(group);
            }
        });
        theirs.list()
                .problems()
                .forEach(why -> obstacles.add(
                        Obstacle.passing(Cause.GROUPS_UNLISTED, "the source's list of groups is incomplete: " + why)));
        theirs.list()
                .hidden()
                .forEach(entry -> obstacles.add(Obstacle.lasting(
                        Cause.GROUPS_HIDDEN,
                        "groups " + entry + ": " + GroupList.HIDDEN + "; " + GroupList.remedy(List.of(entry)))));
        new TreeMap<>(theirs.offsets().failed())
                .forEach((group, why) -> unreadable(Cause.GROUP_UNREAD_ON_SOURCE, group, "the source", why));
        if (groups.isEmpty()) {
            return;
        }
        GroupList local = destination.list(scope);
        GroupOffsets ours = destination.offsets(groups);
        Map<String, String> ahead = new TreeMap<>();
        for (String group : groups) {
            String why = ours.failed().get(group);
            Map<TopicPartition, CommittedOffset> source =
                    theirs.offsets().offsets().getOrDefault(group, Map.of());
            Map<TopicPartition, CommittedOffset> synced = ours.offsets().getOrDefault(group, Map.of());
            if (local.groups().get(group) == GroupList.Kind.ACTIVE) {
                active(group, theirs.list().groups().get(group) == GroupList.Kind.ACTIVE || isBehind(source, synced));
            } else if (why != null) {
                unreadable(Cause.GROUP_UNREAD_ON_DESTINATION, group, "the destination", why);
            } else {
                compare(group, source, synced).ifPresent(text -> ahead.put(group, text));
            }
        }
        if (isSwitching() && !ahead.isEmpty()) {
            // The sync ran after the read, so it may just have synced later commits.
            GroupOffsets later = sourceGroups.offsets(Set.copyOf(ahead.keySet()));
            ahead.keySet()
                    .removeIf(group -> later.offsets().containsKey(group)
                            && !isAhead(
                                    later.offsets().getOrDefault(group, Map.of()),
                                    ours.offsets().getOrDefault(group, Map.of())));
        }
        ahead.values().forEach(this::ahead);
    }

    private boolean isAhead(Map<TopicPartition, CommittedOffset> source, Map<TopicPartition, CommittedOffset> synced) {
        return source.entrySet().stream()
                .anyMatch(one -> ends.containsKey(one.getKey())
                        && isAhead(
                                one.getKey(),
                                one.getValue().offset(),
                                synced.getOrDefault(one.getKey(), one.getValue())
                                        .offset()));
    }

    private boolean isAhead(TopicPartition partition, long theirs, long ours) {
        return ours > theirs && !stops.getOrDefault(partition, StopOffsets.NONE).moves(theirs, ours);
    }

    private void ahead(String text) {
        if (rule == Rule.SWITCHING) {
            obstacles.add(Obstacle.passing(
                    Cause.GROUP_AHEAD,
                    text + ", so it would skip records (reset it on the destination, or pass --confirm-consumers)"));
        } else if (rule != Rule.SWITCHED) {
            notes.add(text + ", which is kept");
        }
    }

    /** @param rereads whether consumers that move would find older offsets than they committed */
    private void active(String group, boolean rereads) {
        String text = "group " + group + " has active members on the destination, which commit their own offsets";
        if (rule == Rule.SWITCHING && rereads) {
            obstacles.add(Obstacle.passing(Cause.GROUP_ACTIVE, text + " (stop them, or pass --confirm-consumers)"));
        } else if (rule != Rule.SWITCHED) {
            notes.add(text + (rereads ? "; it is not synced, so consumers that move may read records again" : ""));
        }
    }

    private boolean isBehind(Map<TopicPartition, CommittedOffset> source, Map<TopicPartition, CommittedOffset> synced) {
        return source.entrySet().stream()
                .anyMatch(one -> ends.containsKey(one.getKey())
                        && isBehind(one.getKey(), one.getValue().offset(), synced.get(one.getKey())));
    }

    /** An offset beyond the end of the log is synced as the end. */
    private boolean isBehind(TopicPartition partition, long theirs, @Nullable CommittedOffset ours) {
        return ours == null || ours.offset() < Math.min(theirs, ends.getOrDefault(partition, theirs));
    }

    private void behind(Cause cause, String text) {
        switch (rule) {
            case PROMOTED -> obstacles.add(Obstacle.lasting(cause, text));
            case SWITCHED -> notes.add(text + ", so it may read records again");
            default -> obstacles.add(Obstacle.passing(cause, text));
        }
    }

    private void unreadable(Cause cause, String group, String side, String why) {
        obstacles.add(
                Obstacle.passing(cause, "group " + group + ": its offsets cannot be read on " + side + ": " + why));
    }

    /** Reports the first partition in which a group is behind; otherwise describes the first in which it is ahead. */
    private Optional<String> compare(
            String group,
            Map<TopicPartition, CommittedOffset> source,
            Map<TopicPartition, CommittedOffset> destination) {
        String ahead = null;
        for (TopicPartition partition : source.keySet().stream()
                .filter(ends::containsKey)
                .sorted(PartitionMaps.BY_NAME)
                .toList()) {
            long theirs = Objects.requireNonNull(source.get(partition)).offset();
            CommittedOffset ours = destination.get(partition);
            String text = "group " + group + " has offset " + theirs + " in " + partition + " on the source and "
                    + (ours == null ? "none" : ours.offset()) + " on the destination";
            if (lagging && ours != null && !reasons.containsKey(group) && isBehind(partition, theirs, ours)) {
                continue;
            }
            if (ours == null || isBehind(partition, theirs, ours)) {
                behind(
                        reasons.containsKey(group) ? Cause.GROUP_NOT_SYNCED : Cause.GROUP_BEHIND,
                        text + (reasons.containsKey(group) ? ": " + reasons.get(group) : ""));
                return Optional.empty();
            }
            ahead = ahead == null && isAhead(partition, theirs, ours.offset()) ? text : ahead;
        }
        return Optional.ofNullable(ahead);
    }
}
