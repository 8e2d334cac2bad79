// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statetopic.export.SalvageManifest;
import io.kmirrord.statetopic.files.Durable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A salvage that is being written. It becomes valid when it is sealed; if it is closed before that, it is removed. For one thread at a
 * time.
 */
public final class SalvageDraft implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SalvageDraft.class);

    private final SalvageStore store;
    private final SalvageDisk disk;
    private SalvageSubject subject;
    private Path file;
    private final FileChannel channel;
    private final CRC32C crc = new CRC32C();
    private long batches;
    private long records;
    private long bytes;

    SalvageDraft(SalvageStore store, SalvageDisk disk, SalvageSubject subject, Path file) throws IOException {
        this.store = store;
        this.disk = disk;
        this.subject = subject;
        this.file = file;
        this.channel = Durable.open(store.draftOf(file));
    }

    /** Returns the records written, including the clients' transaction markers and excluding the control records of stops. */
    public long records() {
        return records;
    }

    public long bytes() {
        return bytes;
    }

    /**
     * Appends whole batches. Blocks.
     *
     * @param content from position to limit; neither is moved
     * @param batchCount in it
     * @param recordCount by which it changes {@link #records}; negative if it shows that a stop wrote earlier markers
     * @throws IOException if the disk accepts no more data; the draft must then be closed
     */
    public void append(ByteBuffer content, int batchCount, long recordCount) throws IOException {
        disk.require(content.remaining());
        Durable.write(channel, content.duplicate());
        crc.update(content.duplicate());
        bytes += content.remaining();
        batches += batchCount;
        records += recordCount;
    }

    /** Reassigns the written data to another truncation of the same records, which names the salvage. Blocks. */
    public void assign(SalvageSubject truncation) throws IOException {
        Path before = file;
        file = store.claim(truncation);
        subject = truncation;
        try {
            Durable.rename(store.draftOf(before), store.draftOf(file));
        } finally {
            store.ended(before);
        }
    }

    /** Throws {@link SalvageException} unless this many bytes are free in addition to the reserve. Blocks. */
    public void requireFree(long needed) throws IOException {
        disk.require(needed);
    }

    /**
     * Completes the salvage: the data first, the manifest last, each flushed to disk before the next step. Blocks.
     *
     * @param endOffset offset after the last that was written
     * @return its manifest
     */
    public SalvageManifest seal(long endOffset) throws IOException {
        channel.force(true);
        channel.close();
        SalvageManifest manifest = manifest(endOffset);
        Path manifestFile = SalvageStore.manifestOf(file);
        Path draft = store.draftOf(manifestFile);
        Durable.write(draft, manifest.text());
        Durable.rename(store.draftOf(file), file);
        // Between the two steps, the draft of the manifest marks the data as incomplete.
        Durable.rename(draft, manifestFile);
        return manifest;
    }

    private SalvageManifest manifest(long endOffset) {
        String id = subject.folder() + "/" + SalvageStore.nameOf(file);
        return new SalvageManifest(
                new RecordKey.Salvage(subject.partition().mirror(), id),
                new RecordValue.Salvage(
                        subject.topic(),
                        subject.partition().topicId(),
                        subject.partition().partition(),
                        subject.effect().generation(),
                        subject.effect().leaderEpoch(),
                        subject.reason(),
                        subject.sourceClusterId(),
                        subject.fromOffset(),
                        endOffset,
                        batches,
                        records,
                        bytes,
                        crc.getValue(),
                        store.owner().nodeId(),
                        store.owner().host(),
                        file.toString(),
                        store.nowMs(),
                        subject.origin()));
    }

    /** Removes the written data unless it was sealed. Idempotent; blocks. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.warn("{} could not be closed: {}", file, e.toString());
        }
        store.ended(file);
    }
}
