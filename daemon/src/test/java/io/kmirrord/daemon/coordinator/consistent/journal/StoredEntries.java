// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kmirrord.daemon.coordinator.consistent.plan.History;
import io.kmirrord.daemon.coordinator.consistent.plan.Outline;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The records of a journal in memory, and their index. Confined to one thread. */
public final class StoredEntries {
    final Contents contents;
    private final List<Map.Entry<byte[], byte[]>> records = new ArrayList<>();

    StoredEntries(long mostBytes) {
        contents = new Contents(mostBytes);
    }

    /** Returns the index of the rounds of one writer. The offset of each is its position. */
    public static Contents of(List<Round> rounds, long mostBytes) {
        StoredEntries journal = new StoredEntries(mostBytes);
        for (int number = 0; number < rounds.size(); number++) {
            JournalFormat.records(new UUID(0, 1), number, rounds.get(number)).forEach(journal::take);
        }
        return journal.contents;
    }

    void take(String key, byte[] value) {
        records.add(Map.entry(key.getBytes(UTF_8), value));
        contents.take(records.size() - 1, key.getBytes(UTF_8), value);
    }

    /** Returns the recordings, newest first, as a search loads them. */
    List<History> histories() {
        return contents.outlines().stream().map(this::load).toList();
    }

    private History load(Outline outline) {
        Contents.Loader loader = new Contents.Loader(outline.spans());
        for (int offset = (int) outline.spans().get(0).offset();
                offset < outline.last().endOffset();
                offset++) {
            loader.take(
                    offset, records.get(offset).getKey(), records.get(offset).getValue());
        }
        return new History(loader.rounds());
    }
}
