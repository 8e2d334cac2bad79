// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.bridge.wire.TopicIds;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.sync.TieredSupport;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.decision.EpochBlocks;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks whether a source topic can be mirrored to the destination. Pure. */
final class TopicCheck {
    private TopicCheck() {}

    /**
     * Returns why a source topic cannot be mirrored to the destination.
     *
     * @param there the destination's topic of that name; null if there is none
     * @return null if the topic can be mirrored
     */
    static @Nullable Refusal of(MirrorFacts facts, SourceTopic topic, DestinationAccess.@Nullable Topic there) {
        String name = topic.name();
        Refusal early = StartScope.awaitsUpgrade(facts, name);
        if (early != null) {
            return early;
        }
        String elsewhere = facts.elsewhere().get(name);
        if (elsewhere != null) {
            return Refusal.about(
                    RefusalCode.IN_ANOTHER_MIRROR,
                    name,
                    new Clauses(elsewhere, "a topic belongs to one mirror at a time, so stop it in that mirror first"));
        }
        if (there != null && !there.id().equals(topic.id())) {
            return Refusal.topic(
                            RefusalCode.EXISTS_AT_DESTINATION,
                            name,
                            "exists on the destination with topic id " + TopicIds.toText(there.id())
                                    + ", but the source topic has id " + TopicIds.toText(topic.id())
                                    + ": they are different topics, and the source topic is not replicated")
                    .advising(". ", replacement(facts.mirror(), name));
        }
        Refusal wider = there == null ? null : wider(topic, there);
        if (wider != null) {
            return wider;
        }
        if (topic.highestEpoch() < 0) {
            return Refusal.about(
                    RefusalCode.NO_LEADER_EPOCH,
                    name,
                    new Clauses(
                            "the source reports no leader epoch for at least one partition; accepted: sources on Kafka"
                                    + " 2.1 or later whose partitions have all had a leader",
                            ""));
        }
        if (topic.highestEpoch() > EpochBlocks.MAX_MIRRORED - EpochBlocks.RAISE_BY) {
            return Refusal.topic(
                    RefusalCode.EPOCH_LIMIT,
                    name,
                    "has leader epoch " + topic.highestEpoch() + " on the source; accepted: up to "
                            + (EpochBlocks.MAX_MIRRORED - EpochBlocks.RAISE_BY));
        }
        return null;
    }

    /** Returns null unless the destination's topic has more partitions than the source's. */
    static @Nullable Refusal wider(SourceTopic topic, DestinationAccess.Topic there) {
        if (there.partitions().size() <= topic.partitions().size()) {
            return null;
        }
        return Refusal.topic(
                        RefusalCode.MORE_PARTITIONS_AT_DESTINATION,
                        topic.name(),
                        "has " + there.partitions().size() + " partitions on the destination and "
                                + topic.partitions().size()
                                + " on the source")
                .advising("partitions cannot be removed: add them on the source, or recreate the topic"
                        + " on the destination if its records are not needed");
    }

    /** Returns the remedy for another topic of the same name. A deletion alone does not help while a client recreates it. */
    static String replacement(String mirror, String topic) {
        return "If a client auto-created it and it was never written to, run `mirrorctl start " + mirror + " --topics "
                + topic
                + " --replace-empty`. If it has records that are not needed, stop its producers and delete it first."
                + " Otherwise exclude it";
    }

    /**
     * Only a topic that does not exist on the destination can start at a later offset, because existing records could be followed by a gap.
     */
    static Refusal withoutHistory(String topic) {
        return Refusal.topic(
                        RefusalCode.EXISTS_AT_DESTINATION,
                        topic,
                        "exists on the destination, and --from applies only to new topics")
                .advising(
                        "start it without --from"
                                + " to continue replication, or first delete it on the destination if its records are not needed");
    }

    /** Returns why topics cannot be checked on the destination, by name. It is unknown whether they exist. */
    static Map<String, Refusal> unreadable(DestinationAccess.Described here) {
        Map<String, Refusal> refused = new TreeMap<>();
        here.unreadable()
                .forEach((topic, why) -> refused.put(
                        topic,
                        Refusal.topic(
                                        RefusalCode.DESTINATION_UNAUTHORIZED,
                                        topic,
                                        "cannot be described on the destination: " + why)
                                .advising(Permission.READ_TOPICS.on(topic).advice(Role.DAEMON) + ", or exclude it")));
        return refused;
    }

    /**
     * Checks the configs of a topic that already exists on the destination.
     *
     * @param oldNodes the nodes that do not support tiered storage
     * @return null if the configs are acceptable, or the topic no longer exists
     */
    static @Nullable Refusal of(String topic, ConfigAnswer here, List<Integer> oldNodes) {
        if (!oldNodes.isEmpty() && here.configs() != null && here.configs().isTrue(ConfigSettings.REMOTE_STORAGE)) {
            return Refusal.topic(
                            RefusalCode.REMOTE_STORAGE_AT_DESTINATION,
                            topic,
                            "has remote.storage.enable=true on the destination, but " + TieredSupport.cause(oldNodes))
                    .advising("upgrade them, or exclude the topic");
        }
        ConfigRefusal refusal = here.refusal();
        return refusal == null || refusal.kind() == ConfigRefusal.Kind.MISSING
                ? null
                : new Refusal(
                                RefusalCode.DESTINATION_UNAUTHORIZED,
                                "the configs of topic '" + topic + "' cannot be read on the destination: "
                                        + refusal.text())
                        .advising(Permission.DESCRIBE_TOPIC_CONFIGS.on(topic).advice(Role.DAEMON));
    }
}
