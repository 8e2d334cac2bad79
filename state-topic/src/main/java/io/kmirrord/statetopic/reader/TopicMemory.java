// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.files.Durable;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;

/**
 * Remembers across restarts which state topic the daemon acted on, in a file per cluster and name: another topic of that name knows nothing
 * of the states that the logs are in (hazards.md#lost-state-topic). Daemons may share the file. Confined to one thread.
 */
public final class TopicMemory {
    private final Path file;
    private final String topic;

    public TopicMemory(Path dir, String clusterId, String topic) {
        this.topic = topic;
        this.file = dir.resolve("state-topics")
                .resolve(URLEncoder.encode(clusterId, StandardCharsets.UTF_8))
                .resolve(topic + ".id");
    }

    /** Returns the file, which exists once a daemon of any release has opened the state topic with this folder. */
    public Path file() {
        return file;
    }

    /**
     * Verifies that a topic is the remembered one, or was restored from it, and remembers it.
     *
     * @param restoredFrom whether an export of that topic was imported into this one
     * @throws StateTopicException LOST if it is a different topic; INVALID if the file cannot be used
     */
    void meet(Uuid present, Predicate<Uuid> restoredFrom) {
        try {
            Optional<Uuid> known = recall();
            if (known.isPresent() && known.get().equals(present)) {
                return;
            }
            if (known.isPresent() && !restoredFrom.test(known.get())) {
                throw new StateTopicException(Reason.LOST, replaced(known.get(), present));
            }
            remember(present);
        } catch (IOException e) {
            throw new StateTopicException(
                    Reason.INVALID,
                    "the id of topic " + topic + " is stored in " + file + ", which cannot be used: " + e
                            + ". Give the user of this process write access to it, or set another data.dir",
                    e);
        }
    }

    private String replaced(Uuid known, Uuid present) {
        return "topic " + topic + " has id " + present + ", but this daemon last used id " + known + " (" + file
                + "): the topic was deleted and recreated, so the mirrors' desired states and positions are"
                + " lost. Restore an export with mirrorctl state import, with --force if the new topic has"
                + " records; every daemon then uses it. Without an export, remove that file on every node;"
                + " mirrors then start with no history";
    }

    private Optional<Uuid> recall() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String text = Files.readString(file).strip();
        try {
            return Optional.of(Uuid.fromString(text));
        } catch (IllegalArgumentException e) {
            throw new IOException("it contains '" + text + "'; accepted: the id of a topic", e);
        }
    }

    /** The write is atomic, and on disk before the daemon acts on the topic. */
    private void remember(Uuid id) throws IOException {
        Path absolute = file.toAbsolutePath();
        Path written = Files.createTempFile(Files.createDirectories(absolute.getParent()), topic, ".tmp");
        try {
            Durable.write(written, id + "\n");
            Durable.rename(written, absolute);
        } finally {
            Files.deleteIfExists(written);
        }
    }
}
