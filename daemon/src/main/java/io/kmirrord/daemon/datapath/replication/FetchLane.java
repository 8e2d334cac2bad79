// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.WireException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one fetch session for a changing set of partitions, which can belong to the fetchers of several shards, its members. The next
 * request is sent when every member has processed the response, so a partition that continues immediately never leaves the session.
 * Thread-safe; calls neither the session nor a member under its lock.
 */
final class FetchLane {
    /** From this size on, the bytes of a response cost more than the wake-ups that waiting for a round would save. */
    static final int LARGE_BYTES = 512 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(FetchLane.class);
    /** One broken connection is not reported as a failure; the session backs off before it connects again. */
    private static final int SILENT_FAILURES = 1;

    /** A request reserves its maximum size while the source holds it, so a long poll starts with this size. */
    private static final int LONG_POLL_BYTES = 1 << 20;

    private static final int SATURATED_BYTES = 2 << 20;

    private final Supplier<FetchSession> opener;
    private final FetchOptions options;
    private final Arrivals arrivals = new Arrivals();
    private final @Nullable FetchRounds rounds;
    private final Set<Member> members = new HashSet<>();
    private final Map<TopicIdPartition, Wanted> wanted = new LinkedHashMap<>();
    /** To be named in the next request. */
    private final Set<TopicIdPartition> changed = new HashSet<>();
    /** To be forgotten with the next request. */
    private final Set<TopicIdPartition> removed = new HashSet<>();
    /** The last reported offsets of all partitions in the session. */
    private final Map<TopicIdPartition, SourceLog> known = new HashMap<>();

    private @Nullable FetchSession session;
    private boolean inFlight;
    /** The number of members that have not processed the last response. */
    private int processing;

    /** The source completes the last request immediately, so an empty response does not mean that time has passed. */
    private boolean immediate;

    private boolean awaitsRound;
    private Runnable afterProcessing = () -> {};
    private boolean closed;
    private int failures;
    /** The session's connection at its last response; null before the first. */
    private @Nullable BrokerConnection connection;

    private Load load = Load.EMPTY;
    private long expectedBytes;

    /** A user of the lane. Called on any thread; must call {@link #processed} once for each call, and must not block. */
    interface Member {
        void responded(Response response);

        /** Reports a failed request. If {@code ends}, the member must end its targets; otherwise the request is retried. */
        void failed(WireException cause, boolean ends);
    }

    /** The amount of records in a response. */
    enum Load {
        EMPTY,
        SMALL,
        /** Large, or without some records that the source has. */
        LARGE,
        /** So large, directly after a large one, that one connection may be too slow. */
        SATURATED;

        boolean isLarge() {
            return this == LARGE || this == SATURATED;
        }
    }

    /**
     * A member's part of a response.
     *
     * @param whole only to be measured
     * @param partitions to be closed by the member
     */
    record Response(FetchResult whole, List<FetchedPartition> partitions, Load load, boolean reconnected) {}

    /** A target for which the last response had no records. The offsets are -1 until the source has reported them. */
    record Unchanged(FetchTarget target, long highWatermark, long logStart) {}

    /** The offsets that the session last reported. A response includes a partition again only when one of them changes, or with data. */
    private static final class SourceLog {
        private long highWatermark = -1;
        private long start = -1;
    }

    private record Wanted(Member member, FetchTarget target, SourceLog log) {}

    /**
     * @param options of the opener's sessions
     * @param rounds null for a catch-up lane, which never waits for one
     */
    FetchLane(Supplier<FetchSession> opener, FetchOptions options, @Nullable FetchRounds rounds) {
        this.opener = opener;
        this.options = options;
        this.rounds = rounds;
    }

    synchronized void join(Member member) {
        members.add(member);
    }

    /** Removes a member and its partitions. The last one closes the lane. */
    void leave(Member member) {
        synchronized (this) {
            members.remove(member);
            targets(member).forEach(target -> remove(target.position().partition()));
            if (!members.isEmpty()) {
                return;
            }
            closed = true;
        }
        closeSession();
    }

