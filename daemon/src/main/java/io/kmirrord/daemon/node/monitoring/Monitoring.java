// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring;

import io.kmirrord.daemon.node.monitoring.http.HealthChecks;
import io.kmirrord.daemon.node.monitoring.http.MonitoringPages;
import io.kmirrord.daemon.node.monitoring.http.MonitoringServer;
import io.kmirrord.daemon.node.monitoring.http.QueueProbe;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonMetrics;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot;
import io.kmirrord.daemon.node.monitoring.metrics.EngineMetrics;
import io.kmirrord.daemon.node.monitoring.metrics.MetricsSource;
import io.kmirrord.daemon.node.monitoring.metrics.SnapshotCache;
import io.kmirrord.daemon.node.monitoring.systemd.ServiceNotifier;
import io.kmirrord.protocol.Endpoint;
import io.micrometer.core.instrument.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Serves the monitoring pages and notifies systemd. Create it before the engine, which records into {@link #events}. Call {@link #running}
 * once the engine exists, and {@link #stopping} and {@link #close} at shutdown. Thread-safe.
 */
public final class Monitoring implements AutoCloseable {
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(5);

    private final DaemonMetrics metrics;
    private final MonitoringServer server;
    private final ServiceNotifier notifier;
    /** Empty until the engine exists. The metrics are created first, because the engine records into them. */
    private volatile MetricsSource engine = () -> CompletableFuture.completedFuture(DaemonSnapshot.NONE);

    private volatile List<QueueProbe> queues = List.of();

    /**
     * Serves the pages; not ready until {@link #running}.
     *
     * @param listen the setting {@code http.listen}
     * @param version of this program
     * @param partitionSeriesMax the setting {@code metrics.partition.series.max}
     * @throws IOException when that address cannot be listened on; the message names it and gives the remedy
     */
    public Monitoring(Endpoint listen, String version, int partitionSeriesMax) throws IOException {
        SnapshotCache snapshots = new SnapshotCache(() -> engine.snapshot(), System::nanoTime, SNAPSHOT_TIMEOUT);
        metrics = new DaemonMetrics(snapshots, Clock.SYSTEM, version, partitionSeriesMax).withProcess();
        try {
            server = new MonitoringServer(
                    listen,
                    new MonitoringPages(
                            metrics::scrape,
                            () -> HealthChecks.liveness(queues, QUEUE_TIMEOUT),
                            () -> Stream.concat(
                                            HealthChecks.readiness(snapshots.current()).stream(),
                                            engine.faults().stream())
                                    .toList(),
                            () -> Stream.concat(
                                            HealthChecks.notes(snapshots.current()).stream(), engine.notes().stream())
                                    .toList(),
                            mirror -> engine.activity(mirror)));
        } catch (IOException e) {
            metrics.close();
            throw e;
        }
        notifier = ServiceNotifier.fromEnvironment();
    }

    /** Returns the event counters of the engine. */
    public EngineMetrics events() {
        return metrics;
    }

    /**
     * Starts exposing the engine's state, and notifies systemd that the service is ready.
     *
     * @param present supplies the engine's state
     * @param eventQueues must make progress, or the daemon is restarted
     */
    public void running(MetricsSource present, List<QueueProbe> eventQueues) {
        engine = present;
        queues = List.copyOf(eventQueues);
        notifier.ready(() -> HealthChecks.liveness(queues, QUEUE_TIMEOUT));
    }

    /** To be called first when the process ends. Blocks for a second at most. */
    public void stopping() {
        notifier.stopping();
    }

    /** Returns within 1 s. Idempotent. */
    @Override
    public void close() {
        notifier.close();
        server.close();
        metrics.close();
    }
}
