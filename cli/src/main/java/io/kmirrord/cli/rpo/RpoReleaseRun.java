// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.rpo;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.cli.apply.RpoPolicies;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.StateTopicErrors;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.FailedException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Peers;
import io.kmirrord.cli.base.operation.Quorum;
import io.kmirrord.cli.base.operation.RpoRequests;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.rpo.SourceLimits;
import io.kmirrord.cli.failback.ClusterPair;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.RpoRules;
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

/** Releases RPO limits; with {@code force}, on the source alone. */
public final class RpoReleaseRun extends RpoRun {
    private static final String VERB = "rpo release";

    /** Timeout for the first response of a destination that may be lost, while the source stays closed. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final boolean force;
    private List<String> selection = List.of();

    public RpoReleaseRun(Invocation call, Optional<String> peer, Consent consent, boolean force) {
        super(VERB, call, peer, consent);
        this.force = force;
    }

    @Override
    ChangeReport change(TopicPatterns patterns, Duration timeout) {
        selection = patterns.texts();
        try {
            return releaseSelected(patterns, timeout);
        } catch (CliException e) {
            throw StateTopicErrors.includes(e) ? e.withAdvice(alternatives()) : e;
        }
    }

    @Override
    CliException failure(FailedException cause) {
        return super.failure(cause).withRemedy("resolve the cause and retry. " + alternatives());
    }

    private String alternatives() {
        String topics = Commands.topics(selection);
        return (force
                        ? ""
                        : "If the destination is lost and was not failed over, run the command on the source with --force. ")
                + "If the source has no working daemon or state topic, and the mirror was not failed over, run `kmirrord --release-rpo "
                + Commands.word(call.mirror()) + topics
                + " --yes /etc/kmirrord/main.properties` as the daemon's user on one of its broker hosts"
                + (force || selection.isEmpty() ? "" : ", with the source's topic names");
    }

    private ChangeReport releaseSelected(TopicPatterns patterns, Duration timeout) {
        if (!force) {
            try (ClusterPair pair = new ClusterPair(call, peer)) {
                return onBoth(pair, patterns, timeout);
            }
        }

        try (Destination source = call.openReadable(Optional.of(call.mirror()))) {
            return onSource(new RpoRequests(call, source, "source", timeout), patterns);
        }
    }

    private ChangeReport onBoth(ClusterPair pair, TopicPatterns patterns, Duration timeout) {
        MirrorSnapshot facts = mirrorOf(pair);
        Destination here = pair.here().change(opened -> opened);
        List<StateView.DesiredTopic> selected = DesiredStatePlan.matching(facts, patterns);
        Map<String, RpoLimit> records = here.readToEnd(view -> view.rpoLimits(call.mirror()));
        records.keySet().removeIf(topic -> !patterns.isEmpty() && !patterns.matches(topic));
        // Read before the proof is withdrawn: if the source is lost, the failover still needs it.
        RpoRequests source = new RpoRequests(call, pair.peer().change(opened -> opened), "source", timeout);
        SourceLimits present = source.read(Quorum.ANY);
        Set<String> names = new TreeSet<>(records.keySet());
        List<SourceLimits.Topic> stored = new ArrayList<>();
        for (SourceLimits.Topic one : present.topics()) {
            String name = facts.topicNames().local(one.name()).orElse(one.name());
            if (one.limit().belongsTo(call.mirror(), here.clusterId())
                    && (patterns.isEmpty() || patterns.matches(name))) {
                if (one.limit().isEnforced()
                        && selected.stream()
                                .anyMatch(topic -> topic.topic().equals(name) && topic.state() == Desired.STOPPED)) {
                    throw CliError.RPO_FAILED.withRemedy(
                            "run `mirrorctl failback " + call.mirror() + Commands.TOPICS
                                    + "`, or select other topics. To make the topic writable on both clusters, add --force and run the command on the source",
                            VERB,
                            call.mirror(),
                            effect(),
                            "topic " + name + " is writable on the destination, and its limit keeps the source closed");
                }
                stored.add(one);
                names.add(name);
            }
        }
        List<String> topics =
                selected.stream().map(StateView.DesiredTopic::topic).toList();
        topics.stream()
                .filter(here.read(view -> RpoRules.wanted(view, call.mirror()))::containsKey)
                .forEach(names::add);
        requireNoOther(
                source,
                present,
                stored,
                topics.stream().map(facts::sourceName).collect(Collectors.toSet()),
                pair.peer().name());
        if (names.isEmpty()) {
            return report(List.of(), List.of(), Map.of());
        }
        List<String> steps = List.of("remove the RPO limit of " + Texts.some(names));
        consent.require(call, VERB, steps);
        recorded(here, names, Map.of(), () -> {
            leaves("the limit is no longer proven, but the source may still enforce it");
            // The records stay until the source has released, because the confirmations end with them.
            store(here, records, false);
            release(source, present, stored);
            here.write(records.keySet().stream()
                    .map(topic -> new StateRecord(new RecordKey.RpoLimit(call.mirror(), topic), null))
                    .toList());
            editPolicy(here, policy -> RpoPolicies.release(policy, patterns, topics));
        });
        return report(steps, List.of(), Map.of("released", String.join(",", names)));
    }

    /** A success would suggest that the source accepts writes. */
    private void requireNoOther(
            RpoRequests source,
            SourceLimits present,
            List<SourceLimits.Topic> own,
            Set<String> topics,
            String cluster) {
        if (!own.isEmpty()) {
            return;
        }
        Map<String, String> others = source.cluster().readToEnd(view -> RpoEvidence.unconfirmed(view, ""));
        others.values().removeIf(call.mirror()::equals);
        present.topics().stream()
                .filter(one -> one.limit().isEnforced())
                .forEach(one -> others.put(one.name(), call.mirror()));
        others.keySet().retainAll(topics);
        if (!others.isEmpty()) {
            throw CliError.RPO_FAILED.withRemedy(
                    "`mirrorctl --cluster " + cluster
                            + " list` names its destination. If that was rebuilt or is lost, and was not failed over, run `mirrorctl --cluster "
                            + cluster + " rpo release "
                            + others.values().iterator().next()
                            + (selection.isEmpty() ? "" : Commands.topics(Commands.only(others.keySet())))
                            + " --force`",
                    VERB,
                    call.mirror(),
                    effect(),
                    "the source enforces the limit of another mirror or destination cluster for "
                            + Texts.some(others.keySet()));
        }
    }

