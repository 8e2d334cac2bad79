// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.DiskSpace;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The room that one log directory of a follower has granted to this leader. The follower counts the grants of all its leaders against its
 * free space, so their appends together cannot exceed it, however fast they are. A follower that does not respond is absent, and limits
 * nothing. Thread-safe; {@link #take} blocks, so the caller may hold no lock.
 */
final class FollowerGrant {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.replicas");

    /** Other writers fill the volume too, so a grant is renewed even if it is not used up. */
    private static final long RENEW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Near the floor, other writers can take all the room within that time, so only small appends share a measurement. */
    private static final long UNMEASURED_BYTES = 256 << 10;

    /** The partitions that retry together share one rejection. */
    private static final long REJECTION_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The longest wait once the connection exists, because the waiting threads also serve other partitions and stops. */
    private static final long BRIEF_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long ABSENT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A broker without the query gets it only with a restart, and logs every attempt. */
    private static final long UNSUPPORTED_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** Sends a {@link DiskQuery}, with the result of {@link PeerLink#send}. */
    interface Follower {
        Future<List<String>> request(long unfetchedBytes, long neededBytes);
    }

    /** Returns the bytes of a partition for which the follower must keep room, given an upper bound of those that this leader appended. */
    interface Backlog {
        long of(TopicIdPartition partition, long appendedBytes);
    }

    private enum State {
        NEW,
        GRANTED,
        AMPLE,
        REJECTED,
        ABSENT,
        UNSUPPORTED
    }

    private final int broker;
    private final Follower follower;
    private final Backlog backlog;
    private final LongSupplier nanos;

    /** Upper bounds of the bytes that were appended and not yet fetched. */
    private final Map<TopicIdPartition, Long> unfetched = new HashMap<>();

    private State state = State.NEW;
    private boolean supported;
    private String rejection = "";
    private long remaining;
    private long writing;
    private long takenSinceRequest;
    private long requestNanos;
    private long grantNanos;
    private @Nullable Future<List<String>> response;

    FollowerGrant(int broker, Follower follower, Backlog backlog, LongSupplier nanos) {
        this.broker = broker;
        this.follower = follower;
        this.backlog = backlog;
        this.nanos = nanos;
        this.requestNanos = nanos.getAsLong();
    }

    /**
     * Takes room for an append, which the caller must then report as {@link #finished}.
     *
     * @throws BridgeException {@link ErrorCode#DISK_LOW}
     */
    synchronized void take(long bytes) throws BridgeException {
        receive(patience(bytes));
        if (isDue(bytes)) {
            request(bytes);
            receive(patience(bytes));
        }
        if (state == State.REJECTED) {
            throw new BridgeException(ErrorCode.DISK_LOW, rejection);
        }
        if (response != null && (state == State.GRANTED || (state == State.AMPLE && remaining < bytes))) {
            throw new BridgeException(
                    ErrorCode.DISK_LOW, "broker " + broker + " has not confirmed its free disk space yet");
        }
        remaining -= bytes;
        takenSinceRequest += bytes;
        writing += bytes;
    }

    /** Ends an append, also one that failed. */
    synchronized void finished(TopicIdPartition partition, long bytes) {
        writing -= bytes;
        unfetched.merge(partition, bytes, Long::sum);
    }

    /** Keeps the room for the records that the follower has yet to fetch, when no append does. Does not wait for the response. */
    synchronized void renew() {
        receive(0);
        if (!unfetched.isEmpty() && nanos.getAsLong() - requestNanos >= RENEW_NANOS && isDue(0)) {
            request(0);
        }
    }

    private boolean isDue(long bytes) {
        long interval = switch (state) {
            case NEW, GRANTED -> remaining < bytes || takenSinceRequest + bytes > UNMEASURED_BYTES ? 0 : RENEW_NANOS;
            case AMPLE -> remaining < bytes ? 0 : RENEW_NANOS;
            case REJECTED -> REJECTION_NANOS;
            case ABSENT -> RENEW_NANOS;
            case UNSUPPORTED -> UNSUPPORTED_NANOS;
        };
        return response == null && nanos.getAsLong() - requestNanos >= interval;
    }

    /** Returns how long after its request an append waits for a response. */
    private long patience(long bytes) {
        return switch (state) {
            case NEW -> ABSENT_NANOS;
            case AMPLE -> remaining >= bytes && nanos.getAsLong() - grantNanos < 2 * RENEW_NANOS ? 0 : BRIEF_NANOS;
            case GRANTED, REJECTED -> BRIEF_NANOS;
            case ABSENT, UNSUPPORTED -> 0;
        };
    }

    private void request(long bytes) {
        unfetched.replaceAll(backlog::of);
        unfetched.values().removeIf(left -> left <= 0);
        takenSinceRequest = 0;
        requestNanos = nanos.getAsLong();
        response = follower.request(
                writing + unfetched.values().stream().mapToLong(Long::longValue).sum(), bytes);
    }

    private void receive(long patienceNanos) {
        if (response == null) {
            return;
        }
        try {
            accept(response.get(requestNanos + patienceNanos - nanos.getAsLong(), TimeUnit.NANOSECONDS));
            response = null;
        } catch (TimeoutException e) {
            // A full broker that is also slow stays full until the request fails or the controller fences it.
            if (nanos.getAsLong() - requestNanos >= ABSENT_NANOS && state != State.REJECTED) {
                absent("no response within " + TimeUnit.NANOSECONDS.toSeconds(ABSENT_NANOS) + " s");
            }
        } catch (ExecutionException e) {
            response = null;
            absent(String.valueOf(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the bridge is shutting down", e);
        }
    }

    private void accept(List<String> results) {
        supported |= !results.isEmpty();
        if (results.isEmpty() && supported) {
            absent("it rejected the request");
        } else if (results.isEmpty()) {
            LOG.info(
                    "broker {} grants no disk space, which needs a linked storage bridge and CLUSTER_ACTION; mirroring ignores its floor",
                    broker);
            state = State.UNSUPPORTED;
        } else if (results.get(0).matches("\\d{1,18}")) {
            long granted = Long.parseLong(results.get(0));
            state = granted >= DiskSpace.MAX_SPARE_BYTES ? State.AMPLE : State.GRANTED;
            remaining = granted - takenSinceRequest;
            grantNanos = requestNanos;
        } else {
            state = State.REJECTED;
            rejection = results.get(0);
        }
    }

    private void absent(String reason) {
        if (state != State.ABSENT) {
            LOG.warn(
                    "cannot check the free disk space of broker {}, so mirroring ignores its floor until it responds: {}",
                    broker,
                    reason);
        }
        state = State.ABSENT;
    }
}
