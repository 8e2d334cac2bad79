// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.command.CommandArguments;
import io.kmirrord.cli.base.command.RequestVerb;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.LazyState;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "create",
        description = {
            "Defines a mirror of a source cluster.",
            "Replication does not start until you run start. The first mirror also creates the state topic."
        })
public final class CreateCommand extends RequestVerb<Create> {
    @Parameters(paramLabel = "MIRROR", description = "Mirror name: 1 to 100 of the characters a-z A-Z 0-9 . _ -")
    private String mirror = "";

    @Option(names = "--config", paramLabel = "FILE", description = "Properties file with the mirror's settings.")
    private Optional<Path> config = Optional.empty();

    public CreateCommand() {
        super(Create.SYNTAX);
    }

    @Override
    protected String mirror() {
        return mirror;
    }

    @Override
    public Arguments arguments() {
        return new CommandArguments(this, namedMirror(), config);
    }

    @Override
    protected int run(Create request, LazyState state) {
        return print(request.run(invocation(), state, consent()));
    }
}
