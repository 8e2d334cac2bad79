// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.Printable;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The records of a journal. An entry is the JSON of a {@link Round}, a {@link Decision} or a {@link Refusal}, split over records with the
 * key {@code VERSION/KIND/WRITER/NUMBER/PART/PARTS}. Each writer numbers its rounds without gaps, so that a lost record, or a former
 * coordinator that still writes, does no harm.
 *
 * <p>The kind is {@code base-2}, {@code round-2}, {@code decision} or {@code refusal}. Release 0.2.0 wrote {@code base} and {@code round}.
 * It skips a kind with a hyphen, as it must: it would mistake an unknown end offset for a replicated one.
 */
final class JournalFormat {
    private static final int VERSION = 1;
    private static final int PART_BYTES = 512 << 10;
    private static final Pattern KEY =
            Pattern.compile("(\\d{1,9})/([a-z0-9-]{1,20})/([0-9a-f-]{36})/(\\d{1,18})/(\\d{1,9})/(\\d{1,9})");
    private static final String BASE = "base-2";
    private static final String ROUND = "round-2";
    private static final String DECISION = "decision";
    private static final String REFUSAL = "refusal";
    private static final Map<String, Kind> KINDS = Map.of(
            "base",
            Kind.BASE,
            BASE,
            Kind.BASE,
            "round",
            Kind.ROUND,
            ROUND,
            Kind.ROUND,
            DECISION,
            Kind.DECISION,
            REFUSAL,
            Kind.REFUSAL);

    /** A missing number or list fails here, and a missing string in {@link EntryRules} unless a later release added it. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .withConfigOverride(
                    String.class,
                    type -> type.setIncludeAsProperty(JsonInclude.Value.construct(
                            JsonInclude.Include.NON_NULL, JsonInclude.Include.USE_DEFAULTS)))
            .build();

    private JournalFormat() {}

    enum Kind {
        BASE,
        ROUND,
        DECISION,
        REFUSAL
    }

    /** Forbids a consistent failover for as long as it is in the journal. Component names are those of the stored JSON. */
    record Refusal(String reason) {}

    /** Returns the values by key, in order. */
    static Map<String, byte[]> records(UUID writer, long number, Round round) {
        return records(round.base() == null ? ROUND : BASE, writer, number, round);
    }

    static Map<String, byte[]> records(Decision decision) {
        return records(DECISION, UUID.randomUUID(), 0, decision);
    }

    static Map<String, byte[]> records(Refusal refusal) {
        return records(REFUSAL, UUID.randomUUID(), 0, refusal);
    }

    private static Map<String, byte[]> records(String kind, UUID writer, long number, Object entry) {
        byte[] json;
        try {
            json = JSON.writeValueAsBytes(entry);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int parts = (json.length + PART_BYTES - 1) / PART_BYTES;
        Map<String, byte[]> records = new LinkedHashMap<>();
        for (int part = 0; part < parts; part++) {
            records.put(
                    VERSION + "/" + kind + "/" + writer + "/" + number + "/" + part + "/" + parts,
                    Arrays.copyOfRange(json, part * PART_BYTES, Math.min(json.length, (part + 1) * PART_BYTES)));
        }
        return records;
    }

    /**
     * An entry whose records have all been read.
     *
     * @param offset of its first record in the journal, and {@code end} after its last
     */
    record Entry(Kind kind, Round.EntryId id, long offset, long end, List<byte[]> parts) {
        /** The memory of an entry in addition to its JSON. */
        static final int OVERHEAD_BYTES = 200;

        long bytes() {
            return OVERHEAD_BYTES
                    + parts.stream().mapToLong(part -> part.length).sum();
        }
    }

    /** Assembles entries from records, in bounded memory. A malformed record is skipped like a lost record. Confined to one thread. */
    static final class Reader {
        private final long mostBytes;

        /** By writer, oldest first. */
        private final Map<String, Entry> partial = new LinkedHashMap<>();

        private long skipped;
        private String firstSkipped = "";

        /** @param mostBytes to keep of incomplete entries; the oldest are dropped */
        Reader(long mostBytes) {
            this.mostBytes = mostBytes;
        }

        /**
         * Returns the entry that a record completes.
         *
         * @throws NoAnswerException if a later release wrote the record
         */
        Optional<Entry> take(long offset, byte[] key, byte[] value) {
            Matcher fields = KEY.matcher(new String(key, StandardCharsets.UTF_8));
            if (!fields.matches()) {
                skip("a record with an unknown key");
                return Optional.empty();
            }
            if (Integer.parseInt(fields.group(1)) != VERSION) {
                throw new NoAnswerException("the journal has a record of format version " + fields.group(1)
                        + "; accepted: " + VERSION + ". Upgrade the daemon on the mirror's coordinator");
            }
            Kind kind = KINDS.get(fields.group(2));
            Round.EntryId id = new Round.EntryId(fields.group(3), Long.parseLong(fields.group(4)));
            int part = Integer.parseInt(fields.group(5));
            int following = Integer.parseInt(fields.group(6)) - part - 1;
            boolean sized = following == 0 ? value.length <= PART_BYTES : following > 0 && value.length == PART_BYTES;
            if (!sized || kind == null) {
                skip("record " + fields.group() + " of " + value.length + " bytes");
                return Optional.empty();
            }
            Entry before = partial.remove(id.writer());
            Entry started = part == 0 ? new Entry(kind, id, offset, offset, List.of()) : before;
            if (started == null || !started.id().equals(id) || started.parts().size() != part) {
                return Optional.empty();
            }
            Entry entry = new Entry(
                    started.kind(),
                    id,
                    started.offset(),
                    offset + 1,
                    Stream.concat(started.parts().stream(), Stream.of(value)).toList());
            if (following == 0) {
                return Optional.of(entry);
            }
            partial.put(id.writer(), entry);
            while (partial.values().stream().mapToLong(Entry::bytes).sum() > mostBytes) {
                partial.remove(partial.keySet().iterator().next());
            }
            return Optional.empty();
        }

        /** Counts a record or entry that no daemon wrote. */
        void skip(String what) {
            firstSkipped = skipped++ == 0 ? Printable.shortLine(what) : firstSkipped;
        }

        /** Describes what was skipped since the last call. */
        Optional<String> takeSkipped() {
            long count = skipped;
            skipped = 0;
            return count == 0 ? Optional.empty() : Optional.of(count + ", of which the first is " + firstSkipped);
        }

        /** @param rules throw {@link IllegalArgumentException} for a value that is to be skipped */
        <T> Optional<T> parse(Entry entry, Class<T> type, Consumer<T> rules) {
            List<InputStream> parts = entry.parts().stream()
                    .<InputStream>map(ByteArrayInputStream::new)
                    .toList();
            try (InputStream json = new SequenceInputStream(Collections.enumeration(parts))) {
                T parsed = Optional.ofNullable(JSON.readValue(json, type))
                        .orElseThrow(() -> new IllegalArgumentException("it is null"));
                rules.accept(parsed);
                return Optional.of(parsed);
            } catch (IOException | IllegalArgumentException e) {
                skip("entry " + entry.id().number() + " of writer " + entry.id().writer() + ": " + e.getMessage());
                return Optional.empty();
            }
        }
    }
}
