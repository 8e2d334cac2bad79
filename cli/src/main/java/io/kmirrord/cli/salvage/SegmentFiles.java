// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.statetopic.export.SalvageManifest;
import io.kmirrord.statetopic.files.Durable;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes batches to files that Kafka's tools read as segments: each is named after its first offset, and is below their 2 GiB limit. The
 * files are temporary until {@link #publish}; without it, {@link #close} deletes them. For one thread.
 */
final class SegmentFiles implements AutoCloseable {
    private static final String DRAFT = ".tmp";

    private final Path dir;
    private final long segmentBytes;
    private final List<Path> drafts = new ArrayList<>();
    private @Nullable OutputStream out;
    private long written;

    SegmentFiles(Path dir, long segmentBytes) {
        this.dir = dir;
        this.segmentBytes = segmentBytes;
    }

    /** Returns the stream for the next batch, which must be written completely before the next call. */
    OutputStream next(long baseOffset, long size) throws IOException {
        var current = out;
        if (current == null || written + size > segmentBytes) {
            endFile();
            current = begin(String.format(Locale.ROOT, "%020d.log", baseOffset));
        }
        written += size;
        return current;
    }

    private OutputStream begin(String name) throws IOException {
        for (var taken : List.of(dir.resolve(name), dir.resolve(name + SalvageManifest.SUFFIX))) {
            if (Files.exists(taken)) {
                throw CliError.EXPORT_EXISTS.with(taken);
            }
        }
        var draft = dir.resolve(name + DRAFT);
        // A leftover would keep its owner and its mode.
        Files.deleteIfExists(draft);
        var opened = new BufferedOutputStream(Channels.newOutputStream(Durable.create(draft)));
        drafts.add(draft);
        out = opened;
        written = 0;
        return opened;
    }

    private void endFile() throws IOException {
        var current = out;
        out = null;
        if (current != null) {
            current.close();
        }
    }

    /** Gives the files their final names, and returns them in order. */
    List<Path> publish() throws IOException {
        endFile();
        var files = new ArrayList<Path>();
        for (var draft : List.copyOf(drafts)) {
            var name = draft.getFileName().toString();
            var file = dir.resolve(name.substring(0, name.length() - DRAFT.length()));
            // Does not replace: a file that appeared meanwhile belongs to another process.
            Files.move(draft, file);
            drafts.remove(draft);
            files.add(file);
        }
        return files;
    }

    @Override
    public void close() throws IOException {
        endFile();
        for (var draft : drafts) {
            Files.deleteIfExists(draft);
        }
    }
}
