// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TurnsTest {
    private static final int AT_ONCE = 20;

    private Turns changes = new Turns(AT_ONCE, Duration.ofDays(1));
    private final List<CompletableFuture<String>> sent = new CopyOnWriteArrayList<>();

    private List<CompletableFuture<String>> raise(int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(number -> changes.send(partition(number), this::send))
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
        List<CompletableFuture<String>> results = raise(5 * AT_ONCE);
        assertThat(sent).hasSize(AT_ONCE);

        sent.get(0).completeExceptionally(new IllegalStateException("no controller"));
        sent.get(AT_ONCE).complete("raised");

        assertThat(sent).hasSize(AT_ONCE + 2);
        assertThat(results.get(0)).isCompletedExceptionally();
        assertThat(results.get(AT_ONCE)).isCompletedWithValue("raised");
    }

    @Test
    void requestsThatAreStuckDelayNoOtherWhileOneTurnIsFree() {
        List<CompletableFuture<String>> results = raise(5 * AT_ONCE);

        for (int number = AT_ONCE - 1; number < results.size(); number++) {
            assertThat(sent).hasSize(number + 1);
            sent.get(number).complete("raised");
        }

        assertThat(results).filteredOn(result -> !result.isDone()).isEqualTo(results.subList(0, AT_ONCE - 1));
    }

    @Test
    void theLastRequestIsSentAfterTenThousandWithdrawnOnes() {
        List<CompletableFuture<String>> results = raise(AT_ONCE + 10_001);
        IntStream.range(AT_ONCE, results.size() - 1).forEach(number -> changes.withdraw(partition(number)));

        sent.get(0).complete("first");
        sent.get(AT_ONCE).complete("last");

        assertThat(results.get(results.size() - 1)).isCompletedWithValue("last");
    }

    @Test
    void requestsThatAreStuckDelayTheOthersOnlyUntilTheirLimit() {
        changes = new Turns(AT_ONCE, Duration.ofMillis(1));

        List<CompletableFuture<String>> results = raise(5 * AT_ONCE);

        assertThat(Poll.until(Duration.ofMinutes(1), () -> sent.size() == 5 * AT_ONCE))
                .isTrue();
        assertThat(results).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void aStopDoesNotWaitForTheQueueAndTheOthersStayPaced() {
        List<CompletableFuture<String>> results = raise(5 * AT_ONCE);

        changes.expedite(partition(2 * AT_ONCE + 10));
        sent.get(AT_ONCE).complete("raised");

        assertThat(results.get(2 * AT_ONCE + 10)).isCompletedWithValue("raised");
        assertThat(sent).hasSize(AT_ONCE + 1);
    }

    @Test
    void aWithdrawnRaiseIsNotSentAndPassesItsTurnOn() {
        List<CompletableFuture<String>> results = raise(5 * AT_ONCE);

        changes.withdraw(partition(AT_ONCE));
        sent.get(0).complete("first");
        sent.get(AT_ONCE).complete("next");

        assertThat(results.get(AT_ONCE)).isCompletedExceptionally();
        assertThat(results.get(AT_ONCE + 1)).isCompletedWithValue("next");
    }
}
