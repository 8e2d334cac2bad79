// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.controller.ProducerIdDrain;
import io.kmirrord.daemon.coordinator.CoordinatorStatus;
import io.kmirrord.daemon.coordinator.MirrorCoordinator;
import io.kmirrord.daemon.coordinator.consistent.Clients;
import io.kmirrord.daemon.coordinator.heartbeat.ForgottenFences;
import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatWriter;
import io.kmirrord.daemon.coordinator.heartbeat.HoldWatch;
import io.kmirrord.daemon.coordinator.job.AdminDestination;
import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.sync.accounts.AdminAccounts;
import io.kmirrord.daemon.coordinator.sync.acls.AdminAcls;
import io.kmirrord.daemon.coordinator.sync.configs.AdminConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.DestinationConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.AdminGroups;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.GroupCommits;
import io.kmirrord.daemon.coordinator.sync.groups.GroupSync;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.coordinator.sync.groups.ProducerCommits;
import io.kmirrord.daemon.coordinator.sync.groups.ShareCommits;
import io.kmirrord.daemon.coordinator.sync.groups.StopSettling;
import io.kmirrord.daemon.coordinator.topics.RecoveredAccess;
import io.kmirrord.daemon.coordinator.watch.DiskWatch;
import io.kmirrord.daemon.datapath.EngineSources;
import io.kmirrord.daemon.datapath.partition.Engine;
import io.kmirrord.daemon.datapath.partition.GroupSettling;
import io.kmirrord.daemon.datapath.partition.LocalLeadership;
import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.datapath.salvage.SalvageRoom;
import io.kmirrord.daemon.node.DaemonFindings;
import io.kmirrord.daemon.node.check.SourceChecks;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot;
import io.kmirrord.daemon.node.rehearsal.Rehearser;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.assessment.RecoverySearch;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.AllowedAddresses;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateView;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.statetopic.RpoRules;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.statetopic.cluster.Cluster;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs heartbeats and the coordination of mirrors. Confined to the node queue. */
final class Coordination implements AutoCloseable {
    private static final Duration HEARTBEAT_TIMEOUT = HeartbeatWriter.INTERVAL.multipliedBy(2);
    private static final Duration ADMIN_CLOSE = Duration.ofSeconds(1);
    /** The time that a stop waits for group coordinators that are down. */
    private static final Duration SETTLING_PATIENCE = Duration.ofSeconds(10);

    /**
     * The partitions of a command reach each step within milliseconds. If the first went ahead alone, it would stay ahead, and double
     * the controller writes and state transactions of every later step.
     */
    private static final Executor GATHERING =
            CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

    private final StateTopic topic;
    private final StateWriter heartbeats;
    private final StateWriter probes;
    private final ControllerCalls controller;
    private final MirrorCoordinator mirrors;
    private final DiskWatch disks;
    private final RecoveredAccess recovered;

    private final Cluster cluster;
    private final ProducerIdDrain drain;
    private final ClusterConfigs configs;
    private final EngineSources sources = new EngineSources();
    private final ForgottenFences forgotten;
    private final HoldWatch holds;
    private final HeartbeatWriter heartbeatWriter;
    private final Rehearser rehearser;
    private final GroupSettling settling;
    private final String stateTopic;
    private final Set<Integer> led = new HashSet<>();

