// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.model.codec.Decoded;
import io.kmirrord.model.settings.Printable;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks unusable records of the state topic. Each is logged once, by its key, and kept for operators until a tombstone deletes it. Records
 * of a later release share one log line. Confined to the view's thread, except for its getters.
 */
final class SkippedRecords {
    private static final Logger LOG = LoggerFactory.getLogger(SkippedRecords.class);
    /** A client could write millions of such records. */
    private static final int MOST = 20;

    private final AtomicLong count = new AtomicLong();
    private final Set<Decoded.Cause> ofLaterReleases = EnumSet.noneOf(Decoded.Cause.class);
    private final Map<String, String> byKey = new LinkedHashMap<>();
    private volatile List<String> texts = List.of();

    /** Returns the number of skipped records, including those deleted since. */
    long count() {
        return count.get();
    }

    /** Returns the location of up to 20 skipped records that still exist, and why they are skipped. */
    List<String> texts() {
        return texts;
    }

    /** Registers a usable record, which replaces any skipped record with its key. */
    void used(ConsumerRecord<byte[], byte[]> record) {
        if (!byKey.isEmpty()) {
            end(place(record));
        }
    }

    private void end(String place) {
        if (byKey.remove(place) != null) {
            texts = List.copyOf(byKey.values());
        }
    }

    private static String name(ConsumerRecord<byte[], byte[]> record) {
        byte[] key = record.key();
        return key == null ? "without a key" : Printable.shortLine(new String(key, StandardCharsets.UTF_8));
    }

    private static String place(ConsumerRecord<byte[], byte[]> record) {
        return record.partition() + " " + name(record);
    }

    /** Registers an unusable record; a tombstone is always usable. */
    void skip(ConsumerRecord<byte[], byte[]> record, Decoded.Unreadable why) {
        String place = place(record);
        if (record.value() == null) {
            end(place);
            return;
        }
        count.incrementAndGet();
        String text = "record " + name(record) + " in partition " + record.partition() + ", offset " + record.offset()
                + ", is skipped: " + why.cause() + ", " + why.detail();
        if (why.cause() != Decoded.Cause.MALFORMED) {
            log(ofLaterReleases.add(why.cause()), record.topic(), text);
        } else if (byKey.size() < MOST || byKey.containsKey(place)) {
            log(byKey.put(place, text) == null, record.topic(), text);
            texts = List.copyOf(byKey.values());
        }
    }

    private static void log(boolean first, String topic, String text) {
        if (first) {
            LOG.warn("Topic {}: {}", topic, text);
        } else {
            LOG.debug("Topic {}: {}", topic, text);
        }
    }
}
