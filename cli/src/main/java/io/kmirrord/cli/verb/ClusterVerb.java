// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.Heartbeats;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.OutputFormat;
import io.kmirrord.cli.io.VersionProvider;
import io.kmirrord.cli.progress.ProgressLines;
import io.kmirrord.cli.progress.Waiter;
import io.kmirrord.cli.report.Report;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StatePartitions;
import io.kmirrord.statemachine.view.StateView;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A verb that talks to the destination. */
@Command(mixinStandardHelpOptions = true, versionProvider = VersionProvider.class)
abstract class ClusterVerb implements Callable<Integer> {
    /** More than clocks of hosts differ by: beyond it a heartbeat is of a host without a clock. */
    private static final long CLOCKS_MS = 3_600_000;

    /** Set by the parser. */
    @Spec
    CommandSpec spec = CommandSpec.create();

    @Mixin
    private ClusterOptions after = new ClusterOptions();

    /** Set when the command begins to run. */
    private ClusterOptions options = new ClusterOptions();

    @Override
    public final Integer call() {
        options = after.or(Program.of(spec).options()).resolved(context().environment());
        try {
            return run();
        } catch (CliException e) {
            throw options().naming(e, context().environment());
        }
    }

    /** Does it; returns the exit code. */
    abstract int run();

    final Context context() {
        return Program.of(spec).context();
    }

    final ClusterOptions options() {
        return options;
    }

    final OutputFormat format() {
        return options().output();
    }

    final Destination open(boolean create) {
        return open(options(), create);
    }

    final Destination open(ClusterOptions cluster, boolean create) {
        var config = cluster.destination(context().environment());
        var destination =
                context().destinations().open(config, create, context().clock());
        noteIdleDaemons(destination);
        return destination;
    }

    /** Says which daemons would not carry out what is requested. */
    private void noteIdleDaemons(Destination destination) {
        var idle = new TreeMap<String, Integer>();
        destination
                .read(StateView::heartbeats)
                .forEach((node, heartbeat) -> idle.merge(heartbeat.problem(), node, Math::min));
        idle.remove("");
        idle.forEach((problem, node) -> note("the daemon on node " + node + " is inactive: " + problem));
    }

    /**
     * Opens what can be read of the destination, as in an outage.
     *
     * @param mirror that must be among it, empty for none
     * @throws CliException LEADERLESS
     */
    final Destination openReadable(Optional<String> mirror) {
        var config = options().destination(context().environment());
        var destination =
                context().destinations().openReadable(config, context().clock());
        var unreadable = new TreeSet<>(destination.unreadable());
        if (mirror.isPresent() && unreadable.contains(StatePartitions.of(mirror.get()))) {
            destination.close();
            throw CliError.LEADERLESS.with(mirror.get(), StatePartitions.of(mirror.get()), config.stateTopic());
        }
        if (!unreadable.isEmpty()) {
            note("topic " + config.stateTopic() + " has no leader for "
                    + (unreadable.size() == 1 ? "partition " + unreadable.first() : "partitions " + unreadable)
                    + ": the affected state is unknown");
        }
        noteIdleDaemons(destination);
        return destination;
    }

    /**
     * Returns the time by the clock of the daemons' host that is furthest ahead, and no less than by this host's. What a request
     * may take is counted from there: a daemon would take it for expired otherwise.
     */
    final long daemonsNowMs(Destination destination) {
        var nowMs = context().clock().millis();
        return destination.read(StateView::heartbeats).values().stream()
                .mapToLong(RecordValue.Heartbeat::atMs)
                .filter(atMs -> atMs > nowMs && atMs - nowMs < CLOCKS_MS)
                .max()
                .orElse(nowMs);
    }

    final void note(String line) {
        context().console().note(line);
    }

    /** Returns a printer of progress lines, each of which starts with the prefix. */
    final ProgressLines progress(String prefix) {
        return new ProgressLines(
                line -> note(prefix + line), context().console().isTerminal(), System::nanoTime);
    }

    /**
     * Starts a wait.
     *
     * @param interrupted said if the operator interrupts it
     */
    final Waiter waiter(Destination destination, Duration timeout, String interrupted) {
        return new Waiter(destination, context().clock(), timeout, true, progress(""), interrupted);
    }

    /** Prints a result; returns its exit code. */
    final int print(Report report) {
        print(report, report::print);
        return report.exitCode();
    }

    /** Prints a result as the operator wants it: the document, or the text. */
    final void print(Object document, Supplier<String> text) {
        var format = format();
        context().console().result(format, format.isDocument() ? format.document(document) : text.get());
    }

    final Heartbeats heartbeats(Destination destination) {
        return new Heartbeats(
                destination.read(StateView::heartbeats),
                destination.heardMs(),
                context().clock().millis());
    }
}
