// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchTiming;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.net.ByteBudget;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Owns the network buffer and the reservation; both are released when the last partition with records is closed, or immediately if there is
 * none. Thread-safe once started.
 */
final class NettyFetchResult implements FetchResult {

    private final ByteBuf frame;
    private final ByteBudget.Reservation reservation;
    private final int sizeInBytes;
    private final FetchTiming timing;
    private final BrokerConnection connection;
    private final boolean overQuota;
    private final AtomicInteger open = new AtomicInteger();
    private volatile List<NettyFetchedPartition> partitions = List.of();

    NettyFetchResult(RawFetch raw, ByteBudget.Reservation reservation) {
        this.frame = raw.frame();
        this.reservation = reservation;
        this.sizeInBytes = raw.sizeInBytes();
        this.timing = raw.timing();
        this.connection = raw.connection();
        this.overQuota = raw.message().throttleTimeMs() > 0;
    }

    /** Called once, before the result is published. */
    void start(List<NettyFetchedPartition> all) {
        partitions = List.copyOf(all);
        // One more than the partitions, so that the count cannot reach 0 before all are counted.
        open.set(1
                + (int) all.stream().filter(NettyFetchedPartition::holdsBuffer).count());
        release();
    }

    /** Releases one reference. */
    void release() {
        if (open.decrementAndGet() == 0) {
            frame.release();
            reservation.release();
        }
    }

    @Override
    public List<FetchedPartition> partitions() {
        return List.copyOf(partitions);
    }

    @Override
    public boolean throttled() {
        return overQuota && partitions.isEmpty();
    }

    @Override
    public int sizeInBytes() {
        return sizeInBytes;
    }

    @Override
    public BrokerConnection connection() {
        return connection;
    }

    @Override
    public FetchTiming timing() {
        return timing;
    }

    @Override
    public void close() {
        partitions.forEach(NettyFetchedPartition::close);
    }
}
