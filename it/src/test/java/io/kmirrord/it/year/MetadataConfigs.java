// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.year;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Replays our configs from a node's metadata log, because no Kafka API returns them. Stateless. */
final class MetadataConfigs {
    private static final int CONFIG_RECORD = 4;

    private MetadataConfigs() {}

    /** Returns the keys that are set. Reads the first segment, which Kafka rolls after a week or 1 GiB. */
    static Set<String> keys(KafkaNode node) throws IOException {
        Path segment = node.logDirs().get(0).resolve("__cluster_metadata-0/00000000000000000000.log");
        Set<String> keys = new TreeSet<>();
        for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
                .batches()) {
            if (!batch.isControlBatch()) {
                batch.forEach(record -> replay(new ByteBufferAccessor(record.value()), keys));
            }
        }
        return keys;
    }

    private static void replay(ByteBufferAccessor record, Set<String> keys) {
        record.readUnsignedVarint(); // frame version
        if (record.readUnsignedVarint() != CONFIG_RECORD) {
            return;
        }
        record.readUnsignedVarint(); // record version
        record.readByte(); // resource type
        if (record.readString(record.readUnsignedVarint() - 1).equals(Fence.RESOURCE_NAME)) {
            String key = record.readString(record.readUnsignedVarint() - 1);
            if (record.readUnsignedVarint() == 0) {
                keys.remove(key);
            } else {
                keys.add(key);
            }
        }
    }
}
