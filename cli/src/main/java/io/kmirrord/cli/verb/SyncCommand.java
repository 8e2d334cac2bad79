// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.report.SyncNowReport;
import io.kmirrord.statemachine.view.DaemonRequest.SyncRequest;
import io.kmirrord.statemachine.view.RecordKey;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "sync",
        description = {
            "Runs topic discovery and metadata sync immediately.",
            "Discovers new topics and partitions on the source, and syncs the metadata that the mirror is configured to sync. New topics are started, but the command does not wait for their replication.",
            "Skipped items are counted by subject; describe shows the reasons. The exit code is 7 if the source does not respond. --dry-run and --no-wait are not supported."
        })
final class SyncCommand extends MirrorVerb {
    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Override
    int run() {
        if (!change.waits() || change.dryRun()) {
            throw CliError.CONTRADICTION.with("sync", change.waits() ? "--dry-run" : "--no-wait");
        }
        var stamp = context().stamp();
        var carried = new Change(this, change, "sync", mirror, stamp);
        try (var destination = open(false)) {
            Requests requests = new Requests(this, destination, mirror, change.timeout());
            long expiresMs = requests.expiresMs();
            var unused = destination.readToEnd(view -> MirrorSnapshot.definition(view, mirror));
            RecordKey.Request key = requests.send(
                    stamp.operationId(), new SyncRequest(expiresMs), stamp.operation(mirror, "sync", List.of()));
            var outcome = requests.require(
                    "sync", carried.waiter(destination), key, expiresMs, message -> List.of(carried.notDone(message)));
            var report = SyncNowReport.of(mirror, outcome);
            destination.write(List.of(stamp.outcome(
                    mirror, outcome.done(), report.summary(), context().clock().millis(), Map.of())));
            return print(report);
        }
    }
}
