// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.plan.Goal;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.StartRequestPlan;
import io.kmirrord.cli.progress.PartitionResult;
import io.kmirrord.cli.progress.Waiter;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.report.FailbackReport;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "start",
        description = {
            "Starts replicating topics from the source.",
            "The patterns given with --topics are added to the mirror.",
            "With --overwrite-local or --confirm-cut, it also retries started topics that FAILED because they needed that confirmation; select them with --topics."
        })
final class StartCommand extends MirrorVerb {
    /** A request may wait that long for a daemon, even if the command does not. */
    private static final long REQUEST_LIVES_MS = 600_000;

    /** Code of an outcome: clients wrote here since the last stop. */
    private static final String LOCAL_RECORDS = "LOCAL_RECORDS";

    /** Key of an outcome's details: topics that cannot be mirrored, separated by commas. */
    private static final String REFUSED = "refused";

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            split = ",",
            description = "Topic names or RE2 patterns that are never mirrored; takes precedence over --topics.")
    private List<String> excludes = List.of();

    @Option(
            names = "--overwrite-local",
            description =
                    "Allow a destination log that contains its own records to be emptied and replicated from scratch.")
    private boolean overwriteLocal;

    @Option(
            names = "--replace-empty",
            description =
                    "Allow a different destination topic of the same name to be deleted and replaced, if it was never written to. Use it for a topic that a consumer auto-created; the consumer can keep running.")
    private boolean replaceEmpty;

    @Option(names = "--confirm-cut", description = "Allow a truncation larger than max.cut.records or max.cut.bytes.")
    private boolean confirmCut;

    @Option(
            names = "--confirm-loss",
            paramLabel = "RECORDS",
            description =
                    "Allow up to this many records that were written on the destination to be salvaged and then truncated. A rejected start and --dry-run report the number.")
    private long confirmedLoss;

    @Option(
            names = "--confirm-consumers",
            description =
                    "Allow a truncation although groups with active members consume the partitions on the destination. Those consumers can skip or reread records.")
    private boolean confirmConsumers;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description =
                    "Where replication starts for topics that do not exist on the destination yet: earliest, latest, or a time such as 2026-12-24T06:00Z; default ${DEFAULT-VALUE}. Older records are not replicated.")
    private String from = "earliest";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    private final boolean preview;

    /** @param preview whether it is always a dry run */
    StartCommand(boolean preview) {
        this.preview = preview;
    }

    /** Returns {@code plan failback}: the dry run of a start at the old source, by the name under which it is searched for. */
    static CommandLine failback() {
        return Verbs.named(
                new StartCommand(true),
                "failback",
                "Previews what a failback would truncate on the former source.",
                "Nothing is changed. Connect to the former source as the destination, and name its mirror that reads from the active cluster. On the cluster that took over, it prints the steps of a failback instead.");
    }

    @Override
    int run() {
        var stamp = context().stamp();
        var lives = change.waits() ? change.timeout().toMillis() : REQUEST_LIVES_MS;
        var includes = Patterns.withoutReserved(topics.patterns(), options().reserved());
        var excluded = Patterns.parse(excludes);
        var carried = new Change(this, change, "start", mirror, stamp);
        try (var destination = open(false)) {
            var start = new StartRequestPlan(
                    mirror,
                    includes,
                    excluded,
                    overwriteLocal,
                    confirmCut,
                    confirmedLoss,
                    fromMs(stamp.nowMs()),
                    daemonsNowMs(destination) + Math.max(lives, 60_000),
                    replaceEmpty,
                    confirmConsumers);
            var decision = destination.readToEnd(view -> start.decide(view, stamp));
            if (preview) {
                return planFailback(destination, carried, decision, start);
            }
            if (change.dryRun()) {
                return print(withoutEmptyDetails(preview(destination, carried, decision, start.expiresMs())));
            }
            carried.write(destination, decision.plan());
            if (!change.waits()) {
                return carried.acknowledged(destination, decision.plan(), Map.of("request", stamp.operationId()));
            }
            return await(destination, carried, decision, start.expiresMs());
        }
    }

    private long fromMs(long nowMs) {
        return switch (from) {
            case "earliest" -> DaemonRequest.StartRequest.EARLIEST;
            case "latest" -> DaemonRequest.StartRequest.LATEST;
            default -> Durations.past(from, nowMs);
        };
    }

    /** Previews the start only where it is a failback: on the cluster that took over, it would discard the applications' writes. */
    private int planFailback(
            Destination destination, Change carried, StartRequestPlan.Decision decision, StartRequestPlan start) {
        List<String> stopped = destination.read(start::stoppedTopics);
        ChangeReport report;
        try {
            report = preview(destination, carried, decision, start.expiresMs());
        } catch (CliException e) {
            throw stopped.isEmpty()
                    ? e
                    : e.withRemedy(
                            "if this cluster took over at the last failover, run the failback on the former source once it is"
                                    + " up, as in docs/runbooks/failback.md; otherwise " + e.remedy());
        }
        String reported = report.details().get(DaemonRequest.StartPreview.TAKEN_OVER);
        List<String> takenOver = reported == null ? stopped : names(reported);
        return print(
                takenOver.isEmpty()
                        ? withoutEmptyDetails(report)
                        : FailbackReport.of(mirror, takenOver, reported != null));
    }

    private static ChangeReport withoutEmptyDetails(ChangeReport report) {
        Map<String, String> details = new TreeMap<>(report.details());
        details.values().removeIf(String::isEmpty);
        return new ChangeReport(
                report.verb(),
                report.mirror(),
                report.phase(),
                report.steps(),
                report.partitions(),
                report.notes(),
                details);
    }

    /** Only the daemons know what is at the source, and what would be cut here. */
    private ChangeReport preview(
            Destination destination, Change carried, StartRequestPlan.Decision decision, long expiresMs) {
        var notes = new ArrayList<String>();
        var details = new TreeMap<String, String>();
        for (var record : decision.plan().records()) {
            if (record.key() instanceof RecordKey.Request request
                    && record.value() instanceof DaemonRequest.StartRequest start) {
                destination.write(List.of(new StateRecord(request, new DaemonRequest.StartPreview(start, expiresMs))));
                var outcome = new CoordinatorAnswer(this, "preview", message -> List.of(), change.timeout())
                        .await(destination, carried.waiter(destination), request, expiresMs);
                if (!outcome.done()) {
                    throw CliError.REFUSED_BY_DAEMON.with(
                            "preview",
                            mirror,
                            "the start would be rejected: " + outcome.message(),
                            lines(outcome.details()));
                }
                notes.add(outcome.message());
                details.putAll(outcome.details());
            }
        }
        return new ChangeReport(
                "start", mirror, ChangeReport.Phase.DRY_RUN, decision.plan().steps(), List.of(), notes, details);
    }

    /** Waits for the daemon's answer, if there is a request, and then for every topic that starts. */
    private int await(Destination destination, Change carried, StartRequestPlan.Decision decision, long expiresMs) {
        var waiter = carried.waiter(destination);
        var request = decision.request();
        var goals = new ArrayList<Goal>(decision.plan().goals());
        var notes = new ArrayList<String>();
        var details = new TreeMap<String, String>();
        List<String> refused = List.of();
        if (request.isPresent()) {
            var outcome = answer(destination, waiter, carried, request.get(), expiresMs);
            notes.add(outcome.message());
            details.putAll(outcome.details());
            details.values().removeIf(String::isEmpty);
            refused = names(details.getOrDefault(REFUSED, ""));
            goals.addAll(started(destination, decision.generation(), refused));
        }
        var plan = new Plan(decision.plan().steps(), decision.plan().records(), goals, notes);
        return carried.await(
                destination,
                plan,
                waiter,
                details,
                refused.stream().map(PartitionResult::refused).toList());
    }

    private static List<String> names(String list) {
        return Stream.of(list.split(",", -1))
                .map(String::trim)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private RecordValue.Outcome answer(
            Destination destination, Waiter waiter, Change carried, RecordKey.Request request, long expiresMs) {
        var outcome = new CoordinatorAnswer(
                        this, "start", message -> List.of(carried.notDone(message)), change.timeout())
                .await(destination, waiter, request, expiresMs);
        if (!outcome.done()) {
            var details = lines(outcome.details());
            var refusal = LOCAL_RECORDS.equals(outcome.details().get("code"))
                    ? CliError.LOCAL_RECORDS.with(mirror, outcome.message(), details)
                    : CliError.REFUSED_BY_DAEMON.with("start", mirror, outcome.message(), details);
            throw carried.rejected(destination, refusal, outcome.message());
        }
        return outcome;
    }

    private static String lines(Map<String, String> details) {
        return new TreeMap<>(details)
                .entrySet().stream()
                        .map(entry -> System.lineSeparator() + "  " + entry.getKey() + ": " + entry.getValue())
                        .collect(Collectors.joining());
    }

    /** Returns the goals of the topics that the daemon started. */
    private List<Goal> started(Destination destination, long generation, List<String> refused) {
        return destination.readToEnd(view -> view.topics(mirror).values().stream()
                .filter(desired -> desired.generation() == generation && !refused.contains(desired.topic()))
                .map(desired -> Goal.standing(desired.topic(), generation, desired.state()))
                .toList());
    }
}
