// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A salvage. Immutable.
 *
 * @param fromOffset first offset that the truncation removed
 * @param endOffset offset after the last
 * @param crc32c of the file
 * @param path of the file on that host
 * @param saved UTC
 * @param command that made the truncation; null if it was automatic or is unknown
 * @param lmo the first offset that the other cluster did not have at the preceding stop; null if unknown
 * @param replayable an upper bound of the lost records that have not been replayed; 0 for those of a drill
 */
public record SalvageRow(
        String mirror,
        String id,
        String topic,
        int partition,
        SalvageReason reason,
        long fromOffset,
        long endOffset,
        long records,
        long batches,
        long bytes,
        int node,
        String host,
        String path,
        String saved,
        UUID topicId,
        long generation,
        int leaderEpoch,
        @Nullable String sourceClusterId,
        long crc32c,
        @Nullable String command,
        @Nullable Long lmo,
        long replayable)
        implements Report {
    public static SalvageRow of(RecordKey.Salvage key, RecordValue.Salvage value, String command, long replayable) {
        return new SalvageRow(
                key.mirror(),
                key.salvageId(),
                value.topic(),
                value.partition(),
                value.reason(),
                value.fromOffset(),
                value.endOffset(),
                value.records(),
                value.batches(),
                value.bytes(),
                value.nodeId(),
                value.host(),
                value.path(),
                Durations.utc(value.atMs()),
                value.topicId(),
                value.generation(),
                value.leaderEpoch(),
                value.sourceClusterId(),
                value.crc32c(),
                command.isEmpty() ? null : command,
                value.origin().lmo() < 0 ? null : value.origin().lmo(),
                replayable);
    }

    @Override
    public String print() {
        return new TextTable("SALVAGE", id)
                .row("mirror", mirror)
                .row("topic", topic)
                .row("topic id", topicId)
                .row("partition", partition)
                .row("reason", reasonText())
                .row("offsets", offsets())
                .row("records", records)
                .row("batches", batches)
                .row("bytes", bytes)
                .row("crc32c", Long.toHexString(crc32c))
                .row("generation", generation)
                .row("leader epoch", leaderEpoch)
                .row("source cluster", sourceClusterId == null ? "-" : sourceClusterId)
                .row("node", node)
                .row("host", host)
                .row("path", path)
                .row("saved", saved)
                .row("command", Objects.toString(command, "-"))
                .row("LMO", Objects.toString(lmo, "-"))
                .row("replayable", replayable)
                .toString();
    }

    /** Names the command instead of the partition's state at that time. */
    public String reasonText() {
        if (reason != SalvageReason.PREPARING) {
            return reason.name();
        }
        return SalvageOrigin.FAILBACK.equals(command)
                ? "FAILBACK"
                : SalvageOrigin.END_DRILL.equals(command) ? "DRILL" : "START";
    }

    public String offsets() {
        return fromOffset + ".." + endOffset;
    }
}
