// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import picocli.CommandLine.Command;

@Command(
        name = "check",
        description = {
            "Tests the source and the readiness for a disaster.",
            "Each daemon connects to the source, authenticates, and tests the requests that the mirror sends. Nothing is changed. The exit code is 7 if a daemon cannot use the source, or lacks a required permission.",
            "All missing permissions are listed with the commands that grant them, including yours for the way back, which affect only --strict.",
            "The readiness report compares both clusters. It says what a disaster would do to which topics, and prints one config command with the settings that prevent it. The mirror setting check.dismissed lists the items whose risk you accept.",
            "Before the mirror's first start, it also tests what start needs on the destination: the nodes, the producer ID reservation and the creation of each topic. The exit code is 3 if the start would fail for any topic."
        })
public final class CheckCommand extends MirrorRequestVerb<Check> {
    public CheckCommand() {
        super(Check.SYNTAX);
    }
}
