// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Fetches from single positions of a source, without waiting for records. Fetches that overlap share a limited number of sessions, so
 * that thousands of partitions do not open a connection each. A failed fetch also fails those that wait for its broker. Thread-safe.
 */
final class SingleFetches {
    static final FetchOptions OPTIONS = new FetchOptions(0, 0, 1 << 20);

    /** Per broker; below Kafka's default {@code socket.listen.backlog.size}. */
    static final int MOST_SESSIONS = 48;

    private final IntFunction<FetchSession> open;

    /** Guarded by this, as are its values. */
    private final Map<Integer, Broker> brokers = new HashMap<>();

    private record Wanted(FetchPosition position, CompletableFuture<FetchResult> result) {}

    private static final class Broker {
        private final Queue<Wanted> waiting = new ArrayDeque<>();
        private int sessions;
    }

    /** @param open opens a session with {@link #OPTIONS} to a broker */
    SingleFetches(IntFunction<FetchSession> open) {
        this.open = open;
    }

    /** Returns the response, which the caller must close. */
    CompletableFuture<FetchResult> fetch(int brokerId, FetchPosition position) {
        Wanted wanted = new Wanted(position, new CompletableFuture<>());
        Broker broker;
        FetchSession session;
        synchronized (this) {
            broker = brokers.computeIfAbsent(brokerId, id -> new Broker());
            if (broker.sessions == MOST_SESSIONS) {
                broker.waiting.add(wanted);
                return wanted.result();
            }
            session = open.apply(brokerId);
            broker.sessions++;
        }
        serve(broker, session, wanted, List.of());
        return wanted.result();
    }

    private void serve(Broker broker, FetchSession session, Wanted wanted, List<TopicIdPartition> previous) {
        CompletableFuture<FetchResult> unused = session.fetchUnthrottled(List.of(wanted.position()), previous)
                .whenComplete((result, problem) -> {
                    if (problem != null) {
                        session.close();
                        List<Wanted> others = abandon(broker);
                        wanted.result().completeExceptionally(problem);
                        others.forEach(other -> other.result().completeExceptionally(problem));
                        return;
                    }
                    wanted.result().complete(result);
                    next(broker)
                            .ifPresentOrElse(
                                    next -> serve(
                                            broker,
                                            session,
                                            next,
                                            List.of(wanted.position().partition())),
                                    session::close);
                });
    }

    private synchronized Optional<Wanted> next(Broker broker) {
        if (broker.waiting.isEmpty()) {
            broker.sessions--;
        }
        return Optional.ofNullable(broker.waiting.poll());
    }

    private synchronized List<Wanted> abandon(Broker broker) {
        List<Wanted> waiting = List.copyOf(broker.waiting);
        broker.waiting.clear();
        broker.sessions--;
        return waiting;
    }
}
