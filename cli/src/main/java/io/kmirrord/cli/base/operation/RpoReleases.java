// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoOutcome;
import io.kmirrord.model.view.RpoReport;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the RPO limits that may have been released although they are recorded as proven. It runs after the topics have opened. Blocks. */
record RpoReleases(Invocation call, Destination destination, MirrorSnapshot facts) {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Short, because the source of a failover is usually lost. */
    private static final Duration SOURCE_RESPONSE = Duration.ofSeconds(3);

    /** Returns the topics of a stop for which no bound may be stated. */
    Set<String> doubted(List<PartitionResult> stopped) {
        Map<String, RpoLimit> limits = destination.read(view -> view.rpoLimits(facts.mirror()));
        limits.keySet().retainAll(stopped.stream().map(PartitionResult::topic).collect(Collectors.toSet()));
        limits.values().removeIf(limit -> !limit.hasProof());
        Set<String> doubted = new HashSet<>();
        if (limits.values().stream().anyMatch(limit -> limit.releaseAfterMs() > 0)) {
            Set<RpoOutcome.Partition> unreleased = unreleased();
            for (PartitionResult one : stopped) {
                RpoLimit limit = limits.get(one.topic());
                if (limit != null
                        && limit.releaseAfterMs() > 0
                        && !unreleased.contains(
                                new RpoOutcome.Partition(one.topic(), one.partition(), limit.attempt()))) {
                    doubted.add(one.topic());
                }
            }
        }
        String source = facts.definition().sourceClusterId();
        if (source != null && !doubted.containsAll(limits.keySet())) {
            Peers.ifReachable(call, Optional.empty(), source, SOURCE_RESPONSE, state -> ended(state, limits.keySet()))
                    .ifPresent(ended -> {
                        doubted.addAll(ended.orElse(limits.keySet()));
                        if (ended.isEmpty()) {
                            call.note(
                                    "the source responds, but has no working daemon to tell whether it still enforces the RPO limits; start one and repeat the command for the bound");
                        } else {
                            limits.keySet().retainAll(ended.get());
                            withdraw(limits);
                        }
                    });
        }
        return doubted;
    }

    /** Queries the daemons, whose monotonic clocks have run since the last confirmations. */
    private Set<RpoOutcome.Partition> unreleased() {
        Set<RpoOutcome.Partition> partitions = new HashSet<>();
        try {
            new RpoRequests(call, destination, "destination", PATIENCE)
                    .send(
                            Quorum.ALL,
                            (node, expiresMs) -> new DaemonRequest.RpoCheck(
                                    node, DaemonRequest.RpoCheck.UNRELEASED, true, expiresMs))
                    .forEach(outcome -> partitions.addAll(
                            RpoOutcome.Unreleased.of(outcome.details()).partitions()));
        } catch (FailedException | CliException e) {
            call.note("cannot rule out an automatic release of the RPO limits: " + e.getMessage());
        }
        return partitions;
    }

    /** Returns the topics whose limit has ended; empty if that is unknown because the daemons are down, as for {@code kmirrord --release-rpo}. */
    private Optional<Set<String>> ended(Destination source, Set<String> topics) {
        List<Integer> reporting = List.copyOf(call.heartbeats(source).byNode().keySet());
        if (reporting.isEmpty()) {
            return Optional.of(Set.of());
        }
        // The daemons report a new limit a moment after it is enforced.
        return call.waiter(source, PATIENCE.dividedBy(2), "the topics are open")
                .until(() -> unlisted(source, reporting, topics), Optional.of(Set.of())::equals);
    }

    private Optional<Set<String>> unlisted(Destination source, List<Integer> nodes, Set<String> topics) {
        Heartbeats heartbeats = call.heartbeats(source);
        List<Integer> working = nodes.stream()
                .filter(node -> heartbeats.problem(node).isEmpty())
                .toList();
        return working.isEmpty()
                ? Optional.empty()
                : Optional.of(source.read(view -> notEnforced(RpoEvidence.enforced(view, working::contains), topics)));
    }

    /** Returns the topics that the source's daemons do not list; none if their lists are shortened. */
    private Set<String> notEnforced(List<RpoReport.Enforced> listed, Set<String> topics) {
        List<RpoReport.Enforced> enforced = listed.stream()
                .filter(one ->
                        one.mirror().equals(facts.mirror()) && one.destination().equals(destination.clusterId()))
                .toList();
        if (enforced.stream().anyMatch(one -> one.count() > one.topics().size())) {
            return Set.of();
        }
        return topics.stream()
                .filter(topic -> enforced.stream().noneMatch(one -> one.topics().contains(facts.sourceName(topic))))
                .collect(Collectors.toSet());
    }

    /** A repeated failover may no longer reach the source. */
    private void withdraw(Map<String, RpoLimit> limits) {
        try {
            destination.write(RpoEffects.records(facts.mirror(), limits, false));
        } catch (CliException e) {
            call.note("warning: failed to record that the source has released the RPO limits: " + e.detail());
        }
    }
}
