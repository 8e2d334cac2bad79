// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verify;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import picocli.CommandLine.Command;

@Command(
        name = "verify",
        description = {
            "Compares mirror partitions with the source, byte for byte.",
            "Every in-sync replica is compared while replication continues. Each daemon compares the partitions that its broker leads, up to their end offsets at the start of the comparison. Nothing is changed.",
            "The exit code is 0 if everything is equal, 10 if there are differences, 7 if something could not be compared, and 6 on timeout."
        })
public final class VerifyCommand extends MirrorRequestVerb<Verify> {

    public VerifyCommand() {
        super(Verify.SYNTAX);
    }
}
