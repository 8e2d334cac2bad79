// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.bridge.wire.TopicIds;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import org.jspecify.annotations.Nullable;

/** Finds out whether the source's view blocks one partition. Pure. */
public final class Blockers {
    private Blockers() {}

    /**
     * Returns the partition's status according to the source's view.
     *
     * @param clusterId of the source that this generation has replicated from; null if it has not replicated yet
     */
    public static SourceStatus status(
            TopicIdPartition partition, String topic, @Nullable String clusterId, SourceView view) {
        SourceTopic source = view.topics().get(topic);
        Failure blocker = blocker(partition, topic, clusterId, view, source);
        return new SourceStatus(source == null ? null : source.leader(partition.partition()), blocker);
    }

    /** Returns the failure for a destination topic with remote storage. */
    public static Failure remoteStorage(String topic) {
        return new Failure(
                FailureCode.TIERED_STORAGE,
                "topic '" + topic
                        + "' has remote.storage.enable=true on the destination: some storage bridge is"
                        + " too old for tiered storage; upgrade all nodes");
    }

    private static @Nullable Failure blocker(
            TopicIdPartition partition,
            String topic,
            @Nullable String clusterId,
            SourceView view,
            @Nullable SourceTopic source) {
        if (view.blocker() != null) {
            return view.blocker();
        }
        if (clusterId != null && view.clusterId() != null && !clusterId.equals(view.clusterId())) {
            return new Failure(
                    FailureCode.SOURCE_OTHER_CLUSTER,
                    "the source reports cluster id " + view.clusterId() + "; expected: " + clusterId);
        }
        if (source == null) {
            return view.unavailable().get(topic);
        }
        if (!source.isMirroredAs(partition.topicId(), view.clusterId())) {
            return new Failure(
                    FailureCode.SOURCE_TOPIC_RECREATED,
                    "the topic has id " + TopicIds.toText(partition.topicId()) + " on the destination and "
                            + TopicIds.toText(source.id())
                            + (source.kafkaId() ? "" : " (derived from the cluster id and topic name)")
                            + " on the source: it was recreated on the source, or created on the destination outside this"
                            + " mirror");
        }
        if (!source.partitions().containsKey(partition.partition())) {
            return missingPartition(source);
        }
        return null;
    }

    /** Returns the failure for a topic that is mirrored under a derived id, and whose own id has changed. */
    static Failure changedId() {
        return new Failure(
                FailureCode.SOURCE_TOPIC_RECREATED,
                "the topic id changed on the source: the topic was deleted and recreated");
    }

    /** Returns the failure for a partition that the source does not have. */
    public static Failure missingPartition(SourceTopic source) {
        return new Failure(
                FailureCode.SOURCE_PARTITION_MISSING,
                "the source topic has only " + Plural.of(source.partitions().size(), "partition"));
    }
}
