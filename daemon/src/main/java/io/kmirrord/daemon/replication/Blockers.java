// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.bridge.wire.TopicIds;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import org.jspecify.annotations.Nullable;

/** Finds out whether the source's view blocks one partition. Pure. */
public final class Blockers {
    private Blockers() {}

    /**
     * Judges.
     *
     * @param clusterId of the source that this generation copied from, null if it copied from none yet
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
                "topic '" + topic + "' has remote.storage.enable=true at the destination: records that lie in remote"
                        + " storage can neither be compared nor cut");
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
                    "cluster " + view.clusterId() + " answered; expected: " + clusterId);
        }
        if (source == null) {
            return view.unavailable().get(topic);
        }
        if (!source.id().equals(partition.topicId())) {
            return new Failure(
                    FailureCode.SOURCE_TOPIC_RECREATED,
                    "the topic has id " + TopicIds.toText(partition.topicId()) + " here and "
                            + TopicIds.toText(source.id())
                            + (source.kafkaId() ? "" : " (made from cluster id and name)")
                            + " at the source: it was created anew there, or by somebody else here");
        }
        if (!source.partitions().containsKey(partition.partition())) {
            return missingPartition(source);
        }
        return null;
    }

    /** Returns the failure for a partition that the source does not have. */
    public static Failure missingPartition(SourceTopic source) {
        return new Failure(
                FailureCode.SOURCE_PARTITION_MISSING,
                "the source has only " + source.partitions().size() + " partitions of the topic");
    }
}
