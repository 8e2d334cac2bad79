// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.cluster.TopicLookup;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.verb.HoldRequests.FailedException;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RpoLimit;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and steps that {@code rpo set} and {@code rpo release} share. */
abstract class RpoVerb extends MirrorVerb {
    private static final String UNCHANGED = "nothing was changed";

    @Option(
            names = "--peer",
            paramLabel = "NAME",
            description = "Named cluster of the mirror's source; default the name of its source profile.")
    Optional<String> peer = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for each step; default ${DEFAULT-VALUE}.")
    private String timeout = "60s";

    @Mixin
    TopicOptions topics = new TopicOptions();

    @Mixin
    Confirmation agreement = new Confirmation();

    /** What a failure at the current step leaves behind. */
    String effect = UNCHANGED;

    private final String name;

    RpoVerb(String name) {
        this.name = name;
    }

    /** Makes the change; throws {@link FailedException} with the reason if it cannot. */
    abstract ChangeReport change(TopicPatterns patterns, Duration stepTimeout);

    @Override
    final int run() {
        try {
            return print(change(topics.patterns(), Durations.parse(timeout)));
        } catch (FailedException e) {
            throw CliError.RPO_FAILED.with(name, mirror, effect, e.getMessage());
        } catch (CliException e) {
            if (!effect.equals(UNCHANGED) && e.error() != CliError.RPO_FAILED) {
                note(name + " " + mirror + ": " + effect);
            }
            throw e;
        }
    }

    /** Returns the mirror, after checking that the peer is its source. */
    final MirrorSnapshot mirrorOf(ClusterPair pair) {
        List<MirrorSnapshot> mirrors = pair.here().mirrors();
        MirrorSnapshot facts = mirrors.stream()
                .filter(one -> one.mirror().equals(mirror))
                .findFirst()
                .orElseThrow(
                        () -> MirrorSnapshot.unknown(
                                        mirror,
                                        mirrors.stream()
                                                .map(MirrorSnapshot::mirror)
                                                .toList())
                                .withRemedy(
                                        "--cluster must name the mirror's destination; only `mirrorctl rpo release --force` runs on the source"));
        String peerId = pair.peer().look(TopicLookup::clusterId);
        if (!peerId.equals(facts.definition().sourceClusterId())) {
            throw new FailedException(pair.peer().name() + " is cluster " + peerId + ", but the mirror's source is "
                    + Objects.requireNonNullElse(facts.definition().sourceClusterId(), "unknown until it is started"));
        }
        return facts;
    }

    final void store(Destination destination, Map<String, RpoLimit> limits, boolean proven) {
        destination.write(limits.entrySet().stream()
                .map(one -> new StateRecord(
                        new RecordKey.RpoLimit(mirror, one.getKey()),
                        one.getValue().withProven(proven)))
                .toList());
    }

    /** Runs steps between the two records of the history. */
    final void recorded(Destination cluster, Collection<String> names, Map<String, String> details, Runnable steps) {
        Stamp stamp = context().stamp();
        cluster.write(List.of(stamp.operation(mirror, name, List.copyOf(names))));
        try {
            steps.run();
        } catch (FailedException e) {
            CliException failure = CliError.RPO_FAILED.with(name, mirror, effect, e.getMessage());
            throw cluster.failed(
                    failure,
                    List.of(stamp.outcome(
                            mirror, false, failure.detail(), context().clock().millis(), Map.of())));
        }
        cluster.write(
                List.of(stamp.outcome(mirror, true, effect, context().clock().millis(), details)));
    }

    final ChangeReport report(List<String> steps, List<String> notes, Map<String, String> details) {
        return new ChangeReport(name, mirror, ChangeReport.Phase.ENDED, steps, List.of(), notes, details);
    }
}
