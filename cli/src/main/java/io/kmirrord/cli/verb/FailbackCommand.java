// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.failback.FailbackPlan;
import io.kmirrord.cli.operation.failback.ClusterPair;
import io.kmirrord.cli.operation.failback.FailbackRun;
import io.kmirrord.statetopic.TopicPatterns;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mirrorctl failback}. */
@Command(
        name = FailbackRun.VERB,
        description = {
            "Makes the returned cluster a mirror after a failover.",
            "It reads both named clusters and finds the one that took over last. On the other one, it creates the reverse mirror if necessary, makes the topics read-only, salvages and truncates the records that were never replicated, and replicates the difference.",
            "The active cluster is only read, and the applications stay on it. If the command is interrupted, run it again. Prompts for confirmation; a script must pass --yes."
        })
final class FailbackCommand extends MirrorVerb {

    @Mixin
    private FailbackOptions clusters = new FailbackOptions();

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--confirm-loss",
            paramLabel = "RECORDS",
            description =
                    "Allow the returned cluster's unreplicated records to be salvaged and then truncated. Must be exactly the number that plan failback reports.")
    private long confirmedLoss;

    @Option(
            names = "--confirm-consumers",
            description =
                    "Allow a truncation although groups with active members consume the partitions on the returned cluster.")
    private boolean confirmConsumers;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private Confirmation agreement = new Confirmation();

    @Override
    int run() {
        change.timeout();
        TopicPatterns patterns = topics.patterns();
        try (ClusterPair pair = new ClusterPair(invocation(), clusters.peer)) {
            FailbackPlan plan = pair.failback(patterns, clusters.source);
            return print(new FailbackRun(invocation(), pair, change.mode(), clusters.accept.names(), confirmConsumers)
                    .carryOut(plan, clusters.consent(confirmedLoss), agreement.consent(context())));
        }
    }
}
