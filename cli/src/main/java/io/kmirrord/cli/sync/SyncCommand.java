// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.sync;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import picocli.CommandLine.Command;

@Command(
        name = "sync",
        description = {
            "Runs topic discovery and metadata sync immediately.",
            "Discovers new topics and partitions on the source, and syncs the metadata that the mirror is configured to sync. New topics are started, but the command does not wait for their replication.",
            "Skipped items are counted by subject; describe shows the reasons. The exit code is 7 if the source does not respond."
        })
public final class SyncCommand extends MirrorRequestVerb<Sync> {

    public SyncCommand() {
        super(Sync.SYNTAX);
    }
}
