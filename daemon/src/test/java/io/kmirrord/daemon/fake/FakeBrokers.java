// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.brokers.FeatureLevel;
import io.kmirrord.model.brokers.GroupFeature;
import io.kmirrord.statetopic.cluster.ClusterBrokers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Broker configs, features and group protocols of a cluster in memory. Thread-safe by one lock. */
public final class FakeBrokers implements ClusterBrokers {
    private final Supplier<Set<Integer>> running;
    private final Map<String, BrokerConfig> configs = new HashMap<>(
            Map.of("transaction.max.timeout.ms", new BrokerConfig("900000", false, BrokerConfig.Origin.DEFAULT)));
    private final Map<String, FeatureLevel> features = new HashMap<>();
    private final Map<String, GroupFeature> groups = new HashMap<>();
    private final Map<String, Integer> replicas = new HashMap<>();
    private Predicate<String> hidden = _ -> false;

    private List<String> unlisted = List.of();

    /** @param running supplies the ids of the running brokers, which all have the same configs */
    public FakeBrokers(Supplier<Set<Integer>> running) {
        this.running = running;
    }

    /** Makes the listing of groups incomplete. */
    public synchronized void unlisted(String why) {
        unlisted = List.of(why);
    }

    /** Sets a config in the brokers' files; an empty value stands for a hidden one. */
    public synchronized void set(String key, String value) {
        configs.put(key, new BrokerConfig(value, value.isEmpty(), BrokerConfig.Origin.FILE));
    }

    /** Stops reporting a config. */
    public synchronized void remove(String key) {
        configs.remove(key);
    }

    public synchronized void feature(String name, FeatureLevel level) {
        features.put(name, level);
    }

    public synchronized void group(String id, GroupFeature feature) {
        groups.put(id, feature);
    }

    @Override
    public Map<Integer, Map<String, BrokerConfig>> configs() {
        Set<Integer> ids = running.get();
        synchronized (this) {
            return ids.stream().collect(Collectors.toMap(id -> id, id -> Map.copyOf(configs)));
        }
    }

    /** Denies DESCRIBE on the selected topic names. */
    public synchronized void hide(Predicate<String> topics) {
        hidden = topics;
    }

    /** Sets the replicas of a topic's partitions on the running brokers. */
    public synchronized void replicas(String topic, int count) {
        replicas.put(topic, count);
    }

    @Override
    public synchronized Set<String> hiddenTopics(Set<String> names) {
        return names.stream().filter(hidden).collect(Collectors.toSet());
    }

    @Override
    public synchronized Map<String, Integer> runningReplicas(Set<String> topics) {
        return Map.copyOf(replicas);
    }

    @Override
    public synchronized Map<String, FeatureLevel> features() {
        return Map.copyOf(features);
    }

    @Override
    public synchronized Groups groups(Predicate<String> selected) {
        return new Groups(
                groups.keySet().stream()
                        .filter(selected)
                        .collect(Collectors.groupingBy(groups::get, Collectors.toSet())),
                unlisted);
    }
}
