// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the name of a mirror's topic still means the same topic on both clusters. Other tools can delete, recreate and
 * widen either of them at any time (hazards.md#manual-changes). Pure.
 */
public final class TopicIdentity {
    private TopicIdentity() {}

    /**
     * Returns why the destination's topic is not the mirror of the source's topic; null if nothing shows that.
     *
     * @param matching whether the mirror's patterns match the topic. An exclusion takes a stopped topic out of the mirror
     * @param described includes the topic if the destination has it
     */
    public static @Nullable Refusal check(
            MirrorFacts facts,
            DesiredTopic own,
            boolean matching,
            SourceTopics source,
            DestinationAccess.Described described) {
        String name = own.topic();
        SourceTopic topic = source.topics().get(name);
        boolean stopped = own.state() == Desired.STOPPED;
        if (stopped && (topic == null || !matching)) {
            return null;
        }
        if (source.hasReplaced(own)) {
            return recreated(own);
        }
        if (described.unreadable().containsKey(name)) {
            return null;
        }
        DestinationAccess.Topic there = described.topics().get(name);
        if (there == null) {
            boolean lived = own.topicId() != null && facts.withState().contains(own.topicId());
            return lived || stopped ? deleted(name, stopped) : null;
        }
        if (!there.id().equals(own.topicId())) {
            return replaced(facts.mirror(), name, stopped);
        }
        return stopped || topic == null ? null : TopicCheck.wider(topic, there);
    }

    /** Returns the report of a topic whose name the source has reused for another topic. */
    public static Refusal recreated(DesiredTopic own) {
        return Refusal.topic(
                        RefusalCode.SOURCE_TOPIC_RECREATED,
                        own.topic(),
                        "was deleted and recreated on the source, and the new topic is not replicated")
                .advising(
                        (own.state() == Desired.STOPPED ? "" : "stop it with --topics, then ")
                                + "exclude it. Only if no application uses the destination's topic and its records are not needed, delete that topic and start it again");
    }

    static Refusal deleted(String topic, boolean stopped) {
        return stopped
                ? Refusal.topic(RefusalCode.DELETED_AT_DESTINATION, topic, "is stopped and exists only on the source")
                        .advising("start it with --topics to replicate it from scratch, or exclude it")
                : Refusal.topic(
                                RefusalCode.DELETED_AT_DESTINATION,
                                topic,
                                "was deleted on the destination and is not recreated automatically")
                        .advising("stop it, then start it, both with --topics, to replicate it from scratch");
    }

    private static Refusal replaced(String mirror, String topic, boolean stopped) {
        return Refusal.topic(
                        RefusalCode.EXISTS_AT_DESTINATION,
                        topic,
                        "was deleted on the destination, and another topic now has its name")
                .advising(
                        stopped
                                ? "exclude it, or see what `mirrorctl start " + mirror + " --topics " + topic
                                        + " --dry-run` reports if its applications use the source"
                                : "stop it in this mirror with --topics. " + TopicCheck.replacement(mirror, topic));
    }
}
