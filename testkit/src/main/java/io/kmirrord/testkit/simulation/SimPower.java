// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/** The flushes and power losses of a cluster's replicas (hazards.md#power-loss). The metadata log and the state topic lose nothing. */
final class SimPower {
    /** The occasions on which the bridge flushes. */
    enum Flush {
        TRUNCATION,
        POSITION,
        MARKERS,
        OPENING
    }

    /** For mutants. */
    final Set<Flush> omitted = EnumSet.noneOf(Flush.class);

    private final SimCluster cluster;

    SimPower(SimCluster cluster) {
        this.cluster = cluster;
    }

    void flush(Flush occasion) {
        if (omitted.contains(occasion)) {
            return;
        }
        if (occasion == Flush.OPENING) {
            writeBack();
        } else if (occasion == Flush.TRUNCATION || cluster.isr.size() == 1) {
            cluster.logs[cluster.leader].flush();
        }
    }

    void writeBack() {
        Arrays.stream(cluster.logs).forEach(SimLog::flush);
    }

    /** Spares the last in-sync replica of several, with which Kafka itself loses committed records. */
    void fail(int broker) {
        if (cluster.minIsr == 1 || !cluster.isr.equals(Set.of(broker))) {
            strike(broker);
        }
    }

    void failEverywhere() {
        for (int broker = 0; broker < SimCluster.BROKERS; broker++) {
            strike(broker);
        }
    }

    private void strike(int broker) {
        cluster.kill(broker);
        cluster.logs[broker].losePower();
        if (cluster.isr.contains(broker)) {
            cluster.highWatermark = Math.min(cluster.highWatermark, cluster.logs[broker].end());
        }
    }
}
