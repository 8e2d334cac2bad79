// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.rpo;

import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The times up to which the destination has a topic's partitions: value of the dynamic config {@code kmirrord.confirmed.<topicId>}. An
 * entry stays true however old it is. Immutable.
 *
 * <p>Text form: {@code v1;<wallMs>,<ageMs>,<partitions>;...}, with the partitions as a Base64 bit set.
 */
public record ConfirmedTimes(List<Entry> entries) {
    public static final String CONFIG_PREFIX = "kmirrord.confirmed.";

    /** Kafka's own API rejects values above 32,767 characters. */
    private static final int MAX_TEXT = 30_000;

    private static final Pattern ENTRY = Pattern.compile("([0-9]{1,15}),([0-9]{1,15}),([A-Za-z0-9+/]+)");

    /** At the wall clock time {@code wallMs} or later, the destination had every record that was older than {@code ageMs}. */
    public record Stamp(long wallMs, long ageMs) {}

    /** The partitions that one leader reported together. */
    public record Entry(Stamp stamp, Set<Integer> partitions) {}

    /** Parses a stored value. Unreadable entries are omitted, so that their partitions inherit no time. */
    public static ConfirmedTimes stored(@Nullable String text) {
        if (text == null || !text.startsWith("v1;")) {
            return new ConfirmedTimes(List.of());
        }
        return new ConfirmedTimes(Stream.of(text.split(";", -1))
                .map(ENTRY::matcher)
                .filter(entry -> entry.matches() && entry.group(3).length() % 4 != 1)
                .map(entry -> new Entry(
                        new Stamp(Long.parseLong(entry.group(1)), Long.parseLong(entry.group(2))),
                        BitSet.valueOf(Base64.getDecoder().decode(entry.group(3))).stream()
                                .boxed()
                                .collect(Collectors.toSet())))
                .toList());
    }

    public Optional<Stamp> of(int partition) {
        return entries.stream()
                .filter(entry -> entry.partitions().contains(partition))
                .map(Entry::stamp)
                .findFirst();
    }

    /** Returns the times after an entry has replaced those of its partitions. */
    public ConfirmedTimes with(Entry newest) {
        return new ConfirmedTimes(Stream.concat(Stream.of(newest), without(newest.partitions()).entries().stream())
                .toList());
    }

    public ConfirmedTimes without(Set<Integer> partitions) {
        List<Entry> next = new ArrayList<>();
        for (Entry entry : entries) {
            Set<Integer> rest = new HashSet<>(entry.partitions());
            rest.removeAll(partitions);
            if (!rest.isEmpty()) {
                next.add(new Entry(entry.stamp(), rest));
            }
        }
        return new ConfirmedTimes(next);
    }

    /** Returns the value to store, without the oldest entries if it would be too long. */
    public String toText() {
        StringBuilder text = new StringBuilder("v1");
        for (Entry entry : entries) {
            BitSet bits = new BitSet();
            entry.partitions().forEach(bits::set);
            String more = ";" + entry.stamp().wallMs() + "," + entry.stamp().ageMs() + ","
                    + Base64.getEncoder().withoutPadding().encodeToString(bits.toByteArray());
            if (text.length() + more.length() <= MAX_TEXT) {
                text.append(more);
            }
        }
        return text.toString();
    }
}
