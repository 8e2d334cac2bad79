// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.LiveSource;
import io.kmirrord.cli.base.operation.MoveCheck;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.mirror.ConsistentPlan;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.cli.mirror.DrillMarks;
import io.kmirrord.cli.mirror.MoveTarget;
import io.kmirrord.cli.mirror.PlainFailover;
import io.kmirrord.cli.mirror.SetSelection;
import io.kmirrord.model.codec.SetsOutcome;
import io.kmirrord.model.survey.SurveyResult;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Has the coordinator rewind the sets of a stop or failover, each on its own. For one thread; blocks.
 *
 * @param plan of the whole command, which leaves the rewound topics to the coordinator
 * @param command the same command as the operator can repeat it, without the consents
 */
record SetsRun(Invocation call, Destination destination, DesiredStatePlan plan, SetChoices choices, String command) {
    /** Enough for Kafka to elect another coordinator, if the broker of the last one has just failed. */
    private static final Duration WITHOUT_COORDINATOR = Duration.ofSeconds(10);

    /** The report of the command, and the result of its rewinds. */
    record Result(ChangeReport report, SetsReport sets) {}

    /** Selects the topics to rewind. The coordinator needs seconds to store a topic's first transaction, so the leaders are queried too. */
    static SetSelection select(
            Invocation call,
            Destination destination,
            DesiredStateVerb verb,
            TopicPatterns patterns,
            Set<String> accepted) {
        Function<Map<TopicPartition, Boolean>, SetSelection> selection =
                reported -> destination.readToEnd(view -> SetSelection.of(
                        view,
                        verb,
                        new MoveTarget(call.mirror(), patterns),
                        accepted,
                        reported,
                        call.clock().millis()));
        SetSelection stored = selection.apply(Map.of());
        SetSelection sets = stored.unlisted().isEmpty()
                ? stored
                : selection.apply(destination.lookup().transactional(stored.unlisted()));
        // A deleted topic has no leader either, and a stop is the step that repairs it.
        return !sets.unknown().isEmpty()
                        || (verb == DesiredStateVerb.STOP && !sets.rewound().isEmpty())
                ? sets.withoutDeleted(
                        MoveCheck.ofFailover(call, destination, Snapshot.wanted(patterns))
                                .deleted(),
                        verb)
                : sets;
    }

    /** Returns what the command would do with the sets, and changes nothing; empty if it rewinds no topic. */
    Optional<SetsReport> preview(Duration timeout) {
        if (sets().rewound().isEmpty()) {
            return Optional.empty();
        }
        Duration limit = Collections.min(List.of(timeout, MovePreview.SURVEY_TIMEOUT));
        SetsOutcome outcome = withoutRequest()
                .orElseGet(() -> read(
                        new Requests(call, destination, call.mirror(), limit, true)
                                .preview(expiresMs -> destination.read(view -> request(view, true, expiresMs))),
                        limit));
        Set<String> listed = outcome.closed().sets().stream()
                .flatMap(set -> set.topics().stream())
                .collect(Collectors.toSet());
        List<String> left = sets().rewound().stream()
                .filter(topic ->
                        !sets().unfinished().contains(topic) && (outcome.point() == null || listed.contains(topic)))
                .toList();
        return Optional.of(report(outcome, required(left), optional(left)));
    }

    /** Opens the topics outside every set, and then waits for the coordinator. The operator's timeout covers both. */
    Result carryOut(Change change) {
        Requests requests =
                new Requests(call, destination, call.mirror(), change.options().timeout(), true);
        Plan written = destination.readToEnd(view -> plan.decide(view, change.stamp()));
        change.write(destination, written);
        Waiter waiter = change.waiter(destination, "repeat the command to complete it");
        SetsOutcome outcome = withoutRequest().orElseGet(() -> call(requests, change));

        Map<String, DesiredTopic> now = destination.readToEnd(view -> view.topics(call.mirror()));
        List<String> running = rewound(now, topic -> topic.state() != Desired.STOPPED);
        List<String> closed = required(running);
        List<String> freed = optional(running);
        destination.write(destination.read(view -> settling(view, change.stamp(), freed, closed)));
        SetsReport decided = report(outcome, closed, freed);
        // A rewind can still finish while the command waits for the partitions.
        Supplier<SetsReport> sets = () -> decided.closing(unopened());
        Change reviewed = change.reviewing(report -> withAbandoned(sets.get().addTo(report), freed));
        Set<String> skipped = Set.copyOf(closed);
        Plan served = new Plan(
                written.steps(),
                written.records(),
                written.goals().stream()
                        .filter(goal -> !skipped.contains(goal.topic()))
                        .toList(),
                written.notes());
        if (!change.options().waits()) {
            return new Result(reviewed.review().apply(change.acknowledged(destination, served, Map.of())), sets.get());
        }
        List<PartitionResult> settled = closed.stream()
                .map(topic -> new PartitionResult(
                        topic,
                        PartitionResult.WHOLE_TOPIC,
                        Objects.requireNonNull(now.get(topic)).state().name(),
                        GoalStatus.FAILED,
                        "read-only: " + decided.cause(topic),
                        ""))
                .toList();
        return new Result(reviewed.await(destination, served, waiter, Map.of(), settled), sets.get());
    }

