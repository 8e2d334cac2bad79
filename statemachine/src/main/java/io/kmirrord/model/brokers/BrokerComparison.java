// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import io.kmirrord.model.brokers.BrokerDifference.Change;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The broker configs and features in which a destination could fail the applications of a source. Immutable; {@link #of} is pure.
 *
 * @param differences sorted by key; a key can have several, for different listeners or brokers
 * @param notChecked the sorted keys that both clusters set but Kafka hides, or that only one of them can report
 */
public record BrokerComparison(List<BrokerDifference> differences, List<String> notChecked) {
    public BrokerComparison {
        differences = List.copyOf(differences);
        notChecked = List.copyOf(notChecked);
    }

    /**
     * Compares every broker of the destination with every broker of the source. A config that both leave at its default never differs,
     * even if the default changed between their Kafka versions.
     *
     * @param source the configs of its running brokers by name, by broker id; likewise {@code destination}
     * @param features of the destination, by name
     * @param used the features that the source's synced groups use
     * @param dismissed the keys to leave out
     */
    public static BrokerComparison of(
            Map<Integer, Map<String, BrokerConfig>> source,
            Map<Integer, Map<String, BrokerConfig>> destination,
            Map<String, FeatureLevel> features,
            Set<GroupFeature> used,
            Set<String> dismissed) {
        Set<Requirement> requirements = new LinkedHashSet<>();
        Map<String, Integer> protocols = new TreeMap<>();
        new TreeMap<>(source).values().forEach(broker -> {
            requirements.addAll(Requirement.of(broker, used));
            Endpoint.of(broker)
                    .forEach(endpoint -> protocols.merge(endpoint.protocol(), endpoint.strength(broker), Math::max));
        });
        Set<String> notChecked = new TreeSet<>();
        Map<BrokerDifference, List<Integer>> brokers = new LinkedHashMap<>();
        new TreeMap<>(destination).forEach((id, configs) -> {
            DestinationBroker broker = new DestinationBroker(configs);
            protocols.forEach(broker::requireListener);
            requirements.forEach(broker::require);
            notChecked.addAll(broker.notChecked());
            broker.differences()
                    .forEach(one -> brokers.computeIfAbsent(one, same -> new ArrayList<>())
                            .add(id));
        });
        List<BrokerDifference> differences = new ArrayList<>(missingFeatures(destination, features, used));
        brokers.forEach((one, ids) -> differences.add(one.on(ids)));
        differences.removeIf(one -> dismissed.contains(one.key()));
        differences.sort(Comparator.comparing(BrokerDifference::key).thenComparing(BrokerDifference::property));
        notChecked.removeAll(dismissed);
        differences.forEach(one -> notChecked.remove(one.key()));
        return new BrokerComparison(differences, List.copyOf(notChecked));
    }

    /** Returns false for a service that reports only a few configs. The absence of differences then proves nothing. */
    public static boolean isReported(Map<Integer, Map<String, BrokerConfig>> source) {
        return !source.isEmpty()
                && source.values().stream().allMatch(broker -> broker.containsKey(ComparedKeys.TRANSACTION_TIMEOUT));
    }

    private static Collection<BrokerDifference> missingFeatures(
            Map<Integer, Map<String, BrokerConfig>> destination,
            Map<String, FeatureLevel> features,
            Set<GroupFeature> used) {
        boolean sharePreview = destination.values().stream()
                .map(broker -> broker.get(BrokerKeys.SHARE_ENABLE))
                .allMatch(config -> config != null && config.value().equalsIgnoreCase("true"));
        // The constants are in ascending order of level, so the highest level of a feature remains.
        Map<String, BrokerDifference> missing = new HashMap<>();
        for (GroupFeature needed : new TreeSet<>(used)) {
            FeatureLevel present = features.getOrDefault(needed.feature(), FeatureLevel.UNSUPPORTED);
            if (present.finalized() < needed.level() && !(needed == GroupFeature.SHARE && sharePreview)) {
                missing.put(
                        needed.feature(),
                        new BrokerDifference(
                                needed.feature(),
                                present.supported() < needed.level() ? Change.UPGRADE : Change.FEATURE,
                                needed.feature(),
                                Integer.toString(needed.level()),
                                Integer.toString(present.finalized()),
                                Integer.toString(needed.level()),
                                List.of()));
            }
        }
        return missing.values();
    }
}
