// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in a replica's directory with a fact about one stop that the log cannot show. Kafka ignores the file, and deletes it with the
 * replica. It is not flushed, because every reader is safe without it. The format is one line of numbers, the first of which is the stop
 * epoch. Thread-safe; blocks on the disk.
 */
enum ReplicaNote {
    /** The offset and timestamp of a {@link ProducerReset.Boundary}. */
    BOUNDARY("kmirrord-boundary", 2),
    /** The log was empty after the stop, so it cannot have missed a truncation. */
    JOINED("kmirrord-joined", 0);

    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.replicas");
    private static final int MAX_BYTES = 100;

    private final String fileName;
    private final Pattern format;

    ReplicaNote(String fileName, int values) {
        this.fileName = fileName;
        this.format = Pattern.compile("\\d{1,10}( \\d{1,18}){" + values + "}\n");
    }

    /** Returns the values; empty if the file is missing, incomplete or about another stop. */
    Optional<List<Long>> read(UnifiedLog log, MirroredPart part) {
        File file = new File(log.dir(), fileName);
        if (!file.exists()) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file.toPath())) {
            return Optional.of(new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII))
                    .filter(format.asMatchPredicate())
                    .map(line -> Stream.of(line.strip().split(" ", -1))
                            .map(Long::valueOf)
                            .toList())
                    .filter(numbers -> numbers.get(0) == part.fence().stopEpoch())
                    .map(numbers -> numbers.subList(1, numbers.size()));
        } catch (IOException e) {
            LOG.warn("cannot read {}, and continues without it: {}", file, e.toString());
            return Optional.empty();
        }
    }

    /** Stores values of 0 or more, unless the file already has them. Logs a failure. */
    void write(UnifiedLog log, MirroredPart part, List<Long> values) {
        if (read(log, part).equals(Optional.of(values))) {
            return;
        }
        Path file = log.dir().toPath().resolve(fileName);
        try {
            if (this == JOINED) {
                // A power loss must not keep the note and restore the removed segments.
                Utils.flushDir(log.dir().toPath());
            }
            Files.writeString(
                    file,
                    part.fence().stopEpoch()
                            + values.stream().map(value -> " " + value).collect(Collectors.joining()) + "\n");
        } catch (IOException e) {
            LOG.warn("cannot write {}, and continues without it: {}", file, e.toString());
        }
    }
}
