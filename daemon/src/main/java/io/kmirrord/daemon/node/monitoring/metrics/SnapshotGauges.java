// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.statemachine.StateName;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;

/**
 * The gauges that expose a snapshot. Each update replaces all rows, so that a partition that has moved leaves no stale series. Not
 * thread-safe.
 */
final class SnapshotGauges {
    private static final double MS_PER_SECOND = 1_000;

    private final MeterRegistry registry;
    private final int partitionSeriesMax;
    private final Map<Metric, MultiGauge> families = new EnumMap<>(Metric.class);
    private final Map<String, AtomicLong> hookFailures = new HashMap<>();
    private volatile SnapshotCache.Reading reading = new SnapshotCache.Reading(DaemonSnapshot.NONE, Duration.ZERO);

    SnapshotGauges(MeterRegistry registry, int partitionSeriesMax) {
        this.registry = registry;
        this.partitionSeriesMax = partitionSeriesMax;
        single(Metric.PARTITION_SERIES_LEFT_OUT, this::leftOut);
        single(Metric.FETCH_MEMORY_USED, now -> now.snapshot().fetchMemory().used());
        single(Metric.FETCH_MEMORY_LIMIT, now -> now.snapshot().fetchMemory().limit());
        single(Metric.CATCH_UP_LIMIT, now -> now.snapshot().limits().catchUpBytesPerSecond());
        single(Metric.BRIDGE_CONNECTED, now -> flag(now.snapshot().bridge().connected()));
        single(Metric.BRIDGE_LINKED, now -> flag(now.snapshot().bridge().linked()));
        single(
                Metric.STATE_TOPIC_HEALTHY,
                now -> flag(now.snapshot().stateTopic().healthy()));
        FunctionCounter.builder(
                        Metric.STATE_RECORDS_SKIPPED.id(),
                        this,
                        gauges -> gauges.reading.snapshot().stateTopic().unreadable())
                .description(Metric.STATE_RECORDS_SKIPPED.help())
                .register(registry);
        single(Metric.SNAPSHOT_AGE, now -> now.age().toMillis() / MS_PER_SECOND);
    }

    void show(SnapshotCache.Reading now) {
        reading = now;
        DaemonSnapshot snapshot = now.snapshot();
        SortedMap<String, MirrorLag> mirrors = MirrorLag.of(snapshot.partitions());
        states(mirrors);
        perMirror(Metric.MIRROR_LAG_SUM_RECORDS, mirrors, lag -> lag.records().sum());
        perMirror(Metric.MIRROR_LAG_MAX_RECORDS, mirrors, lag -> lag.records().max());
        perMirror(Metric.MIRROR_LAG_SUM_SECONDS, mirrors, lag -> lag.millis().sum() / MS_PER_SECOND);
        perMirror(Metric.MIRROR_LAG_MAX_SECONDS, mirrors, lag -> lag.millis().max() / MS_PER_SECOND);
        perMirror(Metric.MIRROR_LAG_UNKNOWN, mirrors, MirrorLag::unknown);
        perMirror(Metric.SOURCE_AWAY, mirrors, lag -> lag.sourceAwayMs() / MS_PER_SECOND);
        perMirror(Metric.COPY_DIFFERENCES, mirrors, MirrorLag::differences);
        perMirror(Metric.VERIFY_AGE, mirrors, lag -> lag.verifiedAgeMs() / MS_PER_SECOND);
        // In a fixed order, not the worst first: a selection that changes with the lag would keep creating new series.
        List<PartitionRow> shown = snapshot.partitions().stream()
                .sorted()
                .limit(partitionSeriesMax)
                .toList();
        perPartition(Metric.PARTITION_LAG_RECORDS, shown, PartitionRow::lagRecords);
        perPartition(Metric.PARTITION_LAG_SECONDS, shown, row -> row.lagMs() / MS_PER_SECOND);
        perPartition(
                Metric.PARTITION_VERIFIED_OFFSET, shown, row -> row.verified().offset());
        Map<String, DaemonSnapshot.Ownership> coordinated = new TreeMap<>();
        snapshot.ownership().forEach(owned -> coordinated.put(owned.mirror(), owned));
        perMirror(Metric.PARTITIONS_EXPECTED, coordinated, DaemonSnapshot.Ownership::expected);
        perMirror(Metric.PARTITIONS_UNOWNED, coordinated, DaemonSnapshot.Ownership::unowned);
        perMirror(
                Metric.GROUP_OFFSETS_COMMITTED,
                coordinated,
                owned -> owned.groups().committed());
        perMirror(Metric.GROUP_SYNC_AGE, coordinated, owned -> owned.groups().ageMs() / MS_PER_SECOND);
        perMirror(Metric.RECOVERY_POINT, coordinated, DaemonSnapshot.Ownership::recoveryPoint);
        perMirror(Metric.RECOVERY_POINT_AGE, coordinated, owned -> owned.recoveryPointAgeMs() / MS_PER_SECOND);
        perMirror(Metric.WITHOUT_STANDBY, coordinated, DaemonSnapshot.Ownership::withoutStandby);
        perMirror(Metric.RPO_USED, snapshot.rpoUsed(), Double::doubleValue);
        notSynced(snapshot);
        readiness(snapshot);
        findings(snapshot);
        limited(snapshot);
        certificates(snapshot);
        bridge(snapshot.bridge().state());
    }

