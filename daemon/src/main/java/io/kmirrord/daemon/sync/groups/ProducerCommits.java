// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import io.kmirrord.statemachine.settings.Printable;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Threads;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DeleteConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link OffsetTransactions}, which blocks, on a thread of its own that ends when there is nothing to do. */
public final class ProducerCommits implements GroupCommits {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerCommits.class);
    private static final int BROKERS_TIMEOUT_MS = 10_000;
    private static final int DELETION_TIMEOUT_MS = 5_000;

    private final Map<String, Object> client;
    private final Admin admin;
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
     * @param admin of the destination, for its live brokers; not closed here
     */
    public ProducerCommits(Map<String, Object> client, Admin admin, String transactionalId) {
        this.client = Map.copyOf(client);
        this.admin = admin;
        this.transactionalId = transactionalId;
    }

    @Override
    public CompletableFuture<Void> begin() {
        return CompletableFuture.runAsync(this::initialise, thread);
    }

    @Override
    public boolean holds() {
        return holds && !closed;
    }

    @Override
    public CompletableFuture<Map<String, CommitRefusal>> commit(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> commits) {
        return commitIf(commits, groups -> true);
    }

    @Override
    public CompletableFuture<Map<String, CommitRefusal>> commitIf(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> commits, Predicate<Set<String>> condition) {
        return CompletableFuture.supplyAsync(
                () -> write(held -> held.commit(commits, groups -> condition.test(groups) && holds())), thread);
    }

    @Override
    public CompletableFuture<Map<String, CommitRefusal>> remove(Map<String, Set<TopicPartition>> removals) {
        return CompletableFuture.supplyAsync(() -> removeAll(removals), thread);
    }

    /** The offset -1 stays visible to tools until it expires, so it is then deleted if the principal may do that. */
    private Map<String, CommitRefusal> removeAll(Map<String, Set<TopicPartition>> removals) {
        long beganNanos = System.nanoTime();
        Map<String, CommitRefusal> refused = write(held -> held.remove(removals, groups -> holds()));
        List<CompletableFuture<?>> deletions = new ArrayList<>();
        removals.forEach((group, partitions) -> {
            // A deletion is not fenced, so a daemon that was paused since the transaction must not send it.
            long leftMs = DELETION_TIMEOUT_MS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
            if (!refused.containsKey(group) && leftMs > 0) {
                DeleteConsumerGroupOffsetsOptions options =
                        new DeleteConsumerGroupOffsetsOptions().timeoutMs((int) leftMs);
                deletions.add(
                        OffsetParts.delete(admin, group, partitions, options).exceptionally(problem -> {
                            LOG.debug("group {} keeps the offset -1 until it expires", Printable.line(group), problem);
                            return null;
                        }));
            }
        });
        deletions.forEach(CompletableFuture::join);
        return refused;
    }

    private void initialise() {
        drop();
        Collection<Node> live = Answers.future(
                        admin.describeCluster(new DescribeClusterOptions().timeoutMs(BROKERS_TIMEOUT_MS))
                                .nodes())
                .join();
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
