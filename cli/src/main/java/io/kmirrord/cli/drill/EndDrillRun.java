// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.drill;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.start.FromScratch;
import io.kmirrord.cli.start.PreviewedStart;
import io.kmirrord.cli.start.StartRequestPlan;
import io.kmirrord.cli.start.StartRun;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.PreviewOutcome;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Removes the test records of a drill and resumes mirroring. For one thread; blocks. */
public record EndDrillRun(
        Invocation call, ChangeMode mode, TopicPatterns patterns, boolean confirmConsumers, boolean overwriteLocal) {
    public static final String VERB = StartRun.END_DRILL;

    /** The operator confirmed the truncation of all test records by declaring the drill. */
    private static final long ALL_RECORDS = 1L << 60;

    /** The daemons read the source's end offsets during a drill, and report them every 10 s. */
    private static final long SILENCE_MS = 30_000;

    /** Ends the drill, or previews that in a dry run. Fails as {@link EndDrillPlan#of} and a start do. */
    public ChangeReport carryOut(Destination destination, Consent consent) {
        EndDrillPlan plan = destination.readToEnd(view -> EndDrillPlan.of(view, call.mirror(), patterns));
        DrillRestart restart =
                new DrillRestart(destination.read(view -> MirrorSnapshot.of(view, call.mirror())), plan.stopped());
        Set<String> unrestored = new HashSet<>(destination.read(restart::unsaved));
        ChangeReport report = end(destination, consent, plan, restart);
        if (!mode.dryRun()) {
            UnrestoredOffsets left =
                    destination.readToEnd(view -> UnrestoredOffsets.of(view, call.mirror(), plan.topics()));
            unrestored.addAll(left.topics());
            // The admin API's callers may not see other teams' groups, so these are not part of the report.
            if (report.allDone()) {
                left.notes().forEach(call::note);
            }
        }
        return unrestored.isEmpty()
                ? report
                : report.with(
                        List.of("warning: groups may keep their offsets from the drill in " + Texts.some(unrestored)
                                + "; run `mirrorctl sync " + call.mirror() + "` or, without the source, reset them"),
                        Map.of());
    }

    private ChangeReport end(Destination destination, Consent consent, EndDrillPlan plan, DrillRestart restart) {
        boolean drilled = !plan.stopped().isEmpty();
        if (drilled && isSourceSilent(destination, restart)) {
            return withoutSource(destination, consent, plan, restart);
        }
        try {
            return withSource(destination, consent, plan, restart)
                    .withNext("run `mirrorctl describe " + call.mirror() + "` until the mirror is healthy again"
                            + (plan.stopped().isEmpty() ? " or, " + failOver() : ""));
        } catch (CliException e) {
            if (!drilled || !RefusalCode.SOURCE_UNREACHABLE.name().equals(e.reason())) {
                throw e;
            }
            return withoutSource(destination, consent, plan, restart);
        }
    }

    private String failOver() {
        return "if the source is lost, run `mirrorctl failover " + call.mirror() + "`";
    }

    private boolean isSourceSilent(Destination destination, DrillRestart restart) {
        Set<String> topics = Set.copyOf(restart.topics());
        OptionalLong lastMs = Snapshot.atHand(
                        destination, restart.facts(), topics::contains, call.heartbeatsAtHand(destination))
                .evidence(topics::contains)
                .partitions()
                .stream()
                .map(PartitionEvidence::source)
                .filter(end -> end.offset() >= 0)
                .mapToLong(SourceEnd::asOfMs)
                .max();
        return lastMs.isPresent() && call.daemonsNowMs(destination) - lastMs.getAsLong() > SILENCE_MS;
    }

    private ChangeReport withSource(Destination destination, Consent consent, EndDrillPlan plan, DrillRestart restart) {
        StartRun run = newRun(destination);
        FromScratch fromScratch = plan.stopped().isEmpty() ? FromScratch.NONE : run.fromScratch(start(run, plan));
        if (mode.dryRun()) {
            ChangeReport preview = preview(destination, plan, fromScratch);
            return fromScratch.emptiesLogs() && !overwriteLocal
                    ? preview.withRemedy("run end-drill with --overwrite-local for the same topics")
                    : preview;
        }
        if ((consent.isOpen() && !plan.stopped().isEmpty()) || fromScratch.emptiesLogs()) {
            // The preview comes first, because nothing is replicated from scratch if the source is lost.
            ChangeReport preview = preview(destination, plan, fromScratch);
            fromScratch.require(VERB, call.mirror(), overwriteLocal);
            consent.require(
                    call,
                    VERB,
                    Stream.concat(preview.steps().stream(), preview.notes().stream())
                            .map(Texts::withShortLists)
                            .toList());
        }
        return request(destination, plan, restart);
    }

    private ChangeReport withoutSource(
            Destination destination, Consent consent, EndDrillPlan plan, DrillRestart restart) {
        StartRun run = newRun(destination);
        StartRequestPlan start = start(run, plan);
        Function<StateView, Plan> decide =
                view -> restart.withoutSource(view, start, run.carried().stamp());
        String next = failOver();
        List<String> warnings = confirmConsumers ? List.of() : checkConsumers(destination, plan);
        if (mode.dryRun()) {
            return run.carried()
                    .run(destination, decide)
                    .with(warnings, Map.of())
                    .withNext("run end-drill without --dry-run. Then, " + next);
        }
        consent.require(
                call,
                VERB,
                Stream.concat(destination.readToEnd(decide).steps().stream(), warnings.stream())
                        .toList());
        Plan written = destination.readToEnd(decide);
        run.carried().write(destination, written);
        Plan all = new Plan(
                written.steps(),
                written.records(),
                Stream.concat(plan.started().stream(), written.goals().stream()).toList(),
                written.notes());
        ChangeReport report = run.carried()
                .await(destination, all, run.carried().waiter(destination), Map.of(), List.of())
                .with(warnings, Map.of());
        if (!report.allDone()) {
            return report.withNext("run end-drill again; until it succeeds, a failover can keep test records");
        }
        finish(run, plan);
        return report.withNext(next);
    }

    /** Rejects active groups. For groups that cannot be listed it returns a warning, because the failover is waiting for this command. */
    private List<String> checkConsumers(Destination destination, EndDrillPlan plan) {
        Optional<Set<String>> live = destination.lookup().liveGroups(Set.copyOf(plan.stopped()));
        if (live.isPresent() && !live.get().isEmpty()) {
            throw CliError.REFUSED_BY_DAEMON
                    .withRemedy(
                            "stop those consumers or pass --confirm-consumers",
                            VERB,
                            call.mirror(),
                            "groups with active members could skip or reread records: " + Texts.some(live.get()),
                            "")
                    .withReason(RefusalCode.ACTIVE_CONSUMERS.name());
        }
        if (live.isPresent() && destination.lookup().listsEveryGroup()) {
            return List.of();
        }
        return List.of(
                "warning: the active groups cannot be listed; restart any consumer of " + Texts.some(plan.stopped())
                        + " afterwards, because it could skip or reread records. If their coordinators are running, "
                        + destination
                                .caller()
                                .needs(
                                        Permission.DESCRIBE_ALL_GROUPS.on(Resource.WILDCARD),
                                        Permission.DESCRIBE_CLUSTER.onCluster()));
    }

    private StartRun newRun(Destination destination) {
        return new StartRun(new Change(call, mode, VERB, call.mirror(), call.stamp()), destination);
    }

    private StartRequestPlan start(StartRun run, EndDrillPlan plan) {
        return new StartRequestPlan(
                call.mirror(),
                Patterns.parse(plan.stopped()),
                Patterns.parse(List.of()),
                overwriteLocal,
                overwriteLocal,
                ALL_RECORDS,
                DaemonRequest.StartRequest.EARLIEST,
                run.expiresMs(),
                false,
                confirmConsumers);
    }

    private ChangeReport preview(Destination destination, EndDrillPlan plan, FromScratch fromScratch) {
        List<String> steps = new ArrayList<>(plan.finish(call.stamp()).steps());
        steps.addAll(fromScratch.steps());
        if (plan.stopped().isEmpty()) {
            return new PreviewedStart(call.mirror(), steps, List.of(), PreviewOutcome.NONE).report(VERB);
        }
        StartRun run = newRun(destination);
        PreviewedStart start = run.preview(start(run, plan));
        // A drill stops topics as a failover does, but the applications stay on the source.
        PreviewOutcome response = start.response().withTakenOver(NameList.EMPTY);
        return new PreviewedStart(call.mirror(), steps, start.notes(), response)
                .report(VERB)
                .with(List.of(), fromScratch.details());
    }

    private void finish(StartRun run, EndDrillPlan plan) {
        run.restore(plan.restore());
        Stamp stamp = call.stamp();
        new Change(call, mode, VERB, call.mirror(), stamp).settle(run.destination(), view -> plan.finish(stamp));
    }

    private ChangeReport request(Destination destination, EndDrillPlan plan, DrillRestart restart) {
        StartRun run = newRun(destination);
        if (!plan.stopped().isEmpty()) {
            StartRequestPlan start = start(run, plan);
            Stamp stamp = run.carried().stamp();
            destination.write(restart.declared(
                    destination.readToEnd(view -> restart.generation(view, start, stamp)), false, stamp.nowMs()));
            return run.start(start, plan.started(), () -> finish(run, plan));
        }
        finish(run, plan);
        Plan started = new Plan(List.of(), List.of(), plan.started(), List.of());
        return run.carried().await(destination, started, run.carried().waiter(destination), Map.of(), List.of());
    }
}
