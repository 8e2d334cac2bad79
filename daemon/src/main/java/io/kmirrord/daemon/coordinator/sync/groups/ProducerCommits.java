// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link OffsetTransactions}, which an interrupt must not end halfway, on a thread of its own that ends when it is idle. */
public final class ProducerCommits implements GroupCommits {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerCommits.class);
    private static final Duration BROKERS_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration DELETION_TIMEOUT = Duration.ofSeconds(5);

    private final Map<String, Object> client;
    private final Cluster cluster;
    private final String transactionalId;
    private final ExecutorService thread = Threads.pool("kmirrord-groups", 1);
    private @Nullable Brokers brokers;
    private @Nullable OffsetTransactions transactions;
    private volatile boolean holds;
    private volatile boolean closed;

    /**
     * Creates an instance; nothing is connected yet.
     *
     * @param client settings of the destination
     * @param cluster of the destination, for its live brokers; not closed here
     */
    public ProducerCommits(Map<String, Object> client, Cluster cluster, String transactionalId) {
        this.client = Map.copyOf(client);
        this.cluster = cluster;
        this.transactionalId = transactionalId;
    }

    @Override
    public void begin() {
        Calls.await(() -> thread.submit(this::initialise));
    }

    @Override
    public boolean holds() {
        return holds && !closed;
    }

    @Override
    public Map<String, CommitRefusal> commit(Map<String, Map<TopicPartition, OffsetAndMetadata>> commits) {
        return commitIf(commits, groups -> true);
    }

    @Override
    public Map<String, CommitRefusal> commitIf(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> commits, Predicate<Set<String>> condition) {
        return Calls.await(() ->
                thread.submit(() -> write(held -> held.commit(commits, groups -> condition.test(groups) && holds()))));
    }

    @Override
    public Map<String, CommitRefusal> remove(Map<String, Set<TopicPartition>> removals) {
        return Calls.await(() -> thread.submit(() -> removeAll(removals)));
    }

    /** The offset -1 stays visible to tools until it expires, so it is then deleted if the principal may do that. */
    private Map<String, CommitRefusal> removeAll(Map<String, Set<TopicPartition>> removals) {
        Deadline deadline = Deadline.in(DELETION_TIMEOUT);
        Map<String, CommitRefusal> refused = write(held -> held.remove(removals, groups -> holds()));
        Map<String, Future<Void>> deletions = new HashMap<>();
        removals.forEach((group, partitions) -> {
            // A deletion is not fenced, so a daemon that was paused since the transaction must not send it.
            Duration left = deadline.left();
            if (!refused.containsKey(group) && left.toMillis() > 0) {
                deletions.put(group, OffsetParts.delete(cluster.within(left), group, partitions));
            }
        });
        cluster.each("deleting offsets", deletions)
                .failed()
                .forEach((group, problem) ->
                        LOG.debug("group {} keeps the offset -1 until it expires", Printable.line(group), problem));
        return refused;
    }

    private void initialise() {
        drop();
        Collection<Node> live = cluster.within(BROKERS_TIMEOUT).brokers();
        if (live.isEmpty()) {
            throw new IllegalStateException("the destination reports no live brokers");
        }
        Brokers connected = new NetworkBrokers(client, transactionalId, live);
        brokers = connected;
        OffsetTransactions made = new OffsetTransactions(connected, transactionalId);
        made.init();
        transactions = made;
        holds = true;
    }

    private Map<String, CommitRefusal> write(Function<OffsetTransactions, Map<String, CommitRefusal>> change) {
        OffsetTransactions present = transactions;
        if (present == null || !holds()) {
            throw new IllegalStateException("group offsets are committed by another daemon, or a stop goes on");
        }
        try {
            return change.apply(present);
        } catch (RuntimeException e) {
            // The producer is fenced or its state is unknown. Only a new producer can find out which.
            drop();
            throw e;
        }
    }

    private void drop() {
        holds = false;
        transactions = null;
        Brokers present = brokers;
        brokers = null;
        if (present != null) {
            present.close();
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            thread.execute(this::drop);
            thread.shutdown();
        }
    }
}
