// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.WireException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class MergedRequestsTest {
    private static final int BUSY = MergedRequests.MOST_IN_FLIGHT;

    private record Sent(
            int broker,
            Map<TopicPartition, String> partitions,
            CompletableFuture<Map<TopicPartition, String>> response) {}

    private final List<Sent> sent = new ArrayList<>();
    private final MergedRequests<String, String> merged = new MergedRequests<>(new LeaderLookup.Question<>() {
        @Override
        public CompletableFuture<Map<TopicPartition, String>> ask(int broker, Map<TopicPartition, String> partitions) {
            if (partitions.containsValue("throws")) {
                throw new IllegalStateException("cannot be sent");
            }
            Sent request = new Sent(broker, partitions, new CompletableFuture<>());
            sent.add(request);
            return request.response();
        }

        @Override
        public String error(Errors error) {
            return error.name();
        }

        @Override
        public Errors errorOf(String answer) {
            return Errors.NONE;
        }
    });

    private static TopicPartition partition(int index) {
        return new TopicPartition("orders", index);
    }

    private CompletableFuture<String> ask(int broker, int index, String question) {
        return merged.ask(broker, Map.of(partition(index), question))
                .thenApply(response -> response.get(partition(index)));
    }

    private List<CompletableFuture<String>> askMany(int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> ask(1, index, "end " + index))
                .toList();
    }

    /** Responds to each request with its own questions, including the requests that this causes. */
    private void respondToAll() {
        for (int index = 0; index < sent.size(); index++) {
            sent.get(index).response().complete(sent.get(index).partitions());
        }
    }

    @Test
    void tenThousandLookupsCostFourteenRequests() {
        List<CompletableFuture<String>> lookups = askMany(10_000);
        assertThat(sent).hasSize(BUSY);
        respondToAll();
        assertThat(sent)
                .hasSize(14)
                .allSatisfy(request -> assertThat(request.partitions()).hasSizeLessThanOrEqualTo(1_000));
        for (int index = 0; index < lookups.size(); index++) {
            assertThat(lookups.get(index)).isCompletedWithValue("end " + index);
        }
    }

    @Test
    void twoLookupsOfOnePartitionGetTheirOwnResponses() {
        askMany(BUSY);
        CompletableFuture<String> start = ask(1, 0, "start");
        CompletableFuture<String> end = ask(1, 0, "end");
        respondToAll();
        assertThat(start).isCompletedWithValue("start");
        assertThat(end).isCompletedWithValue("end");
    }

    @Test
    void aBusyBrokerDelaysNoOther() {
        askMany(BUSY + 1);
        CompletableFuture<String> other = ask(2, 9, "end");
        assertThat(sent.get(BUSY).broker()).isEqualTo(2);
        sent.get(BUSY).response().complete(Map.of(partition(9), "7"));
        assertThat(other).isCompletedWithValue("7");
    }

    @Test
    void aFailureEndsTheWaitingLookupsAndFreesItsPlace() {
        List<CompletableFuture<String>> lookups = askMany(BUSY + 2);
        sent.get(0).response().completeExceptionally(new WireException(Errors.NETWORK_EXCEPTION, "closed"));
        assertThat(lookups)
                .extracting(CompletableFuture::isCompletedExceptionally)
                .containsExactly(true, false, false, false, true, true);
        assertThat(ask(1, 0, "throws")).isCompletedExceptionally();
        CompletableFuture<String> retry = ask(1, 0, "again");
        assertThat(sent).hasSize(BUSY + 1);
        respondToAll();
        assertThat(retry).isCompletedWithValue("again");
    }

    @Test
    void completedRequestsFreeAllPlaces() {
        askMany(3 * BUSY);
        respondToAll();
        sent.clear();
        askMany(BUSY);
        assertThat(sent).hasSize(BUSY);
    }
}
