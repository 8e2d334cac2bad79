// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import static io.kmirrord.daemon.partition.FetcherChanges.AT_ONCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FetcherChangesTest {
    private final FetcherChanges changes = new FetcherChanges();
    private final List<CompletableFuture<String>> sent = new ArrayList<>();

    private List<CompletableFuture<String>> raise(int partitions, int minEpoch) {
        Effect.RaiseEpoch effect = new Effect.RaiseEpoch(new EffectId(1, 7, 1), minEpoch);
        return IntStream.range(0, partitions)
                .mapToObj(number -> changes.pace(partition(number), effect, this::send))
                .toList();
    }

    private static MirrorPartition partition(int number) {
        return new MirrorPartition(new PartitionId("west", new UUID(1, 2), number), "orders");
    }

    private CompletableFuture<String> send() {
        CompletableFuture<String> response = new CompletableFuture<>();
        sent.add(response);
        return response;
    }

    @Test
    void eachResponseOrFailureAdmitsOneMore() {
        List<CompletableFuture<String>> results = raise(100, 8);
        assertThat(sent).hasSize(AT_ONCE);

        sent.get(0).completeExceptionally(new IllegalStateException("no controller"));
        sent.get(AT_ONCE).complete("raised");

        assertThat(sent).hasSize(AT_ONCE + 2);
        assertThat(results.get(0)).isCompletedExceptionally();
        assertThat(results.get(AT_ONCE)).isCompletedWithValue("raised");
    }

    @Test
    void theRaisesOfAStopDoNotWait() {
        raise(100, 8);
        raise(100, 1 << 20);

        assertThat(sent).hasSize(AT_ONCE + 100);
    }

    @Test
    void aStopDoesNotWaitForTheQueueAndTheOthersStayPaced() {
        List<CompletableFuture<String>> results = raise(100, 8);

        changes.expedite(partition(50));
        sent.get(AT_ONCE).complete("raised");

        assertThat(results.get(50)).isCompletedWithValue("raised");
        assertThat(sent).hasSize(AT_ONCE + 1);
    }

    @Test
    void aWithdrawnRaiseIsNotSentAndPassesItsTurnOn() {
        List<CompletableFuture<String>> results = raise(100, 8);

        changes.withdraw(partition(AT_ONCE));
        sent.get(0).complete("first");
        sent.get(AT_ONCE).complete("next");

        assertThat(results.get(AT_ONCE)).isCompletedExceptionally();
        assertThat(results.get(2 * AT_ONCE)).isCompletedWithValue("next");
    }
}
