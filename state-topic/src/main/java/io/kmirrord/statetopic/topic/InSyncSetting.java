// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.topic;

import io.kmirrord.model.permission.Permission;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.kafka.Answers;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates a topic of an earlier release to the current min.insync.replicas.
 *
 * <p>Each change of this setting makes the controller forget which replicas may lead a partition that has none in sync (eligible leader
 * replicas, KIP-966): such a partition then stays leaderless permanently. So it is changed only while all replicas of the topic are in
 * sync, when there is nothing to forget.
 */
final class InSyncSetting {
    private static final Logger LOG = LoggerFactory.getLogger(InSyncSetting.class);

    private final Admin admin;
    private final Answers answers;

    InSyncSetting(Admin admin, Answers answers) {
        this.admin = admin;
        this.answers = answers;
    }

    /** Returns whether a change is safe now. Pure. */
    static boolean isHarmless(TopicDescription topic) {
        return topic.partitions().stream()
                .allMatch(partition -> partition.leader() != null
                        && partition.isr().size() == partition.replicas().size());
    }

    void correct(TopicDescription topic, TopicFacts facts) {
        if (facts.config(TopicSettings.MIN_ISR).equals(TopicSettings.MIN_ISR_VALUE) || !isHarmless(topic)) {
            return;
        }
        AlterConfigOp set = new AlterConfigOp(
                new ConfigEntry(TopicSettings.MIN_ISR, TopicSettings.MIN_ISR_VALUE), AlterConfigOp.OpType.SET);
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        try {
            answers.get(
                    admin.incrementalAlterConfigs(Map.of(resource, List.of(set)))
                            .all(),
                    "setting " + TopicSettings.MIN_ISR + " of topic " + topic.name(),
                    Permission.ALTER_STATE_CONFIGS.on(topic.name()));
            LOG.info("Topic {} has {}={} now", topic.name(), TopicSettings.MIN_ISR, TopicSettings.MIN_ISR_VALUE);
        } catch (StateTopicException e) {
            LOG.warn(
                    "Failed to change the config of topic {}; {} is unchanged", topic.name(), TopicSettings.MIN_ISR, e);
        }
    }
}
