// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.PartitionLeader;
import io.kmirrord.protocol.WireClient;
import io.netty.buffer.Unpooled;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A broker gives the same response to every fetch. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LogScannerTest {
    private static final TopicPartition LOG = new TopicPartition(InternalRecords.OFFSETS, 0);

    private final ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[8]))
            .buffer();
    private final List<Long> read = new ArrayList<>();

    private static <T> T responding(Class<T> type, Map<String, Object> results) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> results.get(method.getName())));
    }

    private void scan(ByteBuffer records, long highWatermark) {
        FetchPosition position = new FetchPosition(new TopicIdPartition(Uuid.ONE_UUID, LOG), 0, 0, -1, 1 << 20);
        FetchedPartition partition = responding(
                FetchedPartition.class,
                Map.of(
                        "position",
                        position,
                        "error",
                        Errors.NONE,
                        "highWatermark",
                        highWatermark,
                        "records",
                        Unpooled.wrappedBuffer(records)));
        FetchResult result = responding(FetchResult.class, Map.of("partitions", List.of(partition)));
        FetchSession session =
                responding(FetchSession.class, Map.of("fetchUnthrottled", CompletableFuture.completedFuture(result)));
        WireClient client = responding(
                WireClient.class, Map.of("leader", Optional.of(new PartitionLeader(1, 0)), "openSession", session));
        ClusterMetadata metadata = new ClusterMetadata(
                "source",
                Map.of(),
                List.of(new ClusterMetadata.Topic(LOG.topic(), Uuid.ONE_UUID, Errors.NONE, true, List.of())));
        try (LogScanner scanner = new LogScanner(SourceLogs.SOURCE, client, metadata, Map.of(LOG, 0L))) {
            scanner.read((log, one) -> read.add(one.baseOffset()));
        }
    }

    @Test
    void readsUpToTheHighWatermark() {
        scan(batch, 1);
        assertThat(read).containsExactly(0L);
    }

    @Test
    void aBatchThatIsRepeatedIsNotPassedOnAgain() {
        assertThatThrownBy(() -> scan(batch, 5)).isInstanceOf(NoAnswerException.class);
        assertThat(read).containsExactly(0L);
    }

    @Test
    void aBatchThatIsNeverCompleteEndsTheScan() {
        assertThatThrownBy(() -> scan(batch.limit(batch.limit() - 1), 5)).isInstanceOf(NoAnswerException.class);
        assertThat(read).isEmpty();
    }
}
