// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.cli.base.operation.FailedException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Peers;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Looks for the mirror of a command on the other named clusters. Blocks for some seconds at most.
 *
 * @param name of the mirror, or of its source if {@code bySource}
 */
record MirrorSearch(Invocation call, CommandSpec verb, String name, boolean bySource) {
    private static final Duration PATIENCE = Duration.ofSeconds(8);

    /** These are meant to work on a cluster that does not have the mirror. */
    private static final Set<String> WITHOUT_MIRROR = Set.of("create", "history", "release");

    /** On a cluster that has taken over, these would discard its writes or the way back. */
    private static final Set<String> DESTRUCTIVE = Set.of("start", "delete", "prune");

    /** Options that apply only to the cluster that was named. */
    private static final Set<String> OF_CLUSTER =
            Set.of("--cluster", "--command-config", "--state-topic", "--progress-topic");

    /**
     * Another cluster has the mirror.
     *
     * @param advice a clause with the command for that cluster
     * @param certain whether the named cluster is evidently the mirror's source, and not a cluster with a mirror of the same name
     */
    record Found(String advice, boolean certain) {}

    /** Returns the search for a command that needs its mirror on its own named cluster; empty for any other. */
    static Optional<MirrorSearch> of(Invocation call, CommandSpec verb, Optional<String> mirror) {
        ParseResult parsed = verb.commandLine().getParseResult();
        if (call.cluster().name().isEmpty()
                || WITHOUT_MIRROR.contains(verb.name())
                || parsed.hasMatchedOption("--peer")
                || parsed.hasMatchedOption("--abort")) {
            return Optional.empty();
        }
        return mirror.filter(name -> !name.isEmpty())
                .map(name -> new MirrorSearch(call, verb, name, false))
                .or(() -> Optional.ofNullable(parsed.matchedOption("--source"))
                        .filter(option -> verb.name().equals("failover"))
                        .map(OptionSpec::<String>getValue)
                        .map(source -> new MirrorSearch(call, verb, source, true)));
    }

    /** Returns whether a cluster has the mirror. To be called on the view's thread. */
    boolean isOn(StateView view) {
        return mirror(view).isPresent();
    }

    private Optional<String> mirror(StateView view) {
        return view.mirrors().stream()
                .filter(mirror -> name.equals(
                        bySource
                                ? SourceSettings.name(
                                        MirrorSnapshot.definition(view, mirror).config())
                                : mirror))
                .findFirst();
    }

    Optional<Found> run() {
        return Peers.first(Peers.names(call), PATIENCE, this::lookAt);
    }

    private Found lookAt(String cluster) {
        try (Destination state =
                call.destinations().openReadable(call.cluster().peer(cluster).config(), call.clock())) {
            MirrorSnapshot mirror = state.read(view -> mirror(view).map(found -> MirrorSnapshot.of(view, found)))
                    .orElseThrow(() -> new FailedException(cluster + " does not have the mirror"));
            String own = call.cluster().name().orElseThrow();
            boolean certain = name.equals(own)
                    || (SourceSettings.name(mirror.definition().config()).equals(own) && hasLostSource(state, mirror));
            boolean tookOver = mirror.topics().values().stream().anyMatch(topic -> topic.state() == Desired.STOPPED);
            String what = bySource ? "the mirrors of " + name : "mirror " + name;
            return new Found(
                    (certain
                                    ? "--cluster must name the destination of " + what + ", which is "
                                    : "if you mean " + what + " on ")
                            + cluster + (certain ? ":" : ",") + " run `mirrorctl --cluster " + cluster + " "
                            + (tookOver && DESTRUCTIVE.contains(verb.name()) ? "describe " + name : arguments()) + "`",
                    certain);
        }
    }

    private boolean hasLostSource(Destination state, MirrorSnapshot mirror) {
        Observation seen = Snapshot.atHand(state, mirror, topic -> true, call.heartbeatsAtHand(state));
        return seen.sourceAwaySince(seen.evidence(topic -> true)) != null;
    }

    private String arguments() {
        List<String> kept = new ArrayList<>();
        Iterator<String> given =
                verb.root().commandLine().getParseResult().originalArgs().iterator();
        while (given.hasNext()) {
            String argument = given.next();
            if (OF_CLUSTER.contains(argument)) {
                given.next();
            } else if (OF_CLUSTER.stream().noneMatch(option -> argument.startsWith(option + "="))) {
                kept.add(Commands.word(argument));
            }
        }
        return String.join(" ", kept);
    }
}
