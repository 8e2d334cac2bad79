// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeFetched;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchedPartition;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests that reads at estimated offsets, with responses in any order, deliver the source's bytes exactly once and in order. */
final class ReadAheadTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(1, 1), 0, "orders");
    private static final int EPOCH = 3;
    private static final int PART = 500;

    private final FakeSource source = new FakeSource();
    private final List<FakeBatch> log = new ArrayList<>();

    private FetchedPartition answer(FetchPosition position) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (FakeBatch batch : log) {
            if (batch.nextOffset() > position.fetchOffset()) {
                if (bytes.size() > 0 && bytes.size() + batch.size() > position.maxBytes()) {
                    break;
                }
                bytes.writeBytes(batch.bytes());
            }
        }
        return new FakeFetched(source, position, Errors.NONE, end(), 0, bytes.toByteArray());
    }

    private long end() {
        return log.get(log.size() - 1).nextOffset();
    }

    private static FetchPosition at(long offset, int epoch) {
        return new FetchPosition(PARTITION, offset, epoch, EPOCH, PART);
    }

    private static byte[] bytes(FetchedPartition part) {
        byte[] bytes = new byte[part.records().readableBytes()];
        part.records().getBytes(part.records().readerIndex(), bytes);
        return bytes;
    }

    /** Replicates the log with several concurrent reads that complete in random order; returns the number of bytes read. */
    private long copyAll(Random random, int atOnce, int readBytes) {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        FetchedPartition first = answer(at(0, EPOCH));
        copy.writeBytes(bytes(first));
        ReadAhead ahead = new ReadAhead(first);
        first.close();
        long position = copy.size() == 0 ? 0 : nextOffset(copy.size());
        long read = copy.size();
        List<ReadAhead.Read> underWay = new ArrayList<>();
        while (position < end()) {
            assertThat(ahead.continuesAt(at(position, EPOCH))).isTrue();
            while (ahead.reads() < atOnce || ahead.blocked()) {
                ReadAhead.Read next = ahead.next(readBytes);
                if (next == null) {
                    break;
                }
                underWay.add(next);
            }
            FetchedPartition part = ahead.take(at(position, EPOCH));
            if (part != null) {
                assertThat(part.position().fetchOffset()).isEqualTo(position);
                copy.writeBytes(bytes(part));
                part.close();
                position = nextOffset(copy.size());
            } else {
                assertThat(underWay)
                        .as("a fetch is in flight at offset %s", position)
                        .isNotEmpty();
                ReadAhead.Read one = underWay.remove(random.nextInt(underWay.size()));
                FetchedPartition answer = answer(one.position());
                read += answer.records().readableBytes();
                assertThat(ahead.arrived(one, answer)).isTrue();
            }
        }
        ahead.close();
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        log.forEach(batch -> whole.writeBytes(batch.bytes()));
        assertThat(copy.toByteArray()).isEqualTo(whole.toByteArray());
        assertThat(source.openSlices()).as("every buffer is released").isZero();
        return read;
    }

    private long nextOffset(int copiedBytes) {
        int bytes = 0;
        for (FakeBatch batch : log) {
            bytes += batch.size();
            if (bytes == copiedBytes) {
                return batch.nextOffset();
            }
        }
        throw new AssertionError(copiedBytes + " bytes end inside a batch");
    }

    @Test
    void everyByteIsDeliveredOnceForAnySizesAndResponseOrder() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            log.clear();
            long offset = 0;
            int batches = 2 + random.nextInt(200);
            boolean compacted = random.nextBoolean();
            int usual = 1 + random.nextInt(300);
            for (int i = 0; i < batches; i++) {
                int records = 1 + random.nextInt(20);
                int payload = random.nextInt(20) == 0 ? 2000 : 1 + random.nextInt(usual);
                offset += compacted && random.nextInt(4) == 0 ? random.nextInt(50) : 0;
                log.add(new FakeBatch(offset, records, EPOCH, payload, (byte) 2));
                offset += records;
            }
            copyAll(random, 2 + random.nextInt(8), 200 + random.nextInt(4000));
        }
    }

    @Test
    void littleIsReadTwiceWhenBatchSizesAreSimilar() {
        for (int i = 0; i < 2_000; i++) {
            log.add(new FakeBatch(i * 10L, 10, EPOCH, 39, (byte) 2));
        }
        long size = log.size() * 100L;
        assertThat(copyAll(new Random(1), 8, 5_000)).isBetween(size, size + size / 20);
    }

    @Test
    void aMissingRangeIsRequestedWithRoomForAWholeBatch() {
        for (int i = 0; i < 100; i++) {
            log.add(new FakeBatch(i * 10L, 10, EPOCH, 39, (byte) 2));
        }
        FetchedPartition first = answer(at(0, EPOCH));
        ReadAhead ahead = new ReadAhead(first);
        first.close();
        ReadAhead.Read early = Objects.requireNonNull(ahead.next(1_000));
        assertThat(ahead.next(1_000)).isNotNull();
        // Shorter than requested: one batch less than expected.
        FetchPosition shorter = new FetchPosition(PARTITION, early.position().fetchOffset(), EPOCH, EPOCH, 750);
        assertThat(ahead.arrived(early, answer(shorter))).isTrue();
        ReadAhead.Read missing = Objects.requireNonNull(ahead.next(1_000));
        assertThat(missing.position().fetchOffset()).isEqualTo(early.position().fetchOffset() + 70);
        assertThat(missing.position().maxBytes()).isBetween(100, 200);
        ahead.close();
    }

    @Test
    void anotherPositionOrLeaderEpochIsNotServed() {
        for (int i = 0; i < 20; i++) {
            log.add(FakeBatch.of(i * 5L, 5, EPOCH));
        }
        FetchedPartition first = answer(at(0, EPOCH));
        ReadAhead ahead = new ReadAhead(first);
        first.close();
        long next = 5L * (PART / 101);
        assertThat(ahead.continuesAt(at(next, EPOCH))).isTrue();
        assertThat(ahead.continuesAt(at(next, EPOCH + 1))).isFalse();
        assertThat(ahead.continuesAt(at(next + 5, EPOCH))).isFalse();
    }

    @Test
    void corruptResponsesAreLeftToTheCaller() {
        log.add(FakeBatch.of(0, 5, EPOCH));
        log.add(FakeBatch.of(5, 5, EPOCH));
        assertThat(ReadAhead.sound(answer(at(0, EPOCH)))).isTrue();
        log.add(FakeBatch.of(5, 5, EPOCH));
        assertThat(ReadAhead.sound(answer(at(0, EPOCH))))
                .as("offsets do not rise")
                .isFalse();
        FetchPosition later = at(7, EPOCH);
        byte[] old = FakeBatch.of(0, 5, EPOCH).bytes();
        assertThat(ReadAhead.sound(new FakeFetched(source, later, Errors.NONE, 10, 0, old)))
                .as("ends before the offset")
                .isFalse();
        assertThat(ReadAhead.sound(new FakeFetched(source, later, Errors.NONE, 10, 0, new byte[70])))
                .as("no batches")
                .isFalse();
    }
}
