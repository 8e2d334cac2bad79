// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.limits.Retention;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicates under a very low rate limit that protects clients, with ordinary fetches and with read-ahead. */
final class YieldingReplicationTest extends CopyFixture {
    private static final int BATCHES = 3_000;
    private static final long END = 5L * BATCHES;

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void newRecordsAreReplicatedAfterAnOutageWhileOldDataYields(int roundTripMs) {
        source.roundTrip(Duration.ofMillis(roundTripMs));
        pace.limitCatchUp(1);
        fill(P0, 0, 1, 3);
        fill(P1, 0, 5 * BATCHES, 3);
        view(ID, 3);
        led(P0, 13);
        led(P1, 13);
        await(() -> bridge.log(P0).end() == 5 && !pace.status().waiting().isEmpty());

        stop(P0).join();
        fill(P0, 5, 2 * BATCHES, 3);
        led(P0, 13);

        await(() -> bridge.log(P0).end() == 5 + 2 * END);
        assertThat(bridge.log(P1).end()).isLessThan(2 * END);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void oldDataStopsYieldingWhenTheSourceLowersItsRetention(int roundTripMs) {
        source.roundTrip(Duration.ofMillis(roundTripMs));
        pace.limitCatchUp(1);
        fill(P0, 0, 2 * BATCHES, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> !pace.status().waiting().isEmpty());

        retention = new Retention(3_600_000, -1);

        await(() -> bridge.log(P0).end() == 2 * END);
        assertThat(pace.status().catchUpBytesPerSecond()).isOne();
    }

    @Test
    void aCatchUpCountsAsCommittedOnlyWhenTheFollowersHaveIt() {
        fill(P0, 0, 1, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == 5);
        synchronized (bridge) {
            bridge.log(P0).lag(500);
        }
        int backlog = fill(P0, 5, 100, 3).length;
        await(() -> bridge.log(P0).end() == 505);
        assertThat(pace.committedBytes()).isZero();

        synchronized (bridge) {
            bridge.log(P0).lag(0);
        }

        await(() -> pace.committedBytes() == backlog);
    }
}
