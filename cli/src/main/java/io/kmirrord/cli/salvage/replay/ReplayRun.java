// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.cli.base.facts.Salvages;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.ProgressLines;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.statetopic.export.SalvageManifest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replays the salvages on this host. For one thread; blocks.
 *
 * @param peer the name of the mirror's source cluster; without it, the records go to the cluster that has the salvages
 * @param ids empty for the rewinds of failovers and, with a peer, the salvages of each topic's last failback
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
        Predicate<String> wanted = topic -> ids.isEmpty() && (topics.isEmpty() || topics.matches(topic));
        Overlaps overlaps = new Overlaps(mirror, verb());
        ClusterRoles ofPeer = peer.map(name -> readPeer(local, name, overlaps)).orElse(ClusterRoles.NONE);
        MissingSalvages missing = call.waiter(local, LISTING, "nothing was replayed")
                .until(
                        () -> local.read(view -> MissingSalvages.of(
                                view, mirror, wanted, peer.isPresent(), ReplayHistory.of(view, mirror, verb()))),
                        MissingSalvages::isEmpty);
        Map<String, RecordValue.Salvage> all = local.read(view -> Salvages.of(view, mirror));
        ReplayHistory history = local.read(view -> ReplayHistory.of(view, mirror, verb()));
        SalvageSelection selection = new SalvageSelection(local.clusterId(), history, ofPeer);
        List<SelectedSalvage> last = selection.byDefault(all);
        List<SelectedSalvage> selected = ids.isEmpty()
                ? defaults(local, last, wanted)
                : ids.stream()
                        .distinct()
                        .map(id -> selection.named(id, local.read(view -> Salvages.one(view, mirror, id))))
                        .toList();
        if (selected.isEmpty() && peer.isEmpty() && missing.isEmpty()) {
            throw CliError.NO_PEER.with(mirror, "--peer is missing");
        }
        TransactionReview review = new TransactionReview();
        List<String> notes = new ArrayList<>();
        RecoveredTopics recovered = new RecoveredTopics(call);
        List<ReplayReport.Row> rows = replay(
                local, selection, selected, local.read(view -> overlaps.read(view, false)), review, notes, recovered);
        Map<String, SelectedSalvage> related = new LinkedHashMap<>();
        Stream.concat(selected.stream(), last.stream()).forEach(one -> related.putIfAbsent(one.id(), one));
        review.complete(related.values(), history.incomplete(), local.read(this::partitions), progress());
        all.values().removeIf(salvage -> !wanted.test(salvage.topic()));
        selected.forEach(one -> all.remove(one.id()));
        UnreplayedSalvages unreplayed = local.read(view -> new UnreplayedSalvages(view, mirror));
        List<String> unmatched =
                topics.unmatchedBy(rows.stream().map(ReplayReport.Row::topic).toList());
        if (!unmatched.isEmpty()) {
            notes.add("no salvage of a failback or rewind matches " + Texts.some(unmatched));
        }
        ReplayReport report = ReplayReport.of(
                mirror,
                dryRun,
                rows,
                review.rows(),
                List.copyOf(missing.pending()),
                List.copyOf(missing.unlisted()),
                List.copyOf(all.keySet()),
                notes,
                review.unexamined(),
                unreplayed.reports(
                        unreplayed.ids().stream().filter(all::containsKey).toList(), peer));
        if (!dryRun) {
            record(local, overlaps.results(), report, review);
        }
        if (report.replayed() == 0) {
            recovered.requireRestricted();
        }
        return report;
    }

    /** A failover's rewind is replayed on its own cluster, which must not depend on the source. */
    private List<SelectedSalvage> defaults(Destination local, List<SelectedSalvage> all, Predicate<String> wanted) {
        Set<UUID> standby = local.read(ClusterRoles::of).standby();
        return all.stream()
                .filter(one -> wanted.test(one.salvage().topic()))
                .filter(one -> peer.isPresent()
                        || (one.salvage().reason() == SalvageReason.REWIND
                                && !standby.contains(one.salvage().topicId())))
                .toList();
    }

    private List<String> partitions(StateView view) {
        Map<UUID, String> names = ClusterRoles.of(view).names();
        return view.partitions().stream()
                .filter(id -> id.mirror().equals(call.mirror()) && names.containsKey(id.topicId()))
                .map(id -> names.get(id.topicId()) + "-" + id.partition())
                .toList();
    }

    private ProgressLines progress() {
        return call.progress("salvage replay " + call.mirror() + ": ");
    }

    private String verb() {
        return toOriginal ? ReplayHistory.TO_ORIGINAL : ReplayHistory.REPLAY;
    }

    private ClusterRoles readPeer(Destination local, String name, Overlaps overlaps) {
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
                return state.readToEnd(view -> {
                    overlaps.read(view, true);
                    return ClusterRoles.of(view);
                });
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
            Overlaps overlaps,
            TransactionReview review,
            List<String> notes,
            RecoveredTopics recovered) {
        ClusterRoles own = local.read(ClusterRoles::of);
        TopicNames names = local.read(view -> view.mirror(call.mirror()))
                .map(mirror -> TopicNames.of(mirror.config()))
                .orElse(TopicNames.SAME);
        ProgressLines progress = progress();
        Map<String, TargetCluster> clusters = new HashMap<>();
        List<ReplayReport.Row> rows = new ArrayList<>();
        try {
            for (SelectedSalvage one : selected) {
                RecordValue.Salvage salvage = one.salvage();
                if (Files.notExists(Path.of(salvage.path()))
                        && Files.notExists(Path.of(salvage.path() + SalvageManifest.SUFFIX))) {
                    rows.add(ReplayReport.Row.elsewhere(one.id(), salvage, overlaps.isReplayed(one.id())));
                    continue;
                }
                String prefix = one.id() + " (" + (rows.size() + 1) + " of " + selected.size() + "): ";
                SalvageReplay replay = new SalvageReplay(
                        this, one, overlaps, recovered, local.clusterId(), line -> progress.update(prefix + line));
                rows.add(replay.carryOut(
                        () -> active(salvage, own, selection.peer(), names, clusters), name -> named(name, clusters)));
                replay.found()
                        .ifPresent(lost -> review.add(lost, selection.peer().hasRewound(salvage)));
                replay.found()
                        .filter(lost ->
                                lost.uncompared() > 0 && fromOffset.isEmpty() && !overlaps.isExhausted(one.id()))
                        .ifPresent(lost -> notes.add(uncompared(one, lost.uncompared())));
            }
        } finally {
            clusters.values().forEach(TargetCluster::close);
        }
        return rows;
    }

    private String uncompared(SelectedSalvage one, long records) {
        return one.id() + " also has " + Plural.of(records, "record")
                + " before its LMO that the active cluster may lack, so only its ID prunes it; to replay the missing ones, run"
                + " `mirrorctl salvage replay " + call.mirror() + " " + one.id()
                + peer.map(name -> " --peer " + Commands.word(name)).orElse("") + " --from-offset "
                + one.salvage().fromOffset() + "`";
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
        String name = here ? ownName() : peer.orElseThrow();
        return new SalvageReplay.Active(
                clusters.computeIfAbsent(name, key -> new TargetCluster(name, endpoint.config())),
                here
                        ? salvage.topic()
                        : ofPeer.names()
                                .getOrDefault(
                                        salvage.topicId(),
                                        names.source(salvage.topic()).orElse(salvage.topic())));
    }

    private String ownName() {
        return call.cluster().name().orElse(call.cluster().config().bootstrapServers());
    }

    /** Returns the cluster that a receipt names, if it is one of the two that the command has. */
    private Optional<TargetCluster> named(String name, Map<String, TargetCluster> clusters) {
        Optional<Endpoint> endpoint = name.equals(ownName())
                ? Optional.of(call.cluster())
                : peer.filter(name::equals).map(call.cluster()::peer);
        return endpoint.map(found -> clusters.computeIfAbsent(name, key -> new TargetCluster(name, found.config())));
    }

    /** The history shows every host, and {@code salvage prune}, that a salvage has been replayed. */
    private void record(
            Destination local, List<Overlaps.Result> results, ReplayReport report, TransactionReview review) {
        Map<Boolean, List<Overlaps.Result>> byCluster = results.stream()
                .collect(Collectors.partitioningBy(result -> result.place().onPeer()));
        List<Overlaps.Result> ofPeer = byCluster.getOrDefault(true, List.of());
        try {
            record(local, byCluster.getOrDefault(false, List.of()), report, review.details());
            if (!ofPeer.isEmpty()) {
                try (Destination state = call.open(call.cluster().peer(peer.orElseThrow()), false)) {
                    record(state, ofPeer, report, Map.of());
                }
            }
        } catch (CliException e) {
            call.note(
                    verb() + " " + call.mirror() + ": failed to record this result in the history: " + e.getMessage());
        }
    }

    private void record(
            Destination state, List<Overlaps.Result> results, ReplayReport report, Map<String, String> transactions) {
        Stamp stamp = call.stamp();
        results.stream()
                .collect(Collectors.groupingBy(result -> result.place().mirror()))
                .forEach((mirror, some) -> {
                    Map<String, String> details = new HashMap<>(transactions);
                    some.forEach(result ->
                            details.put(result.place().id(), result.entry().text()));
                    state.write(List.of(
                            stamp.operation(
                                    mirror,
                                    verb(),
                                    some.stream()
                                            .map(Overlaps.Result::topic)
                                            .distinct()
                                            .toList()),
                            stamp.outcome(
                                    mirror,
                                    report.exitCode() == ExitCode.OK,
                                    report.summary(),
                                    stamp.nowMs(),
                                    details)));
                });
    }
}
