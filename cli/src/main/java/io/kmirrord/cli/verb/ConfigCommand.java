// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.request.Configure;
import picocli.CommandLine.Command;

@Command(
        name = "config",
        description = {
            "Shows or changes the settings and patterns of a mirror.",
            "All changes are validated together: if one is invalid, none is applied."
        })
final class ConfigCommand extends MirrorRequestVerb<Configure> {

    ConfigCommand() {
        super(Configure.SYNTAX);
    }
}
