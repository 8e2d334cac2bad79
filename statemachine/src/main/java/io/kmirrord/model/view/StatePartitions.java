// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.statemachine.PartitionId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/** Maps records to partitions of {@code __mirror_state}. The mapping must never change; test vectors enforce that. */
public final class StatePartitions {
    /** Number of partitions; never changed. */
    public static final int COUNT = 50;

    private StatePartitions() {}

    /** Returns the partition that stores a mirror partition's states, of all generations and leader epochs. */
    public static int of(PartitionId id) {
        byte[] name = id.mirror().getBytes(StandardCharsets.UTF_8);
        ByteBuffer bytes = ByteBuffer.allocate(name.length + 1 + 16 + 4);
        bytes.put(name).put((byte) 0);
        bytes.putLong(id.topicId().getMostSignificantBits());
        bytes.putLong(id.topicId().getLeastSignificantBits());
        bytes.putInt(id.partition());
        return bucket(bytes.array());
    }

    /** Returns the partition that stores all other records of a mirror. Its leader coordinates the mirror. */
    public static int of(String mirror) {
        return bucket(mirror.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the partitions that hold a mirror partition's states and its mirror. These can be the same partition. */
    public static Set<Integer> withMirror(PartitionId id) {
        return Set.copyOf(List.of(of(id), of(id.mirror())));
    }

    /** Returns the partition that stores a record. */
    public static int of(RecordKey key) {
        return switch (key) {
            case RecordKey.MirrorPartitionState state -> of(state.id());
            case RecordKey.Verification verification -> of(verification.id());
            case RecordKey.Heartbeat heartbeat -> Math.floorMod(heartbeat.nodeId(), COUNT);
            // The other keys describe the whole state topic.
            default -> key instanceof RecordKey.OfMirror it ? of(it.mirror()) : 0;
        };
    }

    /** FNV-1a over the bytes, mixed so that every bit counts in the remainder. */
    private static int bucket(byte[] bytes) {
        int hash = 0x811c9dc5;
        for (byte b : bytes) {
            hash = (hash ^ (b & 0xff)) * 0x01000193;
        }
        hash = (hash ^ (hash >>> 16)) * 0x85ebca6b;
        hash = (hash ^ (hash >>> 13)) * 0xc2b2ae35;
        return Integer.remainderUnsigned(hash ^ (hash >>> 16), COUNT);
    }
}
