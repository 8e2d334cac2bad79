// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.Destinations;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.ProgressLines;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateView;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The context of one operation. For one thread.
 *
 * @param mirror empty if the operation is not about one mirror
 * @param stamps a new id at each call, with the time and the operator
 * @param notes receives progress and warnings
 * @param interactive whether a terminal shows the notes
 * @param quiet whether the caller reports progress and interruptions instead
 */
public record Invocation(
        String mirror,
        Endpoint cluster,
        Destinations destinations,
        Clock clock,
        Supplier<Stamp> stamps,
        Consumer<String> notes,
        boolean interactive,
        boolean quiet) {
    /** Exceeds any normal clock skew between hosts. A heartbeat beyond it is from a host without a working clock. */
    private static final long CLOCKS_MS = 3_600_000;

    private static final long UNNOTED_MS = 2_000;

    /** Returns the same context for another mirror. */
    public Invocation about(String other) {
        return new Invocation(other, cluster, destinations, clock, stamps, notes, interactive, quiet);
    }

    /** Returns the same context, for notes whose commands are for a named cluster. */
    public Invocation notingOn(String name) {
        return new Invocation(
                mirror,
                cluster,
                destinations,
                clock,
                stamps,
                line -> note(Commands.on(name, line)),
                interactive,
                quiet);
    }

    public Stamp stamp() {
        return stamps.get();
    }

    public void note(String line) {
        notes.accept(line);
    }

    /** Returns the start of a note about a step on a mirror. It names the operator's mirror, also for a step on its reverse mirror. */
    public String prefix(String verb, String stepMirror) {
        return verb + " " + (mirror.isEmpty() ? stepMirror : mirror) + ": ";
    }

    public void noteProgress(String line) {
        if (!quiet) {
            note(line);
        }
    }

    /** Runs work that is usually quick, and says what it waits for if it is not. That note comes from another thread. */
    public <T> T awaiting(String what, Supplier<T> work) {
        CompletableFuture<Boolean> late =
                new CompletableFuture<Boolean>().completeOnTimeout(true, UNNOTED_MS, TimeUnit.MILLISECONDS);
        var _ = late.thenRun(() -> noteProgress("waiting for " + what));
        try {
            return work.get();
        } finally {
            late.cancel(false);
        }
    }

    /** Opens the state topic; with {@code create}, a missing one is created. */
    public Destination open(boolean create) {
        return open(cluster, create);
    }

    /**
     * Opens the state topic of another cluster.
     *
     * @throws CliException UNSUPPORTED_RELEASE
     */
    public Destination open(Endpoint other, boolean create) {
        Destination destination = destinations.open(other.config(), create, clock);
        Optional<CliException> unsupported = unsupportedRelease(destination);
        if (unsupported.isPresent()) {
            destination.close();
            throw unsupported.get();
        }
        other.name().map(this::notingOn).orElse(this).noteIdleDaemons(destination);
        return destination;
    }

    private Optional<CliException> unsupportedRelease(Destination destination) {
        List<String> older = destination.read(view -> Releases.componentsBefore(view, Releases.OLDEST, clock.millis()));
        return older.isEmpty()
                ? Optional.empty()
                : Optional.of(CliError.UNSUPPORTED_RELEASE.with(Releases.OLDEST, Texts.some(older)));
    }

    /** Reports the daemons that would not carry out the request. */
    private void noteIdleDaemons(Destination destination) {
        var idle = new TreeMap<String, Integer>();
        destination
                .read(StateView::heartbeats)
                .forEach((node, heartbeat) -> idle.merge(heartbeat.problem(), node, Math::min));
        idle.remove("");
        idle.forEach((problem, node) -> note("the daemon on node " + node + " is inactive: " + problem));
    }

    /**
     * Opens the readable part of the destination's state, as in an outage. An unsupported release is only a warning, because a failover must not depend on an upgrade.
     *
     * @param mirror that must be readable, empty for none
     * @throws CliException LEADERLESS
     */
    public Destination openReadable(Optional<String> mirror) {
        var config = cluster.config();
        var destination = destinations.openReadable(config, clock);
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
        unsupportedRelease(destination)
                .ifPresent(e -> note("warning: " + e.detail() + "; upgrade them to " + Releases.OLDEST + " first"));
        noteIdleDaemons(destination);
        return destination;
    }

    /**
     * Returns the latest time among the clocks of the daemons' hosts and this host. A request's expiry is counted from it, because a daemon
     * would otherwise consider the request expired.
     */
    public long daemonsNowMs(Destination destination) {
        var nowMs = clock.millis();
        return destination.read(StateView::heartbeats).values().stream()
                .mapToLong(RecordValue.Heartbeat::atMs)
                .filter(atMs -> atMs > nowMs && atMs - nowMs < CLOCKS_MS)
                .max()
                .orElse(nowMs);
    }

    /** Returns a printer of progress lines, each of which starts with the prefix. */
    public ProgressLines progress(String prefix) {
        return new ProgressLines(line -> noteProgress(prefix + line), interactive, System::nanoTime);
    }

    /**
     * Starts a wait.
     *
     * @param interrupted printed if the operator interrupts it
     */
    public Waiter waiter(Destination destination, Duration timeout, String interrupted) {
        return new Waiter(destination, clock, timeout, true, progress(""), interrupted);
    }

    /** Returns the heartbeats. If this host's clock is in doubt, waits for the next ones, until {@link Heartbeats#NEXT_MS} after the opening. */
    public Heartbeats heartbeats(Destination destination) {
        Heartbeats known = heartbeatsAtHand(destination);
        long leftMs = Heartbeats.NEXT_MS - known.listenedMs();
        if (leftMs <= 0 || !known.inDoubt() || !destinations.hasLiveHeartbeats()) {
            return known;
        }
        return waiter(destination, Duration.ofMillis(leftMs).plusSeconds(1), "no heartbeat has arrived yet")
                .until(
                        () -> heartbeatsAtHand(destination),
                        seen -> !seen.inDoubt() || seen.listenedMs() >= Heartbeats.NEXT_MS);
    }

    /** Returns the heartbeats without waiting, for the steps before a failover is written. */
    public Heartbeats heartbeatsAtHand(Destination destination) {
        return new Heartbeats(
                destination.read(StateView::heartbeats),
                destination.heardMs(),
                clock.millis(),
                destination.listenedMs());
    }
}
