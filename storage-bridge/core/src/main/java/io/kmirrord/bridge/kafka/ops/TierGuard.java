// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerMembers;
import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.Uploads;
import io.kmirrord.bridge.link.Feature;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Iterator;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.server.log.remote.storage.RemoteLogMetadataManager;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Option;

/**
 * Keeps truncations and appends above the offsets that Kafka considers uploaded to tiered storage
 * (hazards.md#truncation-of-uploaded-data). Its checks call the remote log metadata plugin, so no lock of the broker may be held.
 * Thread-safe.
 */
final class TierGuard {
    /** A ready plugin can still lag behind the previous leader's last upload. */
    private static final Duration AFTER_ELECTION = Duration.ofSeconds(10);

    private static final int SCAN_BYTES = 1 << 20;
    private static final int EPOCH_OFFSET = 12;

    private final BrokerNode node;

    TierGuard(BrokerNode node) {
        this.node = node;
    }

    private interface Query {
        long run(RemoteLogMetadataManager metadata, TopicIdPartition id) throws RemoteStorageException, BridgeException;
    }

    private long query(Replica replica, UnifiedLog log, Query query) throws BridgeException {
        TopicIdPartition id = new TopicIdPartition(log.topicId().orElseThrow(), replica.name());
        RemoteLogMetadataManager metadata = BrokerMembers.remoteMetadata(
                node.replicaManager().remoteLogManager().get());
        try {
            if (!metadata.isReady(id)) {
                throw unknown(replica, "the broker has not loaded its remote log metadata yet");
            }
            return query.run(metadata, id);
        } catch (BridgeException e) {
            throw e;
        } catch (Exception e) {
            // Not by name: the JVM would need RemoteStorageException to load this class, also without tiered storage.
            throw unknown(replica, "its remote log metadata cannot be read: " + e);
        }
    }

    private static BridgeException unknown(Replica replica, String why) {
        return new BridgeException(
                ErrorCode.UPLOADS_PENDING,
                "the uploaded offsets of " + replica.name() + " are unknown, because " + why
                        + "; the request is retried automatically. If this persists, check the broker's remote log metadata manager");
    }

    /** Rejects a read of records that are only in tiered storage. */
    static void checkLocal(Replica replica, UnifiedLog log, long offset) throws BridgeException {
        long start = log.remoteLogEnabled() ? Uploads.localStart(log) : 0;
        if (offset < start) {
            throw new BridgeException(
                    ErrorCode.UPLOADED_DATA,
                    start,
                    "offset " + offset + " of " + replica.name()
                            + " cannot be salvaged or truncated: the records below offset " + start
                            + " are only in tiered storage");
        }
    }

    /**
     * Rejects batches that Kafka would never upload. It remembers the highest uploaded offset by topic id and leader epoch, even
     * after the topic is deleted, and a mirror reuses both.
     */
    void checkAppend(Replica replica, Request.Append request, BatchScan scan) throws BridgeException {
        Option<UnifiedLog> log = replica.partition().log();
        if (log.isEmpty() || !log.get().remoteLogEnabled()) {
            return;
        }
        node.require(Feature.TIERED_STORAGE);
        PartitionSlot slot = replica.slot();
        synchronized (slot) {
            // The append itself rejects an expired token.
            if (!slot.accepts(replica.partition(), replica.partition().getLeaderEpoch(), request.token())
                    || slot.isAboveUploads(scan.lastEpoch())) {
                return;
            }
        }
        long uploaded = Math.max(
                BrokerMembers.uploadedEnd(log.get()),
                query(replica, log.get(), (metadata, id) -> uploadedEnd(metadata, id, request.records())));
        long end = log.get().logEndOffset();
        if (uploaded > end) {
            throw new BridgeException(
                    ErrorCode.UPLOADED_DATA,
                    uploaded,
                    "append to " + replica.name() + " at offset " + end + ": Kafka has recorded uploads up to offset "
                            + (uploaded - 1)
                            + " for this topic id, possibly of a deleted topic, and would delete the new"
                            + " records without uploading them");
        }
        synchronized (slot) {
            slot.aboveUploads(request.token(), scan.lastEpoch());
        }
    }

