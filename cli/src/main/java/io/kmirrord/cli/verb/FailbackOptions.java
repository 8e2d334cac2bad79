// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.failback.FailbackPlan;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that {@code failback} and {@code plan failback} share. Filled by the parser. */
final class FailbackOptions {

    @Option(
            names = "--peer",
            paramLabel = "NAME",
            description = "The other named cluster; default the one with the name of the mirror's source profile.")
    Optional<String> peer = Optional.empty();

    @Option(
            names = "--source",
            paramLabel = "PROFILE",
            description =
                    "For a new reverse mirror, the source profile of the active cluster on the returned cluster's hosts; default the active cluster's name.")
    Optional<String> source = Optional.empty();

    @Option(
            names = "--active",
            paramLabel = "NAME",
            description =
                    "The named cluster that the applications use. Required unless only that cluster was written after the failover, and no group consumes the topics on the other one.")
    private Optional<String> active = Optional.empty();

    @Mixin
    AcceptOption accept = new AcceptOption();

    FailbackPlan.Consent consent(long confirmedLoss) {
        return new FailbackPlan.Consent(confirmedLoss, active);
    }
}
