// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.topics.ReplicationFactors;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds mirror topics with fewer replicas than their source topic, which a failover would make less durable than applications expect.
 * A lower {@code replication.factor} is the operator's choice, and the number of brokers is a limit. Thread-safe; blocks.
 */
public record FewerReplicas(MirrorCalls calls) implements PeriodicCheck.Work<FewerReplicas.Wanted> {
    /** The subject of the reports. */
    public static final String SUBJECT = "replicas";

    /**
     * The mirror's part of a comparison.
     *
     * @param topics that are not stopped
     * @param factor the setting {@code replication.factor}; -1 if it is not set
     */
    public record Wanted(Set<String> topics, int factor) {}

    @Override
    public Wanted read(StateView view) {
        return new Wanted(
                view.topics(calls.mirror()).values().stream()
                        .filter(topic -> topic.state() != Desired.STOPPED)
                        .map(StateView.DesiredTopic::topic)
                        .collect(Collectors.toSet()),
                view.mirror(calls.mirror())
                        .flatMap(definition -> MirrorSettings.usable(definition.config()))
                        .map(settings -> (int) settings.replicationFactor())
                        .orElse(-1));
    }

    @Override
    public List<Skipped> find(Wanted wanted) {
        if (wanted.topics().isEmpty()) {
            return List.of();
        }
        int brokers = calls.parts().destination().nodes().brokers().size();
        int most = wanted.factor() > 0 ? Math.min(brokers, wanted.factor()) : brokers;
        Map<String, Integer> here = new TreeMap<>();
        for (DestinationAccess.Topic topic :
                calls.parts().destination().topics(wanted.topics()).values()) {
            topic.partitions()
                    .forEach(partition ->
                            here.merge(topic.name(), partition.replicas().size(), Math::min));
        }
        here.values().removeIf(replicas -> replicas >= most);
        if (here.isEmpty()) {
            return List.of();
        }
        Map<String, Integer> there = ReplicationFactors.onSource(calls, here.keySet());
        List<Skipped> found = new ArrayList<>();
        here.forEach((topic, replicas) -> {
            int onSource = there.getOrDefault(topic, 0);
            if (replicas < onSource) {
                found.add(item(topic, replicas, onSource, Math.min(most, onSource)));
            }
        });
        return Collections.unmodifiableList(found);
    }

    private Skipped item(String topic, int replicas, int onSource, int possible) {
        String setting = "`mirrorctl config " + calls.mirror() + " --set replication.factor=";
        return new Skipped(
                "topic",
                topic,
                SyncReason.FEWER_REPLICAS.name(),
                "has " + Plural.of(replicas, "replica") + " on the destination and " + onSource
                        + " on the source: add replicas with kafka-reassign-partitions.sh, and run " + setting
                        + possible
                        + "` for new topics; to accept the difference, run " + setting + replicas + "`");
    }
}