    private static long uploadedEnd(RemoteLogMetadataManager metadata, TopicIdPartition id, ByteBuffer batches)
            throws RemoteStorageException, BridgeException {
        long end = 0;
        int previous = -1;
        for (int at = batches.position(); at < batches.limit(); at += BatchScan.sizeOf(batches, at)) {
            int epoch = batches.getInt(at + EPOCH_OFFSET);
            if (epoch != previous) {
                end = Math.max(end, metadata.highestOffsetForEpoch(id, epoch).orElse(-1L) + 1);
                previous = epoch;
            }
        }
        return end;
    }

    private static long uploadedEnd(RemoteLogMetadataManager metadata, TopicIdPartition id)
            throws RemoteStorageException {
        long end = 0;
        // In every state: an upload that has started may still finish.
        Iterator<RemoteLogSegmentMetadata> segments = metadata.listRemoteLogSegments(id);
        while (segments.hasNext()) {
            end = Math.max(end, segments.next().endOffset() + 1);
        }
        return end;
    }

    /** Blocks new uploads until the result is closed. Also for a log without tiered storage, which can be enabled at any time. */
    Pause pause(Replica replica) {
        return new Pause(replica);
    }

    /** The period during which no upload starts. */
    final class Pause implements AutoCloseable {
        private final Replica replica;
        private final UnifiedLog log;
        private final long started;

        private Pause(Replica replica) {
            this.replica = replica;
            this.log = replica.log();
            this.started = node.uploads().pause(log);
        }

        /** The segments below the new start are obsolete, and Kafka deletes them. */
        void checkRestart(long offset) throws BridgeException {
            if (log.remoteLogEnabled() && log.logEndOffset() > 0) {
                checkAboveUploads("restart", offset);
            }
        }

        void checkTruncation(long offset) throws BridgeException {
            if (!log.remoteLogEnabled() || offset >= log.logEndOffset()) {
                return;
            }
            long uploaded = checkAboveUploads("truncation", offset);
            long marker = uploaded > log.logStartOffset() ? reopeningMarker(uploaded, offset) : -1;
            if (marker >= 0) {
                throw new BridgeException(
                        ErrorCode.UPLOADED_DATA,
                        uploaded,
                        "truncation of " + replica.name() + " at " + offset + " removes the marker at offset " + marker
                                + ", whose transaction may have records in tiered storage, below offset " + uploaded);
            }
        }

        private long reopeningMarker(long uploaded, long offset) throws BridgeException {
            ReopenedTransactions.Log batches = from -> replica.line().read(log, from, SCAN_BYTES);
            try {
                // The previous leader's segments ended at other offsets, so the snapshot may be at an earlier one.
                long base = log.logSegments(uploaded, Long.MAX_VALUE)
                        .iterator()
                        .next()
                        .baseOffset();
                Set<Long> open = base == 0 ? Set.of() : CleanerGuard.Pause.openAt(log, base);
                if (open == null) {
                    return ReopenedTransactions.firstMarker(batches, offset, log.logEndOffset());
                }
                open = ReopenedTransactions.openAt(open, batches, base, uploaded);
                return ReopenedTransactions.firstMarkerOf(open, batches, uploaded, offset, log.logEndOffset());
            } catch (IOException e) {
                throw Failures.toRefusal("Truncate", e);
            }
        }

        /** Returns the offset after everything that is uploaded or being uploaded. */
        private long checkAboveUploads(String operation, long offset) throws BridgeException {
            node.require(Feature.TIERED_STORAGE);
            long uploaded = Math.max(started, BrokerMembers.uploadedEnd(log));
            uploaded = Math.max(uploaded, query(replica, log, TierGuard::uploadedEnd));
            long local = Uploads.localStart(log);
            uploaded = local > log.logStartOffset() ? Math.max(uploaded, local) : uploaded;
            if (offset < uploaded) {
                throw new BridgeException(
                        ErrorCode.UPLOADED_DATA,
                        uploaded,
                        operation + " of " + replica.name() + " at " + offset + ": the records below offset " + uploaded
                                + " are in tiered storage or being uploaded, and Kafka cannot truncate them; nothing was removed");
            }
            if (offset < log.logEndOffset() && node.uploads().electedWithin(log, AFTER_ELECTION)) {
                throw unknown(
                        replica, "this broker became its leader less than " + AFTER_ELECTION.toSeconds() + " s ago");
            }
            return uploaded;
        }

        @Override
        public void close() {
            node.uploads().resume(log);
        }
    }
}
