// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.rpo;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.cli.apply.RpoPolicies;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.FailedException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Quorum;
import io.kmirrord.cli.base.operation.RpoRequests;
import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.cli.base.rpo.SourceLimits;
import io.kmirrord.cli.failback.ClusterPair;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoOutcome;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.RpoRules;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Sets an RPO limit on both clusters. */
public final class RpoSetRun extends RpoRun {
    private static final String VERB = "rpo set";
    private static final String UNPROVEN = "the limit is not proven, but the source may enforce it";

    /** Raising a limit does not need the link, so the wait for it is short. */
    private static final Duration PROBE_BEFORE_RAISE = Duration.ofSeconds(5);

    private final Optional<RpoPolicy.Rule> given;
    private final boolean rejectTransactions;

    /** @param given the limit, whose pattern is ignored; empty for those of the mirror's policy */
    public RpoSetRun(
            Invocation call,
            Optional<String> peer,
            Consent consent,
            Optional<RpoPolicy.Rule> given,
            boolean rejectTransactions) {
        super(VERB, call, peer, consent);
        this.given = given;
        this.rejectTransactions = rejectTransactions;
    }

    @Override
    ChangeReport change(TopicPatterns patterns, Duration timeout) {
        try (ClusterPair pair = new ClusterPair(call, peer)) {
            MirrorSnapshot facts = mirrorOf(pair);
            Destination here = pair.here().change(opened -> opened);
            Map<RpoPolicy.Rule, List<String>> groups = select(here, facts, patterns);
            List<String> names = groups.values().stream().flatMap(List::stream).toList();
            partitions(pair, facts, names);
            requireRoom(here, patterns, groups);
            List<String> steps = new ArrayList<>();
            groups.forEach((rule, topics) -> steps.addAll(steps(pair, rule, topics)));
            consent.require(call, VERB, steps);
            Parties parties = new Parties(
                    pair,
                    facts,
                    new RpoRequests(call, pair.peer().change(opened -> opened), "source", timeout),
                    new RpoRequests(call, here, "destination", timeout));
            Map<String, String> details = new TreeMap<>();
            Set<String> principals = new TreeSet<>();
            recorded(here, names, details, () -> {
                groups.forEach((rule, topics) -> principals.addAll(set(parties, rule, topics)));
                given.ifPresent(rule -> editPolicy(here, policy -> RpoPolicies.set(policy, patterns, rule)));
                Map<String, String> lapsed = here.readToEnd(view -> RpoEvidence.lapsed(view, call.mirror()));
                groups.forEach((rule, topics) -> topics.forEach(topic -> details.merge(
                        lapsed.containsKey(topic) ? RpoEffects.UNPROVEN : RpoEffects.key(rule.maxMs()),
                        topic,
                        (some, more) -> some + "," + more)));
            });
            return report(steps, notes(here, pair.peer().name(), groups, principals), details);
        }
    }

    /** The quota does not delay a higher limit, which can reopen the source, or the completion of an interrupted command. */
    private void requireRoom(Destination here, TopicPatterns patterns, Map<RpoPolicy.Rule, List<String>> groups) {
        RpoPolicy present = here.read(view -> RpoPolicy.of(view, call.mirror()));
        given.ifPresent(
                rule -> RpoPolicies.requireSize(call.mirror(), present, RpoPolicies.set(present, patterns, rule)));
        Map<String, RpoLimit> limits = here.read(view -> view.rpoLimits(call.mirror()));
        boolean urgent = groups.entrySet().stream()
                .anyMatch(group -> group.getValue().stream()
                        .map(limits::get)
                        .filter(Objects::nonNull)
                        .anyMatch(limit -> !limit.proven()
                                || limit.maxMs() < group.getKey().maxMs()));
        if (!urgent) {
            here.read(view -> StateQuota.of(view, call.mirror(), call.clock().millis()))
                    .require();
        }
    }

    private record Parties(ClusterPair pair, MirrorSnapshot facts, RpoRequests source, RpoRequests destination) {}

