// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.daemon.coordinator.sync.SourceClosedException;
import io.kmirrord.daemon.coordinator.sync.accounts.AdminAccounts;
import io.kmirrord.daemon.coordinator.sync.accounts.ClusterAccounts;
import io.kmirrord.daemon.coordinator.sync.acls.AdminAcls;
import io.kmirrord.daemon.coordinator.sync.acls.SourceAcls;
import io.kmirrord.daemon.coordinator.sync.configs.AdminConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.SourceValues;
import io.kmirrord.daemon.coordinator.sync.groups.AdminGroups;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.permission.Role;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statetopic.cluster.AdminBrokers;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.ClusterBrokers;
import io.kmirrord.statetopic.kafka.Login;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accesses a source through Kafka's Admin client, which is created at the first request, on thread {@code kmirrord-io-1}, because its
 * creation resolves names. It is used only while the source accepts the daemon's own client: Kafka's client would otherwise keep connecting
 * and authenticating automatically.
 */
public final class AdminSource implements SourceAdmin {
    private static final Logger LOG = LoggerFactory.getLogger(AdminSource.class);
    private static final Duration CLOSE = Duration.ofSeconds(1);
    private static final int UNDER_WAY_SECONDS = 30;
    private static final Duration PRODUCERS_TIMEOUT = Duration.ofSeconds(5);

    private final Map<String, Object> settings;
    private final Supplier<CompletableFuture<Optional<String>>> greeting;
    private final ClusterGroups groups = new AdminGroups(GroupType.CONSUMER, Role.MIRROR, this::made);
    private final ClusterGroups shareGroups = new AdminGroups(GroupType.SHARE, Role.MIRROR, this::made);
    private final SourceAcls acls;
    private final LongSupplier timeouts;
    private final ClusterConfigs configs =
            new SourceValues(new AdminConfigs(this::made, ConfigResource.Type.TOPIC, false));
    private final ClusterAccounts accounts;
    private final ExecutorService io = Executors.newSingleThreadExecutor(task -> Threads.daemon("kmirrord-io-1", task));
    /** Confined to the thread of {@link #io}. */
    private @Nullable Cluster admin;

    /** The value of {@link #timeouts} when {@link #admin} was created; confined like it. */
    private long timeoutsBefore;

    /** The client that has reported the same cluster id as the greeting. */
    private volatile @Nullable Cluster verified;

    private volatile boolean closed;

    /**
     * Creates a source; nothing is connected yet.
     *
     * @param settings of Kafka's client
     * @param policy what this host allows to be synced from the source
     * @param greeting requests the source's cluster id with the daemon's own client, before each request
     * @param timeouts of that client; a rise replaces the Admin client, whose connections would time out one after another
     */
    public AdminSource(
            Map<String, Object> settings,
            SourcePolicy policy,
            Supplier<CompletableFuture<Optional<String>>> greeting,
            LongSupplier timeouts) {
        this.timeouts = timeouts;
        this.settings = Map.copyOf(settings);
        this.greeting = greeting;
        accounts = new AdminAccounts(this::made, AdminAccounts.userOf(settings));
        acls = new SourceAcls(new AdminAcls(this::made), policy);
    }

    @Override
    public String clusterId() {
        return made().id();
    }

    @Override
    public Grantee grantee() {
        return Login.grantee(settings);
    }

    @Override
    public SourceAcls acls() {
        return acls;
    }

    @Override
    public ClusterConfigs configs() {
        return configs;
    }

    @Override
    public ClusterGroups shareGroups() {
        return shareGroups;
    }

    @Override
    public ClusterGroups groups() {
        return groups;
    }

    @Override
    public ClusterBrokers brokers() {
        return new AdminBrokers(this::made);
    }

    @Override
    public ClusterAccounts accounts() {
        return accounts;
    }

