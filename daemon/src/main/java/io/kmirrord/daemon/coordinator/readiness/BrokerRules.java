// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.ReadinessItem.Place;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.brokers.BrokerComparison;
import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.brokers.BrokerDifference;
import io.kmirrord.model.brokers.FeatureLevel;
import io.kmirrord.model.brokers.GroupFeature;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.statetopic.cluster.ClusterBrokers;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the broker configs and features that the source's applications could depend on, and the destination lacks. Blocks. */
record BrokerRules(Reads reads) {
    /** The internal topics come first, because they need no source, and affect every application. */
    ReadinessItem settings() {
        ReadinessItem internal;
        try {
            internal = new InternalTopics(reads).item();
        } catch (MissingEvidenceException e) {
            ReadinessItem others = differences();
            return others.risk() == Risk.NONE ? e.item() : others;
        }
        return internal.risk() == Risk.NONE ? differences() : internal;
    }

    private ReadinessItem differences() {
        Map<Integer, Map<String, BrokerConfig>> source = reads.source(
                Reads.Permission.CLUSTER_CONFIGS, admin -> admin.brokers().configs());
        Map<Integer, Map<String, BrokerConfig>> running = new TreeMap<>(reads.brokers());
        List<String> absent = running.entrySet().stream()
                .filter(broker -> broker.getValue().isEmpty())
                .map(broker -> "broker " + broker.getKey())
                .toList();
        running.values().removeIf(Map::isEmpty);
        Map<String, FeatureLevel> features = reads.destination(
                Reads.Permission.CLUSTER, parts -> parts.destination().brokers().features());
        Set<String> dismissed = Precaution.dismissedKeys(reads.facts.config());
        BrokerComparison comparison =
                forSyncedGroups(used -> BrokerComparison.of(source, running, features, used, dismissed));

        List<BrokerDifference> differences = comparison.differences();
        ReadinessItem item;
        if (!differences.isEmpty()) {
            item = ReadinessItem.of(
                            Risk.BROKERS_DIFFER,
                            List.of(),
                            differences.stream().map(BrokerDifference::key).toList())
                    .resolvedBy(
                            differences.stream()
                                    .flatMap(one -> one.steps().stream())
                                    .distinct()
                                    .toList(),
                            Map.of());
        } else if (!BrokerComparison.isReported(source)) {
            item = ReadinessItem.of(Risk.BROKERS_NOT_REPORTED);
        } else {
            item = ReadinessItem.ifAny(Risk.DESTINATION_UNREAD, List.of(), absent);
        }
        return item.withNotChecked(comparison.notChecked());
    }

    /** Reads the source's groups, and then their offsets, only as far as the result depends on them. */
    private BrokerComparison forSyncedGroups(Function<Set<GroupFeature>, BrokerComparison> compare) {
        BrokerComparison withoutGroups = compare.apply(Set.of());
        if (withoutGroups.equals(compare.apply(EnumSet.allOf(GroupFeature.class)))) {
            return withoutGroups;
        }
        GroupScope scope = new GroupScope(reads.facts.settings().groups());
        ClusterBrokers.Groups groups =
                reads.source(Reads.Permission.GROUPS, admin -> admin.brokers().groups(scope::means));
        BrokerComparison comparison = compare.apply(groups.byFeature().entrySet().stream()
                .filter(feature -> !withoutGroups.equals(compare.apply(Set.of(feature.getKey()))))
                .filter(feature -> readsTheMirror(feature.getKey(), feature.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
        if (comparison.differences().isEmpty() && !groups.problems().isEmpty()) {
            throw reads.failed(Place.SOURCE, groups.problems().toString());
        }
        return comparison;
    }

    private boolean readsTheMirror(GroupFeature feature, Set<String> groups) {
        boolean share = feature == GroupFeature.SHARE || feature == GroupFeature.DEAD_LETTER_QUEUE;
        GroupOffsets offsets = reads.source(
                Reads.Permission.GROUPS, admin -> (share ? admin.shareGroups() : admin.groups()).offsets(groups));
        // A group whose offsets cannot be read may be one of the mirror's.
        return !offsets.failed().isEmpty()
                || !offsets.in(partition -> reads.facts.running().contains(partition.topic()))
                        .isEmpty();
    }
}
