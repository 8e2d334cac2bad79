// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.failback.FailbackPlan;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.operation.failback.ClusterPair;
import io.kmirrord.cli.operation.start.StartRun;
import io.kmirrord.cli.plan.StartRequestPlan;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.report.FailbackReport;
import io.kmirrord.statemachine.settings.TopicNames;
import io.kmirrord.statemachine.view.DaemonRequest;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** {@code mirrorctl plan failback}: of two named clusters, or as the dry run of a start on the former source. */
final class PlanFailbackCommand extends StartCommand {
    private static final List<String> OF_START =
            List.of("--exclude", "--overwrite-local", "--replace-empty", "--confirm-cut", "--from");
    private static final List<String> OF_FAILBACK = List.of("--peer", "--source", "--active", "--accept");

    @Mixin
    private FailbackOptions clusters = new FailbackOptions();

    static CommandLine line() {
        return Verbs.named(
                new PlanFailbackCommand(),
                "failback",
                "Previews what a failback would truncate on the former source.",
                "Nothing is changed. With --cluster, it reads both named clusters and previews the failback command.",
                "Without --cluster, it previews a start: connect to the former source, and name its mirror that reads from the active cluster. On the cluster that took over, it prints the steps of a failback instead.");
    }

    @Override
    int run() {
        if (options().cluster().isEmpty()) {
            given(OF_FAILBACK).ifPresent(option -> {
                throw CliError.NO_PEER.with(mirror, option + " requires --cluster");
            });
            return withStart(this::previewStart);
        }
        given(OF_START).ifPresent(option -> {
            throw CliError.CONTRADICTION.with("--cluster", option);
        });
        try (ClusterPair pair = new ClusterPair(invocation(), clusters.peer)) {
            FailbackPlan plan = pair.failback(topics.patterns(), clusters.source);
            return print(plan.preview(clusters.consent(confirmedLoss))
                    .withFindings(pair.requireUnblocked(plan.direction(), clusters.accept.names())));
        }
    }

    private Optional<String> given(List<String> names) {
        return names.stream()
                .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                .findFirst();
    }

    /** Previews the start only where it is a failback: on the cluster that took over, it would discard the applications' writes. */
    private int previewStart(StartRun run, StartRequestPlan start) {
        List<String> stopped = run.destination().readToEnd(start::stoppedTopics);
        ChangeReport report;
        try {
            report = run.preview(start);
        } catch (CliException e) {
            throw stopped.isEmpty()
                    ? e
                    : e.withRemedy(
                            "if this cluster took over at the last failover, run the failback on the former source once it is"
                                    + " up, as in docs/runbooks/failback.md; otherwise " + e.remedy());
        }
        String reported = report.details().get(DaemonRequest.StartPreview.TAKEN_OVER);
        List<String> takenOver = reported == null ? stopped : StartRun.names(reported);
        return print(
                takenOver.isEmpty()
                        ? StartRun.withoutEmptyDetails(report)
                        : FailbackReport.of(
                                mirror,
                                takenOver,
                                reported != null,
                                run.destination()
                                        .read(view -> TopicNames.of(MirrorSnapshot.definition(view, mirror)
                                                .config()))));
    }
}
