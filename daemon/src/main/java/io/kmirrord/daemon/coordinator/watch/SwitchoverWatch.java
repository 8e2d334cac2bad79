// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports on the destination that the source holds topics for an unfinished switchover. Nothing else shows it on this cluster:
 * replication continues, with nothing to replicate. Confined to one thread, except for {@link #expect}; blocks.
 */
public final class SwitchoverWatch {
    private static final Logger LOG = LoggerFactory.getLogger(SwitchoverWatch.class);

    /** Short, so that the finding ends with the command. */
    private static final Duration DURING = Duration.ofMillis(500);

    private static final Duration EXPECTED_FOR = Duration.ofMinutes(2);

    private final MirrorCalls calls;
    private final ReportWriter reports;
    private volatile long expectedUntilMs;

    /** @param running the topics that are not stopped */
    private record Facts(Set<String> running, Map<RecordKey.SyncReport, RecordValue.SyncReport> reports) {
        static Facts read(StateView view, String mirror) {
            return new Facts(
                    view.topics(mirror).values().stream()
                            .filter(topic -> topic.state() != Desired.STOPPED)
                            .map(StateView.DesiredTopic::topic)
                            .collect(Collectors.toSet()),
                    SyncReports.of(view, mirror, UnfinishedSwitchover.SUBJECT));
        }

        List<Skipped> reported() {
            return reports.values().stream()
                    .flatMap(report -> report.skipped().stream())
                    .distinct()
                    .toList();
        }
    }

    public SwitchoverWatch(MirrorCalls calls) {
        this.calls = calls;
        this.reports = new ReportWriter(calls.state(), UnfinishedSwitchover.SUBJECT);
    }

    /** Makes the checks frequent for a while, because a switchover command is running. Thread-safe; does not block. */
    public void expect() {
        expectedUntilMs = calls.nowMs() + EXPECTED_FOR.toMillis();
    }

    /** Checks once; returns the time until the next check. */
    public Duration run() {
        Duration usual = calls.parts().timing().discovery();
        boolean expected = calls.nowMs() < expectedUntilMs;
        Facts facts = calls.state().readOwn(view -> Facts.read(view, calls.mirror()));
        if (!expected && facts.running().isEmpty() && facts.reported().isEmpty()) {
            return usual;
        }
        try {
            List<UnfinishedSwitchover> found = calls.parts().source().switchovers(calls.mirror());
            reports.skipped(
                    facts.reports(),
                    found.stream().flatMap(one -> one.items().stream()).toList());
            return expected && DURING.compareTo(usual) < 0 ? DURING : usual;
        } catch (NoAnswerException e) {
            LOG.debug("mirror {}: cannot read the source's holds: {}", calls.mirror(), e.getMessage());
            // A failover ends the outage if the source is lost, and no switchover can be completed without the source.
            List<Skipped> closed = facts.reported().stream()
                    .filter(item -> facts.running().contains(item.name()))
                    .toList();
            if (closed.size() < facts.reported().size()) {
                reports.skipped(facts.reports(), closed);
            }
            return usual;
        }
    }
}
