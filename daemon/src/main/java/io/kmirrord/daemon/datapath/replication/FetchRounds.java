// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.timers.Coalescer;
import io.kmirrord.daemon.datapath.limits.FetchInterval;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The state that all shards share for one mirror, so that a round takes one request to each source broker, and its appends reach the
 * bridge together (decision 0021). Thread-safe; does not block.
 */
public final class FetchRounds {
    private final FetchInterval interval;
    private final BridgeClient bridge;
    private final Duration idleAfter;
    private final Coalescer appends;
    private final Map<Integer, Lanes> lanes = new ConcurrentHashMap<>();

    /** The shared lanes of one source broker; see {@link BrokerFetcher}. */
    record Lanes(FetchLane active, FetchLane idle) {}

    public FetchRounds(FetchInterval interval, BridgeClient bridge) {
        this(interval, bridge, Duration.ofMinutes(1));
    }

    FetchRounds(FetchInterval interval, BridgeClient bridge, Duration idleAfter) {
        this.interval = interval;
        this.bridge = bridge;
        this.idleAfter = idleAfter;
        appends = new Coalescer(interval::schedule, this::flush);
    }

    FetchInterval interval() {
        return interval;
    }

    /** Returns the time without records after which a partition moves to the idle lane. */
    Duration idleAfter() {
        return idleAfter;
    }

    Lanes lanes(int brokerId, Supplier<FetchLane> creator) {
        return lanes.computeIfAbsent(brokerId, id -> new Lanes(creator.get(), creator.get()));
    }

    /** Announces work that may add appends to the round. Returns the task that ends it, which must run once. */
    Runnable expectAppends() {
        appends.hold();
        return appends::release;
    }

    /**
     * Sends an append with the others of its round. The order of the calls is kept.
     *
     * @param urgent whether it must not wait for them
     */
    void append(Runnable send, boolean urgent) {
        appends.hold();
        appends.add(send);
        if (urgent || interval.millis() == 0) {
            flush();
        }
        appends.release();
    }

    /** Sends the waiting appends. The lock keeps a later append of a partition from overtaking an earlier one. */
    synchronized void flush() {
        List<Runnable> due = appends.take();
        if (due.size() == 1) {
            due.get(0).run();
        } else if (!due.isEmpty()) {
            bridge.together(() -> due.forEach(Runnable::run));
        }
    }
}
