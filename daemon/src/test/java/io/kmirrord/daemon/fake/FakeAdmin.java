// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.daemon.coordinator.sync.accounts.ClusterAccounts;
import io.kmirrord.daemon.coordinator.sync.acls.SourceAcls;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.source.AdminTransactions;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.permission.Grantee;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.jspecify.annotations.Nullable;

/** The admin interface of a source in memory. Thread-safe by one lock. */
public final class FakeAdmin implements SourceAdmin {
    private final FakeGroups groups = new FakeGroups();
    private String clusterId = "source";
    private int forgotten;
    private volatile SourcePolicy policy = SourcePolicy.EVERYTHING;
    private final FakeGroups shares = new FakeGroups();
    private final FakeConfigs configs = new FakeConfigs();
    private final FakeBrokers brokers = new FakeBrokers(() -> Set.of(1));
    private final FakeAccounts accounts = new FakeAccounts();
    private final FakeAcls acls = new FakeAcls("source");
    private final Map<TopicPartition, List<String>> producers = new HashMap<>();
    private final Map<TopicPartition, Set<Long>> transactional = new HashMap<>();
    private final Set<TopicPartition> withoutProducers = new HashSet<>();
    private final Map<Long, String> transactionalIds = new HashMap<>();
    private CompletableFuture<?> transactionResponses = CompletableFuture.completedFuture(true);

    @Override
    public Grantee grantee() {
        return new Grantee("User:mirror", true, "west:9092");
    }

    /** Adds a transactional producer; its id is null if the source does not list it. */
    public synchronized void transactional(TopicPartition partition, long producerId, @Nullable String id) {
        transactional.computeIfAbsent(partition, key -> new HashSet<>()).add(producerId);
        if (id != null) {
            transactionalIds.put(producerId, id);
        }
    }

    /** Makes requests about transactions fail or hang as a future does. */
    public synchronized void transactionResponses(CompletableFuture<?> responses) {
        transactionResponses = responses;
    }

    public FakeGroups fake() {
        return groups;
    }

    /** Returns the source's share groups. */
    public FakeGroups fakeShares() {
        return shares;
    }

    @Override
    public synchronized void forget() {
        forgotten++;
    }

    /** Returns how often the source's brokers were forgotten. */
    public synchronized int forgotten() {
        return forgotten;
    }

    public synchronized void producer(TopicPartition partition, String text) {
        producers.put(partition, List.of(text));
    }

    /** Returns the source's ACLs. */
    public FakeAcls fakeAcls() {
        return acls;
    }

    @Override
    public SourceAcls acls() {
        return new SourceAcls(acls, policy);
    }

    /** Sets the policy that limits the ACLs which this host may sync. */
    public void policy(SourcePolicy allowed) {
        policy = allowed;
    }

    /** Returns the source's topic configs. */
    public FakeConfigs fakeConfigs() {
        return configs;
    }

    /** Returns the source's quotas and users. */
    public FakeAccounts fakeAccounts() {
        return accounts;
    }

    @Override
    public FakeBrokers brokers() {
        return brokers;
    }

    @Override
    public ClusterAccounts accounts() {
        return accounts;
    }

    /** Sets the reported cluster id, which is initially "source". */
    public synchronized void clusterId(String id) {
        clusterId = id;
    }

    @Override
    public synchronized String clusterId() {
        return clusterId;
    }

    @Override
    public ClusterConfigs configs() {
        return configs;
    }

    @Override
    public ClusterGroups shareGroups() {
        return shares;
    }

    @Override
    public ClusterGroups groups() {
        return groups;
    }

    @Override
    public synchronized Map<TopicPartition, List<String>> producers(Set<TopicPartition> partitions, long sinceMs) {
        Map<TopicPartition, List<String>> found = new HashMap<>(producers);
        found.keySet().retainAll(partitions);
        return found;
    }

    /** Makes the listing of one partition's producers fail. */
    public synchronized void failProducers(TopicPartition partition) {
        withoutProducers.add(partition);
    }

    @Override
    public synchronized AdminTransactions.Producers transactionalProducers(
            Set<TopicPartition> partitions, Duration timeout) {
        Calls.await(() -> transactionResponses);
        return new AdminTransactions.Producers(
                partitions.stream()
                        .flatMap(partition -> transactional.getOrDefault(partition, Set.of()).stream())
                        .collect(Collectors.toSet()),
                partitions.stream()
                        .filter(withoutProducers::contains)
                        .<Throwable>map(_ -> new NotLeaderOrFollowerException("no leader"))
                        .toList());
    }

    @Override
    public synchronized Map<Long, String> transactionalIds(Set<Long> producerIds, Duration timeout) {
        Map<Long, String> found = new HashMap<>(transactionalIds);
        found.keySet().retainAll(producerIds);
        Calls.await(() -> transactionResponses);
        return found;
    }

    @Override
    public void close() {
        // There is nothing to close.
    }
}
