// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.operation.FullDisks;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Has every daemon beside a broker check a mirror's source, and waits for all of them. For one thread.
 *
 * @param permissions receives the permissions that the daemons lack
 * @param advises whether it warns about the order of topics, which a readiness report does itself
 */
public record SourceCheckRequest(Invocation call, Duration timeout, PermissionCheck permissions, boolean advises) {

    public SourceCheckRequest(Invocation call, Duration timeout, PermissionCheck permissions) {
        this(call, timeout, permissions, true);
    }

    /** Like the other overload, but checks only the source. */
    public CheckReport run(Destination destination, CheckPlan plan, String requestId) {
        return run(destination, plan, requestId, false);
    }

    /**
     * Runs the check.
     *
     * @param requestId unique
     * @param start whether the first daemon also tests what a start needs on the destination
     * @throws io.kmirrord.cli.base.io.CliException UNREACHABLE; REFUSED_BY_DAEMON if only the start would fail
     */
    public CheckReport run(Destination destination, CheckPlan plan, String requestId, boolean start) {
        Requests requests = new Requests(call, destination, plan.mirror(), timeout);
        SortedSet<Integer> nodes = new TreeSet<>(destination.brokers());
        long expiresMs = requests.expiresMs();
        Map<Integer, RecordKey.Request> keys =
                requests.send(requestId, nodes, node -> plan.request(node, expiresMs, start && node == nodes.first()));
        call.note("check " + plan.mirror() + ": waiting for " + Plural.of(nodes.size(), "daemon") + ", node IDs "
                + nodes);
        Map<Integer, RecordValue.Outcome> outcomes = requests.await(
                call.waiter(destination, timeout, "nothing was changed"),
                keys,
                outcome -> false,
                Requests.Cleanup.PARTS);
        var rows = new ArrayList<CheckReport.Row>();
        List<CheckOutcome> responses = new ArrayList<>();
        for (int node : nodes) {
            var heartbeat = destination.read(StateView::heartbeats).get(node);
            var host = heartbeat == null ? "-" : heartbeat.host();
            RecordValue.Outcome outcome = outcomes.get(node);
            if (outcome == null) {
                rows.add(silent(destination, node, host));
                permissions.addSilentDaemon();
            } else {
                responses.add(CheckOutcome.of(outcome.details()));
                rows.addAll(CheckReport.rows(node, host, outcome));
            }
        }
        permissions.add(responses);
        CheckReport report = new CheckReport(plan.mirror(), rows, null, permissions.report(), false);
        String order = responses.stream()
                .map(CheckOutcome::orderAdvice)
                .filter(advice -> !advice.isEmpty())
                .findFirst()
                .orElse(null);
        // The advice assumes an existing mirror and all its topics, which a check for a reversal need not have.
        if (order != null
                && advises
                && destination.read(view -> view.mirror(plan.mirror()).isPresent()
                        && CheckPlan.of(view, plan.mirror()).equals(plan))) {
            call.note("warning: " + order);
        }
        if (start && report.isOk()) {
            requireStart(
                    report,
                    responses.stream()
                            .flatMap(response -> response.start().stream())
                            .findFirst()
                            .orElseGet(() -> new CheckOutcome.Accepted("no daemon tested the destination", "")));
            destination.read(view -> FullDisks.beforeStart(view, nodes)).ifPresent(full -> requireStart(report, full));
        }
        return report;
    }

    /** A missing confirmation is not a rejection: only the operator can give it. */
    private void requireStart(CheckReport report, CheckOutcome.Start start) {
        if (start instanceof CheckOutcome.Rejected rejected) {
            call.note(report.summary() + ", but the destination checks failed; nothing was changed");
            throw CliError.REFUSED_BY_DAEMON
                    .with("preview", report.mirror(), rejected.reason(), "")
                    .withReason(rejected.code());
        }
        if (start instanceof CheckOutcome.Accepted accepted) {
            Stream.of(accepted.untested(), accepted.retention())
                    .filter(note -> !note.isEmpty())
                    .forEach(note -> call.note("check " + report.mirror() + ": " + note));
        }
    }

    private CheckReport.Row silent(Destination destination, int node, String host) {
        var problem = call.heartbeats(destination).problem(node);
        return new CheckReport.Row(
                node,
                host,
                false,
                "no response: "
                        + (problem.isEmpty() ? "the daemon is running but has not completed the check" : problem),
                problem.isEmpty()
                        ? "read its /readyz and its log, then retry"
                        : "start the daemon on node " + node + ", or check its log if it is running");
    }
}
