// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.decision.RetryPolicy;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.kafka.ClientSettings;
import io.kmirrord.statetopic.kafka.Login;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.statetopic.kafka.Threads;
import io.kmirrord.statetopic.kafka.TransactionBackoff;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queues writes for a thread that delivers them. */
public final class QueuedWriter implements StateWriter {
    private static final Logger LOG = LoggerFactory.getLogger(QueuedWriter.class);
    private static final Duration GRACE = Duration.ofSeconds(1);
    private static final RetryPolicy BACKOFF = new RetryPolicy(50, 2_000, Integer.MAX_VALUE, 0);

    private final StateCodec codec = new StateCodec();
    private final String name;
    private final String topicName;
    private final Map<String, Object> client;
    private final Supplier<Health> health;
    private final Delivery delivery;
    private final WriteQueue queue;
    private final Thread runner;
    private volatile boolean fenced;
    private List<PendingWrite> inHand = List.of();

    private QueuedWriter(String name, StateTopicConfig config, Supplier<Health> health, Delivery delivery) {
        this.name = name;
        this.topicName = config.stateTopic();
        this.client = config.clientProperties();
        this.health = health;
        this.delivery = delivery;
        this.queue = new WriteQueue(delivery.maxWrites());
        this.runner = Threads.start("kmirrord-state-writer", this::run);
    }

    /** See {@link io.kmirrord.statetopic.client.StateClients#transactionalWriter}. */
    public static StateWriter transactional(StateTopicConfig config, StateTopic topic, int nodeId) {
        int timeoutMs = ClientSettings.transactionTimeoutMs(ThreadLocalRandom.current());
        Map<String, Object> settings = ClientSettings.transactionalProducer(config, nodeId, timeoutMs);
        Ownership ownership = new TimeoutOwnership(config, nodeId, timeoutMs);
        var transactions = new TransactionalDelivery(
                () -> TransactionBackoff.of(RoutedClients.producer(settings)),
                ownership,
                new AdminOpenTransactions(config),
                config,
                System::nanoTime);
        return new QueuedWriter(
                "as " + ClientSettings.transactionalId(config, nodeId),
                config,
                topic::health,
                new DaemonDelivery(
                        transactions,
                        () -> RoutedClients.producer(ClientSettings.patientProducer(config, nodeId)),
                        ownership,
                        config,
                        System::nanoTime));
    }

    /** See {@link io.kmirrord.statetopic.client.StateClients#plainWriter}. */
    public static StateWriter plain(StateTopicConfig config, StateTopic topic) {
        return new QueuedWriter(
                "of a tool",
                config,
                topic::health,
                new PlainDelivery(() -> RoutedClients.producer(ClientSettings.plainProducer(config)), config));
    }

    @Override
    public CompletableFuture<Void> write(List<StateRecord> records) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        try {
            PendingWrite pending = new PendingWrite(Encoded.of(records, topicName, codec), done);
            if (!queue.offer(pending)) {
                done.completeExceptionally(fenced ? fencedException() : closed());
            }
        } catch (StateTopicException e) {
            done.completeExceptionally(e);
        }
        return done;
    }

    @Override
    public Optional<Grantee> grantee() {
        return Optional.of(Login.grantee(client));
    }

    @Override
    public boolean isFenced() {
        return fenced;
    }

    private void run() {
        try {
            deliver(List.of());
            while (!fenced) {
                inHand = queue.take();
                if (inHand.isEmpty()) {
                    return;
                }
                deliver(inHand);
            }
        } catch (InterruptException e) {
            LOG.debug("The writer {} was closed amid a write", name, e);
        } catch (RuntimeException e) {
            LOG.error(
                    "The writer {} of the state topic stopped because of a bug in kmirrord; please report it", name, e);
        } finally {
            queue.close();
            StateTopicException why = fenced ? fencedException() : closed();
            fail(inHand, why);
            fail(queue.rest(), why);
            delivery.close();
        }
    }

    /** Delivers a group, retrying as often as needed. All futures are complete when this returns, unless the writer was closed. */
    private void deliver(List<PendingWrite> group) {
        for (int failures = 1; ; failures++) {
            if (health.get().state() == Health.State.LOST) {
                fail(group, new StateTopicException(Reason.LOST, health.get().text()));
                return;
            }
            long startNanos = System.nanoTime();
            switch (delivery.attempt(group)) {
                case Attempt.Again(Throwable cause) -> {
                    if (again(group, failures, cause)) {
                        continue;
                    }
                }
                case Attempt.Done _ -> {
                    LOG.debug(
                            "Delivered {} writes in {} ms", group.size(), (System.nanoTime() - startNanos) / 1_000_000);
                    group.forEach(pending -> pending.done().complete(null));
                }
                case Attempt.HandedOver _ -> {}
                case Attempt.Fenced _ -> {
                    fenced = true;
                    LOG.error("{}", fencedException().getMessage());
                    fail(group, fencedException());
                }
                case Attempt.Refused(StateTopicException failure) -> refuse(group, failure);
            }
            return;
        }
    }

    /** One write may have caused the rejection of the whole group, so each write is then retried separately. */
    private void refuse(List<PendingWrite> group, StateTopicException failure) {
        if (group.size() > 1) {
            group.forEach(pending -> deliver(List.of(pending)));
        } else if (group.isEmpty()) {
            LOG.warn("The writer of the state topic is not ready; retrying on the first write", failure);
        } else {
            fail(group, failure);
        }
    }

    private boolean again(List<PendingWrite> group, int failures, Throwable cause) {
        if (failures == 1) {
            LOG.warn("Retrying writes to the state topic ({} pending): {}", group.size(), Problems.text(cause));
        }
        if (queue.awaitClose(Duration.ofMillis(BACKOFF.delayMs(failures, 0)))) {
            fail(group, closed());
            return false;
        }
        return true;
    }

    private static void fail(List<PendingWrite> group, StateTopicException why) {
        group.forEach(pending -> pending.done().completeExceptionally(why));
    }

    private static StateTopicException closed() {
        return new StateTopicException(Reason.CLOSED, "the writer of the state topic was closed");
    }

    private StateTopicException fencedException() {
        return new StateTopicException(
                Reason.FENCED,
                "another writer " + name + " of topic " + topicName
                        + " took over: two daemons are running for the same node. Stop one of them; if you keep this"
                        + " one, restart it afterwards");
    }

    @Override
    public void close() {
        queue.close();
        if (!Threads.join(runner, GRACE)) {
            runner.interrupt();
            if (!Threads.join(runner, GRACE)) {
                LOG.warn("The writer {} did not stop in time", name);
            }
        }
    }
}