    /** A counter keeps its value while the bridge does not report, so that Prometheus sees a reset only when the broker restarts. */
    private void bridge(Response.BridgeState state) {
        state.hooks()
                .forEach(hook -> hookFailures
                        .computeIfAbsent(hook.hook(), this::hookCounter)
                        .set(hook.failures()));
        List<MultiGauge.Row<?>> free = new ArrayList<>();
        List<MultiGauge.Row<?>> floors = new ArrayList<>();
        for (Response.LogDir dir : state.logDirs()) {
            free.add(row(Metric.LOG_DIR_FREE, (double) dir.freeBytes(), dir.path()));
            floors.add(row(Metric.LOG_DIR_FLOOR, (double) dir.floorBytes(), dir.path()));
        }
        replace(Metric.LOG_DIR_FREE, free);
        replace(Metric.LOG_DIR_FLOOR, floors);
    }

    private AtomicLong hookCounter(String hook) {
        AtomicLong count = new AtomicLong();
        FunctionCounter.builder(Metric.HOOK_FAILURES.id(), count, AtomicLong::doubleValue)
                .description(Metric.HOOK_FAILURES.help())
                .tags(Metric.HOOK_FAILURES.tags(hook))
                .register(registry);
        return count;
    }

    private double leftOut(SnapshotCache.Reading now) {
        return Math.max(0, now.snapshot().partitions().size() - partitionSeriesMax);
    }

    /** Every state has a series, even at 0, because an alert on an absent series would never fire. */
    private void states(SortedMap<String, MirrorLag> mirrors) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        mirrors.forEach((mirror, figures) -> {
            for (StateName state : StateName.values()) {
                rows.add(row(Metric.PARTITIONS, figures.partitions(state), mirror, state.name()));
            }
        });
        replace(Metric.PARTITIONS, rows);
    }

    /** Exposes one series for each mirror. A negative value is unknown, and gets no series. */
    private <T> void perMirror(Metric metric, Map<String, T> mirrors, ToDoubleFunction<T> value) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        mirrors.forEach((mirror, figures) -> {
            double figure = value.applyAsDouble(figures);
            if (figure >= 0) {
                rows.add(row(metric, figure, mirror));
            }
        });
        replace(metric, rows);
    }

    /** Like {@link #perMirror}, for each partition. */
    private void perPartition(Metric metric, List<PartitionRow> partitions, ToDoubleFunction<PartitionRow> value) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (PartitionRow partition : partitions) {
            double figure = value.applyAsDouble(partition);
            if (figure >= 0) {
                rows.add(row(
                        metric, figure, partition.mirror(), partition.topic(), String.valueOf(partition.partition())));
            }
        }
        replace(metric, rows);
    }

    private void notSynced(DaemonSnapshot snapshot) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        snapshot.ownership()
                .forEach(owned -> owned.notSynced()
                        .forEach((reason, count) -> rows.add(row(Metric.NOT_SYNCED, count, owned.mirror(), reason))));
        replace(Metric.NOT_SYNCED, rows);
    }

    private void readiness(DaemonSnapshot snapshot) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (DaemonSnapshot.Ownership owned : snapshot.ownership()) {
            if (owned.readiness().evaluated()) {
                rows.add(row(Metric.READINESS_ITEMS, owned.readiness().open().size(), owned.mirror(), "open"));
                rows.add(row(Metric.READINESS_ITEMS, owned.readiness().unknown().size(), owned.mirror(), "unknown"));
            }
        }
        replace(Metric.READINESS_ITEMS, rows);
    }

    private void findings(DaemonSnapshot snapshot) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        BiConsumer<String, List<Finding>> add = (mirror, findings) -> findings.forEach(finding -> rows.add(
                row(Metric.FINDINGS, finding.count(), mirror, finding.code().name(), finding.reason())));
        snapshot.findings().forEach(add);
        snapshot.ownership().forEach(owned -> add.accept(owned.mirror(), owned.findings()));
        replace(Metric.FINDINGS, rows);
    }

    private void limited(DaemonSnapshot snapshot) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        snapshot.limits()
                .waiting()
                .forEach((mirror, counts) -> counts.forEach((limit, count) -> rows.add(row(
                        Metric.LIMITED_PARTITIONS, count, mirror, limit.name().toLowerCase(Locale.ROOT)))));
        replace(Metric.LIMITED_PARTITIONS, rows);
    }

    private void certificates(DaemonSnapshot snapshot) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        snapshot.certificates()
                .forEach((usedFor, certificate) -> rows.add(row(
                        Metric.CERTIFICATE_EXPIRY,
                        (double) certificate.expires().getEpochSecond(),
                        usedFor,
                        certificate.file())));
        replace(Metric.CERTIFICATE_EXPIRY, rows);
    }

    private void replace(Metric metric, List<MultiGauge.Row<?>> rows) {
        families.computeIfAbsent(
                        metric,
                        made -> MultiGauge.builder(made.id())
                                .description(made.help())
                                .register(registry))
                .register(rows, true);
    }

    private static MultiGauge.Row<?> row(Metric metric, double value, String... labelValues) {
        return MultiGauge.Row.of(metric.tags(labelValues), value);
    }

    private void single(Metric metric, ToDoubleFunction<SnapshotCache.Reading> value) {
        Gauge.builder(metric.id(), () -> value.applyAsDouble(reading))
                .description(metric.help())
                .register(registry);
    }

    private static double flag(boolean set) {
        return set ? 1 : 0;
    }
}
