// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.topic;

import io.kmirrord.model.permission.Permission;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.kafka.Answers;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the replication factor of a topic that was created on a smaller cluster (hazards.md#state-topic-rollback). Several clients may do
 * so concurrently: the last plan wins, and each plan is valid.
 */
final class ReplicaRaise {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRaise.class);

    private final Admin admin;
    private final Answers answers;

    ReplicaRaise(Admin admin, Answers answers) {
        this.admin = admin;
        this.answers = answers;
    }

    void raise(TopicDescription topic, Collection<Node> registered) {
        List<Integer> running = registered.stream()
                .filter(node -> !node.isFenced())
                .map(Node::id)
                .toList();
        Map<Integer, List<Integer>> present = new HashMap<>();
        topic.partitions()
                .forEach(partition -> present.put(
                        partition.partition(),
                        partition.replicas().stream().map(Node::id).toList()));
        int replicas = TopicSettings.replicas(running.size());
        Map<Integer, List<Integer>> plan = MoreReplicas.plan(present, running, replicas);
        if (plan.isEmpty()) {
            return;
        }
        try {
            carryOut(topic.name(), plan, replicas);
        } catch (StateTopicException e) {
            LOG.warn("Failed to increase the replication factor of topic {} to {}", topic.name(), replicas, e);
        }
    }

    private void carryOut(String topic, Map<Integer, List<Integer>> plan, int replicas) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> reassignments = new HashMap<>();
        plan.forEach((partition, wanted) -> reassignments.put(
                new TopicPartition(topic, partition), Optional.of(new NewPartitionReassignment(wanted))));
        answers.get(
                admin.alterPartitionReassignments(reassignments).all(),
                "adding replicas to topic " + topic,
                Permission.ALTER_CLUSTER.onCluster());
        LOG.info("Topic {} gets {} replicas in {} partitions", topic, replicas, plan.size());
    }
}
