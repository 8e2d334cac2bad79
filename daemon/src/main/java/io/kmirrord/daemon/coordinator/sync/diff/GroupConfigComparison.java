// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigValues;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Side;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.diff.Unread;
import io.kmirrord.model.permission.Permission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Compares the configs that are set on groups. Blocks. */
public final class GroupConfigComparison {
    private GroupConfigComparison() {}

    /** The groups of one type on both sides. */
    public record Sides(ClusterGroups source, ClusterGroups destination) {}

    /** Compares the groups in scope that have an offset in one of some partitions on the source. */
    public static Part of(List<Sides> types, GroupScope scope, Set<TopicPartition> partitions) {
        List<Difference> differences = new ArrayList<>();
        List<Unread> unread = new ArrayList<>();
        for (Sides sides : types) {
            GroupList list = sides.source().list(scope);
            Set<String> candidates = new HashSet<>(scope.of(list));
            candidates.retainAll(list.configurable());
            GroupOffsets offsets = sides.source().offsets(candidates);
            Set<String> groups = new TreeSet<>(offsets.in(partitions::contains));
            groups.addAll(offsets.failed().keySet());
            Map<String, ConfigAnswer> there = sides.source().configs().read(groups);
            Map<String, ConfigAnswer> here = sides.destination().configs().read(groups);
            unread(Side.SOURCE, there).ifPresent(unread::add);
            unread(Side.DESTINATION, here).ifPresent(unread::add);
            groups.forEach(group -> differences.addAll(compare(group, configs(there, group), configs(here, group))));
        }
        return new Part(differences, unread);
    }

    private static @Nullable TopicConfigs configs(Map<String, ConfigAnswer> answers, String group) {
        ConfigAnswer answer = answers.get(group);
        return answer == null ? null : answer.configs();
    }

    private static List<Difference> compare(String group, @Nullable TopicConfigs there, @Nullable TopicConfigs here) {
        if (there == null || here == null) {
            return List.of();
        }
        Set<String> keys = new TreeSet<>(there.own().keySet());
        keys.addAll(here.own().keySet());
        return keys.stream()
                .filter(key ->
                        !ConfigValues.same(there.own().get(key), here.own().get(key)))
                .map(key -> Difference.of(
                        Subject.GROUPS,
                        group + " " + key,
                        there.own().get(key),
                        here.own().get(key),
                        there.own().containsKey(key)
                                ? "group config; synced while the group has no members on the destination"
                                : "group config that only the destination has; remove it with kafka-configs.sh",
                        false))
                .toList();
    }

    private static Optional<Unread> unread(Side side, Map<String, ConfigAnswer> answers) {
        Map<String, String> failed = new TreeMap<>();
        answers.forEach((group, answer) -> {
            if (answer.refusal() != null) {
                failed.put(group, answer.refusal().text());
            }
        });
        return failed.values().stream()
                .findFirst()
                .map(why -> new Unread(
                        Subject.GROUPS,
                        side,
                        "the configs of " + UnreadTexts.shown(failed.keySet()) + " cannot be read on the " + side + ": "
                                + why,
                        Permission.DESCRIBE_GROUP_CONFIGS.onAll(failed.keySet()).advice(UnreadTexts.role(side))
                                + ", or set groups.configs.sync.enabled=false"));
    }
}
