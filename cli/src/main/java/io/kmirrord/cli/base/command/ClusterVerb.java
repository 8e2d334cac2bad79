// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.Destinations;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.cli.base.io.VersionProvider;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.report.ClusterReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.report.Verbatim;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.model.settings.Commands;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A verb that connects to the destination. */
@Command(mixinStandardHelpOptions = true, versionProvider = VersionProvider.class)
public abstract class ClusterVerb implements Callable<Integer> {

    /** Set by the parser. */
    @Spec
    public CommandSpec spec = CommandSpec.create();

    @Mixin
    private ClusterOptions after = new ClusterOptions();

    /** Set when the command starts to run. */
    private ClusterOptions options = new ClusterOptions();

    /** Set at the first connection, because some commands know their mirror only then. */
    private Optional<WrongCluster> wrongCluster = Optional.empty();

    @Override
    public final Integer call() {
        options = resolve(after.or(Program.of(spec).options()));
        try {
            return run();
        } catch (CliException e) {
            List<String> topics = new CommandArguments(this, Optional.empty(), Optional.empty()).list(Field.TOPICS);
            CliException failure = wrongCluster.map(watch -> watch.addTo(e)).orElse(e);
            throw options().naming(failure.selecting(topics), context().environment());
        }
    }

    /** Completes the options from the named cluster. */
    protected ClusterOptions resolve(ClusterOptions given) {
        return given.resolved(context().environment());
    }

    /** Runs the command and returns the exit code. */
    protected abstract int run();

    protected final Context context() {
        return Program.of(spec).context();
    }

    protected final ClusterOptions options() {
        return options;
    }

    protected final OutputFormat format() {
        return options().output();
    }

    protected final void note(String line) {
        context().console().note(addressed(line));
    }

    /** Returns a text whose suggested commands connect to the named cluster, if there is one. */
    protected final String addressed(String text) {
        return options.cluster().map(name -> Commands.on(name, text)).orElse(text);
    }

    /** Prints a result; returns its exit code. */
    protected final int print(Report report) {
        print(report, report::print);
        return report.exitCode();
    }

    /** Prints a result in the requested format: as a document or as text. */
    protected final void print(Object document, Supplier<String> text) {
        var format = format();
        String result = format.isDocument() ? format.document(document) : text.get();
        // A reader of a document runs its commands on the cluster that it addressed, unless they name another.
        if (document instanceof ClusterReport other) {
            result = Commands.on(other.cluster(), result);
        }
        boolean data = format.isDocument() || document instanceof Verbatim;
        context().console().result(format, data ? result : addressed(result));
    }

    /** Returns the mirror that the command is about; empty if there is not exactly one. */
    protected String mirror() {
        return "";
    }

    /** Returns the mirror that the operator named, also for a command that can do without one. */
    protected Optional<String> namedMirror() {
        return Optional.of(mirror());
    }

    protected final Invocation invocation() {
        Invocation direct = invocation(context().destinations());
        if (wrongCluster.isEmpty()) {
            wrongCluster = MirrorSearch.of(direct, spec, namedMirror()).map(search -> new WrongCluster(direct, search));
        }
        return wrongCluster.map(this::invocation).orElse(direct);
    }

    private Invocation invocation(Destinations destinations) {
        Context context = context();
        return new Invocation(
                mirror(),
                new ConfiguredEndpoint(options, context.environment()),
                destinations,
                context.clock(),
                context::stamp,
                this::note,
                context.console().isTerminal(),
                false);
    }

    protected final Destination open(boolean create) {
        return invocation().open(create);
    }

    protected final Destination openReadable(Optional<String> mirror) {
        return invocation().openReadable(mirror);
    }
}
