// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.datapath.replication.CopyRunner;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.PartitionId;

/**
 * A mirror partition with its names. Immutable.
 *
 * @param topic name on the destination
 */
public record MirrorPartition(PartitionId id, String topic) {

    /** Returns the partition that a replication target refers to. */
    static MirrorPartition of(CopyRunner.Target target) {
        TopicIdPartition partition = target.partition();
        return new MirrorPartition(
                new PartitionId(target.ref().mirror(), partition.topicId(), partition.partition()), target.topic());
    }

    /** Returns the partition's id for the bridge. */
    public TopicIdPartition bridgeId() {
        return new TopicIdPartition(id.topicId(), id.partition());
    }

    /** Returns the reference to the mirror for which an effect acts. */
    public MirrorRef ref(EffectId effect) {
        return new MirrorRef(id.mirror(), effect.generation());
    }

    @Override
    public String toString() {
        return id.mirror() + "/" + topic + "-" + id.partition();
    }
}
