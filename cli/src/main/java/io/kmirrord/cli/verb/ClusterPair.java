// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.cluster.TopicLookup;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.failback.Direction;
import io.kmirrord.cli.failback.Divergence;
import io.kmirrord.cli.failback.FailbackPlan;
import io.kmirrord.cli.failback.ReverseMirror;
import io.kmirrord.cli.failback.Side;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.statemachine.settings.SourceSettings;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Connects to the two named clusters of a failback. For one thread; blocks. */
final class ClusterPair {
    private final MirrorVerb verb;
    private final ClusterOptions here;
    private final List<MirrorSnapshot> mirrorsHere;
    private final ClusterOptions peer;

    /**
     * Reads the state of {@code --cluster}.
     *
     * @param peerName empty: the cluster with the name of the mirror's source profile
     * @throws CliException NO_PEER, and the errors of a connection
     */
    ClusterPair(MirrorVerb verb, Optional<String> peerName) {
        this.verb = verb;
        this.here = verb.options();
        String name = here.cluster().orElseThrow(() -> CliError.NO_PEER.with(verb.mirror, "--cluster is missing"));
        this.mirrorsHere = mirrors(here);
        String other = peerName.or(() -> mirrorsHere.stream()
                        .filter(one -> one.mirror().equals(verb.mirror))
                        .flatMap(one ->
                                Stream.ofNullable(one.definition().config().get(SourceSettings.PROFILE)))
                        .findFirst())
                .orElseThrow(() -> CliError.NO_PEER.with(
                        verb.mirror, "--peer is missing, and " + name + " has no such mirror with a source profile"));
        if (other.equals(name)) {
            throw CliError.NO_PEER.with(verb.mirror, "the other cluster is also named " + name);
        }
        this.peer = ClusterOptions.of(NamedCluster.read(other, verb.context().environment()));
    }

    /**
     * Reads both clusters and decides.
     *
     * @param source the active cluster for the returned cluster's daemons; empty: the profile with its name
     */
    FailbackPlan plan(TopicPatterns patterns, Optional<String> source) {
        List<MirrorSnapshot> mirrorsThere = mirrors(peer);
        Set<String> topics = new TreeSet<>();
        Stream.concat(mirrorsHere.stream(), mirrorsThere.stream())
                .forEach(mirror -> topics.addAll(mirror.topics().keySet()));
        Direction direction =
                Direction.of(side(here, mirrorsHere, topics), side(peer, mirrorsThere, topics), verb.mirror, patterns);
        Side active = direction.active();
        Side returned = direction.returned();
        Divergence divergence = Divergence.of(
                direction,
                look(
                        options(active),
                        lookup -> lookup.ends(
                                Divergence.partitions(direction, active).keySet())),
                look(options(returned), lookup -> lookup.offsets(Divergence.partitions(direction, returned))));
        return new FailbackPlan(
                verb.mirror, direction, ReverseMirror.of(direction, source.orElse(active.name())), divergence);
    }

    /** Runs work on a cluster's state topic, which is created if there is none. */
    <T> T change(Side side, Function<Destination, T> work) {
        ClusterOptions options = options(side);
        return on(options, () -> {
            try (Destination destination = verb.open(options, true)) {
                return work.apply(destination);
            }
        });
    }

    private ClusterOptions options(Side side) {
        return here.cluster().equals(Optional.of(side.name())) ? here : peer;
    }

    /** A former source that has never been a destination has no state topic. */
    private List<MirrorSnapshot> mirrors(ClusterOptions options) {
        return on(options, () -> {
            try (Destination destination = verb.open(options, false)) {
                return destination.readToEnd(view -> MirrorSnapshot.of(view, view.mirrors()));
            } catch (CliException e) {
                if (e.error() != CliError.STATE_TOPIC_MISSING) {
                    throw e;
                }
                return List.of();
            }
        });
    }

    private Side side(ClusterOptions options, List<MirrorSnapshot> mirrors, Set<String> topics) {
        return look(
                options,
                lookup -> new Side(
                        options.cluster().orElseThrow(), lookup.clusterId(), mirrors, lookup.describe(topics)));
    }

    private <T> T look(ClusterOptions options, Function<TopicLookup, T> question) {
        Map<String, String> environment = verb.context().environment();
        return on(options, () -> {
            try (TopicLookup lookup = verb.context().destinations().topics(options.destination(environment))) {
                return question.apply(lookup);
            }
        });
    }

    /** Makes the remedy of a failure refer to the cluster on which it happened. */
    private <T> T on(ClusterOptions options, Supplier<T> work) {
        try {
            return work.get();
        } catch (CliException e) {
            throw options.naming(e, verb.context().environment());
        }
    }
}
