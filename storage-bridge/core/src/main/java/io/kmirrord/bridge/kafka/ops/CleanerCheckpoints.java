// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.BridgeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.LogCleanerManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the log cleaner's checkpoints until their file changes. Kafka parses those of all logs for each lookup, under
 * the cleaner's lock, and a failover describes each partition several times. Thread-safe.
 */
final class CleanerCheckpoints {
    private static final Logger LOG = LoggerFactory.getLogger(CleanerCheckpoints.class);

    /** Two versions of a file that were written closer together can have the same modification time. */
    private static final Duration RESOLUTION = Duration.ofSeconds(1);

    private final Reader reader;
    private final InstantSource clock;
    private final Map<String, Cached> byLogDir = new ConcurrentHashMap<>();

    interface Reader {
        Map<TopicPartition, Long> read() throws BridgeException;
    }

    private record Version(FileTime modified, long bytes) {}

    private record Cached(Version version, Map<TopicPartition, Long> checkpoints) {}

    CleanerCheckpoints(Reader reader, InstantSource clock) {
        this.reader = reader;
        this.clock = clock;
    }

    /** Returns checkpoints that are current for the logs in a directory. No lock of the broker may be held. */
    Map<TopicPartition, Long> of(String logDir) throws BridgeException {
        // Before the read, so that a concurrent change invalidates the result.
        Version version = version(logDir);
        Cached cached = byLogDir.get(logDir);
        if (cached != null && cached.version().equals(version)) {
            return cached.checkpoints();
        }
        Map<TopicPartition, Long> checkpoints = reader.read();
        if (version != null) {
            byLogDir.put(logDir, new Cached(version, checkpoints));
        }
        return checkpoints;
    }

    /** Returns null if the next change could go unnoticed. */
    private @Nullable Version version(String logDir) {
        Path path = Path.of(logDir, LogCleanerManager.OFFSET_CHECKPOINT_FILE);
        FileTime settled = FileTime.from(clock.instant().minus(RESOLUTION));
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return file.lastModifiedTime().compareTo(settled) < 0
                    ? new Version(file.lastModifiedTime(), file.size())
                    : null;
        } catch (IOException e) {
            // A broker without a cleaner has no such file, and Kafka's own read reports a failed disk.
            LOG.debug("Not caching {}", path, e);
            return null;
        }
    }
}
