// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.threads.CpuShare;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.daemon.threads.TaskThread.Task;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The consistent failover of one mirror, for as long as its lease lasts. Until the mirror needs its journal, it only watches for transactions. Thread-safe. */
public final class ConsistentMirror implements AutoCloseable {
    private static final Duration FIRST = Duration.ofSeconds(1);

    private final MirrorCalls calls;
    private final Supplier<Clients> clients;
    private final Runnable discoverSoon;
    private final TransactionUses uses;
    private final TaskThread watcher;
    private @Nullable Running running;
    private boolean closed;

    private record Running(TaskThread thread, Supervisor supervisor, Task supervise) {}

    public ConsistentMirror(MirrorCalls calls, Supplier<Clients> clients, Runnable discoverSoon) {
        this.calls = calls;
        this.clients = clients;
        this.discoverSoon = discoverSoon;
        uses = new TransactionUses(calls.state());
        watcher = new TaskThread("kmirrord-transactions-" + calls.mirror(), "mirror " + calls.mirror());
        TransactionWatch watch = new TransactionWatch(
                calls.state(), TransactionWatch.Leaders.of(calls.parts().destination()), uses, this::supervise);
        CpuShare share = new CpuShare();
        watcher.after(
                FIRST, new Task("search for transactions", false, calls.parts().backoff(), () -> {
                    share.run(watch::run);
                    return share.pause(calls.parts().timing().watch());
                }));
    }

    /** Returns whether a mirror's journal is on, or has not been cleaned up since it was. Runs on the view's thread. */
    public static boolean isNeeded(StateView view, String mirror) {
        return Consistency.isOn(view, mirror)
                || !SyncReports.of(view, mirror, Supervisor.IN_USE).isEmpty();
    }

    /** Checks what the mirror needs now. Does not block. */
    public void supervise() {
        running().ifPresent(parts -> parts.thread().soon(parts.supervise()));
    }

    /** Serves a request. Does not block. */
    public void serve(RecordKey.Request key, DaemonRequest.ScopedFailover request) {
        running()
                .ifPresent(parts -> parts.thread()
                        .soon(new Task(
                                "consistent failover",
                                true,
                                calls.parts().backoff(),
                                request.sets() == DaemonRequest.ScopedFailover.Sets.ALL_OR_NONE
                                        ? new FailoverRequest(calls, parts.supervisor(), key, request)::run
                                        : new SetsRequest(calls, parts.supervisor(), key, request)::run)));
    }

    /** Returns when a recovery point was last found; empty unless the mirror needs one. */
    public synchronized Optional<Coordinated.Round> lastSearch() {
        return running == null ? Optional.empty() : running.supervisor().lastSearch();
    }

    /** Returns {@link Coordinated#pointAgeMs}. */
    public synchronized long pointAgeMs() {
        return running == null ? -1 : running.supervisor().pointAgeMs();
    }

    private synchronized Optional<Running> running() {
        if (running == null && !closed) {
            Supervisor supervisor = new Supervisor(calls, clients.get(), uses, discoverSoon);
            running = new Running(
                    new TaskThread("kmirrord-failover-" + calls.mirror(), "mirror " + calls.mirror()),
                    supervisor,
                    new Task("consistent failover", false, calls.parts().backoff(), supervisor::run));
        }
        return Optional.ofNullable(running);
    }

    /** Closes this, and deletes the journal because the mirror has been deleted. Does not block. */
    public synchronized void discard() {
        close();
        if (running != null) {
            Threads.start("kmirrord-failover-" + calls.mirror(), running.supervisor()::discard);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        watcher.close();
        if (running != null) {
            running.thread().close();
            running.supervisor().close();
        }
    }
}
