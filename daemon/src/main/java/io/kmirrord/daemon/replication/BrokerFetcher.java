// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import io.kmirrord.daemon.limits.FetchPace;
import io.kmirrord.daemon.shard.EventQueue;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.WireClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Fetches from one source broker, in two lanes with a session each, so that hot partitions never starve cold ones, and
 * a hot one that paused is not held up by a request that waits for cold ones:
 * <ul>
 *   <li><em>catch-up</em>: where a partition begins and stays as long as data comes; requests wait 20 ms at most;
 *   <li><em>steady</em>: where it goes after {@code fetch.max.wait.ms} without records; requests wait that long. Moving it
 *       sooner would delay its records: on its return it waits for the catch-up lane's request in flight.
 * </ul>
 * Within a lane the source takes care of order: a partition that got data goes to the end of its session. Where limits hold a partition
 * back, it is in no lane until its turn.
 */
public final class BrokerFetcher implements AutoCloseable {
    private static final int CATCH_UP_WAIT_MS = 20;
    private static final int STEADY_MAX_BYTES = 1 << 20;

    private final Map<TopicIdPartition, FetchLane> where = new HashMap<>();
    /** Those that wait for their turn. */
    private final Map<TopicIdPartition, FetchTarget> held = new HashMap<>();

    private final FetchLane catchUp;
    private final FetchLane steady;
    private final EventQueue queue;
    private final FetchPace.Mirror pace;
    private final ReadAheads ahead;
    private final Duration patience;
    private final Runnable onInterruption;
    /** An interruption was reported, and the broker has not responded since. */
    private boolean interrupted;

    private boolean pumping;

    /**
     * Makes a fetcher; nothing is connected before the first fetch.
     *
     * @param refresh asks for source metadata; called when the broker cannot be reached
     * @param onInterruption called on the queue when the broker may have been restarted, before any data that it returned since
     */
    public BrokerFetcher(
            EventQueue queue,
            WireClient source,
            int brokerId,
            FetchOptions options,
            FetchPace.Mirror pace,
            Runnable refresh,
            Runnable onInterruption) {
        this.onInterruption = onInterruption;
        this.queue = queue;
        this.pace = pace;
        patience = Duration.ofMillis(options.maxWaitMs());
        FetchOptions short_ = new FetchOptions(
                Math.min(CATCH_UP_WAIT_MS, options.maxWaitMs()), options.minBytes(), options.maxBytes());
        FetchOptions long_ = new FetchOptions(
                options.maxWaitMs(), options.minBytes(), Math.min(STEADY_MAX_BYTES, options.maxBytes()));
        catchUp = new FetchLane(queue, () -> source.openSession(brokerId, short_), this, refresh);
        steady = new FetchLane(queue, () -> source.openSession(brokerId, long_), this, refresh);
        ahead = new ReadAheads(queue, () -> source.parallelFetches(brokerId), options.maxBytes(), pace, this::ordinary);
    }

    /** Wants data; replaces what was wanted of the partition before. */
    public void fetch(FetchTarget target) {
        if (ahead.take(target)) {
            leave(target.position().partition());
        } else {
            ordinary(target);
        }
    }

    private void leave(TopicIdPartition partition) {
        held.remove(partition);
        FetchLane lane = where.remove(partition);
        if (lane != null) {
            lane.remove(partition);
        }
    }

    private void ordinary(FetchTarget target) {
        if (pace.turn(
                target.countedBytes(),
                target.farBehind(),
                target.allowance(),
                () -> queue.post(() -> turned(target)))) {
            send(target);
        } else {
            leave(target.position().partition());
            held.put(target.position().partition(), target);
        }
    }

    private void turned(FetchTarget target) {
        if (held.remove(target.position().partition(), target)) {
            send(target);
        } else {
            pace.spent(-target.countedBytes(), target.farBehind(), target.allowance());
        }
    }

    private void send(FetchTarget target) {
        TopicIdPartition partition = target.position().partition();
        held.remove(partition);
        FetchLane lane = where.put(partition, catchUp);
        if (lane != null && lane != catchUp) {
            lane.remove(partition);
        }
        catchUp.put(target);
        pumpSoon();
    }

    /** Wants no more of a partition; an answer under way is thrown away. Unknown ones are ignored. */
    public void stop(TopicIdPartition partition) {
        ahead.stop(partition);
        leave(partition);
    }

    /** Partitions that are being fetched. */
    public int size() {
        return where.size() + held.size() + ahead.waiting();
    }

    /** Pause between two calls of {@link FetchListener#unchanged} for a partition without new records. */
    Duration unchangedEvery() {
        return steady.unchangedEvery();
    }

    /** Gives back memory of copies that stand still; to be called again and again. */
    void expire() {
        ahead.expire();
    }

    /** Called by a lane after a failed fetch. */
    void interrupted() {
        interrupted = true;
        onInterruption.run();
    }

    /**
     * Called by a lane with each response, before its listeners. A broker closes idle connections, so a new connection is no sign of
     * a restart while the other lane keeps getting responses.
     */
    void responded(FetchLane lane, boolean reconnected) {
        FetchLane other = lane == steady ? catchUp : steady;
        if (reconnected && !interrupted && !other.answeredWithin(patience.multipliedBy(2))) {
            onInterruption.run();
        }
        interrupted = false;
    }

    /** Called by a lane with each answer that has data, before {@link #answered}. */
    void measured(FetchResult result) {
        ahead.measured(result);
    }

    /** Called by a lane with the data for a partition, before its listener. */
    void answered(FetchTarget target, FetchedPartition answer) {
        ahead.answered(answer, target.allowance());
    }

    /** Called by a lane when a fetch has ended, before its listener, with the bytes that it brought. */
    void done(FetchTarget target, int bytes) {
        where.remove(target.position().partition());
        pace.spent(bytes - target.countedBytes(), target.farBehind(), target.allowance());
    }

    /** Called by a lane when all listeners of an answer were called. */
    void idle() {
        if (steady.idle()) {
            for (FetchTarget cold : catchUp.takeCold(patience)) {
                where.put(cold.position().partition(), steady);
                steady.put(cold);
            }
        }
        pumpSoon();
    }

    /** Sends once for all that the events at hand want. */
    private void pumpSoon() {
        if (!pumping) {
            pumping = true;
            queue.post(() -> {
                pumping = false;
                catchUp.pump();
                steady.pump();
            });
        }
    }

    @Override
    public void close() {
        where.clear();
        held.clear();
        ahead.close();
        catchUp.close();
        steady.close();
    }
}
