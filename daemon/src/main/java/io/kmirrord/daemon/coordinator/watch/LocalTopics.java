// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.topics.StartScope;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Records the standby's own topics that match the mirror's patterns, so that a reverse mirror can exclude them. Kafka does not store when a
 * topic was created, so after a failover they could not be distinguished from the applications' new topics. Thread-safe; blocks.
 */
public record LocalTopics(MirrorCalls calls) implements PeriodicCheck.Work<Optional<RecordValue.Mirror>> {
    /** The subject of the reports. */
    public static final String SUBJECT = "local";

    @Override
    public Optional<RecordValue.Mirror> read(StateView view) {
        return view.mirror(calls.mirror())
                .filter(definition -> !definition.started().stream().allMatch(Names::isTopic));
    }

    @Override
    public List<Skipped> find(Optional<RecordValue.Mirror> withPatterns) {
        if (withPatterns.isEmpty()) {
            return calls.state().readOwn(this::recorded);
        }
        StartScope scope = StartScope.of(withPatterns.get());
        TopicNames names = TopicNames.of(withPatterns.get().config());
        // Listed before the state is read, so that a topic that was created after a stop is seen together with that
        // stop.
        Map<UUID, String> existing = calls.parts().destination().topicNames();
        Set<String> matching = existing.values().stream()
                .filter(topic -> scope.means(topic) && names.source(topic).isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
        return calls.state().readOwn(view -> {
            view.mirrors()
                    .forEach(mirror -> matching.removeAll(view.topics(mirror).keySet()));
            return isStandby(view, existing.keySet())
                    ? matching.stream().map(LocalTopics::item).toList()
                    : recorded(view).stream()
                            .filter(one -> matching.contains(one.name()))
                            .toList();
        });
    }

    /** Once a topic is writable, applications may have moved, and new topics may be theirs. */
    private boolean isStandby(StateView view, Set<UUID> existing) {
        List<DesiredTopic> topics = view.topics(calls.mirror()).values().stream()
                .filter(topic -> topic.topicId() != null && existing.contains(topic.topicId()))
                .toList();
        return !topics.isEmpty() && topics.stream().noneMatch(topic -> topic.state() == Desired.STOPPED);
    }

    private List<Skipped> recorded(StateView view) {
        RecordValue.SyncReport report = view.newestSyncReports(calls.mirror()).get(SUBJECT);
        return report == null ? List.of() : report.skipped();
    }

    private static Skipped item(String topic) {
        return new Skipped(
                "topic",
                topic,
                SyncReason.LOCAL_TOPIC.name(),
                "matches the mirror, but is the destination's own topic; a reverse mirror excludes it");
    }
}