    Coordination(
            DaemonConfig config,
            BridgeClient bridge,
            EventQueue node,
            Response.Hello hello,
            StateTopic topic,
            StateWriter writer,
            AllowedAddresses addresses,
            SourceClients sourceClients,
            NettyResources network) {
        this.topic = topic;
        controller = new ControllerCalls(bridge, config.runtime().backoff(), GATHERING);
        StateTopicConfig impatient = config.destination().state().withTimeout(HEARTBEAT_TIMEOUT);
        heartbeats = StateClients.plainWriter(impatient, topic);
        probes = StateClients.plainWriter(impatient, topic);
        cluster = Cluster.connect(config.destination().client(), Calls::failure);
        drain = new ProducerIdDrain(config.destination().client());
        stateTopic = config.destination().stateTopic();
        AdminDestination destination =
                new AdminDestination(cluster, drain, config.destination().client(), stateTopic);
        Supplier<Cluster> shared = () -> cluster;
        configs = new DestinationConfigs(new AdminConfigs(shared), stateTopic);
        ClusterGroups groups = new AdminGroups(GroupType.CONSUMER, Role.DAEMON, shared);
        ClusterGroups shares = new AdminGroups(GroupType.SHARE, Role.DAEMON, shared);
        Function<String, GroupCommits> commits =
                mirror -> new ProducerCommits(config.destination().client(), cluster, idOfGroups(stateTopic, mirror));
        CoordinatorParts parts = new CoordinatorParts(
                node,
                topic,
                writer,
                probes,
                controller,
                sources,
                destination,
                groups,
                shares,
                configs,
                new AdminAccounts(shared),
                new AdminAcls(shared),
                (type, mirror) -> type == GroupType.SHARE ? new ShareCommits(cluster) : commits.apply(mirror),
                stateTopic,
                config.destination().progressTopic(),
                hello.nodeId(),
                new CoordinatorParts.Timing(
                        config.runtime().discoveryInterval(), CoordinatorParts.Timing.DEFAULT.watch()),
                config.runtime().backoff(),
                System::currentTimeMillis,
                System::nanoTime);
        mirrors = new MirrorCoordinator(
                parts,
                config.cleanup(),
                () -> new Clients(sourceClients, network, config.destination().state(), cluster));
        mirrors.start();
        recovered = new RecoveredAccess(parts);
        disks = new DiskWatch(
                parts,
                cluster,
                config.destination().client(),
                () -> mirrors.coordinated().keySet());
        forgotten = new ForgottenFences(node, bridge, topic);
        forgotten.start();
        holds = new HoldWatch(node, bridge, topic, System::currentTimeMillis);
        holds.start();
        rehearser = new Rehearser(config, hello.nodeId(), bridge, topic, cluster);
        topic.listen(rehearser);
        heartbeatWriter = startHeartbeats(config, bridge, parts, addresses);
        settling = settling(
                writer,
                groups,
                shares,
                mirror ->
                        new ProducerCommits(config.destination().client(), cluster, idOfStops(parts.nodeId(), mirror)));
    }

    Response.BridgeState bridgeState() {
        return heartbeatWriter.bridgeState();
    }

    private HeartbeatWriter startHeartbeats(
            DaemonConfig config, BridgeClient bridge, CoordinatorParts parts, AllowedAddresses addresses) {
        HeartbeatWriter started = new HeartbeatWriter(
                parts.queue(),
                bridge,
                topic,
                heartbeats,
                parts.writer(),
                new HeartbeatWriter.Self(
                        parts.nodeId(),
                        host(),
                        Version.BUILD.text(),
                        addresses,
                        new SalvageRoom(config.destination().salvageDir())),
                mirrors::coordinated,
                forgotten::topics,
                holds::topics,
                holds::moved,
                rehearser::last,
                config.runtime().heartbeatInterval(),
                System::currentTimeMillis);
        started.start();
        return started;
    }

    private GroupSettling settling(
            StateWriter writer, ClusterGroups groups, ClusterGroups shares, Function<String, GroupCommits> commits) {
        StopSettling groupSettling = new StopSettling(
                GroupType.CONSUMER, topic, writer, groups, this::fence, commits, SETTLING_PATIENCE, GATHERING);
        StopSettling shareSettling = new StopSettling(
                GroupType.SHARE,
                topic,
                writer,
                shares,
                mirror -> CompletableFuture.completedFuture(null),
                mirror -> new ShareCommits(cluster),
                SETTLING_PATIENCE,
                GATHERING);
        return (mirror, partition) -> CompletableFuture.allOf(
                groupSettling.settle(mirror, partition), shareSettling.settle(mirror, partition));
    }

    private CompletableFuture<Void> fence(String mirror) {
        return Calls.start(() -> cluster.call(
                "fencing the group sync",
                client -> client.fenceProducers(List.of(idOfGroups(stateTopic, mirror)))
                        .all()));
    }

    /** Transactional id of a mirror's group offsets: under the prefix that the daemons' principal may already write to. */
    private static String idOfGroups(String stateTopic, String mirror) {
        return "kmirrord-" + stateTopic + "-groups-" + mirror;
    }

    private String idOfStops(int nodeId, String mirror) {
        return "kmirrord-" + stateTopic + "-stops-" + nodeId + "-" + mirror;
    }

    /** Thread-safe. */
    Rehearsal rehearsal() {
        return rehearser.last();
    }

