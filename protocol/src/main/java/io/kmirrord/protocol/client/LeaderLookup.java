// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.PartitionLeader;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.Futures;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Sends a lookup for many partitions to their leaders. Retries where a leader has moved or cannot be reached, until the deadline or
 * until its result is cancelled. Confined to one event loop.
 *
 * @param <Q> query for a partition
 * @param <A> result for a partition
 */
final class LeaderLookup<Q, A> {

    /** Topics that do not exist are requested again this often: a new one may not be known everywhere yet. */
    private static final int UNKNOWN_TOPIC_ATTEMPTS = 3;

    /** One kind of lookup request. */
    interface Question<Q, A> {
        /** Queries one broker about some partitions. The response may lack some of them, and may be cancelled. */
        CompletableFuture<Map<TopicPartition, A>> ask(int brokerId, Map<TopicPartition, Q> partitions);

        /** Returns a result that contains only an error. */
        A error(Errors error);

        Errors errorOf(A answer);
    }

    private final NettyWireClient client;
    private final EventLoop loop;
    private final Question<Q, A> question;
    private final long deadlineNanos;
    private final Map<TopicPartition, A> answers = new HashMap<>();
    private final CompletableFuture<Map<TopicPartition, A>> result = new CompletableFuture<>();

    /** The requests of the current step. Read by the thread that cancels the result. */
    private final List<CompletableFuture<?>> awaited = new CopyOnWriteArrayList<>();

    LeaderLookup(NettyWireClient client, EventLoop loop, Question<Q, A> question, Duration timeout) {
        this.client = client;
        this.loop = loop;
        this.question = question;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
    }

    CompletableFuture<Map<TopicPartition, A>> start(Map<TopicPartition, Q> partitions) {
        Map<TopicPartition, Q> copy = new HashMap<>(partitions);
        boolean known = copy.keySet().stream().allMatch(p -> client.leader(p).isPresent());
        Futures.onEnd(result, () -> awaited.forEach(request -> request.cancel(false)));
        loop.execute(() -> {
            if (known) {
                round(copy, 1, Map.of());
            } else {
                refreshThenRound(copy, 1);
            }
        });
        return result;
    }

    private <T> CompletableFuture<T> await(CompletableFuture<T> request) {
        awaited.add(request);
        if (result.isDone()) {
            request.cancel(false);
        }
        return request;
    }

    /** @param topics of the metadata response that preceded this round, by name */
    private void round(Map<TopicPartition, Q> pending, int attempt, Map<String, ClusterMetadata.Topic> topics) {
        if (result.isDone()) {
            return;
        }
        awaited.clear();
        Map<Integer, Map<TopicPartition, Q>> byLeader = new HashMap<>();
        pending.forEach((partition, q) -> {
            Integer leader =
                    client.leader(partition).map(PartitionLeader::brokerId).orElse(-1);
            if (leader < 0) {
                answers.put(partition, question.error(withoutLeader(partition, topics.get(partition.topic()))));
            } else {
                byLeader.computeIfAbsent(leader, id -> new HashMap<>()).put(partition, q);
            }
        });
        List<CompletableFuture<Void>> requested = new ArrayList<>();
        byLeader.forEach((brokerId, part) -> requested.add(ask(brokerId, part)));
        Futures.onDone(
                CompletableFuture.allOf(requested.toArray(CompletableFuture<?>[]::new)),
                all -> loop.execute(() -> next(pending, attempt)),
                result::completeExceptionally);
    }

    /** Completes when the results have been applied; exceptionally only when a retry cannot help. */
    private CompletableFuture<Void> ask(int brokerId, Map<TopicPartition, Q> part) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Futures.onDone(
                await(question.ask(brokerId, part)),
                got -> loop.execute(() -> {
                    part.keySet()
                            .forEach(p -> answers.put(
                                    p, got.getOrDefault(p, question.error(Errors.UNKNOWN_TOPIC_OR_PARTITION))));
                    done.complete(null);
                }),
                error -> loop.execute(() -> {
                    if (error.category() == ErrorCategory.FATAL) {
                        done.completeExceptionally(error);
                        return;
                    }
                    part.keySet().forEach(p -> answers.put(p, question.error(Errors.LEADER_NOT_AVAILABLE)));
                    done.complete(null);
                }));
        return done;
    }

    private static Errors withoutLeader(TopicPartition partition, ClusterMetadata.@Nullable Topic topic) {
        if (topic == null) {
            return Errors.LEADER_NOT_AVAILABLE;
        }
        if (topic.error() != Errors.NONE) {
            return topic.error();
        }
        boolean listed = topic.partitions().stream().anyMatch(p -> p.partition() == partition.partition());
        return listed ? Errors.LEADER_NOT_AVAILABLE : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private void next(Map<TopicPartition, Q> requested, int attempt) {
        if (result.isDone()) {
            return;
        }
        awaited.clear();
        Map<TopicPartition, Q> again = new HashMap<>();
        requested.forEach((partition, q) -> {
            A answer = answers.get(partition);
            if (answer != null && worthRepeating(question.errorOf(answer), attempt)) {
                again.put(partition, q);
            }
        });
        client.doubtLeaders(again.keySet());
        long delayMs = client.config()
                .backoff()
                .delay(attempt, client.config().random())
                .toMillis();
        if (again.isEmpty() || System.nanoTime() + Duration.ofMillis(delayMs).toNanos() > deadlineNanos) {
            result.complete(Collections.unmodifiableMap(answers));
            return;
        }
        Futures.later(loop, delayMs, () -> refreshThenRound(again, attempt + 1));
    }

    private static boolean worthRepeating(Errors error, int attempt) {
        return switch (error) {
            // The caller's epoch is stale: repeating the request cannot succeed.
            case NONE, FENCED_LEADER_EPOCH -> false;
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID -> attempt < UNKNOWN_TOPIC_ATTEMPTS;
            default -> {
                ErrorCategory category = ErrorCategory.of(error);
                yield category == ErrorCategory.RETRY || category == ErrorCategory.REFRESH_METADATA;
            }
        };
    }

    private void refreshThenRound(Map<TopicPartition, Q> pending, int attempt) {
        if (result.isDone()) {
            return;
        }
        Set<String> topics =
                pending.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Futures.onDone(
                await(client.refreshLeaders(topics)),
                refreshed -> loop.execute(() -> round(pending, attempt, refreshed)),
                error -> loop.execute(() -> unreachable(pending, attempt, error)));
    }

    private void unreachable(Map<TopicPartition, Q> pending, int attempt, WireException error) {
        awaited.clear();
        boolean hopeless = error.category() == ErrorCategory.FATAL || error.category() == ErrorCategory.UNAUTHENTICATED;
        if (hopeless || result.isDone() || System.nanoTime() > deadlineNanos) {
            result.completeExceptionally(error);
            return;
        }
        long delayMs = client.config()
                .backoff()
                .delay(attempt, client.config().random())
                .toMillis();
        Futures.later(loop, delayMs, () -> refreshThenRound(pending, attempt + 1));
    }
}
