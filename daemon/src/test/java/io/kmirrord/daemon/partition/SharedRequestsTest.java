// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SharedRequestsTest {
    private final SharedRequests<String, Integer> shared = new SharedRequests<>();
    private final List<CompletableFuture<Integer>> sent = new ArrayList<>();

    private CompletableFuture<Integer> send(String key) {
        return shared.send(key, () -> {
            CompletableFuture<Integer> request = new CompletableFuture<>();
            sent.add(request);
            return request;
        });
    }

    @Test
    void laterCallersShareARequestThatStartsAfterTheirCall() {
        CompletableFuture<Integer> first = send("orders");
        List<CompletableFuture<Integer>> later = List.of(send("orders"), send("orders"));
        assertThat(sent).hasSize(1);

        sent.get(0).complete(1);
        assertThat(first).isCompletedWithValue(1);
        assertThat(later).noneMatch(CompletableFuture::isDone);

        sent.get(1).complete(2);
        assertThat(later).allSatisfy(response -> assertThat(response).isCompletedWithValue(2));
        assertThat(sent).hasSize(2);
    }

    @Test
    void aFailureEndsAllCallsOfItsKeyAndNoOthers() {
        List<CompletableFuture<Integer>> orders = List.of(send("orders"), send("orders"));
        CompletableFuture<Integer> payments = send("payments");

        sent.get(0).completeExceptionally(new IOException("unreachable"));

        assertThat(orders).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(payments).isNotDone();
        assertThat(send("orders")).isNotDone();
        assertThat(sent).hasSize(3);
    }

    @Test
    void aRequestThatThrowsDoesNotBlockItsKey() {
        assertThat(shared.send("orders", () -> {
                    throw new IllegalStateException("closed");
                }))
                .isCompletedExceptionally();

        assertThat(send("orders")).isNotDone();
        assertThat(sent).hasSize(1);
    }
}
