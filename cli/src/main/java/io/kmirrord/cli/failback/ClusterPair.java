// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.TruncationForecast;
import io.kmirrord.cli.base.cluster.LogOffsets;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.MoveCheck;
import io.kmirrord.cli.base.operation.Peers;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.cli.mirror.CreatePlan;
import io.kmirrord.cli.start.FromScratch;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The two named clusters of a failback or switchover. For one thread; blocks. */
public final class ClusterPair implements AutoCloseable {
    private static final Duration SEARCH = Duration.ofSeconds(10);

    private final Invocation call;
    private final Optional<String> peerName;
    private final PairedCluster here;
    private @Nullable PairedCluster peer;
    private boolean peerResponded;

    /** Both clusters as they were read at one time. */
    public record Sides(Side here, Side peer) {}

    /**
     * Does not connect yet.
     *
     * @param peerName empty: the cluster with the name of the mirror's source profile, or else with its source's id
     * @throws CliException NO_PEER
     */
    public ClusterPair(Invocation call, Optional<String> peerName) {
        if (call.cluster().name().isEmpty()) {
            throw CliError.NO_PEER.with(call.mirror(), "--cluster is missing");
        }
        this.call = call;
        this.peerName = peerName;
        this.here = new PairedCluster(call, call.cluster());
    }

    /** Returns the cluster of {@code --cluster}. */
    public PairedCluster here() {
        return here;
    }

    /**
     * Returns the other cluster.
     *
     * @throws CliException NO_PEER, UNKNOWN_CLUSTER
     */
    public PairedCluster peer() {
        if (peer == null) {
            String other = peerName.orElseGet(this::sourceName);
            if (other.equals(here.name())) {
                throw CliError.NO_PEER.with(call.mirror(), "the other cluster is also named " + other);
            }
            peer = new PairedCluster(call, call.cluster().peer(other));
        }
        return peer;
    }

    private String sourceName() {
        MirrorSnapshot mirror = here.mirrors().stream()
                .filter(one -> one.mirror().equals(call.mirror()))
                .findFirst()
                .orElseThrow(() -> CliError.NO_PEER.with(call.mirror(), here.name() + " has no such mirror"));
        Optional<String> profile =
                Optional.ofNullable(mirror.definition().config().get(SourceSettings.PROFILE));
        List<String> names = Peers.names(call);
        // Daemons and errors suggest commands without knowing the operator's name for the source.
        return profile.filter(names::contains)
                .or(() -> Optional.ofNullable(mirror.definition().sourceClusterId())
                        .flatMap(id -> Peers.quietly(
                                call, names, id, SEARCH, found -> found.name().orElseThrow())))
                .or(() -> profile)
                .orElseThrow(
                        () -> CliError.NO_PEER.with(
                                call.mirror(),
                                "--peer is missing, the mirror has no source profile, and no named cluster responds with its source's id"));
    }

    public PairedCluster of(Side side) {
        return here.name().equals(side.name()) ? here : peer();
    }

    public Sides read() {
        List<MirrorSnapshot> mirrorsHere = here.mirrors();
        if (!peerResponded) {
            Endpoint other = call.cluster().peer(peer().name());
            try {
                call.destinations().requireListening(other.config());
            } catch (CliException e) {
                throw other.naming(e);
            }
        }
        List<MirrorSnapshot> mirrorsThere = peer().mirrors();
        peerResponded = true;
        Set<String> topics = new TreeSet<>();
        Stream.concat(mirrorsHere.stream(), mirrorsThere.stream())
                .forEach(mirror -> mirror.topics().keySet().forEach(topic -> {
                    topics.add(topic);
                    topics.add(mirror.sourceName(topic));
                }));
        return new Sides(side(here, mirrorsHere, topics), side(peer(), mirrorsThere, topics));
    }

    private static Side side(PairedCluster cluster, List<MirrorSnapshot> mirrors, Set<String> topics) {
        Map<UUID, MirroredTopic> directions = mirrors.isEmpty() ? Map.of() : cluster.directions();
        return cluster.look(lookup -> new Side(
                cluster.name(),
                lookup.clusterId(),
                mirrors,
                directions,
                lookup.describe(topics),
                lookup.fencedBrokers(),
                cluster.caller()));
    }

