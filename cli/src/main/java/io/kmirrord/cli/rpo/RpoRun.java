// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.rpo;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.FailedException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.cli.failback.ClusterPair;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The steps that setting and releasing a limit share. For one thread and one use; blocks. */
public abstract class RpoRun {

    /** The state that a failure at the current step leaves behind. */
    private String effect = "nothing was changed";

    private boolean changed;

    private final String name;

    final Invocation call;
    final Optional<String> peer;
    final Consent consent;

    RpoRun(String name, Invocation call, Optional<String> peer, Consent consent) {
        this.name = name;
        this.call = call;
        this.peer = peer;
        this.consent = consent;
    }

    /** Makes the change; throws {@link FailedException} with the reason if it cannot. */
    abstract ChangeReport change(TopicPatterns patterns, Duration stepTimeout);

    /**
     * Makes the change.
     *
     * @throws CliException RPO_FAILED, with the state that the failure leaves behind
     */
    public final ChangeReport carryOut(TopicPatterns patterns, Duration stepTimeout) {
        try {
            return change(patterns, stepTimeout);
        } catch (FailedException e) {
            throw failure(e);
        } catch (CliException e) {
            if (changed && e.error() != CliError.RPO_FAILED) {
                call.note(name + " " + call.mirror() + ": " + effect);
            }
            throw e;
        }
    }

    /** Returns the error of a step that failed. */
    CliException failure(FailedException cause) {
        CliException failed = CliError.RPO_FAILED.with(name, call.mirror(), effect, cause.getMessage());
        // There is no new limit to release, and the same cause can reject the release.
        return changed ? failed : failed.withRemedy("resolve the cause and run the command again");
    }

    /** Returns the mirror, after checking that the peer is its source. */
    final MirrorSnapshot mirrorOf(ClusterPair pair) {
        List<MirrorSnapshot> mirrors = pair.here().mirrors();
        MirrorSnapshot facts = mirrors.stream()
                .filter(one -> one.mirror().equals(call.mirror()))
                .findFirst()
                .orElseThrow(
                        () -> MirrorSnapshot.unknown(
                                        call.mirror(),
                                        mirrors.stream()
                                                .map(MirrorSnapshot::mirror)
                                                .toList())
                                .withRemedy(
                                        "--cluster must name the mirror's destination; only `rpo release --force` runs on the source"));
        String peerId = pair.peer().look(TopicLookup::clusterId);
        if (!peerId.equals(facts.definition().sourceClusterId())) {
            throw new FailedException(pair.peer().name() + " is cluster " + peerId + ", but the mirror's source is "
                    + Objects.requireNonNullElse(facts.definition().sourceClusterId(), "unknown until it is started"));
        }
        return facts;
    }

    final void store(Destination destination, Map<String, RpoLimit> limits, boolean proven) {
        destination.write(RpoEffects.records(call.mirror(), limits, proven));
    }

    final void editPolicy(Destination destination, UnaryOperator<RpoPolicy> edit) {
        RpoPolicy present = destination.readToEnd(view -> RpoPolicy.of(view, call.mirror()));
        RpoPolicy next = edit.apply(present);
        if (!next.equals(present)) {
            destination.write(List.of(next.record(call.mirror())));
        }
    }

    /** Runs steps between the two records of the history. */
    final void recorded(Destination cluster, Collection<String> names, Map<String, String> details, Runnable steps) {
        Stamp stamp = call.stamp();
        cluster.write(List.of(stamp.operation(call.mirror(), name, List.copyOf(names))));
        try {
            steps.run();
        } catch (FailedException e) {
            CliException failure = failure(e);
            throw cluster.failed(
                    failure,
                    List.of(stamp.outcome(
                            call.mirror(), false, failure.detail(), call.clock().millis(), Map.of())));
        }
        cluster.write(
                List.of(stamp.outcome(call.mirror(), true, effect, call.clock().millis(), details)));
    }

    final ChangeReport report(List<String> steps, List<String> notes, Map<String, String> details) {
        return new ChangeReport(name, call.mirror(), ChangeReport.Phase.ENDED, steps, List.of(), notes, details);
    }

    /** Records that the command has changed something, and the state that a later failure leaves behind. */
    final void leaves(String state) {
        effect = state;
        changed = true;
    }

    final String effect() {
        return effect;
    }
}
