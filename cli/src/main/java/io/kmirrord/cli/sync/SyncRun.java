// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.sync;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.model.view.DaemonRequest.SyncRequest;
import io.kmirrord.model.view.RecordKey;
import java.util.List;
import java.util.Map;

/** Has the coordinator run discovery and every sync now. For one thread; blocks. */
public record SyncRun(Invocation call, ChangeMode change) {
    public SyncNowReport run(Destination destination) {
        Stamp stamp = call.stamp();
        var carried = new Change(call, change, "sync", call.mirror(), stamp);
        Requests requests = new Requests(call, destination, call.mirror(), change.timeout());
        long expiresMs = requests.expiresMs();
        var _ = destination.readToEnd(view -> MirrorSnapshot.definition(view, call.mirror()));
        destination
                .read(view -> StateQuota.of(view, call.mirror(), stamp.nowMs()))
                .require();
        RecordKey.Request key = requests.send(
                stamp.operationId(), new SyncRequest(expiresMs), stamp.operation(call.mirror(), "sync", List.of()));
        var outcome = requests.require(
                "sync", carried.waiter(destination), key, expiresMs, message -> List.of(carried.notDone(message)));
        var report = SyncNowReport.of(call.mirror(), outcome);
        destination.write(List.of(stamp.outcome(
                call.mirror(), outcome.done(), report.summary(), call.clock().millis(), Map.of())));
        return report;
    }
}
