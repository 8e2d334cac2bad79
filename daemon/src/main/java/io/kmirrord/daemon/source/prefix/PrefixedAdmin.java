// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.prefix;

import io.kmirrord.daemon.coordinator.sync.accounts.ClusterAccounts;
import io.kmirrord.daemon.coordinator.sync.acls.SourceAcls;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigChange;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.source.AdminTransactions;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.statetopic.cluster.ClusterBrokers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * An Admin client of a source that accepts and returns the destination's topic names. ACLs are not translated, because a
 * mirror with a prefix neither syncs nor compares them. Thread-safe; blocks.
 *
 * @param source closed with this client
 */
public record PrefixedAdmin(SourceAdmin source, TopicNames names) implements SourceAdmin {
    @Override
    public Grantee grantee() {
        return source.grantee();
    }

    @Override
    public ClusterConfigs configs() {
        return new Configs(source.configs(), Renaming.ofTopics(names));
    }

    @Override
    public ClusterGroups groups() {
        return new PrefixedGroups(source.groups(), names);
    }

    @Override
    public ClusterGroups shareGroups() {
        return new PrefixedGroups(source.shareGroups(), names);
    }

    @Override
    public Map<TopicPartition, List<String>> producers(Set<TopicPartition> requested, long sinceMs) {
        Renaming<TopicPartition> partitions = Renaming.ofPartitions(names);
        return partitions.local(source.producers(partitions.source(requested), sinceMs));
    }

    @Override
    public AdminTransactions.Producers transactionalProducers(Set<TopicPartition> partitions, Duration timeout) {
        return source.transactionalProducers(Renaming.ofPartitions(names).source(partitions), timeout);
    }

    @Override
    public Map<Long, String> transactionalIds(Set<Long> producerIds, Duration timeout) {
        return source.transactionalIds(producerIds, timeout);
    }

    @Override
    public SourceAcls acls() {
        return source.acls();
    }

    @Override
    public ClusterBrokers brokers() {
        return source.brokers();
    }

    @Override
    public ClusterAccounts accounts() {
        return source.accounts();
    }

    @Override
    public String clusterId() {
        return source.clusterId();
    }

    @Override
    public void forget() {
        source.forget();
    }

    @Override
    public void close() {
        source.close();
    }

    private record Configs(ClusterConfigs source, Renaming<String> topics) implements ClusterConfigs {
        private static final ConfigRefusal MISSING =
                new ConfigRefusal(ConfigRefusal.Kind.MISSING, PrefixedGroups.UNMAPPED);

        @Override
        public Map<String, ConfigAnswer> read(Set<String> requested) {
            return topics.local(source.read(topics.source(requested)), requested, new ConfigAnswer(null, MISSING));
        }

        @Override
        public Map<String, ConfigRefusal> alter(Map<String, ConfigChange> changes) {
            return topics.local(source.alter(topics.source(changes)), changes.keySet(), MISSING);
        }
    }
}
