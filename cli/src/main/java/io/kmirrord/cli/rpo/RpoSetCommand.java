// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.rpo;

import io.kmirrord.cli.apply.RpoPolicies;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.model.view.RpoPolicy;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mirrorctl rpo set}. */
@Command(
        name = "set",
        description = {
            "Bounds the loss of a failover, at the cost of the source's availability.",
            "A source partition rejects writes with a retriable error while the destination has not confirmed its records for --max. If the destination is unreachable, this lasts until an operator releases the limit, or for --release-after.",
            "Name the mirror's destination with --cluster; both clusters must run kmirrord. The limit becomes part of the mirror's policy; a matching topic that starts later is a finding until you run the command again. Prompts for confirmation; a script must pass --yes."
        })
public final class RpoSetCommand extends RpoVerb {

    @Option(
            names = "--max",
            paramLabel = "DURATION",
            description =
                    "The limit: whole seconds from 5s to 24h, or 0. Use 60s or more to tolerate the failure of a daemon. At 0, every acknowledgement waits for the destination, and transactions are rejected. Default: the limits of the mirror's policy.")
    private Optional<String> max = Optional.empty();

    @Option(
            names = "--release-after",
            paramLabel = "DURATION",
            description =
                    "Reopen a source partition that has rejected writes for this long, from 10s to 24h, until the mirror has caught up. The source then does not stay closed after a failover.")
    private Optional<String> releaseAfter = Optional.empty();

    @Option(
            names = "--reject-transactions",
            description =
                    "With --max 0, continue although transactional producers have written to the topics. Their next write fails.")
    private boolean rejectTransactions;

    @Override
    RpoRun operation(Consent consent) {
        if (max.isEmpty() && releaseAfter.isPresent()) {
            throw CliError.CONTRADICTION.withRemedy("add --max", "--release-after", "the limits of the policy");
        }
        Optional<RpoPolicy.Rule> rule = max.map(text -> RpoPolicies.rule(text, releaseAfter));
        if (rejectTransactions && rule.filter(one -> one.maxMs() > 0).isPresent()) {
            throw CliError.CONTRADICTION.with("--reject-transactions", "--max " + max.orElseThrow());
        }
        return new RpoSetRun(invocation(), peer, consent, rule, rejectTransactions);
    }
}
