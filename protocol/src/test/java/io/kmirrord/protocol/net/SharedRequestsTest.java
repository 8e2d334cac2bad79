// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SharedRequestsTest {
    private final List<List<String>> queries = new ArrayList<>();
    private final List<CompletableFuture<Integer>> sent = new ArrayList<>();
    private final SharedRequests<String, Integer> shared = new SharedRequests<>(this::request);

    private CompletableFuture<Integer> request(List<String> wanted) {
        if (wanted.contains("invalid")) {
            throw new IllegalStateException("invalid");
        }
        queries.add(wanted);
        sent.add(new CompletableFuture<>());
        return sent.getLast();
    }

    private CompletableFuture<Integer> send(String query) {
        return shared.send(query);
    }

    @Test
    void laterCallersShareARequestThatStartsAfterTheirCall() {
        CompletableFuture<Integer> first = send("orders");
        List<CompletableFuture<Integer>> later = List.of(send("orders"), send("payments"));
        assertThat(sent).hasSize(1);

        sent.get(0).complete(1);
        assertThat(first).isCompletedWithValue(1);
        assertThat(later).noneMatch(CompletableFuture::isDone);

        sent.get(1).complete(2);
        assertThat(later).allSatisfy(response -> assertThat(response).isCompletedWithValue(2));
        assertThat(queries).containsExactly(List.of("orders"), List.of("orders", "payments"));
    }

    @Test
    void cancelledQueriesAreNotSentAndDoNotAffectTheOthers() {
        send("first").cancel(false);
        for (int attempt = 0; attempt < 1_000; attempt++) {
            send("abandoned").cancel(false);
        }
        CompletableFuture<Integer> kept = send("kept");

        sent.get(0).complete(1);
        send("abandoned").cancel(false);
        sent.get(1).complete(2);

        assertThat(kept).isCompletedWithValue(2);
        assertThat(queries).containsExactly(List.of("first"), List.of("kept"));
    }

    @Test
    void aFailureEndsTheWaitingCallsToo() {
        List<CompletableFuture<Integer>> orders = List.of(send("orders"), send("orders"));

        sent.get(0).completeExceptionally(new IOException("unreachable"));

        assertThat(orders).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(send("orders")).isNotDone();
        assertThat(sent).hasSize(2);
    }

    @Test
    void eachKeyHasItsOwnRequestsOfALimitedSize() {
        SharedRequests<String, Integer> byLetter =
                new SharedRequests<>(this::request, query -> query.charAt(0), 2, Runnable::run);
        List<CompletableFuture<Integer>> responses =
                Stream.of("a1", "b1", "a2", "a3", "a4").map(byLetter::send).toList();
        sent.get(1).completeExceptionally(new IOException("unreachable"));
        sent.get(0).complete(1);
        sent.get(2).complete(2);
        assertThat(queries).containsExactly(List.of("a1"), List.of("b1"), List.of("a2", "a3"), List.of("a4"));
        assertThat(responses.getLast()).isNotDone();
    }

    @Test
    void aRequestThatThrowsDoesNotBlockTheNext() {
        assertThat(send("invalid")).isCompletedExceptionally();

        assertThat(send("orders")).isNotDone();
        assertThat(sent).hasSize(1);
    }
}
