// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.model.view.StateRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a node's {@link RpoReport} current, without waiting for the writes. Confined to one thread. */
final class AlarmWriter {
    private static final Logger LOG = LoggerFactory.getLogger(AlarmWriter.class);

    private final RpoParts parts;
    private final RecordKey key;
    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);

    AlarmWriter(RpoParts parts, boolean onSource) {
        this.parts = parts;
        this.key = new RecordKey.RpoReport(parts.nodeId(), onSource);
    }

    /** Starts a write if the stored report differs. To be called repeatedly, which also retries a failed write. */
    void report(List<RpoReport.Alarm> alarms, List<RpoReport.Enforced> enforced) {
        if (!writing.isDone()) {
            return;
        }
        RpoReport report = alarms.isEmpty() && enforced.isEmpty() ? null : fitted(key, alarms, enforced);
        if (!Objects.equals(report, stored().orElse(null))) {
            writing = parts.writer()
                    .write(List.of(new StateRecord(key, report)))
                    .exceptionally(problem -> {
                        LOG.warn("failed to report the RPO limits that are at risk; retrying: {}", problem.toString());
                        return null;
                    });
        }
    }

    /** Returns a report that fits into a record. With very long names, it omits the least urgent alarms. */
    static RpoReport fitted(RecordKey key, List<RpoReport.Alarm> alarms, List<RpoReport.Enforced> enforced) {
        List<RpoReport.Alarm> named = alarms.stream()
                .distinct()
                .sorted(Comparator.comparing(RpoReport.Alarm::exceeded)
                        .reversed()
                        .thenComparing(RpoReport.Alarm::topic))
                .limit(Limit.MAX_TOPICS)
                .toList();
        while (named.size() > Limit.MAX_TOPICS / 4
                && !RecordSize.fits(new StateRecord(key, new RpoReport(named, enforced)))) {
            named = named.subList(0, named.size() / 2);
        }
        return new RpoReport(named, enforced);
    }

    /** Withdraws the alarms, which can no longer be measured. The limits remain, because they outlast a broker's restart. */
    void reportUnknown() {
        report(List.of(), stored().map(RpoReport::enforced).orElse(List.of()));
    }

    private Optional<RpoReport> stored() {
        return Calls.await(() -> parts.topic().read(view -> view.get(key))).map(RpoReport.class::cast);
    }
}
