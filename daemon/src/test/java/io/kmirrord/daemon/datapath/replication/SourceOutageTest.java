// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.statemachine.Tail;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Counts the lookups of P0, which has records, while the fetches of P1, which is empty and has the same source broker, keep failing. */
final class SourceOutageTest extends CopyFixture {
    private void onOneBroker(int epoch) {
        SourceTopic.Partition leader = new SourceTopic.Partition(1, epoch);
        SourceTopic topic = new SourceTopic("orders", ID, true, Map.of(0, leader, 1, leader));
        queue.post(() ->
                copies.view(new SourceView(Map.of("orders", topic), Map.of(), Map.of(), Map.of(), null, "source")));
    }

    private void replicate() {
        fill(P0, 0, 2, 3);
        onOneBroker(3);
        led(P0, 100);
        led(P1, 100);
        await(() -> bridge.log(P0).end() == 10);
    }

    private void failFetchesRepeatedly() {
        long before = refreshes.get();
        source.failNext(Integer.MAX_VALUE);
        await(() -> refreshes.get() > before + 30);
    }

    private long begins() {
        return bridge.requests(Request.Begin.class).stream()
                .filter(begin -> begin.partition().equals(P0))
                .count();
    }

    @Test
    void failedFetchesStartNoSecondLookupAndReplicationContinuesAfterThem() {
        replicate();
        source.holdLookups();
        failFetchesRepeatedly();
        await(() -> source.pendingLookups() > 0);
        long begins = begins();

        failFetchesRepeatedly();

        assertThat(source.epochLookups()).isEqualTo(1);
        assertThat(begins()).isEqualTo(begins);
        source.failNext(0);
        source.releaseLookups();
        fill(P0, 10, 1, 3);
        await(() -> bridge.log(P0).end() == 15);
    }

    @Test
    void anEpochLookupFromBeforeAnInterruptionIsRepeated() {
        replicate();
        source.holdLookups();
        failFetchesRepeatedly();
        await(() -> source.pendingLookups() > 0);
        failFetchesRepeatedly();

        source.failNext(0);
        source.restore(name(P0), List.of(FakeBatch.of(0, 5, 3)));
        source.releaseLookups();

        await(() -> diverged(P0));
        assertThat(source.epochLookups()).isGreaterThan(1);
    }

    @Test
    void aBatchThatWasEqualBeforeAnInterruptionIsComparedAgain() {
        replicate();
        CompletableFuture<LastBatch> slow = new CompletableFuture<>();
        tail = slow;
        onOneBroker(4);
        await(() -> slow.getNumberOfDependents() > 0);
        failFetchesRepeatedly();

        source.failNext(0);
        tail = tail(Tail.DIFFERENT, FakeBatch.of(5, 5, 3));
        fill(P0, 10, 1, 3);
        slow.complete(tail(Tail.EQUAL, FakeBatch.of(5, 5, 3)).join());

        await(() -> diverged(P0));
        assertThat(bridge.log(P0).end()).isEqualTo(10);
    }

    @Test
    void anElectionOrAStopCancelsTheLookup() {
        replicate();
        source.holdLookups();
        for (int election = 1; election <= 10; election++) {
            int lookups = election;
            onOneBroker(3 + election);
            await(() -> source.epochLookups() == lookups);
            assertThat(source.pendingLookups()).isEqualTo(1);
        }

        assertThat(stop(P0)).succeedsWithin(DEADLINE);

        assertThat(source.pendingLookups()).isZero();
    }

    @Test
    void aStopCancelsTheComparisonOfBatches() {
        replicate();
        CompletableFuture<LastBatch> slow = new CompletableFuture<>();
        tail = slow;
        onOneBroker(4);
        await(() -> slow.getNumberOfDependents() > 0);

        assertThat(stop(P0)).succeedsWithin(DEADLINE);

        assertThat(slow).isCancelled();
    }

    @Test
    void aStopCancelsTheWaitForMetadata() {
        silent = true;
        view(new UUID(3, 4), 3);
        led(P0, 13);

        assertThat(stop(P0)).succeedsWithin(DEADLINE);

        assertThat(answers).singleElement().matches(CompletableFuture::isCancelled);
    }
}
