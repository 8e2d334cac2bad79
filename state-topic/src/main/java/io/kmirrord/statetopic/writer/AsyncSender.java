// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InterruptException;

/**
 * Sends without transactions and completes each write individually, on a thread of the producer. Records of one partition stay in order;
 * those of a partition without a leader wait for it.
 */
final class AsyncSender implements AutoCloseable {
    private final Supplier<Producer<byte[], byte[]>> factory;
    private final StateTopicConfig config;
    private final AtomicInteger underWay = new AtomicInteger();
    private Producer<byte[], byte[]> producer;
    private boolean unauthenticated;

    AsyncSender(Supplier<Producer<byte[], byte[]>> factory, StateTopicConfig config) {
        this.factory = factory;
        this.producer = factory.get();
        this.config = config;
    }

    boolean isIdle() {
        return underWay.get() == 0;
    }

    /** Returns HandedOver, or Again while no broker responds at all. */
    Attempt send(List<PendingWrite> writes) {
        try {
            if (unauthenticated && isIdle()) {
                // A producer that failed to authenticate while it requested its id never requests one again. Its
                // records would wait indefinitely.
                Producer<byte[], byte[]> next = factory.get();
                close();
                producer = next;
                unauthenticated = false;
            }
            producer.partitionsFor(config.stateTopic());
        } catch (InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            unauthenticated |= e instanceof AuthenticationException;
            return WriteError.of(e, config);
        }
        writes.forEach(this::send);
        return new Attempt.HandedOver();
    }

    private void send(PendingWrite write) {
        underWay.incrementAndGet();
        CompletableFuture<?>[] sent = write.records().stream().map(this::send).toArray(CompletableFuture[]::new);
        var _ = CompletableFuture.allOf(sent).whenComplete((nothing, error) -> {
            underWay.decrementAndGet();
            if (error == null) {
                write.done().complete(null);
            } else {
                write.done().completeExceptionally(failure(Problems.unwrap(error)));
            }
        });
    }

    private CompletableFuture<Void> send(ProducerRecord<byte[], byte[]> record) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        try {
            var _ = producer.send(record, (written, error) -> {
                if (error == null) {
                    sent.complete(null);
                } else {
                    sent.completeExceptionally(error);
                }
            });
        } catch (InterruptException e) {
            throw e;
        } catch (RuntimeException e) {
            sent.completeExceptionally(e);
        }
        return sent;
    }

    private StateTopicException failure(Throwable cause) {
        return WriteError.of(cause, config) instanceof Attempt.Refused refused
                ? refused.failure()
                : new StateTopicException(
                        Reason.TIMEOUT,
                        "topic " + config.stateTopic() + " did not accept the records: " + Problems.text(cause),
                        cause);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
