// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator;

import io.kmirrord.daemon.config.CleanupConfig;
import io.kmirrord.daemon.coordinator.cleanup.StateCleanup;
import io.kmirrord.daemon.coordinator.consistent.Clients;
import io.kmirrord.daemon.coordinator.consistent.ConsistentMirror;
import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatMonitor;
import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatProbes;
import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.requests.OldRequests;
import io.kmirrord.daemon.coordinator.sync.groups.GroupSync;
import io.kmirrord.daemon.coordinator.topics.StartCheck;
import io.kmirrord.daemon.coordinator.watch.ReplicaOrders;
import io.kmirrord.daemon.coordinator.watch.Watchdog;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordinates the mirrors whose partition of the state topic the local broker leads: that leadership is the lease. Each write is decided
 * after a read to the end of that partition; a predecessor's unfinished work is completed, not repeated. The coordinator does nothing while
 * the state topic's health is in doubt.
 *
 * <p>Confined to its queue, except for {@link #start} and {@link #status}; each {@link MirrorLease} has threads of its own.
 */
public final class MirrorCoordinator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorCoordinator.class);

    private static final Duration CLEAR_AWAY = Duration.ofSeconds(10);

    private final CoordinatorParts parts;
    private final Supplier<Clients> clients;
    private final HeartbeatMonitor heartbeats;
    private final HeartbeatProbes probes;
    private final ReplicaOrders replicaOrders;
    private final Watchdog watchdog;
    private final StateCleanup cleanup;
    private final TaskThread cleanupThread = new TaskThread("kmirrord-cleanup", "state topic");
    private final OldRequests oldRequests = new OldRequests();
    private final Map<String, MirrorLease> leases = new ConcurrentHashMap<>();
    private Set<String> mirrors = Set.of();
    private Set<String> consistent = Set.of();
    /** A write waits for as long as the state topic is unavailable. */
    private boolean clearing;

    private volatile Set<Integer> led = Set.of();
    private volatile boolean healthy;
    private volatile CoordinatorStatus status = CoordinatorStatus.NONE;

    /** @param clients called only for a mirror that uses consistent failover */
    public MirrorCoordinator(CoordinatorParts parts, CleanupConfig cleanup, Supplier<Clients> clients) {
        this.parts = parts;
        this.clients = clients;
        this.heartbeats = new HeartbeatMonitor(parts.nodeId());
        this.probes = new HeartbeatProbes(parts.queue(), parts.probes());
        this.replicaOrders = new ReplicaOrders(parts, heartbeats);
        this.watchdog = new Watchdog(parts, heartbeats, replicaOrders);
        this.cleanup = new StateCleanup(parts, cleanup, this::coordinates);
    }

    /** Follows the state topic and starts monitoring. To be called once, on any thread. */
    public void start() {
        parts.topic().listen(new StateTopic.Listener() {
            @Override
            public void changed(StateView view, List<StateRecord> records) {
                MirrorCoordinator.this.read(view, records);
            }

            @Override
            public void health(Health health) {
                parts.queue().post(() -> {
                    healthy = health.isHealthy();
                    settle();
                });
            }
        });
        parts.queue().post(this::watch);
        parts.queue().repeat(this::clearAway, CLEAR_AWAY);
        Duration interval = cleanup.interval();
        cleanupThread.after(
                interval, new TaskThread.Task("cleanup", false, new Backoff(interval, interval), cleanup::run));
    }

    /**
     * Sets the partitions of the state topic that the local broker leads; none without the bridge. To be called on the queue, with each
     * change.
     */
    public void led(Set<Integer> statePartitions) {
        led = Set.copyOf(statePartitions);
        settle();
    }

    /** Ends all leases. To be called on the queue. */
    @Override
    public void close() {
        led = Set.of();
        leases.values().forEach(MirrorLease::close);
        leases.clear();
        cleanupThread.close();
    }

    /** Returns the latest status. Thread-safe. */
    public CoordinatorStatus status() {
        return status;
    }

    /** Returns the ages of the last successful rounds, by coordinated mirror. Thread-safe. */
    public Map<String, Coordinated> coordinated() {
        Map<String, Coordinated> all = new HashMap<>();
        leases.forEach((mirror, lease) -> all.put(mirror, lease.coordinated()));
        return all;
    }

    /** Runs a {@link StartCheck} on the calling thread, whichever daemon coordinates the mirror. Thread-safe; blocks. */
    public CheckOutcome.Start checkStart(
            RecordKey.Request key, DaemonRequest.CheckRequest request, SourceListing listing, SourceAdmin admin) {
        return new StartCheck(parts, heartbeats, key, request, listing, admin).run();
    }

    private boolean coordinates(String mirror) {
        return healthy && led.contains(StatePartitions.of(mirror));
    }

    private void clearAway() {
        List<StateRecord> tombstones = oldRequests.tombstones(
                this::coordinates, parts.nanos().getAsLong(), parts.nowMs().getAsLong());
        if (!tombstones.isEmpty() && !clearing) {
            clearing = true;
            parts.queue().then(parts.writer().write(tombstones), (done, problem) -> {
                clearing = false;
                if (problem != null) {
                    LOG.warn(
                            "failed to delete old requests and outcomes ({}): {}",
                            tombstones.size(),
                            problem.getMessage());
                }
            });
        }
    }

    /** On the view's thread. */
    private void read(StateView view, List<StateRecord> records) {
        long nowNs = parts.nanos().getAsLong();
        List<StateRecord> requests = (records.isEmpty() ? view.records() : records)
                .stream().filter(OldRequests::follows).toList();
        if (!requests.isEmpty()) {
            parts.queue().post(() -> requests.forEach(request -> oldRequests.take(request, nowNs)));
        }
        Map<Integer, RecordValue.Heartbeat> received = new HashMap<>();
        List<Integer> probed = new ArrayList<>();
        Set<String> starting = new HashSet<>();
        Set<String> requested = new HashSet<>();
        boolean first = records.isEmpty();
        boolean definitions = first || records.stream().anyMatch(record -> record.key() instanceof RecordKey.Mirror);
        for (StateRecord record : records) {
            HeartbeatProbes.partition(record).ifPresent(probed::add);
            if (record.key() instanceof RecordKey.Heartbeat key
                    && record.value() instanceof RecordValue.Heartbeat heartbeat) {
                received.put(key.nodeId(), heartbeat);
            } else if (record.key() instanceof RecordKey.Request key
                    && record.value() instanceof DaemonRequest.TopicStart) {
                starting.add(key.mirror());
            } else if (record.key() instanceof RecordKey.Request key
                    && record.value() instanceof DaemonRequest.CoordinatorRequest) {
                requested.add(key.mirror());
            }
        }
        if (first) {
            received.putAll(view.heartbeats());
        }
        List<String> names = definitions ? view.mirrors() : List.of();
        Set<String> needed = names.stream()
                .filter(name -> ConsistentMirror.isNeeded(view, name))
                .collect(Collectors.toSet());
        if (definitions || !received.isEmpty() || !probed.isEmpty() || !starting.isEmpty() || !requested.isEmpty()) {
            parts.queue().post(() -> {
                probed.forEach(heartbeats::probed);
                received.forEach((node, heartbeat) -> heartbeats.take(node, heartbeat, nowNs));
                if (definitions) {
                    mirrors = Set.copyOf(names);
                    consistent = needed;
                    settle();
                }
                starting.forEach(mirror -> withLease(mirror, MirrorLease::starts));
                requested.forEach(mirror -> withLease(mirror, MirrorLease::requests));
            });
        }
    }

    private void withLease(String mirror, Consumer<MirrorLease> what) {
        MirrorLease lease = leases.get(mirror);
        if (lease != null) {
            what.accept(lease);
        }
    }

    /** Starts and ends leases. */
    private void settle() {
        Set<String> mine = new HashSet<>();
        if (healthy) {
            mirrors.stream()
                    .filter(mirror -> led.contains(StatePartitions.of(mirror)))
                    .forEach(mine::add);
        }
        leases.entrySet().removeIf(entry -> {
            boolean over = !mine.contains(entry.getKey());
            if (over && healthy && !mirrors.contains(entry.getKey())) {
                LOG.info("mirror {} was deleted", entry.getKey());
                entry.getValue().discard();
            } else if (over) {
                LOG.info("mirror {}: another daemon is the coordinator now", entry.getKey());
                entry.getValue().close();
            }
            return over;
        });
        for (String mirror : mine) {
            if (!leases.containsKey(mirror)) {
                LOG.info("mirror {}: this daemon is the coordinator", mirror);
                leases.put(mirror, new MirrorLease(parts, mirror, heartbeats, clients));
            }
            if (consistent.contains(mirror)) {
                withLease(mirror, MirrorLease::consistency);
            }
        }
    }

    private void watch() {
        if (healthy) {
            watchdog.check(Set.copyOf(leases.keySet()), this::report);
            replicaOrders.check(led);
            probes.write(heartbeats.doubted(parts.nanos().getAsLong()));
        }
        parts.queue().schedule(this::watch, watchdog.pause());
    }

    private void report() {
        Map<String, GroupSync.Status> groups = new HashMap<>();
        Map<String, List<Finding>> inSync = new HashMap<>();
        Map<String, Integer> withoutStandby = new HashMap<>();
        leases.forEach((mirror, lease) -> {
            withoutStandby.put(mirror, lease.withoutStandby());
            groups.put(mirror, lease.groups());
            inSync.put(mirror, lease.inSync());
        });
        status = new CoordinatorStatus(
                leases.keySet(), watchdog.expected(), watchdog.unowned(), groups, inSync, withoutStandby);
    }
}
