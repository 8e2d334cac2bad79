// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.datapath.replication.FetchLane.Load;
import io.kmirrord.daemon.threads.CpuShare;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a shard's partitions from one source broker, in three lanes with a session each:
 * <ul>
 *   <li><em>catch-up</em>, for partitions that start or lag. Its requests wait 20 ms at most, so a partition can always join it;
 *   <li><em>active</em>, for partitions that are up to date and had records recently;
 *   <li><em>idle</em>, for the others, because the source visits every partition of a session for each request.
 * </ul> The last two are shared by all shards, fetch in {@linkplain FetchRounds rounds}, and their requests can wait for
 * {@code fetch.max.wait.ms}. A partition can join them only between two requests, and is fetched in another lane until then. While limits
 * delay a partition, it is in no lane until its turn. Confined to the shard's queue.
 */
public final class BrokerFetcher implements AutoCloseable {
    private static final int CATCH_UP_WAIT_MS = 20;
    private static final Duration UNCHANGED_EVERY = Duration.ofSeconds(1);

    private final Map<TopicIdPartition, Place> places = new HashMap<>();
    /** The partitions that wait for their turn. */
    private final Map<TopicIdPartition, FetchTarget> held = new HashMap<>();

    private final Membership catchUp;
    private final Membership active;
    private final Membership idle;
    private final List<Membership> memberships;
    private final EventQueue queue;
    private final FetchPace.Mirror pace;
    private final FetchRounds rounds;
    private final ReadAheads ahead;
    private final int maxWaitMs;
    private final Runnable refresh;
    private final Runnable onInterruption;
    /** An interruption was reported, and the broker has not responded since. */
    private boolean interrupted;
    /** The connection of the last response in any lane or to a read-ahead; null if there was none since the last interruption. */
    private @Nullable BrokerConnection lastConnection;

    private boolean pumping;
    private boolean closed;

    /** A partition's lane, and the history that selects its next one. */
    private static final class Place {
        /** Null between two fetches. */
        private @Nullable FetchTarget target;
        /** The lane membership of the current or last fetch. */
        private Membership in;
        /** The time of the last records that were not part of a catch-up. */
        private @Nullable Long recordsNanos;
        /** Its last records came at a throughput that needs the connections of all shards. */
        private boolean bulk;

        private Place(Membership in) {
            this.in = in;
        }
    }

    /**
     * Creates a fetcher; nothing is connected before the first fetch.
     *
     * @param refresh requests source metadata; called when the broker cannot be reached
     * @param onInterruption called on the queue when the broker may have been restarted, before any data that it returned since
     */
    public BrokerFetcher(
            EventQueue queue,
            WireClient source,
            int brokerId,
            FetchOptions options,
            FetchPace.Mirror pace,
            FetchRounds rounds,
            Runnable refresh,
            Runnable onInterruption) {
        this.onInterruption = onInterruption;
        this.refresh = refresh;
        this.queue = queue;
        this.pace = pace;
        this.rounds = rounds;
        maxWaitMs = options.maxWaitMs();
        int maxBytes = options.maxBytes();
        FetchOptions brief = new FetchOptions(Math.min(CATCH_UP_WAIT_MS, maxWaitMs), options.minBytes(), maxBytes);
        FetchRounds.Lanes shared = rounds.lanes(
                brokerId, () -> new FetchLane(() -> source.openSession(brokerId, options), options, rounds));
        catchUp = new Membership(new FetchLane(() -> source.openSession(brokerId, brief), brief, null));
        active = new Membership(shared.active());
        idle = new Membership(shared.idle());
        memberships = List.of(catchUp, active, idle);
        ahead = new ReadAheads(
                queue, () -> source.parallelFetches(brokerId), maxBytes, pace, this::ordinary, this::respondedOn);
        memberships.forEach(each -> each.lane.join(each));
    }

    /** Requests data for a partition, replacing its previous fetch target. */
    public void fetch(FetchTarget target) {
        leave(target.position().partition());
        if (!ahead.take(target)) {
            ordinary(target);
        }
    }

