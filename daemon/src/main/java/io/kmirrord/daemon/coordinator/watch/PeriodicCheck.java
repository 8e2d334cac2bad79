// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.threads.CpuShare;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares one aspect of a mirror with its source, and reports the problems by name. Confined to one thread; blocks.
 *
 * @param <F> a round's input from the state topic
 */
public final class PeriodicCheck<F> {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicCheck.class);

    private final MirrorCalls calls;
    private final String subject;
    private final Work<F> work;
    private final ReportWriter reports;
    private final CpuShare share = new CpuShare();
    private Set<String> logged = Set.of();

    /**
     * The comparison itself.
     *
     * @param <F> a round's input from the state topic
     */
    interface Work<F> {
        /** Reads the state topic, on its thread. */
        F read(StateView view);

        /** Finds the current problems, by name; blocks. A failure leaves the last report unchanged. */
        List<Skipped> find(F facts);
    }

    private record Read<F>(F facts, Map<RecordKey.SyncReport, RecordValue.SyncReport> reports) {}

    /** @param subject of the reports */
    public PeriodicCheck(MirrorCalls calls, String subject, Work<F> work) {
        this.calls = calls;
        this.subject = subject;
        this.work = work;
        this.reports = new ReportWriter(calls.state(), subject);
    }

    public String subject() {
        return subject;
    }

    /** Runs the comparison, and returns the time until the next one, which also retries anything that could not be compared. */
    public Duration run() {
        share.run(this::compare);
        return share.pause(calls.parts().timing().discovery());
    }

    private void compare() {
        try {
            Read<F> read = calls.state()
                    .readOwn(view -> new Read<>(work.read(view), SyncReports.of(view, calls.mirror(), subject)));
            report(read.reports(), work.find(read.facts()));
        } catch (NoAnswerException e) {
            LOG.debug("mirror {}: {} not compared with the source: {}", calls.mirror(), subject, e.getMessage());
        }
    }

    private void report(Map<RecordKey.SyncReport, RecordValue.SyncReport> before, List<Skipped> found) {
        List<Skipped> problems =
                found.stream().filter(one -> SyncReason.isProblem(one.reason())).toList();
        problems.stream()
                .filter(one -> !logged.contains(one.name()))
                .forEach(one -> LOG.error("mirror {}: {} {}", calls.mirror(), one.name(), one.text()));
        logged = problems.stream().map(Skipped::name).collect(Collectors.toSet());
        reports.skipped(before, found);
    }
}
