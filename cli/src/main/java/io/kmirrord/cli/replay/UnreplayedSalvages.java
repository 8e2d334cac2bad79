// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.replay;

import io.kmirrord.cli.facts.Salvages;
import io.kmirrord.cli.report.LostRecordsReport;
import io.kmirrord.cli.report.SalvageRow;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.settings.Commands;
import io.kmirrord.statemachine.settings.SourceSettings;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the salvages of a mirror whose records a failover lost, and that no replay has recovered. Needs neither the files nor the peer. Immutable. */
public final class UnreplayedSalvages {
    private final String mirror;
    private final Map<String, RecordValue.Salvage> salvages;
    private final ReplayHistory history;
    private final Set<String> replayed = new HashSet<>();
    private final String peer;

    /**
     * Reads the salvages and the history. Call it on the view's thread.
     *
     * @throws io.kmirrord.cli.io.CliException UNKNOWN_MIRROR
     */
    public UnreplayedSalvages(StateView view, String mirror) {
        this.mirror = mirror;
        salvages = Salvages.of(view, mirror);
        history = ReplayHistory.of(view, mirror, ReplayHistory.REPLAY);
        replayed.addAll(history.replayed());
        replayed.addAll(
                ReplayHistory.of(view, mirror, ReplayHistory.TO_ORIGINAL).replayed());
        peer = view.mirror(mirror)
                .map(definition -> definition.config().get(SourceSettings.PROFILE))
                .orElse("SOURCE");
    }

    /** Returns the ids, in order. */
    public List<String> ids() {
        return salvages.keySet().stream().filter(id -> replayable(id) > 0).toList();
    }

    /** Returns the row of one of the mirror's salvages. */
    public SalvageRow row(String id) {
        return SalvageRow.of(
                new RecordKey.Salvage(mirror, id), salvage(id), history.command(salvage(id)), replayable(id));
    }

    private RecordValue.Salvage salvage(String id) {
        return Objects.requireNonNull(salvages.get(id));
    }

    private long replayable(String id) {
        RecordValue.Salvage salvage = salvage(id);
        if (replayed.contains(id) || !history.command(salvage).equals(SalvageOrigin.FAILBACK)) {
            return 0;
        }
        long lost = salvage.reason() == SalvageReason.FULL_COPY
                ? salvage.endOffset() - salvage.origin().lmo()
                : salvage.records();
        return Math.max(0, Math.min(salvage.records(), lost));
    }

    /**
     * Returns the commands that replay some of the {@link #ids}: one for each topic's last failback, and one per host for the others.
     *
     * @param peerName of the mirror's source; empty to use the name of its profile
     */
    public List<LostRecordsReport> reports(Collection<String> ids, Optional<String> peerName) {
        return reports(ids, "mirrorctl", peerName);
    }

    /** Returns the commands for some topics, on a cluster that need not be the one of this command. */
    public List<LostRecordsReport> reportsOf(
            Predicate<String> topics, Optional<String> cluster, Optional<String> peerName) {
        return reports(
                ids().stream().filter(id -> topics.test(salvage(id).topic())).toList(),
                "mirrorctl"
                        + cluster.map(name -> " --cluster " + Commands.word(name))
                                .orElse(""),
                peerName);
    }

    private List<LostRecordsReport> reports(Collection<String> ids, String program, Optional<String> peerName) {
        String option = " --peer " + Commands.word(peerName.orElse(peer));
        String replay = program + " salvage replay " + mirror;
        Map<Boolean, List<String>> byDefault =
                ids.stream().collect(Collectors.partitioningBy(id -> history.isOfLastFailback(salvage(id))));
        List<LostRecordsReport> reports = new ArrayList<>();
        List<String> last = byDefault.getOrDefault(true, List.of());
        if (!last.isEmpty()) {
            reports.add(report(last, replay + option));
        }
        byDefault.getOrDefault(false, List.of()).stream()
                .collect(Collectors.groupingBy(id -> salvage(id).host(), TreeMap::new, Collectors.toList()))
                .values()
                .forEach(onHost -> reports.add(report(onHost, replay + " " + String.join(" ", onHost) + option)));
        return reports;
    }

    private LostRecordsReport report(List<String> ids, String command) {
        return new LostRecordsReport(
                mirror,
                ids.stream().mapToLong(this::replayable).sum(),
                ids,
                ids.stream().map(id -> salvage(id).host()).distinct().sorted().toList(),
                command);
    }
}
