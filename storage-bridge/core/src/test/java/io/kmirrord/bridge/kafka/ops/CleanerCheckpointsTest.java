// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CleanerCheckpointsTest {
    private static final TopicPartition COUNTS = new TopicPartition("counts", 0);
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private Instant now = START;
    private long offset;
    private int reads;
    private Runnable afterRead = () -> {};
    private final CleanerCheckpoints checkpoints = new CleanerCheckpoints(this::read, () -> now);

    private Map<TopicPartition, Long> read() {
        reads++;
        Map<TopicPartition, Long> found = Map.of(COUNTS, offset);
        afterRead.run();
        return found;
    }

    private void clean(Path logDir, long to, Instant at) {
        offset = to;
        try {
            Path file = Files.writeString(logDir.resolve("cleaner-offset-checkpoint"), "0\n1\ncounts 0 " + to + "\n");
            Files.setLastModifiedTime(file, FileTime.from(at));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void eachVersionOfTheFileIsReadOnce(@TempDir Path dir) throws Exception {
        for (long version = 1; version <= 2; version++) {
            clean(dir, version, now);
            now = now.plusSeconds(2);
            assertThat(checkpoints.of(dir.toString())).containsEntry(COUNTS, version);
            assertThat(checkpoints.of(dir.toString())).containsEntry(COUNTS, version);
        }
        assertThat(reads).isEqualTo(2);
    }

    @Test
    void aSecondVersionWithTheSameTimeAndSizeIsSeen(@TempDir Path dir) throws Exception {
        clean(dir, 7, START);
        now = START.plusMillis(900);
        assertThat(checkpoints.of(dir.toString())).containsEntry(COUNTS, 7L);
        clean(dir, 3, START);
        now = START.plusSeconds(60);
        assertThat(checkpoints.of(dir.toString())).containsEntry(COUNTS, 3L);
    }

    @Test
    void aChangeDuringTheReadIsSeenByTheNextLookup(@TempDir Path dir) throws Exception {
        clean(dir, 1, START.minusSeconds(60));
        afterRead = () -> clean(dir, 2, START.minusSeconds(30));
        assertThat(checkpoints.of(dir.toString())).containsEntry(COUNTS, 1L);
        assertThat(checkpoints.of(dir.toString())).containsEntry(COUNTS, 2L);
    }

    @Test
    void eachLogDirectoryHasItsOwnVersion(@TempDir Path first, @TempDir Path second) throws Exception {
        clean(first, 1, START.minusSeconds(60));
        assertThat(checkpoints.of(first.toString())).containsEntry(COUNTS, 1L);
        clean(second, 2, START.minusSeconds(60));
        assertThat(checkpoints.of(second.toString())).containsEntry(COUNTS, 2L);
    }

    @Test
    void nothingIsCachedWithoutTheFile(@TempDir Path dir) throws Exception {
        assertThat(checkpoints.of(dir.toString())).containsEntry(COUNTS, 0L);
        offset = 5;
        assertThat(checkpoints.of(dir.toString())).containsEntry(COUNTS, 5L);
    }
}
