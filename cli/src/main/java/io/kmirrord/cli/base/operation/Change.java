// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.plan.CutDetails;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.GoalCheck;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.ChangeReport.Phase;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RejectedOperation;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a plan: writes it, waits for the partitions, and records the result. For one thread.
 *
 * @param awaitsLeaders whether partitions without a leader are waited for
 * @param review completes the report of a change before it is recorded
 * @param opening null unless the change stops topics
 */
public record Change(
        Invocation call,
        ChangeMode options,
        String name,
        String mirror,
        Stamp stamp,
        boolean awaitsLeaders,
        UnaryOperator<ChangeReport> review,
        @Nullable Opening opening) {
    public Change(
            Invocation call,
            ChangeMode options,
            String name,
            String mirror,
            Stamp stamp,
            UnaryOperator<ChangeReport> review) {
        this(call, options, name, mirror, stamp, true, review, null);
    }

    public Change(Invocation call, ChangeMode options, String name, String mirror, Stamp stamp) {
        this(call, options, name, mirror, stamp, UnaryOperator.identity());
    }

    /** Returns the same change with a further review. */
    public Change reviewing(UnaryOperator<ChangeReport> further) {
        return new Change(
                call,
                options,
                name,
                mirror,
                stamp,
                awaitsLeaders,
                report -> further.apply(review.apply(report)),
                opening);
    }

    /** Computes the plan from the newest view, writes it, and returns it. For changes that have nothing to wait for. */
    public Plan settle(Destination destination, Function<StateView, Plan> decide) {
        var plan = destination.readToEnd(decide);
        write(destination, plan);
        record(destination, plan, report(plan, Phase.ENDED, List.of(), Map.of()), Map.of());
        return plan;
    }

    /** Computes the plan from the newest view, and carries it out. */
    public ChangeReport run(Destination destination, Function<StateView, Plan> decide) {
        var plan = destination.readToEnd(decide);
        if (options.dryRun()) {
            return unawaited(plan, Phase.DRY_RUN, Map.of()).report();
        }
        write(destination, plan);
        if (!options.waits()) {
            return acknowledged(destination, plan, Map.of());
        }
        return await(destination, plan, waiter(destination), Map.of(), List.of());
    }

    public Waiter waiter(Destination destination) {
        return waiter(
                destination,
                "the operation continues in the background; run `mirrorctl describe " + mirror
                        + "` to see its progress");
    }

    /** Starts a wait; {@code goesOn} is printed if the operator interrupts it. */
    public Waiter waiter(Destination destination, String goesOn) {
        return new Waiter(
                destination,
                call.clock(),
                options.timeout(),
                awaitsLeaders,
                call.progress(call.prefix(name, mirror)),
                goesOn);
    }

    /** Writes the plan, and verifies that no other command's revision of the mirror has superseded it. */
    public void write(Destination destination, Plan plan) {
        if (StateQuota.limits(name, plan)) {
            destination.read(view -> StateQuota.of(view, mirror, stamp.nowMs())).require();
        }
        destination.write(plan.records());
        var overtaken = destination.readToEnd(view -> plan.records().stream()
                .filter(record -> record.key() instanceof RecordKey.Mirror)
                .anyMatch(record -> !isNewest(view, (RecordValue.Mirror) Objects.requireNonNull(record.value()))));
        if (overtaken) {
            throw destination.failed(
                    CliError.OVERTAKEN.with(mirror), List.of(notDone("superseded by a concurrent command")));
        }
    }

    private boolean isNewest(StateView view, RecordValue.Mirror written) {
        var present = view.mirror(mirror);
        return written.deleted() ? present.isEmpty() : present.equals(Optional.of(written));
    }

    public ChangeReport acknowledged(Destination destination, Plan plan, Map<String, String> details) {
        Opening.Result written = unawaited(plan, Phase.ACKNOWLEDGED, details);
        return finish(destination, plan, written.report(), written.recorded());
    }

    /**
     * Waits for the goals of a plan that was written.
     *
     * @param settled the results that are known without waiting
     */
    public ChangeReport await(
            Destination destination,
            Plan plan,
            Waiter waiter,
            Map<String, String> details,
            List<PartitionResult> settled) {
        List<PartitionResult> results = new ArrayList<>(settled);
        if (!plan.goals().isEmpty()) {
            results.addAll(waiter.results(mirror, plan.goals(), options.outwaitsTruncations()));
        }
        return complete(destination, plan, details, results);
    }

    /** Records the result of a wait, and returns its report. */
    public ChangeReport complete(
            Destination destination, Plan plan, Map<String, String> details, List<PartitionResult> results) {
        var phase = GoalCheck.ended(results) ? Phase.ENDED : Phase.OUT_OF_TIME;
        var shown = new TreeMap<>(details);
        var recorded = new TreeMap<String, String>();
        if (CutDetails.concern(plan.goals())) {
            var cut = destination.read(view -> CutDetails.of(MirrorSnapshot.of(view, mirror), plan.goals()));
            recorded.putAll(cut.details());
            if (cut.cuts() > 0) {
                shown.put(CutDetails.RECORDS, cut.summary(mirror));
            }
            if (!cut.unconfirmed().isEmpty()) {
                shown.put(
                        "truncation not confirmed",
                        Texts.some(cut.unconfirmed()) + "; the records are salvaged, and may still be in the log");
            }
        }
        ChangeReport report = report(plan, phase, results, shown);
        if (opening != null) {
            Opening.Result opened = opening.review(report, plan.goals(), options.timeout(), awaitsLeaders);
            report = opened.report();
            recorded.putAll(opened.recorded());
        }
        ChangeReport reviewed = review.apply(report);
        if (!reviewed.allDone() && reviewed.findings().stream().noneMatch(one -> one.code() == FindingCode.DISK_LOW)) {
            reviewed = reviewed.with(
                    destination.read(view -> FullDisks.of(view, mirror)).stream()
                            .toList(),
                    Map.of());
        }
        recorded.putAll(reviewed.guarantees());
        return finish(destination, plan, reviewed, recorded);
    }

    private ChangeReport finish(Destination destination, Plan plan, ChangeReport report, Map<String, String> details) {
        try {
            record(destination, plan, report, details);
        } catch (CliException e) {
            call.note(call.prefix(name, mirror) + "failed to record this result in the history: " + e.getMessage());
        }
        return report;
    }

    private void record(Destination destination, Plan plan, ChangeReport report, Map<String, String> details) {
        if (!plan.records().isEmpty()) {
            var at = call.clock().millis();
            destination.write(List.of(stamp.outcome(mirror, report.exitCode() == 0, report.summary(), at, details)));
        }
    }

    /** Returns the record of an operation that was not done. */
    public StateRecord notDone(String message) {
        return stamp.outcome(mirror, false, message, call.clock().millis(), Map.of());
    }

    /** Records that the coordinator rejected the operation, if that is possible. Returns the error, to be thrown. */
    public CliException rejected(Destination destination, CliException error, String reason) {
        Map<String, String> details =
                new RejectedOperation(Objects.requireNonNull(error.error()).number()).details();
        return destination.failed(
                error, List.of(stamp.outcome(mirror, false, reason, call.clock().millis(), details)));
    }

    private Opening.Result unawaited(Plan plan, Phase phase, Map<String, String> details) {
        ChangeReport report = report(plan, phase, List.of(), details);
        return opening == null ? new Opening.Result(report, Map.of()) : opening.preview(report);
    }

    private ChangeReport report(Plan plan, Phase phase, List<PartitionResult> results, Map<String, String> details) {
        return new ChangeReport(name, mirror, phase, plan.steps(), results, plan.notes(), details);
    }
}
