// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchTiming;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.WireException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A fetch session that responds to its pending request as soon as there is data or an error. Locked by its source. */
final class FakeSession implements FetchSession {
    private final FakeSource source;
    private final Map<TopicIdPartition, FetchPosition> positions = new LinkedHashMap<>();
    /** The last reported end offset of each partition. A partition without data is included only if that offset changed (KIP-227). */
    private final Map<TopicIdPartition, Long> ends = new HashMap<>();

    private @Nullable CompletableFuture<FetchResult> waiting;

    private int maxBytes;
    private boolean holds = true;
    private BrokerConnection connection = () -> false;

    FakeSession(FakeSource source) {
        this.source = source;
    }

    @Override
    public void options(FetchOptions next) {
        synchronized (source) {
            maxBytes = next.maxBytes();
            holds = next.minBytes() > 0;
        }
    }

    @Override
    public CompletableFuture<FetchResult> fetch(
            Collection<FetchPosition> changed, Collection<TopicIdPartition> removed) {
        CompletableFuture<FetchResult> future = new CompletableFuture<>();
        source.change(() -> {
            if (waiting != null) {
                throw new IllegalStateException("the last fetch has not completed yet");
            }
            if (!connection.isOpen()) {
                int restarts = source.restarts.get();
                connection = () -> source.restarts.get() == restarts;
            }
            int added = (int) changed.stream()
                    .filter(position -> !positions.containsKey(position.partition()))
                    .count();
            source.fetches.add(new FakeSource.Fetch(added, removed.size(), maxBytes));
            removed.forEach(positions::remove);
            removed.forEach(ends::remove);
            changed.forEach(position -> {
                positions.remove(position.partition());
                positions.put(position.partition(), position);
            });
            if (source.takeFailure()) {
                future.completeExceptionally(new WireException(Errors.NETWORK_EXCEPTION, "broken off"));
                return;
            }
            waiting = future;
            wake();
            if (!holds && !source.stalled) {
                expire();
            }
        });
        return future;
    }

    /** Fails the request in flight, if failures are due. */
    void breakOff() {
        source.change(() -> {
            if (waiting != null && source.takeFailure()) {
                close();
            }
        });
    }

    Set<TopicIdPartition> asked() {
        return waiting == null ? Set.of() : Set.copyOf(positions.keySet());
    }

    /** Completes the pending request if there is anything to report. */
    void wake() {
        source.change(() -> {
            CompletableFuture<FetchResult> open = waiting;
            if (open == null || source.stalled) {
                return;
            }
            List<FetchedPartition> answers = new ArrayList<>();
            positions.values().forEach(position -> answer(position, answers));
            if (!answers.isEmpty()) {
                waiting = null;
                complete(open, new Result(List.copyOf(answers), source.roundTripNanos, false, connection));
            }
        });
    }

    /** Times out the pending request, and responds with the partitions whose end offset has changed. */
    void expire() {
        source.change(() -> {
            CompletableFuture<FetchResult> open = waiting;
            if (open == null) {
                return;
            }
            List<FetchedPartition> answers = new ArrayList<>();
            positions.forEach((partition, position) -> {
                long end = source.end(partition.topicPartition());
                if (!Objects.equals(ends.put(partition, end), end)) {
                    long start = source.start(partition.topicPartition());
                    answers.add(new FakeFetched(source, position, Errors.NONE, end, start, new byte[0]));
                }
            });
            waiting = null;
            complete(open, new Result(List.copyOf(answers), source.roundTripNanos, false, connection));
        });
    }

    /** Responds to the pending request as a broker does when the client exceeds its quota. */
    void throttle() {
        source.change(() -> {
            CompletableFuture<FetchResult> open = waiting;
            waiting = null;
            if (open != null) {
                complete(open, new Result(List.of(), source.roundTripNanos, true, connection));
            }
        });
    }

    private void complete(CompletableFuture<FetchResult> open, Result result) {
        source.due.add(() -> open.complete(result));
    }

    private void answer(FetchPosition position, List<FetchedPartition> answers) {
        var partition = position.partition().topicPartition();
        long start = source.start(partition);
        long end = source.end(partition);
        Errors rejection = source.rejectedEpochs.get(position.currentLeaderEpoch());
        if (rejection != null) {
            answers.add(new FakeFetched(source, position, rejection, -1, -1, new byte[0]));
            return;
        }
        if (position.fetchOffset() < source.denied.getOrDefault(partition, 0L)) {
            answers.add(new FakeFetched(source, position, Errors.TOPIC_AUTHORIZATION_FAILED, -1, -1, new byte[0]));
            return;
        }
        if (position.fetchOffset() < start || position.fetchOffset() > end) {
            answers.add(new FakeFetched(source, position, Errors.OFFSET_OUT_OF_RANGE, -1, -1, new byte[0]));
            return;
        }
        int bytes = 0;
        List<byte[]> found = new ArrayList<>();
        for (FakeBatch batch : source.logs.getOrDefault(partition, List.of())) {
            if (batch.nextOffset() > position.fetchOffset()
                    && (found.isEmpty() || bytes + batch.size() <= position.maxBytes())) {
                found.add(batch.bytes());
                bytes += batch.size();
            }
        }
        if (!found.isEmpty()) {
            byte[] all = new byte[bytes];
            int at = 0;
            for (byte[] batch : found) {
                System.arraycopy(batch, 0, all, at, batch.length);
                at += batch.length;
            }
            ends.put(position.partition(), end);
            source.fetchedBytes.addAndGet(bytes);
            answers.add(new FakeFetched(source, position, Errors.NONE, end, start, all));
        }
    }

    @Override
    public void close() {
        source.change(() -> {
            CompletableFuture<FetchResult> open = waiting;
            waiting = null;
            if (open != null) {
                source.due.add(() -> open.completeExceptionally(new WireException(Errors.NETWORK_EXCEPTION, "closed")));
            }
        });
    }

    private record Result(List<FetchedPartition> partitions, long nanos, boolean throttled, BrokerConnection connection)
            implements FetchResult {
        @Override
        public int sizeInBytes() {
            return partitions.stream()
                    .mapToInt(p -> p.records().readableBytes())
                    .sum();
        }

        @Override
        public FetchTiming timing() {
            return new FetchTiming(nanos, nanos);
        }

        @Override
        public void close() {
            for (FetchedPartition partition : partitions) {
                ((FakeFetched) partition).close();
            }
        }
    }
}
