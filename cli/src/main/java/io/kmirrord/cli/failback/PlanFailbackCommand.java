// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.command.CommandArguments;
import io.kmirrord.cli.base.command.MirrorRequestVerb;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.start.PreviewedStart;
import io.kmirrord.cli.start.Start;
import io.kmirrord.cli.start.StartRequestPlan;
import io.kmirrord.cli.start.StartRun;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.TopicNames;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** {@code mirrorctl plan failback}: of two named clusters, or as the dry run of a start on the former source. */
public final class PlanFailbackCommand extends MirrorRequestVerb<Failback> {
    private static final List<String> OF_START = List.of("--exclude", "--replace-empty", "--confirm-cut", "--from");
    private static final List<String> OF_FAILBACK = List.of("--peer", "--source", "--active", "--accept");

    private PlanFailbackCommand() {
        super(Failback.PLAN);
    }

    public static CommandLine withOptionsOfStart() {
        CommandLine line = new PlanFailbackCommand()
                .named(
                        "failback",
                        "Previews what a failback would truncate on the former source.",
                        "Nothing is changed. With --cluster, it reads both named clusters and previews the failback command.",
                        "Without --cluster, it previews a start: connect to the former source, and name its mirror that reads from the active cluster. On the cluster that took over, it prints the steps of a failback instead.");
        for (Parameter one : Start.SYNTAX.parameters()) {
            if (line.getCommandSpec().findOption(one.field().flag) == null) {
                line.getCommandSpec().addOption(CommandArguments.option(one));
            }
        }
        return line;
    }

    @Override
    protected int run(Failback request, LazyState state) {
        if (options().cluster().isEmpty()) {
            given(OF_FAILBACK).ifPresent(option -> {
                throw CliError.NO_PEER.with(mirror, option + " requires --cluster");
            });
            return show(Start.SYNTAX.read(arguments()).with(invocation(), state, this::previewStart));
        }
        given(OF_START).ifPresent(option -> {
            throw CliError.CONTRADICTION.with("--cluster", option);
        });
        return super.run(request, state);
    }

    private Optional<String> given(List<String> names) {
        return names.stream()
                .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                .findFirst();
    }

    /** Previews the start only where it is a failback: on the cluster that took over, it would discard the applications' writes. */
    private Report previewStart(StartRun run, StartRequestPlan start) {
        List<String> stopped = run.destination().readToEnd(start::stoppedTopics);
        PreviewedStart preview;
        try {
            preview = run.preview(start);
        } catch (CliException e) {
            throw stopped.isEmpty()
                    ? e
                    : e.withRemedyAfter(
                            "if this cluster took over at the last failover, wait until the former source is up, and"
                                    + " fail back as in docs/runbooks/failback.md; otherwise ");
        }
        Optional<NameList> reported = preview.response().takenOver();
        NameList takenOver = reported.orElse(new NameList(stopped, 0));
        return takenOver.isEmpty()
                ? preview.report("start")
                : FailbackReport.of(
                        mirror,
                        takenOver,
                        reported.isPresent(),
                        Commands.topics(start.includes().texts()),
                        run.destination()
                                .read(view -> TopicNames.of(
                                        MirrorSnapshot.definition(view, mirror).config())));
    }
}
