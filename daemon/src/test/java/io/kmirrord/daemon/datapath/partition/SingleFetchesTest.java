// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchTiming;
import io.kmirrord.protocol.FetchedPartition;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

final class SingleFetchesTest {
    private static final int PARTITIONS = 1_000;

    private final List<Session> sessions = new ArrayList<>();
    private final List<Runnable> later = new ArrayList<>();
    private final Queue<Session> inFlight = new ArrayDeque<>();
    private final SingleFetches fetches = new SingleFetches(
            broker -> {
                Session session = new Session();
                sessions.add(session);
                return session;
            },
            later::add);

    private final class Session implements FetchSession {
        private final Set<TopicIdPartition> partitions = new HashSet<>();
        private CompletableFuture<FetchResult> response = new CompletableFuture<>();
        private boolean closed;

        @Override
        public CompletableFuture<FetchResult> fetch(
                Collection<FetchPosition> changed, Collection<TopicIdPartition> removed) {
            partitions.removeAll(removed);
            changed.forEach(position -> partitions.add(position.partition()));
            response = new CompletableFuture<>();
            inFlight.add(this);
            return response;
        }

        @Override
        public void options(FetchOptions next) {
            throw new AssertionError("single fetches keep their size");
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private record Response(Set<TopicIdPartition> requested) implements FetchResult {
        @Override
        public List<FetchedPartition> partitions() {
            return List.of();
        }

        @Override
        public boolean throttled() {
            return false;
        }

        @Override
        public int sizeInBytes() {
            return 0;
        }

        @Override
        public BrokerConnection connection() {
            throw new AssertionError("single fetches do not compare connections");
        }

        @Override
        public FetchTiming timing() {
            return new FetchTiming(0, 0);
        }

        @Override
        public void close() {
            // It holds no buffer.
        }
    }

    private static TopicIdPartition partition(int index) {
        return new TopicIdPartition(Uuid.ONE_UUID, index, "orders");
    }

    private CompletableFuture<FetchResult> fetch(int broker, int index) {
        return fetches.fetch(broker, new FetchPosition(partition(index), 0, 0, -1, 1));
    }

    private List<CompletableFuture<FetchResult>> flood() {
        return IntStream.range(0, PARTITIONS).mapToObj(index -> fetch(1, index)).toList();
    }

    @Test
    void manyPartitionsShareFewSessionsAndEachIsFetchedAlone() {
        List<CompletableFuture<FetchResult>> results = flood();
        for (Session next = inFlight.poll(); next != null; next = inFlight.poll()) {
            next.response.complete(new Response(Set.copyOf(next.partitions)));
        }

        for (int index = 0; index < PARTITIONS; index++) {
            assertThat(results.get(index)).isCompletedWithValue(new Response(Set.of(partition(index))));
        }
        later.forEach(Runnable::run);
        assertThat(sessions).hasSize(SingleFetches.MOST_SESSIONS).allMatch(session -> session.closed);
    }

    @Test
    void anUnreachableBrokerFailsItsOwnFetchesAndIsTriedAgainLater() {
        List<CompletableFuture<FetchResult>> results = flood();
        List<Session> failing = List.copyOf(sessions);
        CompletableFuture<FetchResult> elsewhere = fetch(2, PARTITIONS);

        failing.forEach(session -> session.response.completeExceptionally(new IOException("unreachable")));

        assertThat(results).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(failing).allMatch(session -> session.closed);
        assertThat(elsewhere).isNotDone();
        assertThat(fetch(1, 0)).isNotDone();
        assertThat(sessions).hasSize(SingleFetches.MOST_SESSIONS + 2);
    }

    @Test
    void cancelledFetchesThatWaitAreNotSent() {
        flood().forEach(result -> result.cancel(false));

        int sent = 0;
        for (Session next = inFlight.poll(); next != null; next = inFlight.poll()) {
            next.response.complete(new Response(Set.of()));
            sent++;
        }

        assertThat(sent).isEqualTo(SingleFetches.MOST_SESSIONS);
    }

    @Test
    void anIdleSessionIsReusedAndNotClosedUnderItsNextFetch() {
        CompletableFuture<FetchResult> first = fetch(1, 0);
        Session session = inFlight.remove();
        session.response.complete(new Response(Set.of()));
        assertThat(first).isCompleted();

        assertThat(fetch(1, 1)).isNotDone();
        later.forEach(Runnable::run);

        assertThat(sessions).containsExactly(session);
        assertThat(session.partitions).containsExactly(partition(1));
        assertThat(session.closed).isFalse();
    }
}
