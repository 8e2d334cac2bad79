// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Requests offsets of a topic that exists. A broker that lags behind the metadata, for example right after the topic was created, reports
 * it as unknown, and Kafka's Admin client does not retry (PartitionLeaderStrategy). Such partitions are requested again until the deadline.
 * Never blocks. Thread-safe.
 *
 * <p>A request that timed out is repeated too. When a log directory fails, the Admin client retries on the former leader, and only the
 * timeout makes it look up the new one.
 */
final class OffsetLookup {
    private final Function<Collection<Integer>, Map<Integer, CompletableFuture<Long>>> cluster;
    private final Deadline deadline;
    private final Executor pause;
    private final Map<Integer, CompletableFuture<Long>> answers;

    /**
     * @param cluster requests the offsets of partitions, each of which succeeds or fails independently
     * @param pause runs a task after a delay
     */
    OffsetLookup(
            Function<Collection<Integer>, Map<Integer, CompletableFuture<Long>>> cluster,
            Collection<Integer> partitions,
            Deadline deadline,
            Executor pause) {
        this.cluster = cluster;
        this.deadline = deadline;
        this.pause = pause;
        this.answers = partitions.stream()
                .collect(Collectors.toUnmodifiableMap(partition -> partition, partition -> new CompletableFuture<>()));
    }

    /** Starts the lookup; call it once. Each partition succeeds or fails independently. */
    Map<Integer, CompletableFuture<Long>> ask() {
        ask(answers.keySet());
        return answers;
    }

    private void ask(Set<Integer> partitions) {
        Set<Integer> denied = ConcurrentHashMap.newKeySet();
        var _ = CompletableFuture.allOf(cluster.apply(partitions).entrySet().stream()
                        .map(requested -> requested.getValue().handle((offset, error) -> {
                            if (error == null) {
                                promise(requested.getKey()).complete(offset);
                            } else if (isRetried(error) && !deadline.passed()) {
                                denied.add(requested.getKey());
                            } else {
                                promise(requested.getKey()).completeExceptionally(error);
                            }
                            return null;
                        }))
                        .toArray(CompletableFuture[]::new))
                .thenRun(() -> {
                    if (!denied.isEmpty()) {
                        pause.execute(() -> askAgain(denied));
                    }
                });
    }

    private void askAgain(Set<Integer> denied) {
        try {
            ask(denied);
        } catch (RuntimeException e) { // the client was closed meanwhile
            denied.forEach(partition -> promise(partition).completeExceptionally(e));
        }
    }

    private CompletableFuture<Long> promise(int partition) {
        return answers.getOrDefault(partition, new CompletableFuture<>());
    }

    private static boolean isRetried(Throwable error) {
        Throwable cause = Problems.unwrap(error);
        return cause instanceof UnknownTopicOrPartitionException || cause instanceof TimeoutException;
    }
}
