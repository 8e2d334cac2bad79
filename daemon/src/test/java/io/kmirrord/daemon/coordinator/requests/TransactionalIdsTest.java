// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.fake.FakeAdmin;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.junit.jupiter.api.Test;

final class TransactionalIdsTest {
    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, 1_001)
            .mapToObj(number -> new TopicPartition("a", number))
            .toList();
    private static final TopicPartition A0 = PARTITIONS.get(0);

    private final FakeAdmin source = new FakeAdmin();

    private String listed() {
        return TransactionalIds.describe(() -> source, PARTITIONS, Duration.ofMinutes(1));
    }

    @Test
    void eachProducerOfTheSwitchedPartitionsIsNamedOnce() {
        source.transactional(new TopicPartition("other", 0), 1, "unrelated");
        assertThat(listed()).startsWith("none");
        PARTITIONS.forEach(partition -> source.transactional(partition, 2, "orders"));
        source.transactional(PARTITIONS.get(1_000), 3, "billing");
        assertThat(listed()).isEqualTo("billing, orders");
    }

    @Test
    void anIdThatTheSourceOmitsIsUnknown() {
        source.transactional(A0, 1, null);
        assertThat(listed()).startsWith("unknown for 1 producer id ").contains("DESCRIBE");
        source.transactional(A0, 2, "orders");
        assertThat(listed()).startsWith("orders; unknown for 1 producer id ");
    }

    @Test
    void aPartitionThatFailsHidesNoOtherProducer() {
        source.failProducers(PARTITIONS.get(1));
        assertThat(listed()).startsWith("unknown").contains("no leader");
        source.transactional(A0, 1, "orders");
        assertThat(listed())
                .startsWith("orders; those of 1 partition are unknown")
                .contains("no leader");
    }

    @Test
    void aFailedOrSilentSourceIsUnknown() {
        source.transactionResponses(CompletableFuture.failedFuture(new NotLeaderOrFollowerException("no leader")));
        assertThat(listed()).startsWith("unknown").contains("no leader");
        source.transactionResponses(new CompletableFuture<>());
        assertThat(TransactionalIds.describe(() -> source, PARTITIONS, Duration.ofMillis(50)))
                .startsWith("unknown (not listed within 50 ms)");
    }

    @Test
    void manyLongIdsFitOneBoundedLine() {
        IntStream.range(0, 10_000).forEach(id -> source.transactional(A0, id, id + "\n" + "x".repeat(1_000)));
        assertThat(listed()).contains(" and 9950 more").doesNotContain("\n").hasSizeLessThan(20_000);
        source.transactional(A0, 10_000, "last");
        assertThat(listed()).startsWith("unknown (more than 10");
    }
}
