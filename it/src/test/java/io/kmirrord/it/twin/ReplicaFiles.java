// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The files of a replica on a running broker. */
final class ReplicaFiles {
    private ReplicaFiles() {}

    static Optional<Path> logDir(KafkaNode broker, TopicPartition partition) {
        return broker.logDirs().stream()
                .filter(dir -> Files.isDirectory(dir.resolve(partition.toString())))
                .findFirst();
    }

    /** Returns the inode of the first segment that has records. A tmpfs does not reuse it after the log is emptied. */
    static Optional<Object> firstSegment(KafkaNode broker, TopicPartition partition) {
        Optional<Path> dir = logDir(broker, partition);
        if (dir.isEmpty()) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(dir.get().resolve(partition.toString()))) {
            Optional<Path> first = files.filter(file ->
                            file.toString().endsWith(".log") && file.toFile().length() > 0)
                    .min(Comparator.naturalOrder());
            return first.isEmpty() ? Optional.empty() : Optional.of(Files.getAttribute(first.get(), "fileKey"));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list " + partition + " on " + broker, e);
        }
    }
}
