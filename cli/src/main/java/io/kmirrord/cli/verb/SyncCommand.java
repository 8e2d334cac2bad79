// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.operation.mirror.MirrorChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "sync",
        description = {
            "Runs topic discovery and metadata sync immediately.",
            "Discovers new topics and partitions on the source, and syncs the metadata that the mirror is configured to sync. New topics are started, but the command does not wait for their replication.",
            "Skipped items are counted by subject; describe shows the reasons. The exit code is 7 if the source does not respond."
        })
final class SyncCommand extends MirrorVerb {
    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Override
    int run() {
        if (!change.waits() || change.dryRun()) {
            throw CliError.CONTRADICTION.with("sync", change.waits() ? "--dry-run" : "--no-wait");
        }

        try (var destination = open(false)) {
            return print(new MirrorChanges(invocation(), change.mode()).sync(destination));
        }
    }
}
