// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Threads;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Runs {@link OffsetTransactions}, which blocks, on a thread of its own that ends when there is nothing to do. */
public final class ProducerCommits implements GroupCommits {
    private static final int BROKERS_TIMEOUT_MS = 10_000;

    private final Map<String, Object> client;
    private final Admin admin;
    private final String transactionalId;
    private final ExecutorService thread = Threads.pool("kmirrord-groups", 1);
    private @Nullable Brokers brokers;
    private @Nullable OffsetTransactions transactions;
    private volatile boolean holds;
    private volatile boolean closed;

    /**
     * Makes it; nothing is connected yet.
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
        return CompletableFuture.supplyAsync(() -> commitAll(commits), thread);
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

    private Map<String, CommitRefusal> commitAll(Map<String, Map<TopicPartition, OffsetAndMetadata>> commits) {
        OffsetTransactions present = transactions;
        if (present == null || !holds()) {
            throw new IllegalStateException("group offsets are committed by another daemon, or a stop goes on");
        }
        try {
            return present.commit(commits, this::holds);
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
