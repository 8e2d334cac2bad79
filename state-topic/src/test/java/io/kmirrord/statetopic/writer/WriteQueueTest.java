// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class WriteQueueTest {
    @Test
    void cancelledWritesLeaveTheQueueAndTheOthersKeepTheirOrder() {
        WriteQueue queue = new WriteQueue(1_000);
        List<PendingWrite> writes = Stream.generate(() -> new PendingWrite(List.of(), new CompletableFuture<>()))
                .limit(100)
                .toList();
        writes.forEach(queue::offer);

        writes.subList(1, 98).forEach(write -> write.done().cancel(false));

        assertThat(queue.take()).containsExactly(writes.get(0), writes.get(98), writes.get(99));
    }
}
