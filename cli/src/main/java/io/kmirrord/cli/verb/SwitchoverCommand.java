// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.operation.failback.ClusterPair;
import io.kmirrord.cli.operation.switchover.SwitchoverAbort;
import io.kmirrord.cli.operation.switchover.SwitchoverRun;
import io.kmirrord.statetopic.TopicPatterns;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mirrorctl switchover}. */
@Command(
        name = SwitchoverCommand.VERB,
        description = {
            "Swaps source and destination under load, without loss.",
            "Name the mirror's destination with --cluster; both clusters must run kmirrord. It lets open transactions finish, makes the topics read-only on the source, replicates the remaining records and group offsets, makes the topics writable on the destination, and starts the reverse mirror.",
            "If the source has been closed for --timeout and the destination is not ready, the source is reopened and the exit code is 8. The other steps each have their own --timeout.",
            "If the command is interrupted, run it again. Prompts for confirmation; a script must pass --yes."
        })
final class SwitchoverCommand extends MirrorVerb {
    static final String VERB = SwitchoverRun.VERB;

    @Mixin
    private SwitchoverOptions clusters = new SwitchoverOptions();

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(names = "--abort", description = "Reopen the source of a switchover that has not opened the destination.")
    private boolean abort;

    @Option(
            names = "--force",
            description =
                    "With --abort, also reopen a source whose switchover is committed. Only if the destination is lost, or was never opened and no switchover command is running.")
    private boolean force;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private Confirmation agreement = new Confirmation();

    @Override
    int run() {
        change.timeout();
        TopicPatterns patterns = topics.patterns();
        if (!change.waits()) {
            throw CliError.CONTRADICTION.with(VERB, "--no-wait");
        }
        if (force && !abort) {
            throw CliError.CONTRADICTION.withRemedy("add --abort, or remove --force", VERB, "--force");
        }
        if (abort && !patterns.isEmpty()) {
            throw CliError.CONTRADICTION.with("--abort", "--topics");
        }
        try (ClusterPair pair = new ClusterPair(invocation(), clusters.peer)) {
            if (abort) {
                return print(new SwitchoverAbort(invocation(), pair, change.mode(), agreement.consent(context()))
                        .run(force));
            }
            SwitchoverRun run = new SwitchoverRun(invocation(), pair, clusters.request(), patterns, change.mode());
            return print(change.dryRun() ? run.preview(false) : run.carryOut(agreement.consent(context())));
        }
    }
}
