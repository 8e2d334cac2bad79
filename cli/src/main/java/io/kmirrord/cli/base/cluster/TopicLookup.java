// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Looks up topics on the destination. Thread-safe. */
public interface TopicLookup extends AutoCloseable {

    /**
     * Returns the existing topics by name; a topic that does not exist is left out. One that this user may not describe is
     * {@link DestinationTopic#HIDDEN}, and does not affect the others. Blocks.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNREACHABLE
     */
    Map<String, DestinationTopic> describe(Collection<String> topics);

    /**
     * Returns the ids of the brokers that are up. Blocks.
     *
     * @throws io.kmirrord.cli.base.io.CliException NOT_AUTHORIZED, UNREACHABLE
     */
    Set<Integer> brokers();

    /**
     * Returns the ids of the registered brokers that are down; none before Kafka 4.0, which does not list them. Blocks.
     *
     * @throws io.kmirrord.cli.base.io.CliException NOT_AUTHORIZED, UNREACHABLE
     */
    Set<Integer> fencedBrokers();

    /**
     * Returns the first offset that an open transaction holds back, by partition, -1 where none is open. Partitions whose leader does not
     * respond are left out. Blocks for some seconds at most.
     */
    Map<TopicPartition, Long> openTransactions(Collection<TopicPartition> partitions);

    /**
     * Returns whether mirror partitions have a transactional producer. Those whose leader does not respond are left out. Blocks for some
     * seconds at most, and does not fail.
     */
    Map<TopicPartition, Boolean> transactional(Set<TopicPartition> partitions);

    /**
     * Returns the partitions for which a consumer group has committed offsets: none for a group that does not exist, and an empty
     * optional if this principal may not describe the group or its coordinator does not respond. Blocks for a few seconds at most.
     */
    Optional<Set<TopicPartition>> committedPartitions(String group);

    /**
     * Returns the groups that have members and consume one of the topics. A group or coordinator that cannot be read hides no other
     * group; the optional is empty only if there is such a group or coordinator, and no consumer was found. Blocks for some seconds at most.
     */
    Optional<Set<String>> liveGroups(Set<String> topics);

    /**
     * Returns whether {@link #liveGroups} is known to omit no group. Without DESCRIBE on the cluster, Kafka omits the groups that this
     * principal may not describe, and reports no error. Blocks for some seconds at most.
     */
    boolean listsEveryGroup();

    /** Returns high watermarks. Partitions whose leader does not respond are left out. Blocks for some seconds at most. */
    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions);

    /** Returns log start offsets. Partitions whose leader does not respond are left out. Blocks for some seconds at most. */
    Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions);

    /**
     * Returns the offsets after the last records in tiered storage. Partitions without such records, or whose leader does not respond,
     * are left out. Blocks for some seconds at most.
     */
    Map<TopicPartition, Long> uploadedEnds(Collection<TopicPartition> partitions);

    /** Returns the sizes in bytes of the replicas on the given brokers. Those that are not reported are left out. Blocks for some seconds at most. */
    Map<TopicPartition, Long> sizes(Map<TopicPartition, Integer> brokers);

    /** Requests that the brokers check truncations. One that cannot be checked is {@link Obstacle.Kind#UNKNOWN}. Blocks. */
    Map<Truncation, Obstacle> obstacles(List<Truncation> truncations);

    /**
     * Returns the offsets of partitions. Those whose leader does not respond are left out. Blocks for some seconds at most.
     *
     * @param sinceMs the timestamp to look up in each partition
     */
    Map<TopicPartition, LogOffsets> offsets(Map<TopicPartition, Long> sinceMs);

    /**
     * Returns the cluster id. Blocks.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNREACHABLE
     */
    String clusterId();

    /** Returns {@code min.insync.replicas} by topic. Topics whose configs cannot be read are left out. Blocks for some seconds at most. */
    Map<String, Integer> minInSync(Collection<String> topics);

    /** Returns the topics whose configs were omitted so far because the caller may not read them. */
    default Set<String> deniedConfigs() {
        return Set.of();
    }

    /** Returns the effective configs by topic. Topics whose configs cannot be read are left out. Blocks for some seconds at most. */
    Map<String, Map<String, String>> configs(Collection<String> topics);

    @Override
    void close();
}
