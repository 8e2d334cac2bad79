// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import io.kmirrord.statemachine.decision.FailureCode;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The metrics of a daemon: counts events as they occur, and polls the engine's snapshot when it is scraped. Thread-safe. */
public final class DaemonMetrics implements EngineMetrics, AutoCloseable {
    private static final Duration[] APPEND_BUCKETS = {
        Duration.ofNanos(500_000),
        Duration.ofMillis(1),
        Duration.ofMillis(2),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(20),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(200),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(2),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
    };

    private final PrometheusMeterRegistry registry;
    private final SnapshotCache snapshots;
    private final SnapshotGauges gauges;
    private final Map<String, CopyMeters> copies = new ConcurrentHashMap<>();

    /**
     * Registers the metrics without labels; labelled series start with their first value.
     *
     * @param version of this program, for the info metric
     * @param partitionSeriesMax partitions that get series of their own, 0 or more; the others appear only in the sums
     */
    public DaemonMetrics(SnapshotCache snapshots, Clock clock, String version, int partitionSeriesMax) {
        this.snapshots = snapshots;
        registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
        gauges = new SnapshotGauges(registry, partitionSeriesMax);
        // Not through the meter registry, which strips the suffix _info.
        Info.builder()
                .name(Metric.BUILD.id())
                .help(Metric.BUILD.help())
                .labelNames(Metric.BUILD.labels().toArray(String[]::new))
                .register(registry.getPrometheusRegistry())
                .addLabelValues(version);
    }

    /** Adds memory, GC, thread, file descriptor and CPU metrics of this process. To be called once. */
    public DaemonMetrics withProcess() {
        JvmGcMetrics collector = new JvmGcMetrics();
        List<MeterBinder> binders = List.of(
                new JvmMemoryMetrics(),
                collector,
                new JvmThreadMetrics(),
                new ProcessorMetrics(),
                new FileDescriptorMetrics(),
                new UptimeMetrics());
        binders.forEach(binder -> binder.bindTo(registry));
        return this;
    }

    /** Returns all metrics in the Prometheus text format 0.0.4. Blocks until the snapshot's deadline at most. */
    public String scrape() {
        SnapshotCache.Reading reading = snapshots.current();
        // One scrape at a time: rows of one snapshot never mix with those of another.
        synchronized (gauges) {
            gauges.show(reading);
            return registry.scrape();
        }
    }

    @Override
    public void fetched(String mirror, long bytes) {
        copies.computeIfAbsent(mirror, this::copyMeters).fetched.increment((double) bytes);
    }

    @Override
    public void appended(String mirror, long bytes, int batches, long nanos) {
        CopyMeters meters = copies.computeIfAbsent(mirror, this::copyMeters);
        meters.bytes.increment((double) bytes);
        meters.batches.increment(batches);
        meters.duration.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void gap(String mirror, long offsets) {
        counter(Metric.GAPS, mirror).increment();
        counter(Metric.GAP_OFFSETS, mirror).increment((double) offsets);
    }

    @Override
    public void failed(String mirror, FailureCode code) {
        counter(Metric.FAILURES, mirror, code.name()).increment();
    }

    @Override
    public void verified(String mirror, long bytes) {
        counter(Metric.VERIFIED_BYTES, mirror).increment((double) bytes);
    }

    @Override
    public void forget(String mirror) {
        for (Meter meter : registry.getMeters()) {
            if (mirror.equals(meter.getId().getTag("mirror"))) {
                registry.remove(meter);
            }
        }
        // Removed last, so that a concurrent append cannot leave meters in this map that the registry no longer has.
        copies.remove(mirror);
    }

    private CopyMeters copyMeters(String mirror) {
        Timer duration = Timer.builder(Metric.APPEND_DURATION.id())
                .description(Metric.APPEND_DURATION.help())
                .tags(Metric.APPEND_DURATION.tags(mirror))
                .serviceLevelObjectives(APPEND_BUCKETS)
                .register(registry);
        return new CopyMeters(
                counter(Metric.FETCHED_BYTES, mirror),
                counter(Metric.APPENDED_BYTES, mirror),
                counter(Metric.APPENDED_BATCHES, mirror),
                duration);
    }

    private Counter counter(Metric metric, String... labelValues) {
        return Counter.builder(metric.id())
                .description(metric.help())
                .tags(metric.tags(labelValues))
                .register(registry);
    }

    private record CopyMeters(Counter fetched, Counter bytes, Counter batches, Timer duration) {}

    /** Closes the registry; a later scrape is empty. Idempotent. */
    @Override
    public void close() {
        registry.close();
    }
}