    /**
     * Reads both clusters and plans a failback.
     *
     * @param source the active cluster for the returned cluster's daemons; empty: the profile with its name
     */
    public FailbackPlan failback(TopicPatterns patterns, Optional<String> source) {
        Sides sides = read();
        Direction direction = Direction.of(sides.here(), sides.peer(), call.mirror(), patterns);
        Side active = direction.active();
        Side returned = direction.returned();
        Map<TopicPartition, LogOffsets> logs =
                of(returned).look(lookup -> lookup.offsets(Divergence.partitions(direction, returned)));
        direction.requireLastTakeover(call.mirror(), logs);
        Divergence divergence = Divergence.of(
                direction,
                of(active)
                        .look(lookup -> lookup.ends(
                                Divergence.partitions(direction, active).keySet())),
                logs);
        ReverseMirror reverse = ReverseMirror.of(direction, source.orElse(active.name()), CliError.NO_FAILBACK);
        Optional<Set<String>> liveGroups = direction.topics().isEmpty()
                ? Optional.of(Set.of())
                : of(returned).look(lookup -> lookup.liveGroups(Set.copyOf(direction.topics())));
        List<String> uploaded =
                divergence.below(of(returned).look(lookup -> lookup.uploadedEnds(divergence.truncated())));
        TruncationForecast forecast = of(returned).look(lookup -> divergence.forecast(returned, lookup::obstacles));
        long now = call.clock().millis();
        ExpiredTombstones recorded =
                of(active).change(state -> state.read(view -> ExpiredTombstones.recorded(direction, view)));
        ExpiredTombstones tombstones = of(active).look(lookup -> recorded.observed(lookup, now));
        Set<TopicPartition> untruncatable = divergence.truncated().stream()
                .filter(partition -> forecast.obstacles()
                                .getOrDefault(partition.toString(), Obstacle.NONE)
                                .kind()
                        == Obstacle.Kind.FROM_SCRATCH)
                .collect(Collectors.toSet());
        FromScratch fromScratch = fromScratch(
                direction, reverse, of(active).look(lookup -> tombstones.partitions(lookup, now)), untruncatable);
        return new FailbackPlan(
                call.mirror(),
                patterns,
                direction,
                reverse,
                divergence,
                older(direction),
                uploaded,
                forecast,
                fromScratch,
                liveGroups);
    }

    /**
     * Repeats the check of the space for salvages if the plan lacked a figure. Before a first failback, the returned cluster has no
     * state topic in which its daemons could report their space.
     *
     * @throws CliException FROM_SCRATCH
     */
    void requireSpace(FailbackPlan plan, boolean overwriteLocal) {
        FromScratch planned = plan.fromScratch();
        if (planned.unchecked()) {
            fromScratch(
                            plan.direction(),
                            plan.reverse(),
                            planned.expired(),
                            planned.bytes().keySet())
                    .require(FailbackRun.VERB, call.mirror(), overwriteLocal);
        }
    }

    private FromScratch fromScratch(
            Direction direction,
            ReverseMirror reverse,
            Set<TopicPartition> expired,
            Set<TopicPartition> untruncatable) {
        if (expired.isEmpty() && untruncatable.isEmpty()) {
            return FromScratch.NONE;
        }
        PairedCluster returned = of(direction.returned());
        Map<Integer, RecordValue.Heartbeat> daemons =
                returned.hasState() ? returned.change(state -> state.readToEnd(StateView::heartbeats)) : Map.of();
        Map<String, String> config = reverse.create()
                .map(CreatePlan::config)
                .orElseGet(() -> returned.change(state -> state.read(
                        view -> MirrorSnapshot.definition(view, reverse.name()).config())));
        // A new reverse mirror gets the settings of the original one.
        String command = "mirrorctl --cluster "
                + (reverse.create().isPresent()
                        ? direction.active().name() + " config "
                                + direction
                                        .pendingByMirror()
                                        .keySet()
                                        .iterator()
                                        .next()
                        : returned.name() + " config " + reverse.name());
        return returned.look(lookup ->
                FromScratch.read(new FromScratch.Target(lookup, daemons, config, command), expired, untruncatable));
    }

    /**
     * Returns the findings of the stopped mirrors that a failback reverses.
     *
     * @throws CliException NO_FAILBACK if one of them blocks it
     */
    public List<MoveFinding> requireUnblocked(Direction direction, Set<String> accepted) {
        List<MoveFinding> findings = new ArrayList<>();
        direction
                .pendingByMirror()
                .forEach((mirror, topics) -> findings.addAll(of(direction.active())
                        .change(active -> new MoveCheck(call, active, mirror, Move.FAILBACK, topics::contains, accepted)
                                .require(Duration.ZERO, CliError.NO_FAILBACK))));
        return findings;
    }

    /** Reads the part of the other cluster's history that the current or future active cluster lacks. */
    public OlderRecords older(Direction direction) {
        return OlderRecords.of(
                direction, starts(direction, direction.active()), starts(direction, direction.returned()));
    }

    private Map<TopicPartition, Long> starts(Direction direction, Side side) {
        return of(side).look(lookup ->
                lookup.starts(Divergence.partitions(direction, side).keySet()));
    }

    @Override
    public void close() {
        if (peer != null) {
            peer.close();
        }
        here.close();
    }
}