    private static List<String> steps(ClusterPair pair, RpoPolicy.Rule rule, List<String> names) {
        List<String> steps = new ArrayList<>();
        steps.add("make " + pair.peer().name() + " reject writes to " + Texts.some(names) + " whenever "
                + pair.here().name() + " is unreachable or lags for " + Limit.windowMs(rule.maxMs()) / 1_000
                + " s, until it catches up or "
                + (rule.releaseAfterMs() > 0
                        ? rule.releaseAfterMs() / 1_000 + " s have passed"
                        : "an operator releases the limit"));
        if (rule.maxMs() == 0) {
            steps.add("acknowledge writes to these topics only when "
                    + pair.here().name() + " has them, and reject all transactional writes to them");
        }
        return steps;
    }

    /** Returns the topics by their limit. */
    private Map<RpoPolicy.Rule, List<String>> select(Destination here, MirrorSnapshot facts, TopicPatterns patterns) {
        Map<String, RpoPolicy.Rule> wanted = here.read(view -> RpoRules.wanted(view, call.mirror()));
        Set<String> all =
                new TreeSet<>(here.read(view -> view.rpoLimits(call.mirror())).keySet());
        Map<RpoPolicy.Rule, List<String>> groups = new LinkedHashMap<>();
        for (StateView.DesiredTopic topic : DesiredStatePlan.matching(facts, patterns)) {
            RpoPolicy.Rule rule = given.orElse(wanted.get(topic.topic()));
            if (rule == null) {
                continue;
            }
            if (topic.state() != Desired.MIRRORING) {
                throw new FailedException("topic " + topic.topic() + " is " + topic.state()
                        + "; select only MIRRORING topics with --topics");
            }
            groups.computeIfAbsent(rule.withPattern(""), key -> new ArrayList<>())
                    .add(topic.topic());
            all.add(topic.topic());
        }
        if (groups.isEmpty() && given.isEmpty()) {
            throw new FailedException("the mirror's RPO policy has no limit for the selected topics; add --max");
        }
        if (groups.isEmpty() || all.size() > Limit.MAX_TOPICS) {
            throw new FailedException(
                    all.size() + " topics of the mirror would have a limit; accepted: 1 to " + Limit.MAX_TOPICS);
        }
        return groups;
    }

    /** Returns the principals that may now confirm; none if they were left unchanged. */
    private List<String> set(Parties parties, RpoPolicy.Rule rule, List<String> names) {
        Destination here = parties.destination().cluster();
        parties.source().requireDaemons();
        SourceLimits present = parties.source().read(Quorum.ALL);
        LongFunction<Limit> limit = attempt -> new Limit(
                attempt,
                Limit.Step.OBSERVED,
                rule.maxMs(),
                call.mirror(),
                here.clusterId(),
                List.of(),
                new Limit.Terms(true, rule.releaseAfterMs(), false));
        if (isRaise(parties, rule, names, present)) {
            List<String> principals = principalsIfLinked(here);
            // The very next attempt, so that a concurrent release wins regardless of the clocks.
            Limit raised = limit.apply(present.highestAttempt() + 1)
                    .withPrincipals(principals)
                    .at(Limit.Step.ENFORCED);
            boolean proven = raise(parties, names, raised);
            if (proven || principals.isEmpty()) {
                requireOpen(parties.source(), ids(records(parties, names, raised)), raised);
                return principals;
            }
            present = parties.source().read(Quorum.ALL);
        }
        parties.destination().requireDaemons();
        List<String> principals = parties.destination().principals();
        enforce(
                parties,
                names,
                limit.apply(present.nextAttempt(call.clock().millis())).withPrincipals(principals),
                present);
        return principals;
    }

    /** Returns whether every topic has an enforced limit that is not higher, and one of them a lower one. */
    private boolean isRaise(Parties parties, RpoPolicy.Rule rule, List<String> names, SourceLimits present) {
        Set<String> onSource = names.stream().map(parties.facts()::sourceName).collect(Collectors.toSet());
        List<Limit> limits = present.enforced(parties.destination().cluster().clusterId()).stream()
                .filter(one -> onSource.contains(one.name()))
                .map(SourceLimits.Topic::limit)
                .toList();
        return limits.size() == names.size()
                && limits.stream().allMatch(one -> one.maxMs() <= rule.maxMs())
                && limits.stream().anyMatch(one -> one.maxMs() < rule.maxMs())
                && parties.source().daemonProblem().isEmpty();
    }

