// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.failover.ConsistentRun;
import io.kmirrord.cli.operation.failover.MovePreview;
import io.kmirrord.cli.plan.ConsistentPlan;
import io.kmirrord.cli.plan.DesiredStateVerb;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mirrorctl plan failover} and {@code plan promote}. */
class PlanCommand extends MirrorVerb {

    private final DesiredStateVerb verb;

    @Mixin
    TopicOptions topics = new TopicOptions();

    private PlanCommand(DesiredStateVerb verb) {
        this.verb = verb;
    }

    /** Adds the option that only a failover has. */
    private static final class Failover extends PlanCommand {
        @Option(
                names = "--consistent",
                description =
                        "Show the recovery points of failover --consistent instead: their age and extra loss, what they truncate, and the"
                                + " transactions that a plain failover would tear. The source is not needed. The exit code is 3 if a topic has no recovery point, or one that needs --confirm-loss.")
        private boolean consistent;

        @Mixin
        ConsistentOptions scope = new ConsistentOptions();

        Failover() {
            super(DesiredStateVerb.FAILOVER);
        }

        @Override
        int run() {
            if (!consistent) {
                scope.requireNone(Optional.empty());
                return super.run();
            }
            ConsistentPlan plan = scope.plan(mirror, topics.patterns(), Optional.empty());
            try (Destination destination = openReadable(Optional.of(mirror))) {
                return print(new ConsistentRun(invocation(), destination, plan, MovePreview.SURVEY_TIMEOUT, false)
                        .preview());
            }
        }
    }

    /** Adds the option that only a promotion has. */
    private static final class Promote extends PlanCommand {
        @Mixin
        AcceptOption accept = new AcceptOption();

        Promote() {
            super(DesiredStateVerb.PROMOTE);
        }

        @Override
        Set<String> accepted() {
            return accept.names();
        }
    }

    Set<String> accepted() {
        return Set.of();
    }

    static CommandLine line(DesiredStateVerb verb) {
        return Verbs.named(
                verb == DesiredStateVerb.FAILOVER ? new Failover() : new Promote(),
                verb.toString(),
                "Previews the effect of " + verb + " without changing anything.",
                "Reads the source's end offsets through the coordinator; if that fails, the loss is a lower bound from the last reports. Shows the records, bytes and time not yet replicated, open transactions, partitions that cannot become writable, consumer groups whose offsets are not synced, and topics with recent writes on the source.");
    }

    @Override
    int run() {
        var patterns = topics.patterns();
        try (var destination = openReadable(Optional.of(mirror))) {
            print(new MovePreview(invocation(), verb).run(destination, patterns, accepted()));
            destination.warnings().forEach(warning -> note("warning: " + warning));
            return ExitCode.OK;
        }
    }
}
