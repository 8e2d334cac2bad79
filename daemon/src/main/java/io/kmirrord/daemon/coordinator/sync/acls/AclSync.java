// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.Rounds;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.view.Skipped;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Syncs the ACLs of one mirror's source within the scope that the mirror's settings declare, in rounds, for as long as this daemon
 * coordinates the mirror: read the state topic to its end, read both sides, decide, record, change. Nothing is written while nothing
 * changes. Confined to its rounds, one at a time, except for {@link #read}; blocks.
 */
public final class AclSync {
    /** The subject of reports. */
    public static final String SUBJECT = "acls";

    private final Rounds rounds;
    private final AclReader reader;
    private final AclWrites writes;
    private final ReportWriter reports;

    /** Creates a sync; the parameters are those of {@link AclReader}. */
    public AclSync(
            MirrorState state,
            Supplier<SourceAcls> source,
            ClusterAcls destination,
            String stateTopic,
            String progressTopic) {
        this.reader = new AclReader(state, source, destination, stateTopic, progressTopic);
        this.writes = new AclWrites(state, destination, reader);
        this.reports = new ReportWriter(state, SUBJECT);
        this.rounds = new Rounds("mirror " + state.mirror() + ": ACLs", this::round, reports::failed);
    }

    public Rounds rounds() {
        return rounds;
    }

    /**
     * Decides what a sync of the declared scope would do, without any effect; see {@link AclReader#read}.
     * Thread-safe.
     */
    public AclRound read() {
        return reader.read();
    }

    private List<Skipped> round() {
        AclRound done = writes.carryOut(reader.round());
        AclFacts facts = done.facts();
        AclSettings settings = facts.settings();
        if (settings != null) {
            rounds.interval(Duration.ofMillis(settings.intervalMs()));
        }
        reports.skipped(facts.reports(), done.skipped());
        reports.tombstones(facts.outdated());
        return done.skipped();
    }
}
