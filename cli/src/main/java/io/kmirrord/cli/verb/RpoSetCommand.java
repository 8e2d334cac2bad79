// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.rpo.RpoRun;
import io.kmirrord.cli.operation.rpo.RpoSetRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mirrorctl rpo set}. */
@Command(
        name = "set",
        description = {
            "Bounds the loss of a failover, at the cost of the source's availability.",
            "A source partition rejects writes with a retriable error while the destination has not confirmed its records for --max. If the destination is unreachable, this lasts until an operator releases the limit; there is no automatic fallback.",
            "Name the mirror's destination with --cluster; both clusters must run kmirrord. Topics that start later get no limit. Prompts for confirmation; a script must pass --yes."
        })
final class RpoSetCommand extends RpoVerb {

    @Option(
            names = "--max",
            required = true,
            paramLabel = "DURATION",
            description =
                    "The limit: whole seconds from 5s to 24h, or 0. Use 60s or more to tolerate the failure of a daemon. At 0, every acknowledgement waits for the destination, and transactions are rejected.")
    private String max = "";

    @Option(
            names = "--reject-transactions",
            description =
                    "With --max 0, continue although transactional producers have written to the topics. Their next write fails.")
    private boolean rejectTransactions;

    @Override
    RpoRun operation(Consent consent) {
        long maxMs = max.matches("0+(ms|[smhd])?") ? 0 : Durations.parse(max).toMillis();
        if (!Limit.isAccepted(maxMs) || maxMs % 1_000 != 0) {
            throw CliError.BAD_RPO.with(max);
        }
        if (rejectTransactions && maxMs > 0) {
            throw CliError.CONTRADICTION.with("--reject-transactions", "--max " + max);
        }
        return new RpoSetRun(invocation(), peer, consent, maxMs, rejectTransactions);
    }
}
