// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.rpo;

import io.kmirrord.cli.base.operation.Consent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mirrorctl rpo release}. */
@Command(
        name = "release",
        description = {
            "Removes RPO limits and their policy, so that the source accepts writes whatever the lag.",
            "Name the mirror's destination with --cluster, or its source with --force. After a failover, a release makes the topics writable on both clusters.",
            "Prompts for confirmation; a script must pass --yes."
        })
public final class RpoReleaseCommand extends RpoVerb {

    @Option(
            names = "--force",
            description =
                    "Run on the source, with its topic names. The destination is told if it is a named cluster and responds; otherwise its failover can state a bound that does not hold.")
    private boolean force;

    @Override
    RpoRun operation(Consent consent) {
        return new RpoReleaseRun(invocation(), peer, consent, force);
    }
}
