// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.net.Futures;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Fetches from single positions of a source, without waiting for records. Fetches share a limited number of sessions, so
 * that thousands of partitions do not open a connection each. A failed fetch also fails those that wait for its broker. Thread-safe.
 */
final class SingleFetches {
    static final FetchOptions OPTIONS = new FetchOptions(0, 0, 1 << 20);

    /** Per broker; below Kafka's default {@code socket.listen.backlog.size}. */
    static final int MOST_SESSIONS = 48;

    private final IntFunction<FetchSession> open;
    private final Executor later;

    /** Guarded by this, as are its values. */
    private final Map<Integer, Broker> brokers = new HashMap<>();

    private record Wanted(FetchPosition position, CompletableFuture<FetchResult> result) {}

    /** A session, and the partition that it still holds. */
    private record Used(FetchSession session, List<TopicIdPartition> previous) {}

    private static final class Broker {
        private final Deque<Used> idle = new ArrayDeque<>();
        private final SequencedSet<Wanted> waiting = new LinkedHashSet<>();
        private int sessions;
    }

    /**
     * @param open opens a session with {@link #OPTIONS} to a broker
     * @param later runs a task after the time for which an idle session is kept
     */
    SingleFetches(IntFunction<FetchSession> open, Executor later) {
        this.later = later;
        this.open = open;
    }

    /** Returns the response, which the caller must close. Cancelling it withdraws a fetch that waits for a session. */
    CompletableFuture<FetchResult> fetch(int brokerId, FetchPosition position) {
        Wanted wanted = new Wanted(position, new CompletableFuture<>());
        Broker broker;
        Used used;
        synchronized (this) {
            broker = brokers.computeIfAbsent(brokerId, id -> new Broker());
            if (!broker.idle.isEmpty()) {
                used = broker.idle.pop();
            } else if (broker.sessions < MOST_SESSIONS) {
                used = new Used(open.apply(brokerId), List.of());
                broker.sessions++;
            } else {
                broker.waiting.add(wanted);
                Futures.onEnd(wanted.result(), () -> withdraw(broker, wanted));
                return wanted.result();
            }
        }
        serve(broker, used, wanted);
        return wanted.result();
    }

    private synchronized void withdraw(Broker broker, Wanted wanted) {
        broker.waiting.remove(wanted);
    }

    private void serve(Broker broker, Used used, Wanted wanted) {
        FetchSession session = used.session();
        var _ = session.fetchUnthrottled(List.of(wanted.position()), used.previous())
                .whenComplete((result, problem) -> {
                    if (problem != null) {
                        session.close();
                        List<Wanted> others = abandon(broker);
                        wanted.result().completeExceptionally(problem);
                        others.forEach(other -> other.result().completeExceptionally(problem));
                        return;
                    }
                    if (!wanted.result().complete(result)) {
                        result.close();
                    }
                    Used free = new Used(session, List.of(wanted.position().partition()));
                    next(broker, free)
                            .ifPresentOrElse(
                                    next -> serve(broker, free, next),
                                    () -> later.execute(() -> closeIfIdle(broker, free)));
                });
    }

    private synchronized Optional<Wanted> next(Broker broker, Used free) {
        if (broker.waiting.isEmpty()) {
            broker.idle.push(free);
            return Optional.empty();
        }
        return Optional.of(broker.waiting.removeFirst());
    }

    private synchronized void closeIfIdle(Broker broker, Used used) {
        if (broker.idle.remove(used)) {
            broker.sessions--;
            used.session().close();
        }
    }

    private synchronized List<Wanted> abandon(Broker broker) {
        List<Wanted> waiting = List.copyOf(broker.waiting);
        broker.waiting.clear();
        broker.sessions--;
        return waiting;
    }
}
