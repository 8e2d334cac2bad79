// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request.CreateTopic;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.decision.EpochBlocks;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds the records that a start writes. Pure. */
final class TopicWrites {
    private TopicWrites() {}

    /**
     * Returns the desired state that starts a generation.
     *
     * @param local the records that were written on the destination and may be truncated
     * @param chosenStarts start offsets of a topic that is not replicated in full, by partition
     */
    static StateRecord desired(
            String mirror,
            SourceTopic topic,
            String operationId,
            DaemonRequest.StartRequest request,
            LocalRecords local,
            Map<Integer, Long> chosenStarts,
            long nowMs) {
        return new StateRecord(
                new RecordKey.MirrorTopic(mirror, topic.name(), request.generation(), 0, operationId),
                new RecordValue.MirrorTopic(
                        topic.id(),
                        Desired.MIRRORING,
                        request.overwriteLocal(),
                        // A truncation whose record count was confirmed needs no second confirmation for its size.
                        request.confirmCut() || local.concerns(topic.name()),
                        local.bounds(topic.name(), request.confirmedLoss()),
                        chosenStarts,
                        nowMs));
    }

    /** The desired state that ends a generation. */
    static StateRecord stop(DesiredTopic desired, String operationId, long nowMs) {
        return new StateRecord(
                new RecordKey.MirrorTopic(
                        desired.mirror(),
                        desired.topic(),
                        desired.generation(),
                        desired.desired().revision() + 1,
                        operationId),
                new RecordValue.MirrorTopic(
                        desired.topicId(),
                        Desired.STOPPED,
                        desired.desired().overwriteLocal(),
                        desired.desired().confirmCut(),
                        desired.desired().seenEnds(),
                        desired.desired().chosenStarts(),
                        nowMs));
    }

    /** The next revision of the mirror's definition with the request's patterns; empty if that changes nothing. */
    static Optional<StateRecord> definition(
            MirrorFacts facts,
            DaemonRequest.StartRequest request,
            @Nullable String clusterId,
            String operationId,
            long nowMs) {
        RecordValue.Mirror before = facts.definition();
        RecordValue.Mirror after = started(facts, request, clusterId, before.atMs());
        return after.equals(before)
                ? Optional.empty()
                : Optional.of(new StateRecord(
                        new RecordKey.Mirror(facts.mirror(), facts.revision() + 1, operationId),
                        started(facts, request, clusterId, nowMs)));
    }

    private static RecordValue.Mirror started(
            MirrorFacts facts, DaemonRequest.StartRequest request, @Nullable String clusterId, long atMs) {
        RecordValue.Mirror before = facts.definition();
        Map<String, String> config = new TreeMap<>(before.config());
        if (request.acceptWiderAccess()) {
            config.put(AclSettings.WIDER_ACCESS, "true");
        }
        return new RecordValue.Mirror(
                config,
                StartScope.union(before.includes(), StartScope.added(before, request)),
                StartScope.union(before.excludes(), request.excludes()),
                StartScope.started(facts, request),
                before.sourceClusterId() == null ? clusterId : before.sourceClusterId(),
                before.sinceGeneration(),
                false,
                atMs,
                before.edition());
    }

    /** Returns the request to create a topic that matches the source topic. */
    static CreateTopic creation(
            String mirror, SourceTopic topic, long generation, MirrorSettings settings, SourceConfigs source) {
        return new CreateTopic(
                topic.id(),
                topic.name(),
                topic.partitions().size(),
                source.replicas().getOrDefault(topic.name(), settings.replicationFactor()),
                // Strictly above every mirrored epoch from the first batch on (hazards.md#missing-agent), with
                // headroom.
                topic.highestEpoch() + EpochBlocks.RAISE_BY,
                settings.configs().wanted(source.configs().getOrDefault(topic.name(), Map.of())),
                new Fence(mirror, generation, Phase.PREPARING, -1, new TreeMap<>()));
    }

    /** Returns the record that marks the initial configs of a topic as synced, so that they follow the source. */
    static StateRecord taken(CreateTopic creation, boolean followsDefaults, long nowMs) {
        return new StateRecord(
                new RecordKey.ConfigSync(
                        creation.fence().mirror(),
                        creation.name(),
                        creation.fence().generation()),
                new RecordValue.ConfigSync(
                        0,
                        creation.configs(),
                        Map.of(),
                        false,
                        nowMs,
                        new ConfigOrigins(followsDefaults, Map.of(), null)));
    }
}
