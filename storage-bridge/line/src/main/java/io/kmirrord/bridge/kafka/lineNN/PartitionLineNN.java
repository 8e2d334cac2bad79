// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.lineNN;

import io.kmirrord.bridge.kafka.PartitionLine;
import io.kmirrord.bridge.wire.Response.EpochEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import scala.Option;

/** Partition adapter for one Kafka minor version. */
final class PartitionLineNN implements PartitionLine {
    @Override
    public int appendAsFollower(Partition partition, ByteBuffer batches, int leaderEpoch) {
        Option<LogAppendInfo> info = partition.appendRecordsToFollowerOrFutureReplica(
                MemoryRecords.readableRecords(batches), false, leaderEpoch);
        return info.isEmpty() ? 0 : info.get().validBytes();
    }

    @Override
    public ByteBuffer read(UnifiedLog log, long offset, int maxBytes) throws IOException {
        Records records = log.read(offset, maxBytes, FetchIsolation.LOG_END, true).records;
        ByteBuffer buffer = ByteBuffer.allocate(records.sizeInBytes());
        if (records instanceof FileRecords file) {
            file.readInto(buffer, 0);
            return buffer;
        }
        return records.sizeInBytes() == 0 ? buffer : ((MemoryRecords) records).buffer();
    }

    @Override
    public ByteBuffer bytes(Object records) {
        return ((MemoryRecords) records).buffer();
    }

    @Override
    public long baseOffsetAt(UnifiedLog log, long offset) throws IOException {
        Iterator<? extends RecordBatch> batches = batchAt(log, offset);
        return batches.hasNext() ? batches.next().baseOffset() : -1;
    }

    @Override
    public boolean isTransactionalAt(UnifiedLog log, long offset) throws IOException {
        Iterator<? extends RecordBatch> batches = batchAt(log, offset);
        return batches.hasNext() && batches.next().isTransactional();
    }

    private static Iterator<? extends RecordBatch> batchAt(UnifiedLog log, long offset) throws IOException {
        return log.read(offset, 1, FetchIsolation.LOG_END, true)
                .records
                .batches()
                .iterator();
    }

    @Override
    public List<EpochEntry> epochs(UnifiedLog log) {
        List<EpochEntry> entries = new ArrayList<>();
        log.leaderEpochCache()
                .epochEntries()
                .forEach(entry -> entries.add(new EpochEntry(entry.epoch(), entry.startOffset())));
        return entries;
    }

    @Override
    public List<EpochEntry> epochsAround(UnifiedLog log, int epoch) {
        LeaderEpochFileCache cache = log.leaderEpochCache();
        int next = cache.nextEpoch(epoch - 1).orElse(-1);
        return Stream.of(cache.previousEntry(epoch), cache.epochEntry(next), cache.latestEntry())
                .flatMap(Optional::stream)
                .map(entry -> new EpochEntry(entry.epoch(), entry.startOffset()))
                .distinct()
                .toList();
    }

    @Override
    public @Nullable LogCleaner cleaner(ReplicaManager replicaManager) {
        return replicaManager.logManager().cleaner();
    }

    @Override
    public Collection<UnifiedLog> logs(ReplicaManager replicaManager) {
        return replicaManager.logManager().allLogs();
    }

    @Override
    public void checkpointRecoveryPoints(ReplicaManager replicaManager) {
        replicaManager.logManager().checkpointLogRecoveryOffsets();
    }
}
