// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.check.FailedCheckReport;
import io.kmirrord.cli.check.PermissionCheck;
import io.kmirrord.cli.check.SourceCheckRequest;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations on a mirror as a whole. For one thread; blocks. */
public record MirrorChanges(Invocation call, ChangeMode change) {
    /**
     * Creates the mirror, and the state topic if there is none.
     *
     * @param check whether every daemon must first be able to use the source
     */
    public Report create(CreatePlan create, boolean check) {
        if (!check) {
            return create(create, Optional.empty());
        }
        PermissionCheck permissions = PermissionCheck.of(call, create.check(), List.of());
        return permissions.explaining(() -> create(create, Optional.of(permissions)));
    }

    private Report create(CreatePlan create, Optional<PermissionCheck> check) {
        var stamp = call.stamp();
        var carried = new Change(call, change, "create", call.mirror(), stamp);
        try (var destination = call.open(!change.dryRun())) {
            if (check.isPresent()) {
                // Validate before any request is sent to the daemons.
                destination.readToEnd(view -> create.decideWithinLimits(view, stamp));
                var report = new SourceCheckRequest(call, change.timeout(), check.get())
                        .run(destination, create.check(), stamp.operationId(), true);
                if (!report.passes() && !change.dryRun()) {
                    call.note("create " + call.mirror() + ": nothing was created, because " + report.failure());
                }
                if (change.dryRun() || !report.passes()) {
                    return change.dryRun() ? report : new FailedCheckReport(report);
                }
                call.note(report.summary());
                check.get().print();
            }
            new AddressCheck(call).run(destination, List.of(view -> create.decideWithinLimits(view, stamp)));
            return carried.run(destination, view -> create.decideWithinLimits(view, stamp));
        } catch (CliException e) {
            if (change.dryRun() && check.isEmpty() && e.error() == CliError.STATE_TOPIC_MISSING) {
                var plan = create.decideWithinLimits(new StateView(), stamp);
                return new ChangeReport(
                        "create",
                        call.mirror(),
                        ChangeReport.Phase.DRY_RUN,
                        plan.steps(),
                        List.of(),
                        List.of("the state topic does not exist and would be created first"),
                        Map.of());
            }
            throw e;
        }
    }

    /** Changes the definition, or returns it if the plan is empty. */
    public Report configure(Destination destination, ConfigEditPlan plan) {
        Stamp stamp = call.stamp();
        if (!plan.isEmpty()) {
            new AddressCheck(call).run(destination, List.of(view -> plan.decide(view, stamp)));
            return new Change(call, change, "config", call.mirror(), stamp)
                    .run(destination, view -> plan.decide(view, stamp));
        }
        return ConfigReport.of(destination.readToEnd(view -> MirrorSnapshot.of(view, call.mirror())));
    }

    /** Deletes a mirror whose topics are all stopped. */
    public ChangeReport delete(Destination destination, Consent consent) {
        Stamp stamp = call.stamp();
        var names = destination.readToEnd(
                view -> MirrorSnapshot.of(view, call.mirror()).topics().keySet());
        var plan = new DeletePlan(call.mirror(), destination.topics(names), destination.caller());
        if (!change.dryRun()) {
            String effect = destination.readToEnd(plan::effect);
            consent.ask(call, "delete", destination, effect);
        }
        List<String> unraised = new PendingMinInSync(call, destination, plan.topics()).await(change);
        return new Change(call, change, "delete", call.mirror(), stamp)
                .run(destination, view -> plan.decide(view, stamp))
                .with(unraised, Map.of());
    }
}
