// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.kafka.KnownReplicas.Missed;
import io.kmirrord.bridge.kafka.KnownReplicasText.Chunk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Text form of {@link KnownReplicas#missed}: the dynamic config {@code kmirrord.missed.<topicId>.<n>}, written together with the
 * chunk's {@link KnownReplicasText}. Without it, joining replicas empty their logs, as those with an older bridge always do. Stateless.
 *
 * <p>Text form: {@code v1;<partition>,<replica>,<leader epoch>,<offset>;...}.
 */
public final class MissedTruncationsText {
    static final String CONFIG_PREFIX = "kmirrord.missed.";

    private static final String VERSION = "v1";

    private MissedTruncationsText() {}

    public static String key(Chunk chunk) {
        return CONFIG_PREFIX + chunk.topicId() + "." + chunk.number();
    }

    /** Returns the value to store; null if there is nothing to store, or more than a metadata record can hold. */
    public static @Nullable String of(SortedMap<Integer, KnownReplicas> partitions) {
        StringBuilder text = new StringBuilder();
        partitions.forEach((partition, known) -> known.missed().forEach((replica, all) -> {
            for (Missed one : all) {
                text.append(";" + partition + "," + replica + "," + one.epoch() + "," + one.offset());
            }
        }));
        return text.isEmpty() || VERSION.length() + text.length() > Short.MAX_VALUE ? null : VERSION + text;
    }

    /**
     * Returns the partitions together with a stored value, which is null if there is none.
     *
     * @throws IllegalArgumentException naming the value, if it is not of this form
     */
    public static SortedMap<Integer, KnownReplicas> addTo(
            SortedMap<Integer, KnownReplicas> partitions, @Nullable String text) {
        if (text == null) {
            return partitions;
        }
        List<String> fields = List.of(text.split(";", -1));
        List<String> entries = fields.subList(1, fields.size());
        if (!fields.get(0).equals(VERSION) || !entries.stream().allMatch(entry -> entry.matches("\\d+(,\\d+){3}"))) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not of the form v1;<partition>,<replica>,<leader epoch>,<offset>;...");
        }
        Map<Integer, SortedMap<Integer, List<Missed>>> missed = new HashMap<>();
        for (String entry : entries) {
            String[] numbers = entry.split(",", -1);
            missed.computeIfAbsent(Integer.valueOf(numbers[0]), partition -> new TreeMap<>())
                    .computeIfAbsent(Integer.valueOf(numbers[1]), replica -> new ArrayList<>())
                    .add(new Missed(Integer.parseInt(numbers[2]), Long.parseLong(numbers[3])));
        }
        SortedMap<Integer, KnownReplicas> all = new TreeMap<>(partitions);
        all.replaceAll(
                (partition, known) -> new KnownReplicas(known.since(), missed.getOrDefault(partition, known.missed())));
        return all;
    }
}