    private ChangeReport onSource(RpoRequests source, TopicPatterns patterns) {
        SourceLimits present = source.read(Quorum.ANY);
        List<SourceLimits.Topic> stored = present.topics().stream()
                .filter(one -> patterns.isEmpty() || patterns.matches(one.name()))
                .toList();
        List<String> names = stored.stream().map(SourceLimits.Topic::name).toList();
        List<String> unmatched = patterns.unmatchedBy(names);
        // With a wrong cluster or name, "nothing to do" would suggest that the outage is over.
        if (names.isEmpty() || !unmatched.isEmpty()) {
            throw CliError.RPO_FAILED.withRemedy(
                    "unless it is already released, run the command on the mirror's source, where `mirrorctl --cluster SOURCE list` names the topics that reject writes",
                    VERB,
                    call.mirror(),
                    effect(),
                    "this cluster has no RPO limit of that mirror"
                            + (unmatched.isEmpty() ? "" : " for " + Texts.some(unmatched)));
        }
        Set<String> untold =
                stored.stream().map(one -> one.limit().destination()).collect(Collectors.toCollection(TreeSet::new));
        List<String> steps =
                List.of("remove the RPO limit of " + Texts.some(names) + ", even if the destination (cluster "
                        + Texts.some(untold) + ") cannot be told; if it was failed over, both clusters accept writes");
        consent.require(call, VERB, steps);
        recorded(source.cluster(), names, Map.of(), () -> {
            leaves("the source may still enforce the limit");
            untold.removeIf(destination -> Peers.ifReachable(
                            call, peer, destination, PATIENCE, state -> withdraw(state, stored))
                    .orElse(false));
            release(source, present, stored);
        });
        return report(
                steps,
                List.of(
                        untold.isEmpty()
                                ? "the destination was told, so a failover states no bound"
                                : "warning: the destination was not told. Until it reaches this cluster again, disregard the bound that a failover states"),
                Map.of("released", String.join(",", names)));
    }

    private boolean withdraw(Destination destination, List<SourceLimits.Topic> stored) {
        Set<UUID> ids = stored.stream().map(SourceLimits.Topic::id).collect(Collectors.toSet());
        Map<String, RpoLimit> records = destination.readToEnd(view -> view.rpoLimits(call.mirror()));
        records.values().removeIf(record -> !ids.contains(record.topicId()));
        store(destination, records, false);
        return true;
    }

    /** One daemon is enough, so that a dead one cannot keep the source closed. */
    private void release(RpoRequests source, SourceLimits present, List<SourceLimits.Topic> stored) {
        long attempt = present.nextAttempt(call.clock().millis());
        stored.stream()
                .collect(Collectors.groupingBy(
                        one -> one.limit().destination(),
                        Collectors.mapping(SourceLimits.Topic::id, Collectors.toList())))
                .forEach((destination, ids) ->
                        source.put(ids, Limit.released(attempt, call.mirror(), destination), Quorum.ANY));
        leaves("the source has released the limit");
    }
}
