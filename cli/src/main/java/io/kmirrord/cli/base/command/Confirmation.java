// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.request.Parameter;
import picocli.CommandLine.Option;

/** Prompts the operator to confirm a command that cannot be undone. Filled by the parser. */
public final class Confirmation {
    @Option(names = "--yes", description = Parameter.YES_HELP)
    private boolean yes;

    public Consent consent(Context context) {
        return new Consent(yes, context.terminal());
    }
}
