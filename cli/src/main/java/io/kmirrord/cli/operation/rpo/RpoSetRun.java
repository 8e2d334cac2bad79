// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation.rpo;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.cluster.DestinationTopic;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.failback.ClusterPair;
import io.kmirrord.cli.operation.switchover.HoldRequests.FailedException;
import io.kmirrord.cli.operation.switchover.HoldRequests.Quorum;
import io.kmirrord.cli.plan.DesiredStatePlan;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.rpo.RpoEffects;
import io.kmirrord.cli.rpo.SourceLimits;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.assessment.RpoEvidence;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.RpoLimit;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sets an RPO limit on both clusters. */
public final class RpoSetRun extends RpoRun {
    private static final String VERB = "rpo set";

    private final long maxMs;
    private final boolean rejectTransactions;

    public RpoSetRun(Invocation call, Optional<String> peer, Consent consent, long maxMs, boolean rejectTransactions) {
        super(VERB, call, peer, consent);
        this.maxMs = maxMs;
        this.rejectTransactions = rejectTransactions;
    }

    @Override
    ChangeReport change(TopicPatterns patterns, Duration timeout) {
        try (ClusterPair pair = new ClusterPair(call, peer)) {
            MirrorSnapshot facts = mirrorOf(pair);
            Destination here = pair.here().change(opened -> opened);
            List<String> names = select(here, facts, patterns);
            partitions(pair, facts, names);
            RpoRequests destination = new RpoRequests(call, here, "destination", timeout);
            destination.requireDaemons();
            List<String> principals = destination.send(Quorum.ALL, DaemonRequest.RpoProbe::new).stream()
                    .flatMap(outcome -> outcome.details().keySet().stream())
                    .distinct()
                    .sorted()
                    .toList();
            List<String> steps = new ArrayList<>();
            steps.add("make " + pair.peer().name() + " reject writes to " + Texts.some(names)
                    + " whenever " + pair.here().name() + " is unreachable or lags for " + Limit.windowMs(maxMs) / 1_000
                    + " s, until it catches up or an operator releases the limit");
            if (maxMs == 0) {
                steps.add("acknowledge writes to these topics only when "
                        + pair.here().name() + " has them, and reject all transactional writes to them");
            }
            consent.require(call, VERB, steps);
            RpoRequests source = new RpoRequests(call, pair.peer().change(opened -> opened), "source", timeout);
            source.requireDaemons();
            SourceLimits present = source.read(Quorum.ALL);
            Limit limit = new Limit(
                    present.nextAttempt(call.clock().millis()),
                    Limit.Step.OBSERVED,
                    maxMs,
                    call.mirror(),
                    here.clusterId(),
                    principals);
            Map<String, String> details = Map.of(RpoEffects.key(maxMs), String.join(",", names));
            recorded(
                    here,
                    names,
                    details,
                    () -> enforce(new Parties(pair, facts, source, destination), names, limit, present));
            return report(steps, notes(here, pair.peer().name(), names, principals), details);
        }
    }

    private record Parties(ClusterPair pair, MirrorSnapshot facts, RpoRequests source, RpoRequests destination) {}

    private List<String> select(Destination here, MirrorSnapshot facts, TopicPatterns patterns) {
        List<String> names = new ArrayList<>();
        for (StateView.DesiredTopic topic : DesiredStatePlan.matching(facts, patterns)) {
            if (topic.state() != Desired.MIRRORING) {
                throw new FailedException("topic " + topic.topic() + " is " + topic.state()
                        + "; select only MIRRORING topics with --topics");
            }
            names.add(topic.topic());
        }
        long total = Stream.concat(names.stream(), here.read(view -> view.rpoLimits(call.mirror())).keySet().stream())
                .distinct()
                .count();
        if (names.isEmpty() || total > Limit.MAX_TOPICS) {
            throw new FailedException(
                    total + " topics of the mirror would have a limit; accepted: 1 to " + Limit.MAX_TOPICS);
        }
        return names;
    }

    /** The destination claims nothing until the last step, so an interruption cannot leave a false bound. */
    private void enforce(Parties parties, List<String> names, Limit limit, SourceLimits present) {
        Destination here = parties.destination().cluster();
        Map<UUID, Long> discontinuities = here.readToEnd(view -> RpoEvidence.discontinuities(view, call.mirror()));
        Map<String, RpoLimit> records = new TreeMap<>();
        for (String name : names) {
            StateView.DesiredTopic topic =
                    Objects.requireNonNull(parties.facts().topics().get(name));
            UUID id = Objects.requireNonNull(topic.topicId());
            records.put(
                    name,
                    new RpoLimit(
                            id,
                            topic.generation(),
                            limit.attempt(),
                            limit.maxMs(),
                            discontinuities.getOrDefault(id, 0L),
                            false));
        }
        Set<UUID> enforced = present.topics().stream()
                .filter(one -> one.limit().isEnforced() && one.limit().belongsTo(call.mirror(), limit.destination()))
                .map(SourceLimits.Topic::id)
                .collect(Collectors.toSet());
        if (limit.maxMs() == 0) {
            requireNoTimeLimit(present, Set.copyOf(ids(records)));
        }
        Map<String, RpoLimit> added = new TreeMap<>(records);
        added.values().removeIf(record -> enforced.contains(record.topicId()));
        if (!added.isEmpty()) {
            parties.source().put(ids(added), limit, Quorum.ALL);
            effect = "the new limit is recorded, but not enforced";
            store(here, added, false);
            awaitConfirmed(parties, added.keySet(), limit);
        }
        effect = "the limit is not proven, but the source may enforce it";
        store(here, records, false);
        parties.source().put(ids(records), limit.at(Limit.Step.ENFORCED), Quorum.ALL);
        awaitConfirmed(parties, names, limit.at(Limit.Step.ENFORCED));
        if (!here.readToEnd(view -> view.rpoLimits(call.mirror())).entrySet().containsAll(records.entrySet())) {
            throw new FailedException("a concurrent command has changed the limit");
        }
        store(here, records, true);
        Map<String, String> lapsed = here.readToEnd(view -> RpoEvidence.lapsed(view, call.mirror()));
        lapsed.keySet().retainAll(names);
        if (!lapsed.isEmpty()) {
            throw new FailedException("these topics changed while the command ran: " + Texts.some(lapsed.keySet()));
        }
        effect = "the limit is in force";
    }