    /** A higher limit opens neither a leader without a confirmed time, nor one whose outage is longer still. */
    private void requireOpen(RpoRequests source, List<UUID> ids, Limit limit) {
        call.note(VERB + " " + call.mirror() + ": checking that the source accepts writes");
        // Storing the same limit again writes nothing, and each daemon responds with the topics that its broker
        // rejects.
        List<String> closed = source.waiter()
                .until(
                        () -> source.put(ids, limit, Quorum.ALL).stream()
                                .flatMap(outcome -> RpoOutcome.Applied.of(outcome.details()).closedTopics().stream())
                                .distinct()
                                .toList(),
                        List::isEmpty);
        if (!closed.isEmpty()) {
            throw new FailedException(
                    "it still rejects writes to " + Texts.some(closed)
                            + ", whose leaders know no confirmation within the new limit; restore replication, or release the limit");
        }
    }

    private List<String> principalsIfLinked(Destination here) {
        try {
            return new RpoRequests(call, here, "destination", PROBE_BEFORE_RAISE).principals();
        } catch (FailedException e) {
            call.note(
                    VERB + " " + call.mirror() + ": raising the limit with its present principals: " + e.getMessage());
            return List.of();
        }
    }

    /** A bound that held under a limit also holds under a higher one, so its proof is kept. Returns whether all topics have a proof. */
    private boolean raise(Parties parties, List<String> names, Limit limit) {
        Destination here = parties.destination().cluster();
        Map<String, RpoLimit> records = records(parties, names, limit);
        Map<String, RpoLimit> before = here.readToEnd(view -> {
            Map<String, RpoLimit> inForce = view.rpoLimits(call.mirror());
            inForce.keySet().removeAll(RpoEvidence.lapsed(view, call.mirror()).keySet());
            return inForce;
        });
        before.values()
                .removeIf(one -> one.maxMs() > limit.maxMs()
                        || (one.releaseAfterMs() > 0 && limit.terms().releaseAfterMs() == 0));
        leaves(UNPROVEN);
        store(here, records, false);
        parties.source().put(ids(records), limit, Quorum.ALL);
        records.keySet().retainAll(before.keySet());
        prove(here, records);
        leaves("the source has raised the limit");
        return records.size() == names.size();
    }

    private Map<String, RpoLimit> records(Parties parties, List<String> names, Limit limit) {
        Map<UUID, Long> discontinuities =
                parties.destination().cluster().readToEnd(view -> RpoEvidence.discontinuities(view, call.mirror()));
        Map<String, RpoLimit> records = new TreeMap<>();
        for (String name : names) {
            StateView.DesiredTopic topic =
                    Objects.requireNonNull(parties.facts().topics().get(name));
            records.put(name, RpoEffects.record(topic, limit, discontinuities.getOrDefault(topic.topicId(), 0L)));
        }
        return records;
    }

    /** Has the source observe the topics whose limit it does not enforce yet, and returns them. */
    private Map<String, RpoLimit> observe(
            RpoRequests source, Map<String, RpoLimit> records, Limit limit, SourceLimits present) {
        if (limit.maxMs() == 0) {
            requireNoTimeLimit(present, Set.copyOf(ids(records)));
        }
        Set<UUID> enforced = present.enforced(limit.destination()).stream()
                .map(SourceLimits.Topic::id)
                .collect(Collectors.toSet());
        Map<String, RpoLimit> added = new TreeMap<>(records);
        added.values().removeIf(record -> enforced.contains(record.topicId()));
        try {
            if (!added.isEmpty()) {
                source.put(ids(added), limit, Quorum.ALL);
            }
            return added;
        } catch (FailedException e) {
            // Just after a reversal, the source can enforce a pending limit at any moment.
            SourceLimits now =
                    present.topics().stream().anyMatch(one -> one.limit().isPending())
                            ? source.read(Quorum.ALL)
                            : present;
            if (now.enforced(limit.destination()).size() <= enforced.size()) {
                throw e;
            }
            return observe(source, records, limit, now);
        }
    }

