// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.cli.apply.RpoPolicies;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.FailedException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Quorum;
import io.kmirrord.cli.base.operation.RpoRequests;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.RpoRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives a reverse mirror the RPO policy of the mirror that it reverses, and stores its limits as pending. Only an operator may do that;
 * the clusters then enforce and prove each limit once its topic has caught up. For one thread; blocks.
 */
public record RpoReversal(Invocation call, ClusterPair pair, Direction direction, String reverse, Duration timeout) {
    /**
     * Returns the report of the reversal with notes on the limits. A failure is a warning, because the reversal is complete.
     *
     * @param selection the operator's, in the reverse mirror's names; empty for all topics
     */
    public ChangeReport after(ChangeReport report, List<String> selection) {
        List<String> notes = new ArrayList<>();
        try {
            Destination source = pair.of(direction.active()).change(opened -> opened);
            Destination destination = pair.of(direction.returned()).change(opened -> opened);
            Set<String> reversed = new TreeSet<>(direction.topics());
            direction.started().forEach(goal -> reversed.add(goal.topic()));
            RpoPolicy policy = copyPolicy(source, destination, reversed, notes);
            Map<String, RpoPolicy.Rule> wanted = RpoRules.wanted(policy, reversed);
            List<String> unchecked = uncheckedAtZero(source, wanted);
            if (!unchecked.isEmpty()) {
                unchecked.forEach(wanted::remove);
                notes.add("warning: the policy's RPO limit of 0 is not set for " + Texts.some(unchecked)
                        + ", which did not have it; if their producers use no transactions, run `mirrorctl --cluster "
                        + direction.returned().name() + " rpo set " + reverse
                        + Commands.topics(Commands.only(unchecked)) + "`");
            }
            if (!wanted.isEmpty()) {
                prepare(source, destination, wanted);
                notes.add(direction.active().name() + " enforces the RPO limit of " + Texts.some(wanted.keySet())
                        + " once mirror " + reverse + " has caught up; its policy: " + RpoPolicies.text(policy));
            }
        } catch (FailedException | CliException e) {
            notes.add("warning: the new direction may lack its RPO limits (" + e.getMessage()
                    + "); run `mirrorctl --cluster " + direction.returned().name() + " rpo set " + reverse
                    + Commands.topics(selection) + "`");
        }
        return report.with(notes, Map.of());
    }

    /** The new source remembers no transactional producer, so only an earlier limit of 0 shows that a topic has none. */
    private List<String> uncheckedAtZero(Destination source, Map<String, RpoPolicy.Rule> wanted) {
        Set<String> checked = new TreeSet<>();
        for (MirrorSnapshot forward : direction.active().mirrors()) {
            source.read(view -> view.rpoLimits(forward.mirror())).forEach((topic, limit) -> {
                StateView.DesiredTopic desired = forward.topics().get(topic);
                if (limit.maxMs() == 0
                        && limit.hasProof()
                        && desired != null
                        && desired.generation() == limit.generation()) {
                    checked.add(forward.sourceName(topic));
                }
            });
        }
        return wanted.entrySet().stream()
                .filter(one -> one.getValue().maxMs() == 0 && !checked.contains(one.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private RpoPolicy copyPolicy(
            Destination source, Destination destination, Set<String> reversed, List<String> notes) {
        RpoPolicy own = destination.read(view -> RpoPolicy.of(view, reverse));
        RpoPolicy policy = own;
        for (MirrorSnapshot forward : direction.active().mirrors()) {
            List<String> topics = forward.topics().keySet().stream()
                    .filter(topic -> reversed.contains(forward.sourceName(topic)))
                    .toList();
            if (!topics.isEmpty()
                    && destination.clusterId().equals(forward.definition().sourceClusterId())) {
                policy = RpoPolicies.reversed(
                        source.read(view -> RpoPolicy.of(view, forward.mirror())),
                        policy,
                        forward.topicNames().reversed(),
                        topics);
                Set<String> covered = RpoRules.wanted(policy, reversed).keySet();
                List<String> others = topics.stream()
                        .filter(topic -> !covered.contains(forward.sourceName(topic)))
                        .toList();
                source.read(view -> RpoEffects.reversed(
                                view,
                                forward.mirror(),
                                others,
                                direction.returned().name(),
                                reverse))
                        .ifPresent(notes::add);
            }
        }
        if (!policy.equals(own)) {
            destination.write(List.of(policy.record(reverse)));
        }
        return policy;
    }

    private void prepare(Destination source, Destination destination, Map<String, RpoPolicy.Rule> wanted) {
        Map<String, StateView.DesiredTopic> topics = destination.readToEnd(view -> view.topics(reverse));
        Map<String, RpoLimit> present = destination.read(view -> view.rpoLimits(reverse));
        Map<RpoPolicy.Rule, List<StateView.DesiredTopic>> groups = new LinkedHashMap<>();
        List<String> left = new ArrayList<>();
        wanted.forEach((name, rule) -> {
            StateView.DesiredTopic topic = topics.get(name);
            RpoLimit limit = present.get(name);
            if (topic == null || topic.state() != Desired.MIRRORING || topic.topicId() == null) {
                left.add(name);
            } else if (limit == null || limit.generation() != topic.generation()) {
                groups.computeIfAbsent(rule.withPattern(""), key -> new ArrayList<>())
                        .add(topic);
            } else if (!limit.pending() && !limit.hasProof()) {
                left.add(name);
            }
        });
        if (!groups.isEmpty()) {
            Invocation reversed = call.about(reverse);
            store(
                    new RpoRequests(reversed, source, "source", timeout),
                    new RpoRequests(reversed, destination, "destination", timeout),
                    groups);
        }
        if (!left.isEmpty()) {
            throw new FailedException("not started yet, or changed by another command: " + Texts.some(left));
        }
    }

    private void store(
            RpoRequests source, RpoRequests destination, Map<RpoPolicy.Rule, List<StateView.DesiredTopic>> groups) {
        source.daemonProblem().or(destination::daemonProblem).ifPresent(problem -> {
            throw new FailedException(problem);
        });
        List<String> principals = destination.principals();
        long attempt = source.read(Quorum.ALL).nextAttempt(call.clock().millis());
        groups.forEach((rule, topics) -> {
            Limit limit = new Limit(
                    attempt,
                    Limit.Step.OBSERVED,
                    rule.maxMs(),
                    reverse,
                    destination.cluster().clusterId(),
                    principals,
                    new Limit.Terms(true, rule.releaseAfterMs(), true));
            // An older record would confirm, and get the limit enforced, before every source broker is known to support
            // it.
            destination
                    .cluster()
                    .write(topics.stream()
                            .map(topic -> new StateRecord(new RecordKey.RpoLimit(reverse, topic.topic()), null))
                            .toList());
            source.put(
                    topics.stream()
                            .map(topic -> Objects.requireNonNull(topic.topicId()))
                            .toList(),
                    limit,
                    Quorum.ALL);
            destination
                    .cluster()
                    .write(topics.stream()
                            .map(topic -> new StateRecord(
                                    new RecordKey.RpoLimit(reverse, topic.topic()), RpoEffects.record(topic, limit, 0)))
                            .toList());
        });
    }
}
