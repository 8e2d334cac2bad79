// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class SharedLookupsTest {
    private record Sent(
            int broker,
            Map<TopicPartition, String> partitions,
            CompletableFuture<Map<TopicPartition, String>> response) {}

    private final List<Sent> sent = new ArrayList<>();
    private final SharedLookups<String, String> lookups = new SharedLookups<>(new Broker());

    private final class Broker implements LeaderLookup.Question<String, String> {
        @Override
        public CompletableFuture<Map<TopicPartition, String>> ask(
                int brokerId, Map<TopicPartition, String> partitions) {
            sent.add(new Sent(brokerId, Map.copyOf(partitions), new CompletableFuture<>()));
            return sent.get(sent.size() - 1).response();
        }

        @Override
        public String error(Errors error) {
            return error.name();
        }

        @Override
        public Errors errorOf(String response) {
            return Errors.NONE;
        }
    }

    private CompletableFuture<String> lookUp(int broker, int partition, String query) {
        TopicPartition name = new TopicPartition("t", partition);
        return lookups.ask(broker, Map.of(name, query)).thenApply(response -> response.getOrDefault(name, "missing"));
    }

    private void respond(int request) {
        Map<TopicPartition, String> results = new HashMap<>(sent.get(request).partitions());
        results.replaceAll((partition, query) -> query + " from request " + request);
        sent.get(request).response().complete(results);
    }

    @Test
    void bothEndsOfAThousandPartitionsCostThreeRequests() {
        List<CompletableFuture<String>> starts = new ArrayList<>();
        List<CompletableFuture<String>> ends = new ArrayList<>();
        IntStream.range(0, 1_000).forEach(partition -> {
            starts.add(lookUp(1, partition, "start"));
            ends.add(lookUp(1, partition, "end"));
        });
        assertThat(sent).hasSize(1);

        IntStream.range(0, 3).forEach(this::respond);

        assertThat(sent).hasSize(3);
        assertThat(starts.subList(1, 1_000))
                .allSatisfy(start -> assertThat(start).isCompletedWithValue("start from request 1"));
        assertThat(ends.subList(1, 1_000))
                .allSatisfy(end -> assertThat(end).isCompletedWithValue("end from request 2"));
    }

    @Test
    void aLookupNeverGetsTheResponseToAnEarlierRequest() {
        CompletableFuture<String> first = lookUp(1, 0, "end");
        CompletableFuture<String> second = lookUp(1, 0, "end");
        respond(0);
        assertThat(first).isCompletedWithValue("end from request 0");
        assertThat(second).isNotDone();
        respond(1);
        assertThat(second).isCompletedWithValue("end from request 1");
    }

    @Test
    void cancelledLookupsAreNotSent() {
        CompletableFuture<String> first = lookUp(1, 0, "end");
        for (int attempt = 0; attempt < 1_000; attempt++) {
            lookups.ask(1, Map.of(new TopicPartition("t", 1), "abandoned")).cancel(false);
        }
        CompletableFuture<String> last = lookUp(1, 1, "end");

        respond(0);
        respond(1);

        assertThat(first).isCompleted();
        assertThat(last).isCompletedWithValue("end from request 1");
        assertThat(sent).hasSize(2);
    }

    @Test
    void aBrokerThatDoesNotRespondDelaysAndFailsOnlyItsOwnLookups() {
        List<CompletableFuture<String>> frozen = List.of(lookUp(1, 0, "end"), lookUp(1, 1, "end"));
        CompletableFuture<String> other = lookUp(2, 2, "end");
        respond(1);
        assertThat(other).isCompletedWithValue("end from request 1");

        sent.get(0).response().completeExceptionally(new IOException("timed out"));
        assertThat(frozen).allMatch(CompletableFuture::isCompletedExceptionally);

        CompletableFuture<String> retried = lookUp(1, 0, "end");
        respond(2);
        assertThat(retried).isCompletedWithValue("end from request 2");
    }
}