    private void leave(TopicIdPartition partition) {
        held.remove(partition);
        Place place = places.get(partition);
        if (place != null && place.target != null) {
            place.target = null;
            place.in.lane.remove(partition);
            memberships.forEach(each -> each.joining.remove(place));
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
        Place place = places.computeIfAbsent(target.position().partition(), first -> new Place(catchUp));
        // After a silence, only a lane that was connected before can notice that the broker's host has crashed.
        if (!target.caughtUp() || place.bulk || !isResponding()) {
            catchUp.admit(place, target);
            return;
        }
        Membership home = homeOf(place);
        if (home.admit(place, target)) {
            return;
        }
        // A busy partition has records in every response of the other lane, so sendHome would never move it.
        if ((place.in == idle && home == active && idle.admit(place, target)) || catchUp.admit(place, target)) {
            home.joining.add(place);
        }
    }

    private Membership homeOf(Place place) {
        return isWithin(place.recordsNanos, rounds.idleAfter()) ? active : idle;
    }

    private boolean isResponding() {
        return active.isResponding() || idle.isResponding() || catchUp.isResponding();
    }

    /** Notices a restart that broke no fetch, because the next fetch used another lane or was a read-ahead. */
    private void respondedOn(BrokerConnection connection) {
        if (!closed && lastConnection != null && !lastConnection.equals(connection) && !lastConnection.isOpen()) {
            interrupt();
        }
        lastConnection = connection;
    }

    private void interrupt() {
        interrupted = true;
        lastConnection = null;
        memberships.forEach(each -> each.respondedNanos = null);
        onInterruption.run();
    }

    private static boolean isWithin(@Nullable Long nanos, Duration time) {
        return nanos != null && System.nanoTime() - nanos < time.toNanos();
    }

    /** Stops fetching a partition, and discards a response in flight. Unknown partitions are ignored. */
    public void stop(TopicIdPartition partition) {
        ahead.stop(partition);
        leave(partition);
        places.remove(partition);
    }

    /** Partitions that are being fetched. */
    public int size() {
        return (int) places.values().stream()
                        .filter(place -> place.target != null)
                        .count()
                + held.size()
                + ahead.waiting();
    }

    /** Pause between two calls of {@link FetchListener#unchanged} for a partition without new records. */
    Duration unchangedEvery() {
        return Collections.max(List.of(active.share.pause(UNCHANGED_EVERY), idle.share.pause(UNCHANGED_EVERY)))
                .plusMillis(rounds.interval().millis());
    }

    /** Releases the memory of stalled partitions. To be called periodically. */
    void expire() {
        ahead.expire();
    }

    /** Ends a fetch, before its listener is called. */
    private void done(FetchTarget target, int bytes) {
        leave(target.position().partition());
        pace.spent(bytes - target.countedBytes(), target.farBehind(), target.allowance());
    }

    /** Sends one request for all fetches that the pending events add. */
    private void pumpSoon() {
        if (!pumping) {
            pumping = true;
            queue.post(() -> {
                pumping = false;
                memberships.forEach(each -> each.lane.pump());
            });
        }
    }

    @Override
    public void close() {
        closed = true;
        places.clear();
        held.clear();
        ahead.close();
        memberships.forEach(each -> each.lane.leave(each));
    }

    /** This fetcher's part in a lane. */
    private final class Membership implements FetchLane.Member {
        private final FetchLane lane;
        /** Partitions of other lanes that move to this lane before the next request. */
        private final Set<Place> joining = new LinkedHashSet<>();

        private final CpuShare share = new CpuShare();
        private long unchangedNanos = System.nanoTime();
        /** Null if there was no response since the last interruption. */
        private @Nullable Long respondedNanos;

        private Membership(FetchLane lane) {
            this.lane = lane;
        }

        /** Moves a partition to this lane from any other lane, if this lane accepts it now. */
        private boolean admit(Place place, FetchTarget target) {
            if (!lane.offer(this, target)) {
                return false;
            }
            leave(target.position().partition());
            place.target = target;
            place.in = this;
            pumpSoon();
            return true;
        }

        private void admitJoining() {
            while (!joining.isEmpty()) {
                Place place = joining.iterator().next();
                if (!admit(place, Objects.requireNonNull(place.target))) {
                    return;
                }
            }
        }

        private boolean isResponding() {
            return isWithin(
                    respondedNanos,
                    Duration.ofMillis(
                            Math.max(1_000, 2L * maxWaitMs) + rounds.interval().millis()));
        }

        @Override
        public void responded(FetchLane.Response response) {
            process(() -> distribute(response), () -> response.partitions().forEach(FetchedPartition::close));
        }

        @Override
        public void failed(WireException cause, boolean ends) {
            process(() -> fail(cause, ends), () -> {});
        }

        private void process(Runnable work, Runnable ifClosed) {
            boolean posted = queue.post(() -> {
                try {
                    (closed ? ifClosed : work).run();
                } finally {
                    // Runs after the events that the work posted: under a limit, they return its partitions to the
                    // lane.
                    if (!queue.post(lane::processed)) {
                        lane.processed();
                    }
                }
            });
            if (!posted) {
                ifClosed.run();
                lane.processed();
            }
        }

        private void distribute(FetchLane.Response response) {
            noteConnection(response);
            if (this == catchUp && response.load() != Load.EMPTY) {
                ahead.measured(response.whole());
            }
            response.partitions().forEach(answer -> deliver(answer, response.load()));
            // A throttled response confirms no end offset. Without confirmations, SourceEnds requests the end offsets.
            if (!response.whole().throttled() && System.nanoTime() - unchangedNanos >= 0) {
                share.run(this::reportUnchanged);
                unchangedNanos =
                        System.nanoTime() + share.pause(UNCHANGED_EVERY).toNanos();
            }
            if (this == catchUp && !response.whole().throttled()) {
                for (FetchLane.Unchanged each : lane.unchanged(this)) {
                    if (response.load() == Load.EMPTY
                            || each.highWatermark() <= each.target().position().fetchOffset()) {
                        sendHome(placeOf(each.target()));
                    }
                }
            }
            active.admitJoining();
            idle.admitJoining();
        }

        /**
         * Runs before the listeners get a response, so that the data of a new connection can still be discarded. A broker closes
         * unused connections, so a new one for an unused lane is no sign of a restart while another lane gets responses.
         */
        private void noteConnection(FetchLane.Response response) {
            if (response.reconnected() && !interrupted && (isResponding() || !BrokerFetcher.this.isResponding())) {
                interrupt();
            }
            respondedOn(response.whole().connection());
            interrupted = false;
            respondedNanos = System.nanoTime();
        }

        private Place placeOf(FetchTarget target) {
            return Objects.requireNonNull(places.get(target.position().partition()));
        }

        private void deliver(FetchedPartition answer, Load load) {
            FetchTarget target = lane.requested(answer.position());
            if (target == null) {
                answer.close();
                return;
            }
            int bytes = answer.records().readableBytes();
            if (bytes > 0 || answer.error() != Errors.NONE || answer.divergingEpoch() != null) {
                done(target, bytes);
            }
            if (bytes > 0) {
                Place place = placeOf(target);
                place.bulk = this == catchUp ? load.isLarge() : load == Load.SATURATED;
                if (target.caughtUp() || this != catchUp) {
                    place.recordsNanos = System.nanoTime();
                }
                ahead.answered(answer, target.allowance());
            }
            target.listener().fetched(answer);
        }

        private void reportUnchanged() {
            for (FetchLane.Unchanged each : lane.unchanged(this)) {
                Place place = places.get(each.target().position().partition());
                // An earlier listener may have changed the fetch target.
                if (place != null && each.target().equals(place.target) && each.highWatermark() >= 0) {
                    if (this == active) {
                        sendHome(place);
                    }
                    each.target().listener().unchanged(each.highWatermark(), each.logStart());
                }
            }
        }

        private void sendHome(Place place) {
            Membership home = homeOf(place);
            if (home != this) {
                home.joining.add(place);
            }
        }

        private void fail(WireException cause, boolean ends) {
            refresh.run();
            if (ends) {
                List<FetchTarget> all = lane.targets(this);
                all.forEach(target -> done(target, 0));
                all.forEach(target -> target.listener().failed(cause));
            }
            interrupt();
        }
    }
}