    /** Adds or replaces a partition's target. Returns false if it would have to wait for a long poll that is in flight. */
    synchronized boolean offer(Member member, FetchTarget target) {
        if (closed || (inFlight && rounds != null)) {
            return false;
        }
        TopicIdPartition partition = target.position().partition();
        wanted.put(partition, new Wanted(member, target, known.computeIfAbsent(partition, unknown -> new SourceLog())));
        changed.add(partition);
        removed.remove(partition);
        return true;
    }

    synchronized void remove(TopicIdPartition partition) {
        if (wanted.remove(partition) != null) {
            changed.remove(partition);
            removed.add(partition);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Members are distinguished by identity.
    synchronized List<FetchTarget> targets(Member member) {
        return wanted.values().stream()
                .filter(each -> each.member() == member)
                .map(Wanted::target)
                .toList();
    }

    /** Returns the target that the last request had at a position, or null if it has been removed or replaced since. */
    synchronized @Nullable FetchTarget requested(FetchPosition position) {
        Wanted now = wanted.get(position.partition());
        return now == null
                        || changed.contains(position.partition())
                        || !now.target().position().equals(position)
                ? null
                : now.target();
    }

    /** Returns the targets of the last request that a member still has after it has processed its partitions of the response. */
    @SuppressWarnings("ReferenceEquality") // Members are distinguished by identity.
    synchronized List<Unchanged> unchanged(Member member) {
        List<Unchanged> found = new ArrayList<>();
        wanted.forEach((partition, each) -> {
            if (each.member() == member && !changed.contains(partition)) {
                found.add(new Unchanged(each.target(), each.log().highWatermark, each.log().start));
            }
        });
        return found;
    }

    /** Sends the next request if it is due. */
    void pump() {
        pump(false);
    }

    private void pump(boolean roundStarts) {
        List<FetchPosition> positions;
        List<TopicIdPartition> gone;
        FetchOptions next;
        synchronized (this) {
            awaitsRound &= !roundStarts;
            if (inFlight || processing > 0 || awaitsRound || closed || wanted.isEmpty()) {
                return;
            }
            inFlight = true;
            positions = changed.stream()
                    .map(wanted::get)
                    .filter(Objects::nonNull)
                    .map(each -> each.target().position())
                    .toList();
            gone = List.copyOf(removed);
            gone.forEach(known::remove);
            changed.clear();
            removed.clear();
            immediate = roundStarts && rounds != null && arrivals.areFrequent(rounds.interval());
            next = nextOptions();
        }
        // The responses of the other source brokers wait briefly for this one.
        Runnable arrived = roundStarts ? expectAppends() : () -> {};
        var _ = send(positions, gone, next).whenComplete((result, problem) -> {
            (result == null ? failed(problem) : answered(result)).forEach(Runnable::run);
            arrived.run();
        });
    }

    private FetchOptions nextOptions() {
        if (rounds == null) {
            return options;
        }
        int bytes = (int) Math.min(options.maxBytes(), Math.max(LONG_POLL_BYTES, expectedBytes));
        return new FetchOptions(options.maxWaitMs(), immediate ? 0 : options.minBytes(), bytes);
    }

    private Runnable expectAppends() {
        return rounds == null ? () -> {} : rounds.expectAppends();
    }

    private CompletableFuture<FetchResult> send(
            List<FetchPosition> positions, List<TopicIdPartition> gone, FetchOptions next) {
        try {
            FetchSession open = Objects.requireNonNullElseGet(session(), opener);
            if (!keep(open)) {
                open.close();
                return CompletableFuture.failedFuture(new IllegalStateException("the lane is closed"));
            }
            open.options(next);
            return open.fetch(positions, gone);
        } catch (RuntimeException e) {
            // The broker has left the cluster, so its metadata is no longer available.
            return CompletableFuture.failedFuture(e);
        }
    }

    private synchronized @Nullable FetchSession session() {
        return session;
    }

    private synchronized boolean keep(FetchSession open) {
        session = closed ? null : open;
        return !closed;
    }

    private void closeSession() {
        FetchSession open;
        synchronized (this) {
            open = session;
            session = null;
            connection = null;
            known.clear();
        }
        if (open != null) {
            open.close();
        }
    }

    /** Returns the calls that hand the response over. */
    private synchronized List<Runnable> answered(FetchResult result) {
        if (closed) {
            return List.of(result::close);
        }
        failures = 0;
        boolean reconnected = connection != null && !connection.equals(result.connection());
        connection = result.connection();
        load = loadOf(result);
        if (load != Load.EMPTY && rounds != null) {
            arrivals.add(rounds.interval());
        }
        expectedBytes = load == Load.EMPTY ? 0 : Math.max(4L * result.sizeInBytes(), expectedBytes / 2);
        startProcessing();
        return divide(result, reconnected);
    }

    private Load loadOf(FetchResult result) {
        long bytes = 0;
        boolean withheld = false;
        for (FetchedPartition answer : result.partitions()) {
            bytes += answer.records().readableBytes();
            withheld |= !answer.records().isReadable()
                    && answer.highWatermark() > answer.position().fetchOffset();
        }
        if (bytes == 0) {
            return Load.EMPTY;
        }
        if (bytes >= Math.min(SATURATED_BYTES, options.maxBytes() / 2) && load.isLarge()) {
            return Load.SATURATED;
        }
        return bytes >= LARGE_BYTES || withheld ? Load.LARGE : Load.SMALL;
    }

    private List<Runnable> divide(FetchResult result, boolean reconnected) {
        List<Runnable> calls = new ArrayList<>();
        Map<Member, List<FetchedPartition>> parts = new HashMap<>();
        for (FetchedPartition answer : result.partitions()) {
            TopicIdPartition partition = answer.position().partition();
            SourceLog log = known.get(partition);
            if (log != null && answer.error() == Errors.NONE) {
                log.highWatermark = answer.highWatermark();
                log.start = answer.logStartOffset();
            }
            Wanted now = wanted.get(partition);
            if (now == null) {
                calls.add(answer::close);
            } else {
                parts.computeIfAbsent(now.member(), first -> new ArrayList<>()).add(answer);
            }
        }
        for (Member member : members) {
            Response response = new Response(result, parts.getOrDefault(member, List.of()), load, reconnected);
            calls.add(() -> member.responded(response));
        }
        return calls;
    }

    /** Returns the calls that report the failure. */
    private synchronized List<Runnable> failed(@Nullable Throwable problem) {
        if (closed) {
            return List.of();
        }
        WireException cause = problem instanceof WireException wire
                ? wire
                : new WireException(ErrorCategory.RETRY, String.valueOf(problem), problem);
        LOG.debug("fetch failed: {}", cause.getMessage());
        // The session keeps its partitions, but a request that never left may not have reached it.
        changed.addAll(wanted.keySet());
        load = Load.EMPTY;
        startProcessing();
        boolean ends = ++failures > SILENT_FAILURES;
        List<Runnable> calls = new ArrayList<>();
        if (ends) {
            calls.add(this::closeSession);
        }
        members.forEach(member -> calls.add(() -> member.failed(cause, ends)));
        return Collections.unmodifiableList(calls);
    }

    private void startProcessing() {
        inFlight = false;
        processing = members.size();
        afterProcessing = expectAppends();
    }

    /** A member has processed a response or a failure. */
    void processed() {
        Runnable after;
        synchronized (this) {
            if (--processing > 0) {
                return;
            }
            after = afterProcessing;
            boolean waits = load == Load.SMALL || (load == Load.EMPTY && immediate && failures == 0);
            awaitsRound = waits && rounds != null && rounds.interval().atNextRound(() -> pump(true));
        }
        after.run();
        pump();
    }
}
