// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.report.ChangedConfigsReport;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.settings.TopicNames;
import io.kmirrord.statemachine.view.CleanerConfigs;
import io.kmirrord.statemachine.view.StateView;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the configs of a running mirror's topics that have changed since a stop of either cluster. It requests configs only for topics
 * that have such a stop. For one thread; blocks.
 *
 * @param standby the mirror's destination
 * @param active the mirror's source; empty if it cannot be read, in which case the standby's synced configs stand in for it
 */
public record ChangedConfigs(Destination standby, String mirror, Optional<Destination> active) {

    /** A topic's names on both clusters, and the configs at the last stop of each. */
    private record Topic(String onStandby, String onActive, CleanerConfigs ofStandby, CleanerConfigs ofActive) {}

    /**
     * Returns the changes, by the standby's names of their topics, in order.
     *
     * @param wanted selects by those names
     */
    public Map<String, ChangedConfigsReport> read(Predicate<String> wanted, long nowMs) {
        Map<UUID, CleanerConfigs> ofActive =
                active.map(state -> state.read(ChangedConfigs::stopped)).orElse(Map.of());
        List<Topic> topics = standby.read(view -> running(view, ofActive, wanted));
        if (topics.isEmpty()) {
            return Map.of();
        }
        Map<String, Map<String, String>> onStandby = standby.lookup()
                .ownConfigs(topics.stream().map(Topic::onStandby).toList());
        Optional<Map<String, Map<String, String>>> onActive = active.map(state ->
                state.lookup().ownConfigs(topics.stream().map(Topic::onActive).toList()));
        Map<String, ChangedConfigsReport> changed = new TreeMap<>();
        for (Topic topic : topics) {
            Map<String, String> synced = onStandby.get(topic.onStandby());
            Map<String, String> now = onActive.isPresent() ? onActive.get().get(topic.onActive()) : synced;
            if (now != null) {
                change(topic, now, synced == null ? Map.of() : synced, nowMs)
                        .ifPresent(report -> changed.put(topic.onStandby(), report));
            }
        }
        return Collections.unmodifiableMap(changed);
    }

    /** The earlier stop counts, because the later one can have recorded values that were already raised. */
    private Optional<ChangedConfigsReport> change(
            Topic topic, Map<String, String> now, Map<String, String> synced, long nowMs) {
        // Without the active cluster's record, a lower value may be the restored one.
        List<String> sinceStandbys = active.isPresent()
                ? topic.ofStandby().changed(now, topic.ofActive(), nowMs)
                : topic.ofStandby().raised(now, nowMs);
        // The standby's record says nothing about a config that the active cluster does not share with it.
        List<String> shared = sinceStandbys.stream()
                .filter(key -> Objects.equals(now.get(key), synced.get(key)))
                .toList();
        String address = active.map(Destination::bootstrapServers).orElse("SOURCE_HOST:PORT");
        return Stream.of(
                        Map.entry(topic.ofStandby(), shared),
                        Map.entry(topic.ofActive(), topic.ofActive().changed(now, topic.ofStandby(), nowMs)))
                .filter(stop -> !stop.getValue().isEmpty())
                .min(Comparator.comparingLong(stop -> stop.getKey().atMs()))
                .map(stop -> ChangedConfigsReport.of(topic.onActive(), stop.getKey(), stop.getValue(), now, address));
    }

    private static Map<UUID, CleanerConfigs> stopped(StateView view) {
        Map<UUID, CleanerConfigs> found = new HashMap<>();
        view.mirrors().stream()
                .flatMap(mirror -> view.topics(mirror).values().stream())
                .filter(topic -> topic.state() == Desired.STOPPED && topic.topicId() != null)
                .sorted(Comparator.comparingLong(StateView.DesiredTopic::generation))
                .forEachOrdered(topic -> found.put(topic.topicId(), CleanerConfigs.of(view, topic)));
        return found;
    }

    private List<Topic> running(StateView view, Map<UUID, CleanerConfigs> ofActive, Predicate<String> wanted) {
        TopicNames names = view.mirror(mirror)
                .map(definition -> TopicNames.of(definition.config()))
                .orElse(TopicNames.SAME);
        return view.topics(mirror).values().stream()
                .filter(topic ->
                        topic.state() == Desired.MIRRORING && topic.topicId() != null && wanted.test(topic.topic()))
                .map(topic -> new Topic(
                        topic.topic(),
                        names.source(topic.topic()).orElse(topic.topic()),
                        CleanerConfigs.of(view, topic),
                        ofActive.getOrDefault(topic.topicId(), CleanerConfigs.NONE)))
                .filter(topic ->
                        topic.ofStandby().atMs() > 0 || topic.ofActive().atMs() > 0)
                .toList();
    }
}
