// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/**
 * A log directory that has no room for mirrored records. The bridge adds it to the directory's entry in a DescribeLogDirs response, so
 * Kafka authorizes the request, and the broker needs no running daemon. Immutable.
 *
 * @param mirrors those with replicas in the directory that still need such records
 */
public record LowDisk(long floorBytes, Set<String> mirrors) {
    /** Far above Kafka's own tags. Another layout needs another tag. */
    public static final int TAG = 0x6b6d10;

    /** Only a request for partition 0 of this illegal topic name gets the field, because version 1 of the response cannot carry it. */
    public static final String TOPIC = "kmirrord:low-disks";

    public LowDisk {
        mirrors = Set.copyOf(mirrors);
    }

    public byte[] toBytes() {
        return (floorBytes + ";" + String.join(";", mirrors)).getBytes(StandardCharsets.UTF_8);
    }

    /** Reads the field; throws {@link IllegalArgumentException} if it is malformed. */
    public static LowDisk parse(byte[] bytes) {
        List<String> fields = List.of(new String(bytes, StandardCharsets.UTF_8).split(";", -1));
        return new LowDisk(Long.parseLong(fields.get(0)), Set.copyOf(fields.subList(1, fields.size())));
    }
}
