// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the items that a sync skips to the state topic, so that operators need not search the daemons' logs. A failed write is logged, and
 * the next round retries it. Blocks, except for {@link #records}.
 *
 * @param subject of the reports
 */
public record ReportWriter(MirrorState state, String subject) {
    private static final Logger LOG = LoggerFactory.getLogger(ReportWriter.class);

    /**
     * Returns the records of a report; none if it equals the last report.
     *
     * @param before reports of all daemons, as {@link SyncReports#of} returns them
     */
    public List<StateRecord> records(Map<RecordKey.SyncReport, RecordValue.SyncReport> before, List<Skipped> skipped) {
        List<Skipped> named = skipped.stream().map(state::completed).toList();
        return SyncReports.changes(
                before, new RecordKey.SyncReport(state.mirror(), subject, state.nodeId()), named, state.nowMs());
    }

    /** Records the items that a round skipped. */
    public void skipped(Map<RecordKey.SyncReport, RecordValue.SyncReport> before, List<Skipped> skipped) {
        write(() -> records(before, skipped));
    }

    /** Records a failure that kept a round from examining any item; the last round's skipped items are kept. */
    public void failed(Map<RecordKey.SyncReport, RecordValue.SyncReport> before, Skipped failure) {
        write(() -> failure(before, failure));
    }

    /** Records that a round failed; the last round's skipped items are kept. */
    public void failed(String why) {
        Skipped all = new Skipped(
                subject, Skipped.ALL, SyncReason.ROUND_FAILED.name(), "not compared with the source: " + why);
        write(() ->
                failure(await(() -> state.topic().read(view -> SyncReports.of(view, state.mirror(), subject))), all));
    }

    private List<StateRecord> failure(Map<RecordKey.SyncReport, RecordValue.SyncReport> before, Skipped failure) {
        return SyncReports.failure(
                before,
                new RecordKey.SyncReport(state.mirror(), subject, state.nodeId()),
                state.completed(failure),
                state.nowMs());
    }

    /** Writes tombstones for records that are no longer needed. */
    public void tombstones(List<RecordKey> outdated) {
        write(() -> outdated.stream().map(key -> new StateRecord(key, null)).toList());
    }

    private void write(Supplier<List<StateRecord>> records) {
        try {
            state.write(records.get());
        } catch (NoAnswerException e) {
            LOG.warn(
                    "mirror {}: failed to record which {} are not synced: {}", state.mirror(), subject, e.getMessage());
        }
    }
}
