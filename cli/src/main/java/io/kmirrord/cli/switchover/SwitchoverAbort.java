// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.FailedException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Quorum;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.failback.ClusterPair;
import io.kmirrord.cli.failback.PairedCluster;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code switchover --abort}. It needs only the source, if {@code --peer} names it. For one thread; blocks. */
public record SwitchoverAbort(Invocation call, ClusterPair pair, ChangeMode change, Consent consent) {
    private static final String VERB = SwitchoverRun.VERB;

    /** Releases the holds; with {@code force}, also committed ones. */
    public ChangeReport run(boolean force) {
        HoldRequests requests = new HoldRequests(call, source());
        Map<UUID, Hold> held =
                new HashMap<>(requests.read(Quorum.ANY, change.timeout()).of(call.mirror()));
        boolean reversed = held.keySet().removeAll(ids(pair.peer().mirrors(), false));
        if (reversed && held.isEmpty()) {
            throw CliError.NO_ABORT.withRemedy(
                    "switch back with the reverse mirror, or fail over to "
                            + pair.peer().name() + " if " + pair.here().name() + " is lost. `mirrorctl --cluster "
                            + pair.peer().name() + " list` shows that mirror",
                    call.mirror(),
                    "it is complete");
        }
        List<String> notes = new ArrayList<>();
        if (!held.isEmpty()) {
            checkDestination(held).ifPresent(notes::add);
        }
        boolean committed = isCommitted(held);
        if (committed && !force) {
            throw CliError.NO_ABORT.withRemedy(
                    "run the switchover again to complete it. If " + pair.here().name()
                            + " is lost, or if it was never opened and no switchover command is running, add --force",
                    call.mirror(),
                    "it is committed, so " + pair.here().name() + " may become writable at any time");
        }
        List<String> steps = held.isEmpty()
                ? List.of()
                : List.of("make " + Plural.of(held.size(), "topic") + " writable on "
                        + pair.peer().name() + " again");
        if (!change.dryRun() && !held.isEmpty()) {
            consent.require(
                    call,
                    VERB,
                    committed ? Stream.concat(steps.stream(), notes.stream()).toList() : List.of());
            release(requests, held, committed);
            notes.add("aborted: the topics are writable on " + pair.peer().name());
        }
        ChangeReport.Phase phase = change.dryRun() ? ChangeReport.Phase.DRY_RUN : ChangeReport.Phase.ENDED;
        return new ChangeReport(VERB, call.mirror(), phase, steps, List.of(), notes, Map.of());
    }

    private PairedCluster source() {
        try {
            return pair.peer();
        } catch (CliException e) {
            throw e.error() == CliError.UNREACHABLE ? e.withRemedy("name the mirror's source with --peer") : e;
        }
    }

    private static boolean isCommitted(Map<UUID, Hold> held) {
        return held.values().stream().anyMatch(hold -> !hold.isPending());
    }

    /**
     * Drops the holds of another destination's mirror with the same name, and rejects a destination that has been opened.
     *
     * @return a warning if the destination cannot be read
     */
    private Optional<String> checkDestination(Map<UUID, Hold> held) {
        List<MirrorSnapshot> mirrors;
        try {
            mirrors = pair.here().mirrors();
            String destination = pair.here().look(TopicLookup::clusterId);
            held.values().removeIf(hold -> !hold.destination().equals(destination));
        } catch (CliException e) {
            // A destination that denies access is not lost.
            if (isCommitted(held) && e.exitCode() != ExitCode.UNREACHABLE && e.exitCode() != ExitCode.TIMEOUT) {
                throw e;
            }
            return Optional.of(pair.here().name()
                    + " was not checked; if it is writable, keep all clients away from it: " + e.detail());
        }
        List<MirrorSnapshot> forward = mirrors.stream()
                .filter(one -> one.mirror().equals(call.mirror()))
                .toList();
        if ((forward.isEmpty() && !held.isEmpty())
                || ids(forward, true).stream().anyMatch(held::containsKey)) {
            throw CliError.NO_ABORT.with(
                    call.mirror(), pair.here().name() + " has been opened, so both clusters would be writable");
        }
        return Optional.empty();
    }

    private static Set<UUID> ids(List<MirrorSnapshot> mirrors, boolean stopped) {
        return mirrors.stream()
                .flatMap(mirror -> mirror.topics().values().stream())
                .filter(topic -> (topic.state() == Desired.STOPPED) == stopped)
                .flatMap(topic -> Stream.ofNullable(topic.topicId()))
                .collect(Collectors.toSet());
    }

    private void release(HoldRequests requests, Map<UUID, Hold> held, boolean force) {
        // Uses the same attempt, so that its command detects the abort, and a later command is not aborted silently.
        long attempt = held.values().stream().mapToLong(Hold::attempt).max().orElseThrow();
        // A forced release names the destination, whose failovers until now must not close the source.
        String destination = held.values().stream()
                .filter(hold -> !hold.isPending())
                .map(Hold::destination)
                .findAny()
                .orElse("");
        Hold released = new Hold(attempt, Hold.Step.RELEASED, 0, call.mirror(), destination);
        try {
            requests.put(
                    new HoldRequests.Write(List.copyOf(held.keySet()), released, List.of(), force),
                    Quorum.ANY,
                    change.timeout(),
                    "run the same command again");
        } catch (FailedException e) {
            throw CliError.NO_ABORT.withRemedy("run the same command again", call.mirror(), e.getMessage());
        }
    }
}
