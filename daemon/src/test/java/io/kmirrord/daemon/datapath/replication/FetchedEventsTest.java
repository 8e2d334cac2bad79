// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeFetched;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.statemachine.decision.FailureCode;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests which parts of a source's response are trusted. */
final class FetchedEventsTest {
    private static final FetchPosition FROM_100 =
            new FetchPosition(new TopicIdPartition(new Uuid(1, 2), 0, "orders"), 100, 5, 5, 1_000);

    private static CopyEvent event(long highWatermark, FakeBatch... batches) {
        return event(highWatermark, false, batches);
    }

    private static CopyEvent event(long highWatermark, boolean tombstonesMayBeGone, FakeBatch... batches) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (FakeBatch batch : batches) {
            bytes.writeBytes(batch.bytes());
        }
        try (FakeFetched answer =
                new FakeFetched(new FakeSource(), FROM_100, Errors.NONE, highWatermark, 0, bytes.toByteArray())) {
            return FetchedEvents.of(7, answer, tombstonesMayBeGone);
        }
    }

    @Test
    void recordsThatBecameReadableDuringTheFetchAreAboveTheReportedHighWatermark() {
        CopyEvent event = event(104, FakeBatch.of(100, 4, 5), FakeBatch.of(104, 1, 5));

        assertThat(event)
                .isEqualTo(new CopyEvent.Fetched(
                        7,
                        new BatchRange(
                                100, 103, 105, 5, 5, 2 * FakeBatch.of(0, 1, 5).size(), 2, 0),
                        105,
                        0));
    }

    @Test
    void aJumpAboveTheHighWatermarkIsNotTrusted() {
        assertThat(event(200, FakeBatch.of(4_000, 50, 5))).isInstanceOfSatisfying(CopyEvent.Unusable.class, event -> {
            assertThat(event.code()).isEqualTo(FailureCode.CORRUPT_DATA);
            assertThat(event.message()).contains("jump to offset 4050, above the high watermark 200");
        });
        assertThat(event(200, FakeBatch.of(100, 4, 5), FakeBatch.of(4_000, 50, 5)))
                .isInstanceOf(CopyEvent.Unusable.class);
    }

    @Test
    void aJumpBelowTheHighWatermarkIsAttributedToCompaction() {
        assertThat(event(5_000, FakeBatch.of(100, 4, 5), FakeBatch.of(4_000, 50, 5)))
                .isInstanceOf(CopyEvent.Fetched.class);
    }

    @Test
    void aBatchThatStartsBelowTheFetchOffsetIsNotAJump() {
        assertThat(event(101, FakeBatch.of(90, 20, 5))).isInstanceOf(CopyEvent.Fetched.class);
    }

    @Test
    void recordsThatCompactionRemovedMayHaveBeenTombstones() {
        FakeBatch next = FakeBatch.of(100, 4, 5);
        assertThat(event(200, true, next)).as("nothing is missing").isInstanceOf(CopyEvent.Fetched.class);
        assertThat(event(200, true, next, FakeBatch.of(110, 4, 5))).isEqualTo(new CopyEvent.TombstonesMissed(7, 100));
        assertThat(event(200, true, FakeBatch.of(101, 4, 5))).isEqualTo(new CopyEvent.TombstonesMissed(7, 100));
    }

    @Test
    void recordsCompactedFromInsideABatchMayHaveBeenTombstones() {
        byte[] bytes = FakeBatch.of(100, 4, 5).bytes();
        int recordCount = 57;
        ByteBuffer.wrap(bytes).putInt(recordCount, 3);
        try (FakeFetched answer = new FakeFetched(new FakeSource(), FROM_100, Errors.NONE, 200, 0, bytes)) {
            assertThat(FetchedEvents.of(7, answer, true)).isEqualTo(new CopyEvent.TombstonesMissed(7, 100));
        }
    }

    private static BatchHeader mark(long offset, int stop) {
        return new BatchHeader(0, 78, offset, stop << 20, 0, (short) 0x20, 0, 0, 0, -1, (short) -1, -1, 1);
    }

    @Test
    void onlyTheOffsetsBetweenTheMarksOfOneStopNeverHeldTombstones() {
        assertThat(FetchedEvents.isCompacted(List.of(mark(100, 1), mark(5_100, 1)), 100))
                .isFalse();
        assertThat(FetchedEvents.isCompacted(List.of(mark(100, 1), mark(5_100, 2)), 100))
                .isTrue();
        assertThat(FetchedEvents.isCompacted(List.of(mark(101, 1), mark(5_101, 1)), 100))
                .isTrue();
    }
}
