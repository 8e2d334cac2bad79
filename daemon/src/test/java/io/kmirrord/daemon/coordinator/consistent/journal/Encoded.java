// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Encodes records of Kafka's internal topics, by the message definitions of its coordinators. Lengths are below 127. */
final class Encoded {
    static final int ONGOING = 1;
    static final int PREPARE_COMMIT = 2;
    static final int PREPARE_ABORT = 3;
    static final int COMPLETE_COMMIT = 4;

    private final ByteBuffer out = ByteBuffer.allocate(512);
    private final boolean flexible;

    private Encoded(int version, boolean flexible) {
        this.flexible = flexible;
        out.putShort((short) version);
    }

    private Encoded string(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        (flexible ? out.put((byte) (bytes.length + 1)) : out.putShort((short) bytes.length)).put(bytes);
        return this;
    }

    private ByteBuffer count(int count) {
        return flexible ? out.put((byte) (count + 1)) : out.putInt(count);
    }

    private byte[] bytes() {
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Producer 7 with epoch 3. From version 1 on, it has an unknown tagged field and transaction version 2. */
    static SimpleRecord transaction(int version, String id, int status, long atMs, TopicPartition... partitions) {
        Encoded value = new Encoded(version, version >= 1);
        value.out.putLong(7).putShort((short) 3).putInt(60_000).put((byte) status);
        value.count(partitions.length);
        for (TopicPartition partition : partitions) {
            value.string(partition.topic()).count(1).putInt(partition.partition());
            value.out.put(new byte[value.flexible ? 1 : 0]);
        }
        value.out.putLong(1).putLong(1).put(value.flexible ? new byte[] {2, 2, 2, 0, 2, 9, 1, 0} : new byte[0]);
        return new SimpleRecord(atMs, new Encoded(0, false).string(id).bytes(), value.bytes());
    }

    /** A negative offset gives a tombstone. */
    static SimpleRecord offset(int keyVersion, int version, String group, TopicPartition partition, long offset) {
        Encoded key = new Encoded(keyVersion, false).string(group).string(partition.topic());
        key.out.putInt(partition.partition());
        Encoded value = new Encoded(version, version >= 4);
        value.out.putLong(offset).put(new byte[version >= 3 ? 4 : 0]);
        value.string("meta").out.putLong(1);
        return new SimpleRecord(0, key.bytes(), offset < 0 ? null : value.bytes());
    }
}
