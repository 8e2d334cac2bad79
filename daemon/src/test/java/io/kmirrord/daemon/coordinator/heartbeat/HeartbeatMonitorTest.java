// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.heartbeat.NodeHealth.Kind;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests which nodes count as dead for node 1. */
final class HeartbeatMonitorTest {
    private static final int SELF = 1;
    private static final int OTHER = 2;

    private static final int PARTITION = StatePartitions.of(new RecordKey.Heartbeat(OTHER));

    private final HeartbeatMonitor heartbeats = new HeartbeatMonitor(SELF);
    private long count = 100;

    private static long ns(int seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    /** One heartbeat of each node. */
    private void beat(int atSeconds, int... nodes) {
        count++;
        for (int node : nodes) {
            heartbeats.take(node, new RecordValue.Heartbeat(count, "host", "1.0", true, 0, ""), ns(atSeconds));
        }
    }

    private Kind other(int atSeconds) {
        return heartbeats.of(OTHER, ns(atSeconds)).kind();
    }

    /** One check, as a daemon makes every 5 s: queries the health, and probes if a heartbeat is late and the partition is writable. */
    private Kind check(int atSeconds, boolean writable) {
        Kind kind = other(atSeconds);
        if (writable && heartbeats.doubted(ns(atSeconds)).contains(PARTITION)) {
            heartbeats.probed(PARTITION);
        }
        return kind;
    }

    @Test
    void aDaemonIsDeadIfNoHeartbeatArrivesBetweenProbes() {
        beat(0, OTHER);
        beat(5, OTHER);
        assertThat(check(10, true)).isEqualTo(Kind.LIVE);
        assertThat(check(15, true)).isEqualTo(Kind.LIVE);
        assertThat(check(20, true)).isEqualTo(Kind.LIVE);
        assertThat(check(25, true)).as("two probes").isEqualTo(Kind.UNKNOWN);
        assertThat(check(30, true)).isEqualTo(Kind.SILENT);
        beat(31, OTHER);
        assertThat(other(31)).isEqualTo(Kind.LIVE);
        assertThat(other(47)).as("counts from the last heartbeat").isEqualTo(Kind.UNKNOWN);
    }

    @Test
    void onlyAnObservedChangeOfTheCountProvesLiveness() {
        heartbeats.take(OTHER, new RecordValue.Heartbeat(7, "host", "1.0", true, 0, ""), 0);
        assertThat(other(1)).as("may have been in the topic for years").isEqualTo(Kind.UNKNOWN);
        for (int at = 0; at <= 15; at += 5) {
            check(at, true);
            heartbeats.take(OTHER, new RecordValue.Heartbeat(7, "host", "1.0", true, 0, ""), ns(at));
        }
        assertThat(other(20)).isEqualTo(Kind.SILENT);
    }

    @Test
    void aNodeWithoutADaemonIsDetected() {
        for (int at = 0; at <= 10; at += 5) {
            assertThat(check(at, true)).isEqualTo(Kind.UNKNOWN);
        }
        assertThat(heartbeats.of(OTHER, ns(15)))
                .as("a node without any heartbeat")
                .isEqualTo(new NodeHealth(Kind.SILENT, -1));
    }

    @Test
    void aLowerCountIsTreatedAsAClockThatWasSetBack() {
        beat(0, OTHER);
        heartbeats.take(OTHER, new RecordValue.Heartbeat(3, "host", "1.0", false, 0, ""), ns(5));
        assertThat(other(6)).isEqualTo(Kind.NOT_LINKED);
    }

    /** The partition's leader is down or slow, while local heartbeats are written. A live daemon cannot prove its liveness then. */
    @Test
    void aDaemonWhosePartitionIsNotWritableIsNotDead() {
        beat(0, SELF, OTHER);
        beat(5, SELF, OTHER);
        for (int at = 10; at <= 120; at += 5) {
            beat(at, SELF);
            assertThat(check(at, false)).as("after %d s", at).isIn(Kind.LIVE, Kind.UNKNOWN);
        }
        for (int at = 125; at <= 135; at += 5) {
            assertThat(check(at, true)).as("gets the same time as ever").isEqualTo(Kind.UNKNOWN);
        }
        assertThat(other(140)).isEqualTo(Kind.SILENT);
    }

    @Test
    void nodesThatAreOnTimeOrNotQueriedAreNotProbed() {
        beat(0, SELF, OTHER, 3);
        beat(5, SELF, OTHER, 3);
        other(10);
        assertThat(heartbeats.doubted(ns(10))).isEmpty();
        assertThat(heartbeats.doubted(ns(12))).containsExactly(PARTITION);
        assertThat(heartbeats.doubted(ns(60)))
                .as("the node's health is no longer requested")
                .isEmpty();
    }

    @Test
    void aDaemonNeverConsidersItselfDead() {
        assertThat(heartbeats.of(SELF, ns(100)).kind()).isEqualTo(Kind.UNKNOWN);
        beat(100, SELF);
        beat(105, SELF);
        assertThat(heartbeats.of(SELF, ns(1_000)).live()).isTrue();
        assertThat(heartbeats.doubted(ns(1_000))).isEmpty();
    }
}
