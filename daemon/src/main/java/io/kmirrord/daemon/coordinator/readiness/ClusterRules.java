// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.daemon.coordinator.job.SourceSite;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Evaluates the destination's brokers, and the readiness for a failback. Blocks. */
record ClusterRules(Reads reads) {
    /** Generous, because it compares the clocks of two sites. */
    private static final Duration SILENT_AFTER = Duration.ofMinutes(2);

    ReadinessItem autoCreation() {
        List<String> enabled = new ArrayList<>();
        List<String> unread = new ArrayList<>();
        reads.brokers().forEach((broker, configs) -> {
            BrokerConfig config = configs.get("auto.create.topics.enable");
            if (config == null || !config.value().equals("false")) {
                (config == null ? unread : enabled).add("broker " + broker);
            }
        });
        return enabled.isEmpty()
                ? ReadinessItem.ifAny(Risk.DESTINATION_UNREAD, List.of(), unread)
                : ReadinessItem.of(Risk.AUTO_CREATION, List.of(), enabled);
    }

    ReadinessItem failback() {
        Optional<SourceSite> site = reads.site();
        if (site.isEmpty()) {
            return ReadinessItem.of(Risk.NO_SOURCE_STATE);
        }
        List<String> down = reads.sourceMetadata().brokers().keySet().stream()
                .filter(broker -> !isWorking(site.get().heartbeats().get(broker)))
                .map(broker -> "broker " + broker)
                .toList();
        return down.isEmpty() ? allowedBy(site.get()) : ReadinessItem.of(Risk.SOURCE_DAEMONS_DOWN, List.of(), down);
    }

    /** The running bridges decide, because a changed file takes effect only with a restart. */
    private ReadinessItem allowedBy(SourceSite site) {
        TopicNames names = reads.facts.settings().topicNames();
        Map<String, String> bySourceName = new HashMap<>();
        reads.facts
                .running()
                .forEach(topic -> bySourceName.put(names.source(topic).orElse(topic), topic));
        Set<String> rejected = new TreeSet<>();
        List<String> rejecting = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        site.heartbeats().forEach((node, heartbeat) -> {
            if (isWorking(heartbeat)) {
                List<String> topics = heartbeat.bridge().rejected(bySourceName.keySet());
                topics.forEach(topic -> rejected.add(bySourceName.getOrDefault(topic, topic)));
                if (!topics.isEmpty()) {
                    rejecting.add("node " + node);
                } else if (heartbeat.bridge().allowedTopics().isEmpty()) {
                    unknown.add("node " + node);
                }
            }
        });
        return rejected.isEmpty()
                ? ReadinessItem.ifAny(Risk.SOURCE_BRIDGES_UNKNOWN, List.of(), unknown)
                : ReadinessItem.of(Risk.SOURCE_BRIDGES_REJECT, rejected, rejecting);
    }

    private boolean isWorking(RecordValue.@Nullable Heartbeat heartbeat) {
        return heartbeat != null
                && heartbeat.bridgeLinked()
                && heartbeat.problem().isEmpty()
                && reads.calls.nowMs() - heartbeat.atMs() < SILENT_AFTER.toMillis();
    }

    /** A switchover also needs everything that a failback needs. */
    ReadinessItem switchover() {
        if (reads.facts.settings().topicNames().hasPrefix()) {
            return ReadinessItem.of(Risk.RENAMED_TOPICS);
        }
        if (reads.facts.running().size() > Hold.MAX_TOPICS) {
            return ReadinessItem.of(Risk.TOO_MANY_TOPICS);
        }
        Set<UUID> followed = reads.site().map(SourceSite::followed).orElse(Set.of());
        TopicPatterns excluded = TopicPatterns.parse(reads.facts.excludes());
        List<String> chained = new ArrayList<>();
        Set<String> stopped = new TreeSet<>();
        for (ClusterMetadata.Topic topic : reads.sourceMetadata().topics()) {
            String name = String.valueOf(topic.name());
            boolean follows = followed.contains(
                    new UUID(topic.id().getMostSignificantBits(), topic.id().getLeastSignificantBits()));
            if (follows && reads.facts.running().contains(name)) {
                chained.add(name);
            } else if (!follows
                    && reads.facts.stopped().contains(name)
                    && !excluded.matches(name)
                    && Names.ofRecovered(name).isEmpty()) {
                stopped.add(name);
            }
        }
        if (!chained.isEmpty()) {
            return ReadinessItem.of(Risk.CHAINED_TOPICS, chained, List.of());
        }
        Set<String> onBoth = reads.destination(
                        Reads.Permission.TOPICS, parts -> parts.destination().topics(stopped))
                .keySet();
        return onBoth.isEmpty() ? failback() : ReadinessItem.of(Risk.STOPPED_TOPICS, onBoth, List.of());
    }

    ReadinessItem drill() {
        boolean drilled = reads.state(
                view -> Drills.last(view.operations(reads.calls.mirror())).isPresent());
        return ReadinessItem.of(drilled ? Risk.NONE : Risk.NO_DRILL);
    }
}
