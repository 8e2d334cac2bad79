// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProducerChunksTest {
    @ParameterizedTest
    @CsvSource({"500, 0, 3, 428", "50, 10000, 4, 20", "50, 100000, 22, 8", "10, 1000000, 3, 8"})
    void theSizeOfAResponseLimitsTheNextRequest(int count, int producersEach, int requests, int largest) {
        List<TopicPartition> partitions = IntStream.range(0, count)
                .mapToObj(index -> new TopicPartition("orders", index))
                .toList();
        List<List<TopicPartition>> chunks = new ArrayList<>();
        ProducerChunks.forEach(partitions, Duration.ofMinutes(1), (chunk, _) -> {
            chunks.add(chunk);
            return chunk.size() * producersEach;
        });
        assertThat(chunks.stream().flatMap(List::stream)).isEqualTo(partitions);
        assertThat(chunks).hasSize(requests).allMatch(chunk -> chunk.size() <= largest);
    }
}
