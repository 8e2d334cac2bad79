// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.kafka.KnownReplicasText.Chunk;
import io.kmirrord.bridge.wire.MirrorRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The cleaner limits of one {@link Chunk} of a topic's partitions: the dynamic config {@code kmirrord.cleaner.<topicId>.<n>},
 * stored like a fence. Chunk 0 is present in every topic that has a limit. Immutable.
 *
 * <p>Text form: {@code v1;<mirror>;<generation>;<offset>,<offset>,...}.
 *
 * @param offsets from the chunk's first partition on; the partitions after them have limit 0
 */
public record CleanerLimit(MirrorRef ref, List<Long> offsets) {
    static final String CONFIG_PREFIX = "kmirrord.cleaner.";

    private static final String VERSION = "v1";

    public CleanerLimit {
        offsets = List.copyOf(offsets);
        if (offsets.size() > KnownReplicasText.PARTITIONS_PER_KEY
                || offsets.stream().anyMatch(offset -> offset < 0)) {
            throw new IllegalArgumentException("offsets " + offsets + "; accepted: up to "
                    + KnownReplicasText.PARTITIONS_PER_KEY + " offsets of 0 or more");
        }
    }

    public static String key(Chunk chunk) {
        return CONFIG_PREFIX + chunk.topicId() + "." + chunk.number();
    }

    /** Returns the limit of a partition of this chunk, given by its number in the topic. */
    public long of(int partition) {
        int index = partition % KnownReplicasText.PARTITIONS_PER_KEY;
        return index < offsets.size() ? offsets.get(index) : 0;
    }

    /** Returns these limits, with the limit of one of the chunk's partitions raised to at least the offset. */
    public CleanerLimit raised(int partition, long offset) {
        if (offset <= of(partition)) {
            return this;
        }
        int index = partition % KnownReplicasText.PARTITIONS_PER_KEY;
        List<Long> next = new ArrayList<>(offsets);
        while (next.size() <= index) {
            next.add(0L);
        }
        next.set(index, offset);
        return new CleanerLimit(ref, next);
    }

    /** Returns the value to store. {@link #parse} is its inverse. */
    public String toText() {
        return VERSION + ";" + ref.mirror() + ";" + ref.generation() + ";"
                + offsets.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /**
     * Parses a stored value.
     *
     * @throws IllegalArgumentException naming the value, if it is not of this form
     */
    public static CleanerLimit parse(String text) {
        String[] fields = text.split(";", -1);
        if (fields.length != 4 || !fields[0].equals(VERSION)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not of the form v1;<mirror>;<generation>;<offset>,...");
        }
        try {
            return new CleanerLimit(
                    new MirrorRef(fields[1], Long.parseLong(fields[2])),
                    fields[3].isEmpty()
                            ? List.of()
                            : Arrays.stream(fields[3].split(",", -1))
                                    .map(Long::valueOf)
                                    .toList());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + text + "' has a bad field: " + e.getMessage(), e);
        }
    }
}
