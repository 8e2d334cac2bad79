// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.request.Parameter;
import picocli.CommandLine.Option;

/** Prompts the operator to confirm a command that cannot be undone. Filled by the parser. */
final class Confirmation {
    @Option(names = "--yes", description = Parameter.YES_HELP)
    private boolean yes;

    Consent consent(Context context) {
        return new Consent(yes, context.terminal());
    }
}