    /** The destination claims nothing until the last step, so an interruption cannot leave a false bound. */
    private void enforce(Parties parties, List<String> names, Limit limit, SourceLimits present) {
        Destination here = parties.destination().cluster();
        Map<String, RpoLimit> records = records(parties, names, limit);
        Map<String, RpoLimit> added = observe(parties.source(), records, limit, present);
        if (!added.isEmpty()) {
            leaves("the new limit is recorded, but not enforced");
            store(here, added, false);
            awaitConfirmed(parties, added.keySet(), limit);
        }
        leaves(UNPROVEN);
        store(here, records, false);
        parties.source().put(ids(records), limit.at(Limit.Step.ENFORCED), Quorum.ALL);
        awaitConfirmed(parties, names, limit.at(Limit.Step.ENFORCED));
        prove(here, records);
        leaves("the limit is in force");
    }

    private void prove(Destination here, Map<String, RpoLimit> records) {
        if (!here.readToEnd(view -> view.rpoLimits(call.mirror())).entrySet().containsAll(records.entrySet())) {
            throw new FailedException("a concurrent command has changed the limit");
        }
        store(here, records, true);
        Map<String, String> lapsed = here.readToEnd(view -> RpoEvidence.lapsed(view, call.mirror()));
        lapsed.keySet().retainAll(records.keySet());
        if (!lapsed.isEmpty()) {
            throw new FailedException("these topics changed while the command ran: " + Texts.some(lapsed.keySet()));
        }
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
        List<RpoOutcome.Checked> outcomes = parties
                .destination()
                .send(
                        Quorum.ALL,
                        (node, expiresMs) ->
                                new DaemonRequest.RpoCheck(node, limit.attempt(), limit.isEnforced(), expiresMs))
                .stream()
                .map(outcome -> RpoOutcome.Checked.of(outcome.details(), limit.attempt()))
                .toList();
        requireNoTransactions(outcomes);
        // The source's count: a partition that the destination lacks may have records from before the limit.
        Set<String> missing = partitions(parties.pair(), parties.facts(), names);
        outcomes.forEach(outcome -> outcome.meeting().forEach(one -> missing.remove(one.topic() + "-" + one.number())));
        return missing;
    }

    private void requireNoTransactions(List<RpoOutcome.Checked> outcomes) {
        Set<String> found = outcomes.stream()
                .flatMap(outcome -> outcome.transactionalTopics().stream())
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
            if (topic != null && topic.isHidden()) {
                throw new FailedException("on the source, "
                        + pair.peer().caller().needs(Permission.DESCRIBE_TOPICS.on(facts.sourceName(name))));
            }
            if (topic == null
                    || !topic.topicId()
                            .equals(Objects.requireNonNull(facts.topics().get(name))
                                    .topicId())) {
                throw new FailedException(
                        "on the source, topic " + facts.sourceName(name) + " is missing, or has another topic id");
            }
            IntStream.range(0, topic.leaders().size()).forEach(number -> partitions.add(name + "-" + number));
        }
        return partitions;
    }

    private List<String> notes(
            Destination here, String source, Map<RpoPolicy.Rule, List<String>> groups, Set<String> principals) {
        List<String> names = groups.values().stream().flatMap(List::stream).toList();
        String release = here.read(view -> RpoEffects.forcedRelease(view, call.mirror(), names, source));
        List<String> notes = new ArrayList<>();
        groups.keySet().stream()
                .map(rule -> rule.releaseAfterMs() > 0
                        ? "warning: with --release-after, the source does not stay closed after a failover, and a failover states a bound only within "
                                + (rule.releaseAfterMs() - Limit.LEADERSHIP_MS) / 1_000 + " s of the last confirmation"
                        : "if the destination is lost, the source rejects writes until you run " + release)
                .distinct()
                .forEach(notes::add);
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
        List<String> tight = names.stream()
                .filter(name -> found.getOrDefault(name, DestinationTopic.HIDDEN).replicas().stream()
                        .anyMatch(one -> one.assigned() <= minInSync.getOrDefault(name, 1)))
                .toList();
        if (!tight.isEmpty()) {
            notes.add(
                    "warning: stopping one destination broker closes the source, because the replication factor is not above min.insync.replicas for "
                            + Texts.some(tight) + "; use 3 and 2");
        }
        if (principals.contains("User:ANONYMOUS")) {
            notes.add(
                    "warning: the mirror does not authenticate, so any unauthenticated client of the source can confirm progress");
        }
        return notes;
    }
}
