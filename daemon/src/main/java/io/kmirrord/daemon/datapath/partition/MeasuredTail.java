// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.datapath.salvage.SalvageDraft;
import io.kmirrord.daemon.datapath.salvage.SalvageStore;
import io.kmirrord.daemon.datapath.salvage.SalvageSubject;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The measurement of the records that a truncation removes. It writes a large tail to a draft, so that the salvage need not read it again.
 * The truncation is not approved yet and its size is unknown, so the draft is abandoned if the disk has little space. Thread-safe; blocks.
 */
final class MeasuredTail {
    private static final Logger LOG = LoggerFactory.getLogger(MeasuredTail.class);
    /** Rereading a smaller tail costs less than keeping a file open. */
    private static final int LARGE_BYTES = 1 << 20;

    private static final int MOST_DRAFTS = 256;

    /** The open files and disk space of all drafts. */
    static final class Budget {
        private final Semaphore files = new Semaphore(MOST_DRAFTS);
        private final AtomicLong bytes = new AtomicLong();
    }

    /** Changes with an append, a truncation and a compaction. */
    private record Extent(long from, long end, int lastEpoch, long cleanerCheckpoint) {
        static Extent of(long from, Response.PartitionDescription log) {
            List<Response.EpochEntry> epochs = log.epochs();
            return new Extent(
                    from,
                    log.logEndOffset(),
                    epochs.isEmpty() ? -1 : epochs.getLast().epoch(),
                    log.cleanerCheckpoint());
        }
    }

    private record Part(ByteBuffer bytes, int batches, long records) {}

    private final SalvageStore store;
    private final Budget budget;
    private final MirrorPartition partition;
    private final Extent extent;
    private final int leaderEpoch;
    private final CutContent content = new CutContent();
    private final List<Part> unwritten = new ArrayList<>();
    private @Nullable SalvageDraft draft;
    private boolean drafting = true;

    /** @param log as described before the first read */
    MeasuredTail(
            SalvageStore store,
            Budget budget,
            MirrorPartition partition,
            long from,
            Response.PartitionDescription log) {
        this.store = store;
        this.budget = budget;
        this.partition = partition;
        this.extent = Extent.of(from, log);
        this.leaderEpoch = log.leaderEpoch();
    }

    synchronized CutContent content() {
        return content;
    }

    synchronized boolean isLarge() {
        return content.bytes() >= LARGE_BYTES;
    }

    /** Returns whether the totals still describe a log from an offset on. */
    boolean describes(long from, Response.PartitionDescription log) {
        return extent.equals(Extent.of(from, log));
    }

    synchronized void add(Response.Records records, List<BatchHeader> headers) {
        long before = content.records();
        content.add(headers);
        if (drafting) {
            unwritten.add(new Part(records.records(), headers.size(), content.records() - before));
            try {
                if (isLarge()) {
                    write();
                }
            } catch (IOException e) {
                LOG.info(
                        "{}: the records to truncate are measured before they are salvaged: {}",
                        partition,
                        e.toString());
                discardDraft();
            }
        }
    }

    private void write() throws IOException {
        SalvageDraft open = draft;
        if (open == null) {
            // The salvage replaces this subject before it seals the draft.
            open = store.open(
                    new SalvageSubject(
                            partition.id(),
                            partition.topic(),
                            new EffectId(0, leaderEpoch, 0),
                            SalvageReason.PREPARING,
                            null,
                            extent.from(),
                            SalvageOrigin.NONE),
                    0);
            if (!budget.files.tryAcquire()) {
                open.close();
                discardDraft();
                return;
            }
            draft = open;
        }
        for (Part part : unwritten) {
            // The drafts together must leave as much space free as they use.
            open.requireFree(budget.bytes.get() + 2L * part.bytes().remaining());
            open.append(part.bytes(), part.batches(), part.records());
            budget.bytes.addAndGet(part.bytes().remaining());
        }
        unwritten.clear();
    }

    /**
     * Returns the draft if it holds exactly the log from an offset on; the caller closes it. Under another leader epoch, equal offsets
     * do not prove that.
     */
    synchronized @Nullable SalvageDraft takeDraft(long from, Response.PartitionDescription log) {
        if (!describes(from, log) || log.leaderEpoch() != leaderEpoch) {
            discardDraft();
        }
        return release();
    }

    synchronized void discardDraft() {
        SalvageDraft released = release();
        if (released != null) {
            released.close();
        }
    }

    private @Nullable SalvageDraft release() {
        SalvageDraft released = draft;
        draft = null;
        drafting = false;
        unwritten.clear();
        if (released != null) {
            budget.files.release();
            budget.bytes.addAndGet(-released.bytes());
        }
        return released;
    }
}
