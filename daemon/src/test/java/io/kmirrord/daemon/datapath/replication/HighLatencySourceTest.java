// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.statemachine.decision.FailureCode;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replicates from a source over a high-latency link, with read-ahead and out-of-order responses. */
final class HighLatencySourceTest extends CopyFixture {
    private static final int BATCHES = 3_000;
    private static final long END = 5L * BATCHES;

    @BeforeEach
    void moveAway() {
        source.roundTrip(Duration.ofMillis(100));
    }

    @Test
    void everyByteArrivesOnceAndEveryBufferIsReleased() {
        byte[] first = fill(P0, 0, BATCHES, 3);
        byte[] second = fill(P1, 0, BATCHES / 10, 3);
        view(ID, 3);
        led(P0, 13);
        led(P1, 13);
        await(() -> bridge.log(P0).end() == END && bridge.log(P1).end() == END / 10);
        assertThat(bridge.log(P0).bytes()).isEqualTo(first);
        assertThat(bridge.log(P1).bytes()).isEqualTo(second);
        assertThat(source.readsAhead()).isGreaterThan(10);
        await(() -> source.openSlices() == 0);
        fill(P0, END, 3, 3);
        await(() -> bridge.log(P0).end() == END + 15);
    }

    @Test
    void readsWaitForALimit() {
        byte[] all = fill(P0, 0, BATCHES, 3);
        view(ID, 3);
        long begun = System.nanoTime();
        // After a second without fetches, a second's worth of bytes is available immediately.
        pace.of("m").limit(all.length / 2);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == END);
        assertThat(System.nanoTime() - begun).isGreaterThan(900_000_000);
        assertThat(bridge.log(P0).bytes()).isEqualTo(all);
        assertThat(source.readsAhead()).isGreaterThan(10);
        await(() -> source.openSlices() == 0);
    }

    @Test
    void littleSpareMemoryNeverStopsReplication() {
        for (int slices = 0; slices < 4; slices++) {
            source.spare(slices);
            long from = slices * END;
            fill(P0, from, BATCHES, 3);
            if (slices == 0) {
                view(ID, 3);
                led(P0, 13);
            }
            await(() -> bridge.log(P0).end() == from + END);
        }
        assertThat(source.readsAhead()).isPositive();
    }

    @Test
    void aSourceThatLimitsItsClientsGetsNoMoreReads() {
        source.overQuota();
        byte[] all = fill(P0, 0, BATCHES, 3);
        view(ID, 3);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == END);
        assertThat(bridge.log(P0).bytes()).isEqualTo(all);
        assertThat(source.readsAhead()).isBetween(1, ReadWindow.START.reads());
    }

    @Test
    void continuesAtTheLeadersEndOffsetWhenTheTokenIsInvalidated() {
        byte[] all = fill(P0, 0, BATCHES, 3);
        bridge.rule(request -> {
            if (request instanceof Request.Append append
                    && append.expectedEndOffset() > END / 2
                    && bridge.requests(Request.Begin.class).size() < 3) {
                bridge.log(P0).killToken();
            }
            return null;
        });
        view(ID, 3);
        led(P0, 13);
        await(() -> bridge.log(P0).end() == END);
        assertThat(bridge.log(P0).bytes()).isEqualTo(all);
        await(() -> source.openSlices() == 0);
    }

    @Test
    void theOrdinaryFetchReportsWhyAReadAheadWasRejected() {
        fill(P0, 0, BATCHES, 3);
        bridge.rule(request -> {
            if (request instanceof Request.Append append && append.expectedEndOffset() > END / 2) {
                source.denyBelow(name(P0), END + 1);
            }
            return null;
        });
        view(ID, 3);
        led(P0, 13);
        await(() -> failed(P0, FailureCode.SOURCE_UNAUTHORIZED));
        await(() -> source.openSlices() == 0);
    }
}
