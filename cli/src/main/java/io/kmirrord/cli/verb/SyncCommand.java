// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.plan.SyncPlan;
import io.kmirrord.cli.report.SyncNowReport;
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
            var plan = new SyncPlan(
                    mirror, daemonsNowMs(destination) + change.timeout().toMillis());
            var decision = destination.readToEnd(view -> plan.decide(view, stamp));
            destination.write(decision.records());
            var outcome = new CoordinatorAnswer(
                            this, "sync", message -> List.of(carried.notDone(message)), change.timeout())
                    .await(destination, carried.waiter(destination), decision.request(), plan.expiresMs());
            var report = SyncNowReport.of(mirror, outcome);
            destination.write(List.of(stamp.outcome(
                    mirror, outcome.done(), report.summary(), context().clock().millis(), Map.of())));
            return print(report);
        }
    }
}
