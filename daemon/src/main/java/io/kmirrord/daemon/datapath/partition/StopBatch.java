// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.Position;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes and reads {@link Position#lastBatch}. Without it, a failback only needs a verification, so nothing here fails. Thread-safe. */
final class StopBatch {
    private static final Logger LOG = LoggerFactory.getLogger(StopBatch.class);
    /** A failover waits for the read. */
    private static final long PATIENCE_SECONDS = 2;

    private StopBatch() {}

    /** Adds the last mirrored batch to the end of a stop's mirrored data. */
    static CompletableFuture<Event> addTo(
            Event event, BridgeEffects local, MirrorPartition partition, Response.PartitionDescription log) {
        if (!log.compacted()
                || !(event instanceof Event.HighWatermarkReached end)
                || end.leo() <= log.logStartOffset()) {
            return CompletableFuture.completedFuture(event);
        }
        return local.read(partition, end.leo() - 1, Request.Read.HEADER_ONLY)
                .<Event>thenApply(read -> {
                    byte[] header = new byte[Request.Read.HEADER_ONLY];
                    read.records().duplicate().get(header);
                    return new Event.HighWatermarkReached(
                            end.id(),
                            end.leo(),
                            end.lastEpoch(),
                            Base64.getEncoder().encodeToString(header));
                })
                .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .exceptionally(problem -> {
                    LOG.info("{}: the last mirrored batch is not recorded: {}", partition, problem.toString());
                    return event;
                });
    }

    /** Returns the last batch that the source mirrored from this cluster, if it has recorded one. */
    static CompletableFuture<Optional<BatchHeader>> read(MirrorSource source, MirrorPartition partition) {
        return source.stopEvidence(partition)
                .thenApply(found ->
                        found.map(ReverseMirrors.StopEvidence::position).flatMap(StopBatch::header))
                .exceptionally(problem -> {
                    LOG.info("{}: cannot read the source's last mirrored batch: {}", partition, problem.toString());
                    return Optional.empty();
                });
    }

    private static Optional<BatchHeader> header(Position stop) {
        return Optional.of(stop.lastBatch())
                .filter(text -> !text.isEmpty())
                .map(text -> RecordBatches.headerOnly(Base64.getDecoder().decode(text)))
                .filter(header -> header.nextOffset() == stop.lmo());
    }
}
