// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.WireException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the first two reads of many partitions from one broker together: the bounds of each log, and the records of a small one. Small
 * partitions would otherwise take two round trips each. Errors and incomplete responses are left to the partition's own reads, and so is
 * the second read of a difference. For one thread, which it blocks.
 */
final class SharedFetches implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedFetches.class);

    private static final int SMALL_OFFSETS = 100;
    private static final int SMALL_BYTES = 16 << 10;

    /** Retention may have moved the log start offset of an older response. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Read(long offset, LogPart part, long atNanos) {}

    private final FetchSession session;
    private final Map<TopicIdPartition, Deque<Read>> ahead = new HashMap<>();
    /** Each partition is fetched ahead only once, because the rate limit counts only the bytes that are compared. */
    private final Set<TopicIdPartition> tried = new HashSet<>();

    private List<TopicIdPartition> inSession = List.of();

    /** @param session closed with this; not that of the partitions' own reads, because a session omits what it has already reported */
    SharedFetches(FetchSession session) {
        this.session = session;
    }

    /**
     * Returns the reader of a partition.
     *
     * @param following the partitions that will be read from this broker later
     * @param own serves every read that was not fetched ahead
     */
    ReplicaReader of(Connections.Found found, Supplier<List<Connections.Found>> following, ReplicaReader own)
            throws InterruptedException {
        if (tried.add(found.partition())) {
            List<Connections.Found> others = following.get().stream()
                    .filter(other -> !tried.contains(other.partition()))
                    .toList();
            if (!others.isEmpty()) {
                others.forEach(other -> tried.add(other.partition()));
                fetchAhead(Stream.concat(Stream.of(found), others.stream()).toList());
            }
        }
        Deque<Read> reads = Objects.requireNonNullElseGet(ahead.remove(found.partition()), ArrayDeque::new);
        return (offset, maxBytes) -> {
            Read next = reads.poll();
            if (next != null && next.offset() == offset && System.nanoTime() - next.atNanos() < FRESH_NANOS) {
                return CompletableFuture.completedFuture(next.part());
            }
            reads.clear();
            return own.read(offset, maxBytes);
        };
    }

    private void fetchAhead(List<Connections.Found> partitions) throws InterruptedException {
        List<FetchPosition> starts = new ArrayList<>();
        fetch(partitions.stream()
                        .map(one -> new FetchPosition(one.partition(), one.highWatermark(), -1, -1, 1))
                        .toList())
                .forEach((end, part) -> {
                    // A follower learns of the high watermark a moment after the leader.
                    if (part.highWatermark() >= end.fetchOffset()) {
                        keep(end, part);
                        long offsets = end.fetchOffset() - part.logStart();
                        if (part.logStart() >= 0 && offsets > 0 && offsets <= SMALL_OFFSETS) {
                            starts.add(new FetchPosition(end.partition(), part.logStart(), -1, -1, SMALL_BYTES));
                        }
                    }
                });
        fetch(starts).forEach((start, part) -> {
            // A partition whose records did not fit into the response looks like one without records.
            if (part.bytes().hasRemaining()) {
                keep(start, part);
            }
        });
    }

    private void keep(FetchPosition position, LogPart part) {
        ahead.computeIfAbsent(position.partition(), _ -> new ArrayDeque<>())
                .add(new Read(position.fetchOffset(), part, System.nanoTime()));
    }

    private Map<FetchPosition, LogPart> fetch(List<FetchPosition> positions) throws InterruptedException {
        if (positions.isEmpty()) {
            return Map.of();
        }
        List<TopicIdPartition> before = inSession;
        inSession = positions.stream().map(FetchPosition::partition).toList();
        try {
            return Connections.await(session.fetchUnthrottled(positions, before).thenApply(SharedFetches::parts));
        } catch (WireException e) {
            LOG.debug("{} partitions are read one at a time", positions.size(), e);
            return Map.of();
        }
    }

    private static Map<FetchPosition, LogPart> parts(FetchResult result) {
        try (result) {
            return result.partitions().stream()
                    .filter(answer -> answer.error() == Errors.NONE)
                    .collect(Collectors.toMap(FetchedPartition::position, BrokerReader::copy, (first, _) -> first));
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