    HoldWatch holds() {
        return holds;
    }

    GroupSettling settling() {
        return settling;
    }

    /** Configs of the topics of this cluster. */
    ClusterConfigs configs() {
        return configs;
    }

    /** Lists the topics of this cluster. Thread-safe; blocks. */
    Set<UUID> topicIds() {
        return cluster.topicsById().keySet();
    }

    /** Name of this host, for operators. */
    static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            // Only shown to operators.
            return String.valueOf(e.getMessage());
        }
    }

    SourceChecks.Starts starts() {
        return mirrors::checkStart;
    }

    RecoveredAccess recovered() {
        return recovered;
    }

    ControllerCalls controller() {
        return controller;
    }

    /** The engine that knows the sources. */
    void sources(Engine engine) {
        sources.set(engine);
    }

    /** The leader of a mirror's partition of the state topic coordinates it. */
    void leaderships(List<LocalLeadership> changed) {
        boolean moved = false;
        for (LocalLeadership leadership : changed) {
            forgotten.leadership(leadership.partition(), leadership.topic(), leadership.isLed());
            holds.leadership(leadership.partition(), leadership.topic(), leadership.isLed());
            int partition = leadership.partition().partition();
            if (leadership.topic().equals(stateTopic)) {
                moved |= leadership.isLed() ? led.add(partition) : led.remove(partition);
            }
        }
        if (moved) {
            mirrors.led(led);
        }
    }

    /** Returns the metrics of the mirrors that this daemon coordinates; none are included if the state topic is lost. Thread-safe. */
    CompletableFuture<List<DaemonSnapshot.Ownership>> ownership() {
        CoordinatorStatus status = mirrors.status();
        Map<String, Coordinated> coordinated = mirrors.coordinated();
        return topic.read(view -> reports(view, coordinated.keySet()))
                .exceptionally(lost -> Map.of())
                .thenApply(reports -> coordinated.entrySet().stream()
                        .filter(mirror -> status.mirrors().contains(mirror.getKey()))
                        .map(mirror ->
                                ownership(status, mirror.getKey(), mirror.getValue(), reports.get(mirror.getKey())))
                        .toList());
    }

    private static Map<String, Map<String, RecordValue.SyncReport>> reports(StateView view, Set<String> mirrors) {
        Map<String, Map<String, RecordValue.SyncReport>> reports = new HashMap<>();
        mirrors.forEach(mirror -> reports.put(mirror, MirrorReports.of(view, mirror, RpoRules.wanted(view, mirror))));
        return reports;
    }

    private static DaemonSnapshot.Ownership ownership(
            CoordinatorStatus status,
            String mirror,
            Coordinated coordinated,
            @Nullable Map<String, RecordValue.SyncReport> read) {
        Map<String, RecordValue.SyncReport> reports = read == null ? Map.of() : read;
        int unowned = (int) status.unowned().stream()
                .filter(one -> one.mirror().equals(mirror))
                .count();
        int expected = status.expected().getOrDefault(mirror, 0);
        GroupSync.Status groups = status.groups().getOrDefault(mirror, new GroupSync.Status(0, -1));
        long nowMs = System.currentTimeMillis();
        // Before the first success, the offsets are at least as old as the lease.
        long ageMs = groups.lastMs() < 0 ? coordinated.leaseAgeMs() : Math.max(0, nowMs - groups.lastMs());
        List<Finding> findings = new ArrayList<>(DaemonFindings.ofCoordinator(coordinated, reports, nowMs));
        findings.addAll(status.inSync().getOrDefault(mirror, List.of()));
        // A topic that is not created yet counts as one that no daemon acts for.
        return new DaemonSnapshot.Ownership(
                mirror,
                Math.max(expected, unowned),
                unowned,
                StateView.counts(RecoverySearch.syncsOnly(reports).values()),
                new DaemonSnapshot.GroupFigures(groups.committed(), ageMs),
                findings,
                DaemonFindings.recoveryPoint(coordinated, findings, read != null),
                coordinated.pointAgeMs(),
                coordinated.readiness(),
                status.withoutStandby().getOrDefault(mirror, -1));
    }

    @Override
    public void close() {
        rehearser.close();
        mirrors.close();
        disks.close();
        heartbeats.close();
        probes.close();
        drain.close();
        cluster.close(ADMIN_CLOSE);
    }
}
