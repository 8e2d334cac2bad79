// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.model.diff.Side;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.diff.Unread;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/**
 * Groups of one side. Immutable.
 *
 * @param offsets of the groups in the mirror's scope
 */
public record GroupReading(GroupList list, GroupOffsets offsets) {

    /** Requests a cluster's groups, and then their offsets; blocks. */
    public static GroupReading of(ClusterGroups cluster, GroupScope scope) {
        GroupList list = cluster.list(scope);
        return new GroupReading(list, cluster.offsets(scope.of(list)));
    }

    /** Compares both sides; a group that one of them could not describe is not compared. */
    public static Part compare(
            GroupReading source,
            GroupReading here,
            Map<TopicPartition, StateName> states,
            Map<String, String> reported,
            boolean syncing,
            long intervalMs) {
        Map<String, Map<TopicPartition, CommittedOffset>> theirs =
                new HashMap<>(source.offsets().offsets());
        Map<String, Map<TopicPartition, CommittedOffset>> ours =
                new HashMap<>(here.offsets().offsets());
        theirs.keySet().removeAll(here.offsets().failed().keySet());
        ours.keySet().removeAll(source.offsets().failed().keySet());
        // The groups of an unresponsive coordinator may still exist.
        if (!here.list().problems().isEmpty()) {
            theirs.keySet().retainAll(here.list().groups().keySet());
        }
        if (!source.list().isComplete()) {
            ours.keySet().retainAll(source.list().groups().keySet());
        }
        List<Unread> unread = new ArrayList<>(unread(Side.SOURCE, source));
        for (String entry : source.list().hidden()) {
            unread.add(new Unread(
                    Subject.GROUPS, Side.SOURCE, entry + ": " + GroupList.HIDDEN, GroupList.remedy(List.of(entry))));
        }
        unread.addAll(unread(Side.DESTINATION, here));
        return new Part(
                new GroupComparison(states, theirs, ours, here.list().groups(), reported, syncing, intervalMs)
                        .differences(),
                unread);
    }

    private static List<Unread> unread(Side side, GroupReading read) {
        List<Unread> unread = new ArrayList<>();
        for (String problem : new TreeSet<>(read.list().problems())) {
            unread.add(new Unread(
                    Subject.GROUPS,
                    side,
                    "the groups of a coordinator cannot be listed on the " + side + ": " + problem,
                    "check that cluster's brokers, then retry"));
        }
        Map<String, String> failed = read.offsets().failed();
        for (String why : new TreeSet<>(failed.values())) {
            Set<String> names = new TreeSet<>(failed.keySet());
            names.removeIf(group -> !why.equals(failed.get(group)));
            unread.add(UnreadTexts.denied(Subject.GROUPS, side, names, why));
        }
        return unread;
    }
}
