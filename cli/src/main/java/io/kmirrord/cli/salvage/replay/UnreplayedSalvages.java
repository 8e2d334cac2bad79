// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.facts.Salvages;
import io.kmirrord.cli.base.report.LostRecordsReport;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.SalvageOrigin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the salvages of a mirror that may have the only copy of acknowledged records (I9). Needs neither the files nor the peer. Immutable. */
public final class UnreplayedSalvages {
    private final String mirror;
    private final Map<String, RecordValue.Salvage> salvages;
    private final ReplayHistory history;
    private final ReplayHistory toOriginal;
    private final Set<UUID> standby = new HashSet<>();
    private final String peer;

    /**
     * Reads the salvages and the history. Call it on the view's thread.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR
     */
    public UnreplayedSalvages(StateView view, String mirror) {
        this.mirror = mirror;
        salvages = Salvages.of(view, mirror);
        history = ReplayHistory.of(view, mirror, ReplayHistory.REPLAY);
        toOriginal = ReplayHistory.of(view, mirror, ReplayHistory.TO_ORIGINAL);
        view.topics(mirror).values().stream()
                .filter(topic -> topic.state() != Desired.STOPPED || view.isDrilled(topic))
                .flatMap(topic -> Stream.ofNullable(topic.topicId()))
                .forEach(standby::add);
        peer = view.mirror(mirror)
                .map(definition -> definition.config().get(SourceSettings.PROFILE))
                .orElse("SOURCE");
    }

    /** Returns the ids of those with replayable records, in order. */
    public List<String> ids() {
        return salvages.keySet().stream().filter(id -> replayable(id) > 0).toList();
    }

    /** Returns the ids of the others that may have the only copy of records, which no replay would deliver by default. */
    public List<String> withheld() {
        return salvages.keySet().stream()
                .filter(id -> replayable(id) == 0)
                .filter(this::withholds)
                .toList();
    }

    /** Each complete run accounts for the whole salvage, so the one that left out the fewest records decides. */
    private boolean withholds(String id) {
        return Stream.concat(history.replays(id).stream(), toOriginal.replays(id).stream())
                .filter(ReplayEntry::complete)
                .map(ReplayEntry::withheld)
                .min(Comparator.naturalOrder())
                .map(records -> records > 0)
                .orElseGet(() -> ReplayHistory.hasRecordsBeforeLmo(salvage(id)));
    }

    /** Returns the row of one of the mirror's salvages. */
    public SalvageRow row(String id) {
        return SalvageRow.of(
                new RecordKey.Salvage(mirror, id), salvage(id), history.command(salvage(id)), replayable(id));
    }

    private RecordValue.Salvage salvage(String id) {
        return Objects.requireNonNull(salvages.get(id));
    }

    private boolean isReplayed(String id) {
        return history.isReplayed(id, salvage(id)) || toOriginal.isReplayed(id, salvage(id));
    }

    private long replayable(String id) {
        return isReplayed(id) ? 0 : history.lost(id, salvage(id));
    }

    /**
     * Returns the commands that replay some of the {@link #ids}: one for those that a replay selects by default, and one per host for the others.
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
        Map<Command, List<String>> byCommand =
                new TreeMap<>(Comparator.comparing(Command::host).thenComparing(Command::options));
        ids.forEach(id -> byCommand
                .computeIfAbsent(command(id, peerName), _ -> new ArrayList<>())
                .add(id));
        List<LostRecordsReport> reports = new ArrayList<>();
        byCommand.forEach((command, some) -> reports.add(report(
                some,
                program + " salvage replay " + mirror + (command.host().isEmpty() ? "" : " " + String.join(" ", some))
                        + command.options())));
        return reports;
    }

    /** @param host empty for a command without ids, which is the same on every host */
    private record Command(String host, String options) {}

    private Command command(String id, Optional<String> peerName) {
        RecordValue.Salvage salvage = salvage(id);
        // After a failover the source is usually unreachable, and a command that names it would fail.
        boolean withPeer = peerName.isPresent()
                || standby.contains(salvage.topicId())
                || history.command(salvage).equals(SalvageOrigin.FAILBACK);
        // The rest of an incomplete replay goes to the same target.
        boolean original =
                history.replays(id).isEmpty() && !toOriginal.replays(id).isEmpty();
        boolean byDefault = !original && (history.isOfLastFailback(salvage) || history.isRewindOfFailover(id, salvage));
        return new Command(
                byDefault ? "" : "on " + salvage.host(),
                (withPeer ? " --peer " + Commands.word(peerName.orElse(peer)) : "")
                        + (original ? " --to-original" : ""));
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
