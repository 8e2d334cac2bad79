// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.KafkaFuture;

/** Waits for the responses of an Admin client or a producer. Immutable. */
public record Answers(StateTopicConfig config, Deadline deadline) {

    /**
     * Waits for a response.
     *
     * @param what the attempted operation, for the error message
     * @throws StateTopicException for any failure
     */
    public <T> T get(Future<T> answer, String what) {
        try {
            return getRaw(answer);
        } catch (ExecutionException | TimeoutException e) {
            throw Problems.of(e, what, config);
        }
    }

    /**
     * As {@link #get(Future, String)}, for an operation that requires a permission.
     */
    public <T> T get(Future<T> answer, String what, Grant needed) {
        try {
            return getRaw(answer);
        } catch (ExecutionException | TimeoutException e) {
            throw Problems.of(e, what, needed, config);
        }
    }

    /** As {@link #get}, for callers that treat some failures as results. */
    public <T> T getRaw(Future<T> answer) throws ExecutionException, TimeoutException {
        try {
            return answer.get(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StateTopicException(Reason.CLOSED, "interrupted while waiting for the cluster", e);
        }
    }

    /** Returns the response as a future that supports a timeout. The stages that Kafka clients create silently reject one. */
    public static <T> CompletableFuture<T> future(KafkaFuture<T> answer) {
        CompletableFuture<T> future = new CompletableFuture<>();
        var _ = answer.whenComplete((value, problem) -> {
            if (problem == null) {
                future.complete(value);
            } else {
                future.completeExceptionally(problem);
            }
        });
        return future;
    }
}
