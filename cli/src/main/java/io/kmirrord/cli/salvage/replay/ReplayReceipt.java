// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statetopic.export.SalvageManifest;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A file of JSON lines beside a salvage, which remembers its replays after the target has dropped their records. Its lock excludes a
 * concurrent run. For one thread; blocks.
 */
final class ReplayReceipt implements AutoCloseable {
    /**
     * One line. It keeps the evidence, so that every run selects the same records. Component names are stored.
     *
     * @param chosen the operator chose the range
     * @param target empty if the run had nothing to deliver
     * @param present see {@link LostRecords#present}; the active cluster's retention later removes that evidence
     * @param targetOffset the target's log end offset before the first record was sent
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Line(
            long crc32c,
            boolean toOriginal,
            LostRange range,
            AbortedAtStop stop,
            long records,
            String cluster,
            String target,
            String targetId,
            long targetOffset,
            boolean done,
            boolean chosen,
            @JsonSetter(nulls = Nulls.AS_EMPTY) NavigableMap<Long, Long> present) {
        boolean appliesTo(Optional<Long> fromOffset) {
            return fromOffset.map(from -> from == range.from()).orElse(!chosen);
        }

        Line to(String clusterName, String topic, String topicId, long offset) {
            return new Line(
                    crc32c,
                    toOriginal,
                    range,
                    stop,
                    records,
                    clusterName,
                    topic,
                    topicId,
                    offset,
                    done,
                    chosen,
                    present);
        }

        Line completed() {
            return new Line(
                    crc32c,
                    toOriginal,
                    range,
                    stop,
                    records,
                    cluster,
                    target,
                    targetId,
                    targetOffset,
                    true,
                    chosen,
                    present);
        }
    }

    private final Path path;
    private final @Nullable FileChannel file;
    private long end;

    ReplayReceipt(RecordValue.Salvage salvage, boolean readOnly) throws IOException {
        path = Path.of(salvage.path() + SalvageManifest.RECEIPT_SUFFIX);
        // Root may run this in a directory that the daemon's user controls.
        file = readOnly
                ? null
                : FileChannel.open(
                        path,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS);
    }

    Path path() {
        return path;
    }

    /** Takes the lock, and returns the complete lines, newest first. Call it once, before {@link #append}. */
    List<Line> lockAndRead() throws IOException {
        byte[] bytes;
        if (file == null) {
            bytes = Files.exists(path) ? Files.readAllBytes(path) : new byte[0];
        } else if (file.tryLock() == null) {
            throw new ReplayException(
                    "another run is replaying it and has locked " + path + "; retry when that run has ended");
        } else {
            bytes = Channels.newInputStream(file).readAllBytes();
        }
        List<Line> lines = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < bytes.length; at++) {
            if (bytes[at] == '\n') {
                lines.add(0, parse(Arrays.copyOfRange(bytes, from, at)));
                from = at + 1;
            }
        }
        end = from;
        return lines;
    }

    private Line parse(byte[] line) throws IOException {
        try {
            return Json.MAPPER
                    .readerFor(Line.class)
                    .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .readValue(line);
        } catch (JsonProcessingException e) {
            throw new ReplayException(path + " is damaged: " + e.getOriginalMessage()
                    + "; delete it to replay the records that the target lacks");
        }
    }

    /** Returns once the line is on the disk. */
    void append(Line line) throws IOException {
        FileChannel out = Objects.requireNonNull(file);
        String json =
                Json.MAPPER.writer().without(SerializationFeature.INDENT_OUTPUT).writeValueAsString(line);
        Utils.writeFully(out.truncate(end).position(end), StandardCharsets.UTF_8.encode(json + "\n"));
        out.force(true);
        Utils.flushDir(path.getParent());
        end = out.position();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
