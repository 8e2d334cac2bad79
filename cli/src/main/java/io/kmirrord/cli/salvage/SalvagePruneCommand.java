// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.command.CommandArguments;
import io.kmirrord.cli.base.command.MirrorVerb;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.progress.ProgressLines;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.cli.base.report.LostRecordsReport;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.salvage.PruneReport.Result;
import io.kmirrord.cli.salvage.PruneReport.Row;
import io.kmirrord.cli.salvage.replay.UnreplayedSalvages;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.PruneOutcome;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "prune",
        description = {
            "Permanently deletes salvages.",
            "Each salvage is deleted by the daemon on its node. A daemon that is down deletes it if it restarts before the request expires."
        })
public final class SalvagePruneCommand extends MirrorVerb {
    private static final String VERB = "salvage prune";
    /** The minimum lifetime of a request: 10 min if the command does not wait, otherwise the duration of the wait. */
    private static final long UNWATCHED_MS = 600_000;

    private static final long WATCHED_MS = 60_000;

    @Parameters(
            index = "1..*",
            paramLabel = "ID",
            arity = "0..*",
            description = "Salvage IDs, as shown by salvage list.")
    private List<String> ids = List.of();

    @Option(
            names = "--older-than",
            paramLabel = "DURATION",
            description =
                    "Delete all salvages of the mirror that are older than this, such as 30d or 12h, except those that may have the only copy of records.")
    private Optional<String> olderThan = Optional.empty();

    /** Returns the parser of the command, with the options that all changes have. */
    public CommandLine line() {
        return CommandArguments.parser(this, Parameter.OF_CHANGES);
    }

    private ChangeMode mode() {
        return new CommandArguments(this, Optional.of(mirror), Optional.empty()).mode();
    }

    @Override
    protected int run() {
        var stamp = context().stamp();
        checkArguments();
        try (var destination = open(false)) {
            var plan = plan(stamp, invocation().daemonsNowMs(destination));
            var chosen = destination.readToEnd(view -> choose(view, plan, stamp));
            var decision = chosen.decision();
            if (mode().dryRun()) {
                return print(report(decision, (key, request) -> new Answer(Result.WOULD_DELETE, Map.of(), ""))
                        .with(chosen.unreplayed(), chosen.withheld()));
            }
            destination.write(decision.records());
            var report = mode().waits()
                    ? await(destination, decision)
                    : report(decision, (key, request) -> new Answer(Result.ASKED, Map.of(), ""));
            if (!decision.records().isEmpty()) {
                destination.write(List.of(stamp.outcome(
                        mirror,
                        report.exitCode() == 0,
                        report.summary(),
                        context().clock().millis(),
                        Map.of())));
            }
            return print(report.with(chosen.unreplayed(), chosen.withheld()));
        }
    }

    private record Chosen(PrunePlan.Decision decision, List<LostRecordsReport> unreplayed, List<String> withheld) {}

    private Chosen choose(StateView view, PrunePlan plan, Stamp stamp) {
        var salvages = new UnreplayedSalvages(view, mirror);
        var withheld = salvages.withheld();
        var decision = plan.decide(
                view,
                stamp,
                Stream.concat(salvages.ids().stream(), withheld.stream()).toList());
        var skipped = decision.skipped().stream().collect(Collectors.partitioningBy(Set.copyOf(withheld)::contains));
        return new Chosen(
                decision,
                salvages.reports(skipped.getOrDefault(false, List.of()), Optional.empty()),
                skipped.getOrDefault(true, List.of()));
    }

    private void checkArguments() {
        mode().timeout();
        if (ids.isEmpty() && olderThan.isEmpty()) {
            throw CliError.NOTHING_TO_PRUNE.with(mirror);
        }
        if (!ids.isEmpty() && olderThan.isPresent()) {
            throw CliError.CONTRADICTION.with("--older-than", "salvage IDs");
        }
    }

    private PrunePlan plan(Stamp stamp, long daemonsNowMs) {
        var timeoutMs = mode().timeout().toMillis();
        var age = olderThan.map(text -> Durations.parse(text).toMillis()).orElse(0L);
        var lives = mode().waits() ? Math.max(timeoutMs, WATCHED_MS) : UNWATCHED_MS;
        return new PrunePlan(mirror, ids, stamp.nowMs() - age, daemonsNowMs + lives);
    }

    /**
     * A daemon's response about the salvages of a request.
     *
     * @param problems by id, of those that differ from the result
     */
    private record Answer(Result result, Map<String, String> problems, String reason) {}

    private PruneReport await(Destination destination, PrunePlan.Decision decision) {
        ProgressLines progress = invocation().progress(VERB + " " + mirror + ": ");
        var waiter = new Waiter(
                destination, context().clock(), mode().timeout(), true, progress, "the daemons continue deleting");
        Requests requests = new Requests(invocation(), destination, mirror, mode().timeout());
        return report(decision, (key, request) -> {
            var node = request.nodeId();
            progress.update("waiting for the daemon on node " + node);
            var outcome = requests.await(waiter, key);
            if (outcome.isEmpty()) {
                var problem = invocation().heartbeats(destination).problem(node);
                return new Answer(
                        Result.NO_ANSWER,
                        Map.of(),
                        (problem.isEmpty()
                                        ? "the daemon on node " + node + " is running but has not completed the request"
                                        : problem)
                                + "; the request is pending until "
                                + Durations.utc(request.expiresMs()));
            }
            return answer(outcome.get());
        });
    }

    /** A salvage that the outcome does not name was deleted only if the outcome names every failure. */
    private Answer answer(RecordValue.Outcome outcome) {
        PruneOutcome response = PruneOutcome.of(outcome.details());
        Map<String, String> problems = response.problems();
        if (response.isShortened()) {
            return new Answer(
                    Result.NO_ANSWER,
                    problems,
                    "the daemon " + outcome.message()
                            + ", and its response was too large to name every failure; run `mirrorctl salvage list "
                            + mirror + "` to see which remain");
        }
        return outcome.done() || !problems.isEmpty()
                ? new Answer(Result.DELETED, problems, "")
                : new Answer(Result.FAILED, problems, outcome.message());
    }

    private PruneReport report(
            PrunePlan.Decision decision,
            BiFunction<RecordKey.Request, DaemonRequest.SalvagePruneRequest, Answer> answers) {
        var rows = new ArrayList<Row>();
        decision.requests().forEach((key, request) -> {
            var answer = answers.apply(key, request);
            for (var id : request.salvageIds()) {
                rows.add(row(id, Objects.requireNonNull(decision.chosen().get(id)), answer));
            }
        });
        return new PruneReport(VERB, mirror, rows, List.of(), List.of());
    }

    private static Row row(String id, RecordValue.Salvage salvage, Answer answer) {
        var problem = answer.problems().get(id);
        return new Row(
                id,
                salvage.nodeId(),
                salvage.host(),
                salvage.bytes(),
                problem == null ? answer.result() : Result.FAILED,
                problem == null ? answer.reason() : problem);
    }
}
