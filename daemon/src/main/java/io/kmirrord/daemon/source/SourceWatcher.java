// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.daemon.threads.CpuShare;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.NoBrokerException;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests the source's topic metadata about once a second, less often for thousands, sooner on request, one request at a time. Confined to
 * its queue, except for {@link #refresh}, {@link #answer}, {@link #unlessLost} and {@link #awaySinceMs}.
 */
@SuppressWarnings("UndefinedEquals") // Futures are distinguished by identity.
public final class SourceWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(SourceWatcher.class);
    /** A requested refresh is sent at least this long after the last response. */
    private static final Duration REFRESH_PAUSE = Duration.ofMillis(100);

    /** A source that is silent for this long beyond the interval is unreachable. */
    private static final Duration AWAY = Duration.ofSeconds(10);

    /** The number of probes within the time after which a source counts as unreachable. */
    private static final int PROBES = 5;

    /** The longest that a command waits for a source that is known to be lost. */
    private static final long RETURN_MS = 1_000;

    private final EventQueue queue;
    private final Duration away;
    private final WireClient source;
    private final Supplier<Set<String>> topics;
    private final Duration interval;
    private final Consumer<SourceView> listener;
    private final Consumer<String> unreachable;
    /** Wall clock; the start of the watcher before the first response. */
    private volatile long answeredMs = System.currentTimeMillis();

    private final CpuShare share = new CpuShare();
    private volatile Duration pause;

    private SourceView view = SourceView.NONE;
    private volatile @Nullable String lastProblem;
    /** Futures that wait for the next request, and for the one in flight. */
    private final Set<CompletableFuture<Void>> waiting = new LinkedHashSet<>();

    private final Set<CompletableFuture<Void>> requested = new LinkedHashSet<>();
    private long turn;
    private boolean asking;
    private boolean soon;
    private boolean probing;
    private boolean otherCluster;
    private boolean stopped;

    /**
     * Creates a watcher.
     *
     * @param topics to request; called on the queue
     * @param listener called with each view that differs from the one before, on the queue
     * @param unreachable called with the reason of each failed request that the source has not rejected, on the queue
     */
    public SourceWatcher(
            EventQueue queue,
            WireClient source,
            Supplier<Set<String>> topics,
            Duration interval,
            Consumer<SourceView> listener,
            Consumer<String> unreachable) {
        this(queue, source, topics, interval, listener, unreachable, AWAY);
    }

    SourceWatcher(
            EventQueue queue,
            WireClient source,
            Supplier<Set<String>> topics,
            Duration interval,
            Consumer<SourceView> listener,
            Consumer<String> unreachable,
            Duration away) {
        this.unreachable = unreachable;
        this.away = away;
        this.queue = queue;
        this.source = source;
        this.topics = topics;
        this.interval = interval;
        this.pause = interval;
        this.listener = listener;
    }

    /** Wall clock of the last response of any source broker, even a rejection, if another is overdue; else -1. Thread-safe. */
    public long awaySinceMs() {
        long last = answeredMs;
        return System.currentTimeMillis() - last > away.plus(pause).toMillis() ? last : -1;
    }

    /**
     * Fails with {@link NoBrokerException} if the source has stopped responding, and a new connection does not show that it is back. A
     * request would first wait for the back-off or the timeout of each broker. Sends nothing while the source responds. Thread-safe.
     */
    public CompletableFuture<Void> unlessLost() {
        boolean isAway = awaySinceMs() >= 0;
        String problem = lastProblem;
        if (!isAway && problem == null) {
            return CompletableFuture.completedFuture(null);
        }
        return source.probe()
                .copy()
                .orTimeout(RETURN_MS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> switch (Problems.unwrap(failure)) {
                    case NoBrokerException refused -> throw refused;
                    case TimeoutException _
                    when isAway ->
                        throw new NoBrokerException(
                                Objects.requireNonNullElse(
                                        problem, "no broker has responded since " + Instant.ofEpochMilli(answeredMs)),
                                null);
                    // The caller's own request finds the reason.
                    default -> null;
                });
    }

    /** Stops polling. */
    public void stop() {
        queue.post(() -> stopped = true);
    }

    /** Starts polling. To be called once. */
    public void start() {
        queue.post(this::ask);
        queue.post(this::probeIfSilent);
    }

    /**
     * Operators fail over when the source is reported as unreachable. A missing metadata response does not show that: one broker can be
     * slow, a firewall can have forgotten the connection, or the authentication can have failed.
     */
    private void probeIfSilent() {
        if (stopped) {
            return;
        }
        Duration every = away.dividedBy(PROBES);
        queue.schedule(this::probeIfSilent, every);
        if (!probing
                && !otherCluster
                && System.currentTimeMillis() - answeredMs > pause.plus(every).toMillis()) {
            probing = true;
            queue.then(source.probe(), (responded, problem) -> {
                probing = false;
                // The metadata requests log why the source is unreachable.
                if (problem == null && !otherCluster) {
                    answeredMs = System.currentTimeMillis();
                }
            });
        }
    }

    /** Requests metadata soon. Thread-safe; concurrent calls share one request. */
    public void refresh() {
        queue.post(() -> {
            if (!soon) {
                soon = true;
                if (!asking) {
                    next(REFRESH_PAUSE);
                }
            }
        });
    }

    /**
     * Requests metadata soon. Thread-safe.
     *
     * @return completes on the queue once the source has responded to a request sent after this call, and the listener has been notified of
     *     any change; also after a permanent rejection, but never while the source is unreachable, so a caller that gives up must cancel it
     */
    public CompletableFuture<Void> answer() {
        CompletableFuture<Void> answered = new CompletableFuture<>();
        queue.post(() -> waiting.add(answered));
        queue.then(answered, (nothing, cancelled) -> {
            waiting.remove(answered);
            requested.remove(answered);
        });
        refresh();
        return answered;
    }

    private void next(Duration delay) {
        long mine = ++turn;
        queue.schedule(
                () -> {
                    if (mine == turn) {
                        ask();
                    }
                },
                delay);
    }

    private void ask() {
        if (stopped) {
            return;
        }
        asking = true;
        soon = false;
        requested.addAll(waiting);
        waiting.clear();
        queue.then(source.metadata(new TopicSelection.Names(topics.get())), this::answered);
    }

    private void answered(@Nullable ClusterMetadata answer, @Nullable Throwable problem) {
        asking = false;
        share.run(() -> take(answer, problem));
        pause = share.pause(interval);
        next(soon ? REFRESH_PAUSE : pause);
    }

    private void take(@Nullable ClusterMetadata answer, @Nullable Throwable problem) {
        SourceView before = view;
        otherCluster = problem instanceof WireException wire && wire.error() == Errors.INCONSISTENT_CLUSTER_ID;
        if (answer != null) {
            answeredMs = System.currentTimeMillis();
            if (lastProblem != null) {
                LOG.info("source metadata is back");
                lastProblem = null;
            }
            view = SourceViews.after(view, answer, System.nanoTime() / 1_000_000);
        } else {
            failed(problem);
        }
        if (!view.equals(before)) {
            listener.accept(view);
        }
        if (answer != null || isFinal(problem)) {
            List<CompletableFuture<Void>> served = List.copyOf(requested);
            requested.clear();
            served.forEach(one -> one.complete(null));
        }
    }

    private void failed(@Nullable Throwable problem) {
        String text = String.valueOf(problem == null ? null : problem.getMessage());
        if (!isFinal(problem)) {
            unreachable.accept(text);
        } else if (!text.equals(lastProblem)) {
            LOG.warn("failed to fetch source metadata; retrying every {} ms: {}", interval.toMillis(), text);
        }
        lastProblem = text;
        if (problem instanceof WireException wire && isFinal(wire)) {
            view = new SourceView(
                    view.topics(),
                    view.unavailable(),
                    view.denied(),
                    view.outdated(),
                    PartitionFailures.ofSource(wire),
                    view.clusterId());
        }
    }

    private static boolean isFinal(@Nullable Throwable problem) {
        return problem instanceof WireException wire
                && (wire.category() == ErrorCategory.FATAL || wire.category() == ErrorCategory.UNAUTHENTICATED);
    }
}
