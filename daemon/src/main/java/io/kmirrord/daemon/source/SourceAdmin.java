// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.daemon.coordinator.sync.accounts.ClusterAccounts;
import io.kmirrord.daemon.coordinator.sync.acls.SourceAcls;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.statetopic.cluster.ClusterBrokers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Admin client of a source cluster, for groups, configs and ACLs. Thread-safe; blocks. */
public interface SourceAdmin extends AutoCloseable {

    /** Its ACLs, and this host's policy for them. */
    SourceAcls acls();

    /** Returns the mirror's principal, and the source's address. */
    Grantee grantee();

    /** Requests the cluster id. */
    String clusterId();

    /** Forgets the known brokers: the next request starts from the bootstrap addresses. */
    void forget();

    /** The configs of its topics. */
    ClusterConfigs configs();

    /** Its consumer groups, and the start and end offsets of its logs. */
    ClusterGroups groups();

    /** Its share groups. */
    ClusterGroups shareGroups();

    /** The configs and features of its brokers. */
    ClusterBrokers brokers();

    /** Its quotas and users. */
    ClusterAccounts accounts();

    /**
     * Producers that partitions have seen recently.
     *
     * @return by partition, a text for each that wrote at or after {@code sinceMs} by the source's clock; partitions that do not respond
     *     are omitted, as are all of sources before 2.8
     */
    Map<TopicPartition, List<String>> producers(Set<TopicPartition> partitions, long sinceMs);

    /** Requests the producer ids that have written transactions to partitions and have not expired. */
    AdminTransactions.Producers transactionalProducers(Set<TopicPartition> partitions, Duration timeout);

    /**
     * Requests the transactional ids of at least one producer id. Brokers omit, without an error, those that our principal may not
     * describe.
     */
    Map<Long, String> transactionalIds(Set<Long> producerIds, Duration timeout);

    @Override
    void close();
}
