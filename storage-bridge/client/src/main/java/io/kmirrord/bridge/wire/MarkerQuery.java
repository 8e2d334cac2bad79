// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The query for logs that have only transaction markers from an offset on, which Kafka shows only to a caller with READ. It is a
 * DescribeConfigs request with one resource, whose config keys are {@code TOPIC-PARTITION/OFFSET}, optionally followed by
 * {@code /END}. The response has a config {@code TOPIC-PARTITION}, true or false, for each partition that the broker leads.
 */
public final class MarkerQuery {
    /** Invalid as a topic name, so a broker without the bridge rejects it. */
    public static final String RESOURCE = "kmirrord/markers";

    /** One marker for each open transaction. It limits the work of a request handler. */
    private static final long MOST_MARKERS = 10_000;

    private static final Pattern KEY = Pattern.compile("([^/]{1,249})-([0-9]{1,9})/([0-9]{1,18})(?:/([0-9]{1,18}))?");

    // The positions are those of message format 2.
    private static final int LENGTH_OFFSET = 8;
    private static final int LOG_OVERHEAD = 12;
    private static final int MAGIC_OFFSET = 16;
    private static final int ATTRIBUTES_OFFSET = 21;
    private static final int HEADER_BYTES = 61;
    private static final int ATTRIBUTE_CONTROL = 0x20;

    /** A partition that a query names. */
    public record Partition(String topic, int index) {}

    /**
     * The offsets that a query is about.
     *
     * @param end exclusive; {@link Long#MAX_VALUE} for the log end offset
     */
    public record Range(long from, long end) {}

    /** The log of a partition. */
    @FunctionalInterface
    public interface Log {
        /** Returns batches, starting with the one that contains the offset or follows it. The last one may be partial. */
        ByteBuffer read(long offset) throws IOException;
    }

    private MarkerQuery() {}

    public static String key(String topic, int partition, long offset) {
        return topic + "-" + partition + "/" + offset;
    }

    public static String key(String topic, int partition, Range range) {
        return key(topic, partition, range.from()) + "/" + range.end();
    }

    /** Returns one range that covers the keys of each partition, so that one request reads no log twice. Invalid keys are left out. */
    public static Map<Partition, Range> parse(Collection<String> keys) {
        Map<Partition, Range> offsets = new HashMap<>();
        for (String key : keys) {
            Matcher parts = KEY.matcher(key);
            if (parts.matches()) {
                offsets.merge(
                        new Partition(parts.group(1), Integer.parseInt(parts.group(2))),
                        new Range(
                                Long.parseLong(parts.group(3)),
                                parts.group(4) == null ? Long.MAX_VALUE : Long.parseLong(parts.group(4))),
                        (one, two) -> new Range(Math.min(one.from(), two.from()), Math.max(one.end(), two.end())));
            }
        }
        return offsets;
    }

    /** Returns whether every offset of a range is a marker. A missing offset may have been a record, and an empty range proves nothing. */
    public static boolean hasOnlyMarkers(Log log, long from, long end) throws IOException {
        if (from >= end || end - from > MOST_MARKERS) {
            return false;
        }
        long next = from;
        while (next < end) {
            long before = next;
            ByteBuffer batches = log.read(next);
            for (int at = batches.position();
                    next < end && batches.limit() - at >= HEADER_BYTES;
                    at += LOG_OVERHEAD + batches.getInt(at + LENGTH_OFFSET)) {
                if (batches.getLong(at) != next
                        || batches.get(at + MAGIC_OFFSET) != 2
                        || (batches.getShort(at + ATTRIBUTES_OFFSET) & ATTRIBUTE_CONTROL) == 0) {
                    return false;
                }
                next++;
            }
            if (next == before) {
                return false;
            }
        }
        return true;
    }
}
