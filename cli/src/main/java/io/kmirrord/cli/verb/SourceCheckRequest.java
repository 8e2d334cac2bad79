// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.plan.CheckPlan;
import io.kmirrord.cli.progress.Waiter;
import io.kmirrord.cli.report.CheckReport;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.StateView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Has every daemon beside a broker check a mirror's source, and waits for all of them. For one thread. */
record SourceCheckRequest(ClusterVerb verb, Duration timeout) {

    /**
     * @param requestId unique
     * @throws io.kmirrord.cli.io.CliException UNREACHABLE
     */
    CheckReport run(Destination destination, CheckPlan plan, String requestId) {
        var requests = new TreeMap<Integer, RecordKey.Request>();
        destination
                .brokers()
                .forEach(node -> requests.put(node, new RecordKey.Request(plan.mirror(), requestId + "." + node)));
        var expiresMs = verb.daemonsNowMs(destination) + timeout.toMillis();
        destination.write(requests.entrySet().stream()
                .map(one -> new StateRecord(one.getValue(), plan.request(one.getKey(), expiresMs)))
                .toList());
        verb.note("check " + plan.mirror() + ": waiting for " + Plural.of(requests.size(), "daemon") + ", node IDs "
                + requests.keySet());
        var waiter = new Waiter(
                destination, verb.context().clock(), timeout, true, verb.progress(""), "nothing was changed");
        var rows = new ArrayList<CheckReport.Row>();
        var over = new ArrayList<StateRecord>();
        requests.forEach((node, request) -> {
            var answer = waiter.outcome(request);
            var heartbeat = destination.read(StateView::heartbeats).get(node);
            var host = heartbeat == null ? "-" : heartbeat.host();
            rows.addAll(answer.map(outcome -> CheckReport.rows(node, host, outcome))
                    .orElseGet(() -> List.of(silent(destination, node, host))));
            // The request first, or it would be open again. Of no use to anybody else.
            over.add(new StateRecord(request, null));
            answer.ifPresent(outcome ->
                    over.add(new StateRecord(new RecordKey.RequestOutcome(plan.mirror(), request.requestId()), null)));
        });
        destination.write(over);
        return new CheckReport(plan.mirror(), rows);
    }

    private CheckReport.Row silent(Destination destination, int node, String host) {
        var problem = verb.heartbeats(destination).problem(node);
        return new CheckReport.Row(
                node,
                host,
                false,
                "no response: "
                        + (problem.isEmpty() ? "the daemon is running but has not completed the check" : problem),
                problem.isEmpty()
                        ? "retry with a longer --timeout; daemons of earlier releases do not support this check"
                        : "start the daemon on node " + node + ", or check its log if it is running");
    }
}
