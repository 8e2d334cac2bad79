// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import java.util.Optional;
import picocli.CommandLine;

/** A command that the admin API has too. Its request declares the options; a subclass adds only those for the terminal and local files. */
public abstract class RequestVerb<R extends Request<?>> extends ClusterVerb {
    private final Syntax<R> syntax;

    protected RequestVerb(Syntax<R> syntax) {
        this.syntax = syntax;
    }

    /** Returns the parser of the command. */
    public final CommandLine line() {
        return CommandArguments.parser(this, syntax.parameters());
    }

    /** Returns the parser of a command whose class serves more than one name. */
    public final CommandLine named(String name, String... description) {
        CommandLine line = line();
        line.getCommandSpec().name(name).usageMessage().description(description);
        return line;
    }

    @Override
    protected final int run() {
        select();
        R request = syntax.read(arguments());
        try (LazyState state = new LazyState(this::openState)) {
            return run(request, state);
        }
    }

    /** Determines the mirrors before the other options are read, if the parser has not. */
    protected void select() {}

    /** Carries out the request and prints its result. Returns the exit code. */
    protected abstract int run(R request, LazyState state);

    public Arguments arguments() {
        return new CommandArguments(this, namedMirror(), Optional.empty());
    }

    protected Destination openState() {
        return open(false);
    }

    protected Consent consent() {
        return new Consent(
                arguments().has(Field.YES), prompt -> context().terminal().ask(addressed(prompt)));
    }

    protected final void noteWarnings(LazyState state) {
        state.get().warnings().forEach(warning -> note("warning: " + warning));
    }
}
