// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.plan.ConsistentPlan;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.statemachine.view.DaemonRequest.ScopedFailover;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that only {@code --consistent} has. Filled by the parser. */
final class ConsistentOptions {
    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            split = ",",
            description =
                    "With --consistent: topic names or RE2 patterns that stay mirrored; takes precedence over --topics.")
    private List<String> excludes = List.of();

    /** @param confirmedLoss the value of {@code --confirm-loss} */
    ConsistentPlan plan(String mirror, TopicPatterns patterns, Optional<Long> confirmedLoss) {
        if (confirmedLoss.isPresent() && confirmedLoss.get() < 0) {
            throw new CliException(
                    ExitCode.USAGE,
                    "Invalid value " + confirmedLoss.get()
                            + " for --confirm-loss. Accepted: 0 or more. Run `mirrorctl plan failover " + mirror
                            + " --consistent` for the number.");
        }
        return new ConsistentPlan(
                mirror, patterns, Patterns.parse(excludes), confirmedLoss.orElse(ScopedFailover.UNCONFIRMED));
    }

    /** A plain failover would ignore these options, and open topics that the operator meant to keep. */
    void requireNone(Optional<Long> confirmedLoss) {
        if (!excludes.isEmpty() || confirmedLoss.isPresent()) {
            String option = excludes.isEmpty() ? "--confirm-loss" : "--exclude";
            throw CliError.CONTRADICTION.withRemedy(
                    "add --consistent, or remove " + option + ". A plain failover selects topics with --topics",
                    option,
                    "a plain failover");
        }
    }
}
