// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.OffsetGapPlan;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code mirrorctl stop}. {@link FailoverCommand} is the same operation under another name. */
class StopCommand extends DesiredStateCommand {
    @Option(names = "--degraded", description = "List partitions without a leader instead of waiting for them.")
    private boolean degraded;

    @Option(
            names = "--offset-gap",
            paramLabel = "OFFSETS",
            description =
                    "Leave this many offsets unused in each partition, so that applications with offsets stored outside Kafka skip no new record: 1000 to 2000000000, or 0 for none. Default: the mirror's failover.offset.gap.")
    private Optional<String> offsetGap = Optional.empty();

    @Mixin
    Confirmation agreement = new Confirmation();

    StopCommand(DesiredStateVerb verb) {
        super(verb);
    }

    @Override
    boolean awaitsLeaders() {
        return !degraded;
    }

    @Override
    Consent consent() {
        return agreement.consent(context());
    }

    @Override
    OffsetGapPlan gap() {
        return OffsetGapPlan.parse(offsetGap);
    }
}
