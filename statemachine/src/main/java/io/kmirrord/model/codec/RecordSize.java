// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Keeps records below the size that brokers accept. Operations and outcomes only describe a change, so they are shortened:
 * their size must never prevent a failover or hide a result. All other records are state, and lose nothing. Pure.
 */
public final class RecordSize {
    /** The maximum size of key and value together. Below the default limits of brokers and producers. */
    public static final int MAX_BYTES = 900_000;

    /** Key among the details of a shortened outcome: how many details were left out. */
    public static final String OMITTED = "details omitted";

    /** The maximum size of the topics or details of a shortened record. The rest is for the key, the message and the other components. */
    private static final int LIST_BYTES = 700_000;

    private static final int MESSAGE_CHARS = 20_000;
    /** A salvage id without its topic. A whole one has a hyphen before the partition number. */
    private static final Pattern ABBREVIATED = Pattern.compile("[0-9]{1,10}/");

    private static final StateCodec CODEC = new StateCodec();

    private RecordSize() {}

    /** Returns whether a writer accepts a record. */
    public static boolean fits(StateRecord record) {
        return of(fitted(record)) <= MAX_BYTES;
    }

    /** Returns the bytes of a record's key and value. */
    public static long of(StateRecord record) {
        byte[] value = CODEC.encode(record.value());
        return CODEC.encode(record.key()).length + (value == null ? 0L : value.length);
    }

    /** Returns a record that is too large in a shorter form, if it has one, and any other record as it is. */
    public static StateRecord fitted(StateRecord record) {
        if (record.value() instanceof RecordValue.Operation operation && of(record) > MAX_BYTES) {
            return new StateRecord(record.key(), shortened(operation));
        }
        if (record.value() instanceof RecordValue.Outcome outcome && of(record) > MAX_BYTES) {
            return new StateRecord(record.key(), shortened(outcome));
        }
        if (record.value() instanceof RecordValue.GroupSync sync && of(record) > MAX_BYTES) {
            String folder = folder(record.key());
            return withCuts(record.key(), sync, id -> id.startsWith(folder) ? id.substring(folder.length()) : id);
        }
        return record;
    }

    /** Returns a stored record with the topic's name restored in the ids of its salvages, which {@link #fitted} abbreviated. */
    static StateRecord restored(StateRecord record) {
        return record.value() instanceof RecordValue.GroupSync sync
                ? withCuts(
                        record.key(), sync, id -> ABBREVIATED.matcher(id).lookingAt() ? folder(record.key()) + id : id)
                : record;
    }

    private static String folder(RecordKey key) {
        return (key instanceof RecordKey.ShareGroupSync share ? share.topic() : ((RecordKey.GroupSync) key).topic())
                + "-";
    }

    private static StateRecord withCuts(RecordKey key, RecordValue.GroupSync sync, UnaryOperator<String> id) {
        List<String> ids = sync.cutsFollowed().stream().map(id).toList();
        return new StateRecord(
                key,
                new RecordValue.GroupSync(
                        sync.revision(),
                        sync.partitions(),
                        ids,
                        sync.cutsOwed(),
                        sync.ownPlaces(),
                        sync.groups(),
                        sync.atMs(),
                        sync.localGroups(),
                        sync.firstEnds()));
    }

    private static RecordValue.Operation shortened(RecordValue.Operation operation) {
        List<String> topics = operation.topics();
        int kept = 0;
        long bytes = 0;
        while (kept < topics.size() && bytes + bytes(topics.get(kept)) <= LIST_BYTES) {
            bytes += bytes(topics.get(kept++));
        }
        return new RecordValue.Operation(
                operation.verb(),
                topics.subList(0, kept),
                operation.claimedBy(),
                operation.host(),
                operation.clientVersion(),
                operation.atMs(),
                operation.omittedTopics() + topics.size() - kept,
                operation.tracksStandby());
    }

    /** Codes and totals are kept first. The details of single topics have a dot in their key. */
    private static RecordValue.Outcome shortened(RecordValue.Outcome outcome) {
        List<Map.Entry<String, String>> all = new ArrayList<>(outcome.details().entrySet());
        all.sort(Comparator.<Map.Entry<String, String>>comparingLong(
                        entry -> entry.getKey().contains(".") ? Long.MAX_VALUE : bytes(entry))
                .thenComparing(Map.Entry::getKey));
        Map<String, String> details = new HashMap<>();
        long bytes = 0;
        for (Map.Entry<String, String> entry : all) {
            if (bytes + bytes(entry) <= LIST_BYTES) {
                bytes += bytes(entry);
                details.put(entry.getKey(), entry.getValue());
            }
        }
        if (details.size() < all.size()) {
            details.put(OMITTED, Integer.toString(all.size() - details.size()));
        }
        return new RecordValue.Outcome(
                outcome.done(), shortened(outcome.message(), MESSAGE_CHARS), outcome.nodeId(), outcome.atMs(), details);
    }

    /** Returns a text of at most about this many characters; one that was longer says how long it was. */
    public static String shortened(String text, int chars) {
        if (text.length() <= chars) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(chars - 1)) ? chars - 1 : chars;
        return text.substring(0, end) + "... (" + text.length() + " characters)";
    }

    private static long bytes(Map.Entry<String, String> entry) {
        return bytes(entry.getKey()) + bytes(entry.getValue());
    }

    /** Returns at least the bytes of a text in JSON, with its quotes and a separator. */
    public static long bytes(String text) {
        return 3
                + text.chars()
                        .mapToLong(c -> c == '"' || c == '\\' ? 2 : c >= ' ' && c < 0x7f ? 1 : 6)
                        .sum();
    }
}