    @Override
    public Map<TopicPartition, List<String>> producers(Set<TopicPartition> partitions, long sinceMs) {
        Cluster cluster = made();
        Map<TopicPartition, List<String>> found = new HashMap<>();
        ProducerChunks.forEach(partitions, PRODUCERS_TIMEOUT, (chunk, left) -> {
            // This only adds detail, so a broker that denies the request or is too old for it is skipped.
            Map<TopicPartition, List<ProducerState>> listed =
                    cluster.within(left).producers(chunk).found();
            listed.forEach((partition, producers) -> found.put(partition, writers(producers, sinceMs)));
            return listed.values().stream().mapToInt(List::size).sum();
        });
        found.values().removeIf(List::isEmpty);
        return found;
    }

    @Override
    public AdminTransactions.Producers transactionalProducers(Set<TopicPartition> partitions, Duration timeout) {
        return AdminTransactions.producers(made(), partitions, timeout);
    }

    @Override
    public Map<Long, String> transactionalIds(Set<Long> producerIds, Duration timeout) {
        return AdminTransactions.ids(made(), producerIds, timeout);
    }

    private static List<String> writers(List<ProducerState> producers, long sinceMs) {
        List<String> texts = new ArrayList<>();
        for (ProducerState producer : producers) {
            if (producer.lastTimestamp() >= sinceMs) {
                texts.add("producer id " + producer.producerId() + " epoch " + producer.producerEpoch());
            }
        }
        return texts;
    }

    /** Kafka's client never leaves a cluster whose brokers it knows; its bootstrap addresses may lead elsewhere by now. */
    @Override
    public void forget() {
        try {
            io.execute(this::closeAdmin);
        } catch (RejectedExecutionException e) {
            LOG.debug("nothing to forget: the source is closed");
        }
    }

    /**
     * Closes the client after a delay: some queries take several calls, and callers that already hold the client must still get their
     * responses.
     */
    private void closeAdmin() {
        Cluster known = admin;
        admin = null;
        if (known != null) {
            CompletableFuture.delayedExecutor(UNDER_WAY_SECONDS, TimeUnit.SECONDS)
                    .execute(() -> known.close(CLOSE));
        }
    }

    private Cluster made() {
        if (closed) {
            throw Calls.failure("connecting", new SourceClosedException());
        }
        CompletableFuture<Optional<String>> expected = greeting.get();
        // A rejected greeting closes the client even if this caller has stopped waiting.
        Cluster made = Calls.await(() -> expected.handleAsync((_, refused) -> admin(refused), this::onIoThread));
        expected.join().ifPresent(id -> verify(made, id));
        return made;
    }

    private void onIoThread(Runnable task) {
        try {
            io.execute(task);
        } catch (RejectedExecutionException _) {
            throw new SourceClosedException();
        }
    }

    /** The two clients have separate connections, which can lead to different clusters (hazards.md#wrong-source-cluster). */
    private void verify(Cluster made, String expected) {
        String reported = made.equals(verified) ? expected : made.id();
        if (!expected.equals(reported)) {
            forget();
            throw Calls.failure(
                    "connecting",
                    WireException.found(
                            Errors.INCONSISTENT_CLUSTER_ID,
                            "the connection for groups, configs and ACLs reports cluster id " + reported
                                    + "; expected: " + expected + ". Check the bootstrap servers and the address map"));
        }
        verified = made;
    }

    private Cluster admin(@Nullable Throwable refused) {
        if (closed) {
            throw new SourceClosedException();
        }
        Cluster known = admin;
        if (refused != null) {
            admin = null;
            if (known != null) {
                known.close(Duration.ZERO);
            }
            throw refused instanceof CompletionException wrapped ? wrapped : new CompletionException(refused);
        }
        if (known == null || timeouts.getAsLong() != timeoutsBefore) {
            closeAdmin();
            timeoutsBefore = timeouts.getAsLong();
            known = Cluster.connect(settings, Calls::failure);
            admin = known;
        }
        return known;
    }

    /** Pending and later requests fail with {@link SourceClosedException}. Does not block. Idempotent. */
    @Override
    public void close() {
        closed = true;
        forget();
        io.shutdown();
    }
}
