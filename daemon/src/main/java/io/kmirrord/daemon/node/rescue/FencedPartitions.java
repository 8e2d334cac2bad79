// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rescue;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.datapath.partition.MirrorPartition;
import io.kmirrord.statemachine.PartitionId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The fenced partitions of the selected topics that have a replica on the local broker. Other topics cannot be judged,
 * because the fence of a deleted topic stays in the metadata log.
 *
 * @param topics selected topics, fenced or open
 * @param led partitions that the local broker leads, with the fence of their topic
 * @param elsewhere partitions that another broker leads, or none
 */
record FencedPartitions(Set<String> topics, Map<MirrorPartition, Fence> led, List<MirrorPartition> elsewhere) {
    static FencedPartitions of(
            FailoverArguments selection, List<Response.LocalReplica> replicas, Map<UUID, Fence> fences) {
        Map<String, Response.LocalReplica> topics = new TreeMap<>();
        Set<PartitionId> leaders = new HashSet<>();
        for (Response.LocalReplica replica : replicas) {
            UUID id = replica.partition().topicId();
            Fence fence = fences.get(id);
            if (fence != null && fence.mirror().equals(selection.mirror()) && selection.selects(replica.topicName())) {
                topics.merge(
                        replica.topicName(),
                        replica,
                        (one, two) -> one.partitionCount() >= two.partitionCount() ? one : two);
                if (replica.leader()) {
                    leaders.add(new PartitionId(
                            fence.mirror(), id, replica.partition().partition()));
                }
            }
        }
        Map<MirrorPartition, Fence> led = new LinkedHashMap<>();
        List<MirrorPartition> elsewhere = new ArrayList<>();
        topics.forEach((topic, replica) -> {
            UUID id = replica.partition().topicId();
            Fence fence = fences.get(id);
            for (int index = 0; fence != null && index < replica.partitionCount(); index++) {
                MirrorPartition partition = new MirrorPartition(new PartitionId(fence.mirror(), id, index), topic);
                if (fence.phaseOf(index) == Phase.STOPPED) {
                    continue;
                }
                if (leaders.contains(partition.id())) {
                    led.put(partition, fence);
                } else {
                    elsewhere.add(partition);
                }
            }
        });
        return new FencedPartitions(topics.keySet(), led, elsewhere);
    }

    int count() {
        return led.size() + elsewhere.size();
    }
}
