// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.replay;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.cluster.TopicLookup;
import io.kmirrord.cli.facts.Salvages;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.Endpoint;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.cli.progress.ProgressLines;
import io.kmirrord.cli.report.ReplayReport;
import io.kmirrord.statemachine.settings.Plural;
import io.kmirrord.statemachine.settings.TopicNames;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.statetopic.export.SalvageManifest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replays the salvages on this host. For one thread; blocks.
 *
 * @param peer the name of the mirror's source cluster; without it, the records go to the cluster that has the salvages
 * @param ids empty for the salvages of each topic's last failback
 * @param fromOffset the first offset to replay of the one salvage in {@code ids}
 */
public record ReplayRun(
        Invocation call,
        Optional<String> peer,
        List<String> ids,
        TopicPatterns topics,
        Optional<Long> fromOffset,
        boolean toOriginal,
        boolean dryRun) {
    /** A daemon lists a salvage shortly after the truncation that a failback waits for. */
    private static final Duration LISTING = Duration.ofSeconds(15);

    /**
     * Returns the result of every selected salvage; the failure of one does not stop the others.
     *
     * @throws CliException UNKNOWN_MIRROR, UNKNOWN_SALVAGE, NO_TOPIC_MATCHES, NO_PEER, or if a state topic cannot be read
     */
    public ReplayReport carryOut(Destination local) {
        String mirror = call.mirror();
        Set<String> known = local.readToEnd(view -> Stream.concat(
                        view.topics(mirror).keySet().stream(),
                        Salvages.of(view, mirror).values().stream().map(RecordValue.Salvage::topic))
                .collect(Collectors.toSet()));
        List<String> unknown = topics.unmatchedBy(known);
        if (!unknown.isEmpty()) {
            throw CliError.NO_TOPIC_MATCHES.with(mirror, Texts.some(unknown), Texts.some(known));
        }
        if (ids.isEmpty() && peer.isEmpty()) {
            throw CliError.NO_PEER.with(mirror, "--peer is missing");
        }
        Predicate<String> wanted = topic -> ids.isEmpty() && (topics.isEmpty() || topics.matches(topic));
        ClusterRoles ofPeer = peer.map(name -> rolesOfPeer(local, name)).orElse(ClusterRoles.NONE);
        MissingSalvages missing = call.waiter(local, LISTING, "nothing was replayed")
                .until(
                        () -> local.read(view ->
                                MissingSalvages.of(view, mirror, wanted, ReplayHistory.of(view, mirror, verb()))),
                        MissingSalvages::isEmpty);
        Map<String, RecordValue.Salvage> salvages = local.read(view -> Salvages.of(view, mirror));
        salvages.values().removeIf(salvage -> !wanted.test(salvage.topic()));
        ReplayHistory history = local.read(view -> ReplayHistory.of(view, mirror, verb()));
        SalvageSelection selection = new SalvageSelection(local.clusterId(), history, ofPeer);
        List<SelectedSalvage> selected = ids.isEmpty()
                ? selection.ofLastFailback(salvages)
                : ids.stream()
                        .distinct()
                        .map(id -> selection.named(id, local.read(view -> Salvages.one(view, mirror, id)), fromOffset))
                        .toList();
        List<ReplayReport.Transaction> transactions = new ArrayList<>();
        List<ReplayReport.Row> rows = replay(local, selection, selected, transactions);
        selected.forEach(one -> salvages.remove(one.id()));
        List<String> notes = new ArrayList<>();

        List<String> unmatched =
                topics.unmatchedBy(rows.stream().map(ReplayReport.Row::topic).toList());
        if (!unmatched.isEmpty()) {
            notes.add("no salvage of a failback matches " + Texts.some(unmatched));
        }
        ReplayReport report = ReplayReport.of(
                mirror,
                dryRun,
                rows,
                transactions,
                List.copyOf(missing.pending()),
                List.copyOf(missing.unlisted()),
                List.copyOf(salvages.keySet()),
                notes);
        record(local, history, report);
        return report;
    }

    private String verb() {
        return toOriginal ? "salvage replay --to-original" : "salvage replay";
    }

    private ClusterRoles rolesOfPeer(Destination local, String name) {
        Set<String> sources = local.read(view -> Stream.concat(
                        view.mirror(call.mirror()).map(RecordValue.Mirror::sourceClusterId).stream(),
                        Salvages.of(view, call.mirror()).values().stream()
                                .flatMap(one -> Stream.ofNullable(one.sourceClusterId())))
                .collect(Collectors.toSet()));
        Endpoint endpoint = call.cluster().peer(name);
        try (TopicLookup lookup = call.destinations().topics(endpoint.config())) {
            if (!sources.contains(lookup.clusterId())) {
                throw CliError.NO_PEER.with(
                        call.mirror(),
                        name + " has the cluster id " + lookup.clusterId() + ", but the mirror's source has "
                                + Texts.some(sources));
            }
            try (Destination state = call.open(endpoint, false)) {
                return state.readToEnd(ClusterRoles::of);
            }
        } catch (CliException e) {
            if (e.error() == CliError.STATE_TOPIC_MISSING) {
                return ClusterRoles.NONE;
            }
            throw endpoint.naming(e);
        }
    }

    private List<ReplayReport.Row> replay(
            Destination local,
            SalvageSelection selection,
            List<SelectedSalvage> selected,
            List<ReplayReport.Transaction> transactions) {
        ClusterRoles own = local.read(ClusterRoles::of);
        TopicNames names = local.read(view -> view.mirror(call.mirror()))
                .map(mirror -> TopicNames.of(mirror.config()))
                .orElse(TopicNames.SAME);
        ProgressLines progress = call.progress("salvage replay " + call.mirror() + ": ");
        Map<String, TargetCluster> clusters = new HashMap<>();
        List<ReplayReport.Row> rows = new ArrayList<>();
        try {
            for (SelectedSalvage one : selected) {
                RecordValue.Salvage salvage = one.salvage();
                if (Files.notExists(Path.of(salvage.path()))
                        && Files.notExists(Path.of(salvage.path() + SalvageManifest.SUFFIX))) {
                    rows.add(ReplayReport.Row.elsewhere(
                            one.id(), salvage, selection.history().replayed().contains(one.id())));
                    continue;
                }
                String prefix = one.id() + " (" + (rows.size() + 1) + " of " + selected.size() + "): ";
                SalvageReplay replay =
                        new SalvageReplay(this, one, local.clusterId(), line -> progress.update(prefix + line));
                rows.add(replay.carryOut(() -> active(salvage, own, selection.peer(), names, clusters)));
                transactions.addAll(replay.transactions());
            }
        } finally {
            clusters.values().forEach(TargetCluster::close);
        }
        return rows;
    }

    private SalvageReplay.Active active(
            RecordValue.Salvage salvage,
            ClusterRoles own,
            ClusterRoles ofPeer,
            TopicNames names,
            Map<String, TargetCluster> clusters) {
        boolean here = peer.isEmpty() ? !own.standby().contains(salvage.topicId()) : own.isActive(salvage, ofPeer);
        Endpoint endpoint = here
                ? call.cluster()
                : call.cluster()
                        .peer(peer.orElseThrow(() -> new ReplayException("this cluster is the standby for "
                                + salvage.topic() + "; name the active cluster with --peer")));
        String name = here ? endpoint.name().orElse(endpoint.config().bootstrapServers()) : peer.orElseThrow();
        return new SalvageReplay.Active(
                clusters.computeIfAbsent(name, key -> new TargetCluster(name, endpoint.config())),
                here
                        ? salvage.topic()
                        : ofPeer.names()
                                .getOrDefault(
                                        salvage.topicId(),
                                        names.source(salvage.topic()).orElse(salvage.topic())));
    }

    /** The history shows a run on another host that this host's replay is complete. */
    private void record(Destination local, ReplayHistory history, ReplayReport report) {
        List<ReplayReport.Row> done = report.salvages().stream()
                .filter(row -> row.status() == ReplayReport.Status.REPLAYED
                        && (row.replayed() > 0 || !history.replayed().contains(row.id())))
                .toList();
        if (done.isEmpty()) {
            return;
        }
        Stamp stamp = call.stamp();
        try {
            local.write(List.of(
                    stamp.operation(
                            call.mirror(),
                            verb(),
                            done.stream()
                                    .map(ReplayReport.Row::topic)
                                    .distinct()
                                    .toList()),
                    stamp.outcome(
                            call.mirror(),
                            report.exitCode() == ExitCode.OK,
                            report.summary(),
                            stamp.nowMs(),
                            done.stream()
                                    .collect(Collectors.toMap(
                                            ReplayReport.Row::id, row -> Plural.of(row.replayed(), "record"))))));
        } catch (CliException e) {
            call.note(
                    verb() + " " + call.mirror() + ": failed to record this result in the history: " + e.getMessage());
        }
    }
}
