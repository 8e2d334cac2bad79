// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Creates record batches for tests. */
final class Batches {
    static final long HIGH_WATERMARK = 1_000;
    private static final int LEADER_EPOCH = 3;

    private Batches() {}

    /** Returns a batch as a broker stores it: the log cleaner may have removed some records, but the offset range is unchanged. */
    static byte[] batch(int first, int last, Integer... removed) {
        MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(1 << 10),
                RecordBatch.CURRENT_MAGIC_VALUE,
                Compression.NONE,
                TimestampType.CREATE_TIME,
                first,
                RecordBatch.NO_TIMESTAMP,
                7,
                (short) 0,
                0,
                false,
                LEADER_EPOCH);
        for (int offset = first; offset <= last; offset++) {
            if (!List.of(removed).contains(offset)) {
                builder.appendWithOffset(offset, 1_000 + offset, bytes("k" + offset), bytes("value"));
            }
        }
        builder.overrideLastOffset(last);
        ByteBuffer built = builder.build().buffer();
        byte[] bytes = new byte[built.remaining()];
        built.get(bytes);
        return bytes;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a batch of ten records that starts at the given offset. */
    static byte[] ten(int from) {
        return batch(from, from + 9);
    }

    static LogPart part(byte[]... batches) {
        ByteBuffer all = ByteBuffer.allocate(
                Arrays.stream(batches).mapToInt(batch -> batch.length).sum());
        for (byte[] batch : batches) {
            all.put(batch);
        }
        return new LogPart(all.flip(), 0, HIGH_WATERMARK, "");
    }
}