    /** Returns the topics whose rewind has started, but has not let them open. */
    private List<String> unopened() {
        return rewound(
                destination.read(view -> view.topics(call.mirror())),
                topic -> topic.state() == Desired.STOPPED
                        && topic.desired().rewind() != null
                        && !topic.desired().rewind().open());
    }

    /** Stopped partitions alone do not show a consistent result: another command's plain stop opens them too. */
    private ChangeReport withAbandoned(ChangeReport report, List<String> freed) {
        Set<String> own = Set.copyOf(freed);
        List<String> abandoned = rewound(
                destination.readToEnd(view -> view.topics(call.mirror())),
                topic -> topic.state() == Desired.STOPPED
                        && topic.desired().rewind() == null
                        && !own.contains(topic.topic()));
        return abandoned.isEmpty()
                ? report
                : report.withShortfalls(Map.of(
                                ChangeReport.Shortfall.NOT_CONSISTENT,
                                "another command has opened " + Texts.some(abandoned) + " without a rewind"))
                        .withRemedy(PlainFailover.RECOVER_FIRST);
    }

    /** Stops the topics that only a derived order has held back, and takes the closed ones out of a drill. */
    private List<StateRecord> settling(StateView view, Stamp stamp, List<String> freed, List<String> closed) {
        List<StateRecord> records = new ArrayList<>(
                plan.verb() == DesiredStateVerb.DRILL ? DrillMarks.removed(call.mirror(), closed) : List.of());
        records.addAll(plan.plainStops(view, stamp, freed));
        return records;
    }

    /** Returns the outcome if the coordinator can contribute nothing. */
    private Optional<SetsOutcome> withoutRequest() {
        return sets().recorded() || !sets().unfinished().isEmpty()
                ? Optional.empty()
                : Optional.of(blocked(
                        RecoveryCause.NOT_ENABLED,
                        "the mirror has no journal; `mirrorctl describe " + call.mirror() + "` shows why"));
    }

    /** Withdraws the request if it gets no response, so that no coordinator rewinds topics after the command has reported them. */
    private SetsOutcome call(Requests requests, Change change) {
        long expiresMs = requests.expiresMs();
        RecordKey.Request key = requests.send(
                change.stamp().operationId(), destination.readToEnd(view -> request(view, false, expiresMs)));
        call.noteProgress(change.name() + " " + call.mirror() + ": waiting for the mirror's coordinator");
        Waiter waiter = change.waiter(
                destination, "the rewinds may still start or be running; repeat the command to complete it");
        long startNanos = System.nanoTime();
        Optional<Outcome> outcome = waiter.until(
                () -> requests.outcome(key),
                found -> found.isPresent()
                        || (System.nanoTime() - startNanos >= WITHOUT_COORDINATOR.toNanos()
                                && new LiveSource(call).unserved(destination).isPresent()));
        requests.remove(List.of(key, new RecordKey.RequestOutcome(key.mirror(), key.requestId())));
        return read(outcome, Duration.ofNanos(System.nanoTime() - startNanos));
    }

    private ScopedFailover request(StateView view, boolean preview, long expiresMs) {
        return new ConsistentPlan(
                        call.mirror(),
                        plan.patterns(),
                        TopicPatterns.parse(List.of()),
                        choices.confirmedLoss(),
                        plan.gap())
                .forEachSet(
                        view,
                        sets(),
                        plan.verb() == DesiredStateVerb.FAILOVER
                                ? ScopedFailover.Sets.EACH_WHOLE
                                : ScopedFailover.Sets.EACH,
                        preview,
                        expiresMs);
    }

    private SetsOutcome read(Optional<Outcome> response, Duration waited) {
        if (response.isEmpty()) {
            return blocked(
                    RecoveryCause.DESTINATION_NOT_READY,
                    new LiveSource(call)
                            .unserved(destination)
                            .map(SurveyResult.Unavailable::text)
                            .orElse("the coordinator did not respond within " + Durations.text(waited.toMillis())));
        }
        if (!response.get().done()) {
            return blocked(RecoveryCause.UNKNOWN, response.get().message());
        }
        try {
            return SetsOutcome.of(response.get().details());
        } catch (IllegalArgumentException e) {
            return blocked(RecoveryCause.UNKNOWN, "the coordinator's response cannot be read: " + e.getMessage());
        }
    }

    private SetsOutcome blocked(RecoveryCause cause, String reason) {
        return SetsOutcome.blocked(List.copyOf(sets().rewound()), cause, reason);
    }

    private SetsReport report(SetsOutcome outcome, List<String> closed, List<String> unordered) {
        return new SetsReport(
                outcome, closed, unordered, sets().unknown(), command, choices, call.daemonsNowMs(destination));
    }

    private List<String> rewound(Map<String, DesiredTopic> now, Predicate<DesiredTopic> wanted) {
        return sets().rewound().stream()
                .filter(name -> now.containsKey(name) && wanted.test(now.get(name)))
                .toList();
    }

    private List<String> required(List<String> topics) {
        return topics.stream().filter(sets().required()::contains).toList();
    }

    private List<String> optional(List<String> topics) {
        return topics.stream()
                .filter(topic -> !sets().required().contains(topic))
                .toList();
    }

    private SetSelection sets() {
        return plan.sets();
    }
}