    /** An enforced limit changes without the observation that keeps limit 0 from breaking a transactional application. */
    private static void requireNoTimeLimit(SourceLimits present, Set<UUID> selected) {
        List<String> names = present.topics().stream()
                .filter(one -> selected.contains(one.id())
                        && one.limit().isEnforced()
                        && one.limit().maxMs() > 0)
                .map(SourceLimits.Topic::name)
                .toList();
        if (!names.isEmpty()) {
            throw new FailedException(
                    "the check for transactions needs topics without an enforced limit; before you set 0, release the limit of "
                            + Texts.some(names));
        }
    }

    private static List<UUID> ids(Map<String, RpoLimit> records) {
        return records.values().stream().map(RpoLimit::topicId).toList();
    }

    private void awaitConfirmed(Parties parties, Collection<String> names, Limit limit) {
        call.note(VERB + " " + call.mirror()
                + (limit.isEnforced()
                        ? ": waiting until every leader enforces the limit"
                        : ": checking that the mirror can meet the limit"));
        Set<String> missing =
                parties.destination().waiter().until(() -> unconfirmed(parties, names, limit), Set::isEmpty);
        if (!missing.isEmpty()) {
            throw new FailedException((limit.maxMs() == 0
                            ? "these partitions have open transactions, or are not replicated within 2.5 s: "
                            : "these partitions are not replicated within half of the limit: ")
                    + Texts.some(missing));
        }
    }

    private Set<String> unconfirmed(Parties parties, Collection<String> names, Limit limit) {
        List<RecordValue.Outcome> outcomes = parties.destination()
                .send(
                        Quorum.ALL,
                        (node, expiresMs) ->
                                new DaemonRequest.RpoCheck(node, limit.attempt(), limit.isEnforced(), expiresMs));
        requireNoTransactions(outcomes);
        // The source's count: a partition that the destination lacks may have records from before the limit.
        Set<String> missing = partitions(parties.pair(), parties.facts(), names);
        outcomes.forEach(outcome -> outcome.details()
                .forEach((topic, numbers) ->
                        Stream.of(numbers.split(",", -1)).forEach(number -> missing.remove(topic + "-" + number))));
        return missing;
    }

    private void requireNoTransactions(List<RecordValue.Outcome> outcomes) {
        Set<String> found = outcomes.stream()
                .map(outcome -> outcome.details().get(DaemonRequest.RpoCheck.TRANSACTIONAL))
                .filter(Objects::nonNull)
                .flatMap(listed -> Stream.of(listed.split(",", -1)))
                .collect(Collectors.toSet());
        if (!found.isEmpty() && !rejectTransactions) {
            throw new FailedException(
                    "transactional producers have written to " + Texts.some(found)
                            + ", and a limit of 0 would reject them; set a limit of 5s or more, or add --reject-transactions if they are no longer used");
        }
    }

    /** Returns the source's partitions under the destination's names, and requires that both clusters have the same topics. */
    private static Set<String> partitions(ClusterPair pair, MirrorSnapshot facts, Collection<String> names) {
        Map<String, DestinationTopic> found = pair.peer()
                .look(lookup ->
                        lookup.describe(names.stream().map(facts::sourceName).toList()));
        Set<String> partitions = new TreeSet<>();
        for (String name : names) {
            DestinationTopic topic = found.get(facts.sourceName(name));
            if (topic == null
                    || !topic.topicId()
                            .equals(Objects.requireNonNull(facts.topics().get(name))
                                    .topicId())) {
                throw new FailedException("on the source, topic " + facts.sourceName(name)
                        + " is missing, has another topic id, or needs DESCRIBE permission");
            }
            IntStream.range(0, topic.leaders().size()).forEach(number -> partitions.add(name + "-" + number));
        }
        return partitions;
    }

    private List<String> notes(Destination here, String source, List<String> names, List<String> principals) {
        List<String> notes = new ArrayList<>();
        notes.add("if the destination is lost, the source rejects writes until you run: mirrorctl --cluster " + source
                + " rpo release " + call.mirror() + " --force");
        Map<String, Integer> minInSync = here.minInSync(names);
        Map<String, DestinationTopic> found = here.topics(names);
        // Kafka lowers the minimum to the replication factor.
        List<String> fragile = names.stream()
                .filter(name -> minInSync.getOrDefault(name, 1) < 2
                        || found.getOrDefault(name, DestinationTopic.HIDDEN).replicas().stream()
                                .anyMatch(one -> one.assigned() < 2))
                .toList();
        if (!fragile.isEmpty()) {
            notes.add(
                    "warning: a confirmed record may be on only one destination broker, because the replication factor or min.insync.replicas is 1 or unknown for "
                            + Texts.some(fragile));
        }
        if (principals.contains("User:ANONYMOUS")) {
            notes.add(
                    "warning: the mirror does not authenticate, so any unauthenticated client of the source can confirm progress");
        }
        return notes;
    }
}
