// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.start;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.PreviewOutcome;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rejection;
import io.kmirrord.model.view.StartKey;
import io.kmirrord.model.view.StartOutcome;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Has a mirror's coordinator start topics, or preview their start. For one thread; blocks. */
public record StartRun(Change carried, Destination destination) {
    /** The other command that requests a start under its own name. */
    public static final String END_DRILL = "end-drill";

    /** A request may wait this long for a daemon, even if the command does not. */
    private static final long REQUEST_LIVES_MS = 600_000;

    /** Returns the wall-clock time until which a daemon may act on a request that is written now. */
    public long expiresMs() {
        ChangeMode options = carried.options();
        long livesMs = options.waits() ? options.timeout().toMillis() : REQUEST_LIVES_MS;
        return carried.call().daemonsNowMs(destination) + Math.max(livesMs, 60_000);
    }

    /**
     * Starts the topics, and returns the result.
     *
     * @param standing goals of topics that were started earlier, which are also waited for
     */
    public ChangeReport start(StartRequestPlan start, List<Goal> standing) {
        return start(start, standing, () -> {});
    }

    /** Starts the topics for a command that restarts them, and must leave the mirror's patterns unchanged. */
    public ChangeReport start(StartRequestPlan start, List<Goal> standing, RestorePlan restore) {
        return start(start, standing, () -> restore(restore));
    }

    /** Writes a revision of the definition if the plan needs one. */
    public void restore(RestorePlan restore) {
        Stamp stamp = carried.call().stamp();
        carried.write(destination, destination.readToEnd(view -> restore.decide(view, stamp)));
    }

    /** Starts the topics, with a step that runs once the coordinator has granted the start. */
    public ChangeReport start(StartRequestPlan start, List<Goal> standing, Runnable granted) {
        StartRequestPlan.Decision decision = decide(start);
        carried.write(destination, decision.plan());
        if (!carried.options().waits()) {
            return carried.acknowledged(
                    destination,
                    decision.plan(),
                    Map.of("request", carried.stamp().operationId()));
        }
        Waiter waiter = carried.waiter(destination);
        List<Goal> goals = new ArrayList<>(standing);
        goals.addAll(decision.plan().goals());
        List<String> notes = new ArrayList<>();
        Map<String, String> details = new TreeMap<>();
        List<String> refused = List.of();
        if (decision.request().isPresent()) {
            RecordValue.Outcome outcome = answer(waiter, decision.request().get(), start.expiresMs());
            granted.run();
            notes.add(outcome.message());
            StartOutcome response = StartOutcome.of(outcome.details());
            details.putAll(response.details());
            details.values().removeIf(String::isEmpty);
            refused = response.refused().names();
            if (response.refused().omitted() > 0) {
                notes.add("the coordinator rejected " + response.refused().count()
                        + " topics, and named only the first " + refused.size());
            }
            goals.addAll(started(decision.generation(), refused));
        }
        Plan plan = new Plan(decision.plan().steps(), decision.plan().records(), goals, notes);
        return carried.await(
                        destination,
                        plan,
                        waiter,
                        details,
                        refused.stream().map(PartitionResult::refused).toList())
                .folding(List.of(StartKey.GENERATION.stored()), "");
    }

    /** Previews the start. Only the daemons know the source's content and which records would be truncated. */
    public PreviewedStart preview(StartRequestPlan start) {
        Plan plan = decide(start).plan();
        List<String> notes = new ArrayList<>();
        PreviewOutcome response = PreviewOutcome.NONE;
        for (StateRecord record : plan.records()) {
            if (record.key() instanceof RecordKey.Request key
                    && record.value() instanceof DaemonRequest.StartRequest request) {
                destination.write(
                        List.of(new StateRecord(key, new DaemonRequest.StartPreview(request, start.expiresMs()))));
                RecordValue.Outcome outcome = requests()
                        .require("preview", carried.waiter(destination), key, start.expiresMs(), message -> List.of());
                if (!outcome.done()) {
                    Rejection rejection = Rejection.of(outcome.details());
                    throw CliError.REFUSED_BY_DAEMON
                            .with(
                                    "preview",
                                    carried.mirror(),
                                    "the start would be rejected: " + outcome.message(),
                                    lines(rejection))
                            .withReason(rejection.code());
                }
                notes.add(outcome.message());
                response = PreviewOutcome.of(outcome.details());
            }
        }
        return new PreviewedStart(carried.mirror(), plan.steps(), notes, response);
    }

    /** Predicts which partitions a start replicates from scratch. */
    public FromScratch fromScratch(StartRequestPlan start) {
        return new RestartForecast(carried.call(), destination, start).read();
    }

    private StartRequestPlan.Decision decide(StartRequestPlan start) {
        return destination.readToEnd(view -> start.decide(view, carried.stamp()));
    }

    private RecordValue.Outcome answer(Waiter waiter, RecordKey.Request request, long expiresMs) {
        // A reversal starts a different mirror from the one that its command names.
        String name = carried.name().equals(END_DRILL) ? carried.name() : "start";
        RecordValue.Outcome outcome =
                requests().require(name, waiter, request, expiresMs, message -> List.of(carried.notDone(message)));
        if (!outcome.done()) {
            Rejection rejection = Rejection.of(outcome.details());
            String details = lines(rejection);
            CliException refusal = rejection.is(RefusalCode.LOCAL_RECORDS.name())
                    ? CliError.LOCAL_RECORDS.with(carried.mirror(), outcome.message(), details)
                    : CliError.REFUSED_BY_DAEMON.with(name, carried.mirror(), outcome.message(), details);
            throw carried.rejected(destination, refusal.withReason(rejection.code()), outcome.message());
        }
        return outcome;
    }

    private Requests requests() {
        return new Requests(
                carried.call(), destination, carried.mirror(), carried.options().timeout());
    }

    private static String lines(Rejection rejection) {
        return rejection.details().entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> System.lineSeparator() + "  " + entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining());
    }

    /** Returns the goals of the topics that the daemon started. */
    private List<Goal> started(long generation, List<String> refused) {
        return destination.readToEnd(view -> view.topics(carried.mirror()).values().stream()
                .filter(desired -> desired.generation() == generation && !refused.contains(desired.topic()))
                .map(desired -> Goal.standing(desired.topic(), generation, desired.state()))
                .toList());
    }
}
