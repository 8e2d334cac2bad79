// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.FailedException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Quorum;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.failback.PairedCluster;
import io.kmirrord.model.assessment.FormerSource;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** Ends the holds with which a source has closed itself after a failover. It needs only that cluster (I19). For one thread; blocks. */
public record ReopenRun(Invocation call, TopicPatterns patterns, Duration timeout) {

    public static final String VERB = "reopen";

    /**
     * Releases the selected holds.
     *
     * @throws CliException NOT_AGREED, NOT_REOPENED
     */
    public ChangeReport carryOut(Consent consent) {
        try (PairedCluster source = new PairedCluster(call, call.cluster())) {
            HoldRequests requests = new HoldRequests(call, source);
            if (!source.hasState()) {
                requests.createState(timeout);
            }
            Map<UUID, Hold> held =
                    new HashMap<>(requests.read(Quorum.ANY, timeout).holds());
            held.values()
                    .removeIf(hold -> !hold.isOfFailover() || !hold.mirror().equals(call.mirror()));
            if (!patterns.isEmpty()) {
                held.keySet().retainAll(selected(source));
            }
            if (held.isEmpty()) {
                throw CliError.NOT_REOPENED.withRemedy(
                        "run `mirrorctl list` on the former source, which shows the closed topics and their mirror",
                        call.mirror(),
                        "no failover of it keeps a selected topic closed on " + source.name());
            }
            String destination = held.values().iterator().next().destination();
            List<String> steps =
                    List.of("make " + Plural.of(held.size(), "topic") + " writable on " + source.name() + " again");
            String warning = "warning: cluster " + destination
                    + " has failed over and may accept writes too; keep all clients away from it";
            consent.require(call, VERB, List.of(steps.getFirst(), warning));
            release(requests, held);
            return new ChangeReport(
                    VERB, call.mirror(), ChangeReport.Phase.ENDED, steps, List.of(), List.of(warning), Map.of());
        }
    }

    private Set<UUID> selected(PairedCluster source) {
        Set<String> names = new TreeSet<>(patterns.literals());
        source.change(state -> state.read(FormerSource::of))
                .forEach(one -> names.addAll(one.held().topics()));
        names.removeIf(name -> !patterns.matches(name));
        return source.look(lookup -> lookup.describe(names)).values().stream()
                .map(DestinationTopic::topicId)
                .collect(Collectors.toSet());
    }

    /** The released hold keeps its attempt, so that the same failover does not close the topic again. */
    private void release(HoldRequests requests, Map<UUID, Hold> held) {
        Map<Hold, List<UUID>> byHold =
                held.keySet().stream().collect(Collectors.groupingBy(id -> Objects.requireNonNull(held.get(id))));
        try {
            byHold.forEach((hold, ids) -> {
                for (int from = 0; from < ids.size(); from += Hold.MAX_TOPICS) {
                    List<UUID> some = ids.subList(from, Math.min(ids.size(), from + Hold.MAX_TOPICS));
                    requests.put(
                            new HoldRequests.Write(some, hold.at(Hold.Step.RELEASED), List.of(), true),
                            Quorum.ANY,
                            timeout,
                            "run the same command again");
                }
            });
        } catch (FailedException e) {
            throw CliError.NOT_REOPENED.with(call.mirror(), e.getMessage());
        }
    }
}
