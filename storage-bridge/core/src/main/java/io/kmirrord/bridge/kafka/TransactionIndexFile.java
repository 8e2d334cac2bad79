// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Finds and corrects entries of {@code .txnindex} files that hide aborted transactions from read_committed consumers. Needs no class of the
 * broker. Stateless.
 *
 * <p>An entry (version 0, all Kafka versions, 34 bytes) holds:
 *
 * <pre>
 *  0 int16 version             2 int64 producer id        10 int64 first offset
 * 18 int64 last offset: that of the ABORT marker          26 int64 last stable offset
 * </pre>
 *
 * <p>The last stable offset is its value just after the marker, so it is at most the last offset + 1. Kafka wrote a later one if a replica
 * appended the marker together with the start of further transactions. A reader then stops scanning the index before it reaches the next
 * aborted transaction. In that case, the correct value is the last offset + 1.
 */
public final class TransactionIndexFile {
    private static final int ENTRY_BYTES = 34;
    private static final int LAST_OFFSET = 18;
    private static final int LAST_STABLE_OFFSET = 26;
    private static final int ENTRIES_AT_A_TIME = 4_096;

    private TransactionIndexFile() {}

    /** Returns how many entries are wrong, 0 if there is no file; changes nothing. */
    public static int check(Path file) throws IOException {
        return Files.exists(file) ? scan(file, false) : 0;
    }

    /**
     * Corrects all wrong entries; can be interrupted and run again. The file must not be appended to in the meantime.
     *
     * @return the number of wrong entries, 0 if there is no file
     */
    public static int repair(Path file) throws IOException {
        return check(file) == 0 ? 0 : scan(file, true);
    }

    private static int scan(Path file, boolean repair) throws IOException {
        int wrong = 0;
        ByteBuffer entries = ByteBuffer.allocate(ENTRY_BYTES * ENTRIES_AT_A_TIME);
        try (FileChannel channel = repair
                ? FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)
                : FileChannel.open(file, StandardOpenOption.READ)) {
            long position = 0;
            while (read(channel, entries, position)) {
                int corrected = correct(entries);
                if (repair && corrected > 0) {
                    write(channel, entries.duplicate(), position);
                }
                wrong += corrected;
                position += entries.limit();
            }
        }
        return wrong;
    }

    /** Returns true if the buffer holds whole entries now. */
    private static boolean read(FileChannel channel, ByteBuffer entries, long position) throws IOException {
        entries.clear();
        while (entries.hasRemaining() && channel.read(entries, position + entries.position()) >= 0) {
            // until the buffer is full or the file ends
        }
        entries.flip();
        entries.limit(entries.limit() - entries.limit() % ENTRY_BYTES);
        return entries.hasRemaining();
    }

    private static void write(FileChannel channel, ByteBuffer entries, long position) throws IOException {
        while (entries.hasRemaining()) {
            channel.write(entries, position + entries.position());
        }
    }

    private static int correct(ByteBuffer entries) {
        int wrong = 0;
        for (int entry = 0; entry < entries.limit(); entry += ENTRY_BYTES) {
            long behindMarker = entries.getLong(entry + LAST_OFFSET) + 1;
            if (entries.getShort(entry) == 0 && entries.getLong(entry + LAST_STABLE_OFFSET) > behindMarker) {
                entries.putLong(entry + LAST_STABLE_OFFSET, behindMarker);
                wrong++;
            }
        }
        return wrong;
    }
}
