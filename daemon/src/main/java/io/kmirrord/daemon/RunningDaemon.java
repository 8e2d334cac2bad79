// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.coordinator.heartbeat.HoldWatch;
import io.kmirrord.daemon.datapath.ProfiledSources;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.datapath.partition.EffectObserver;
import io.kmirrord.daemon.datapath.partition.Engine;
import io.kmirrord.daemon.datapath.partition.EngineParts;
import io.kmirrord.daemon.datapath.partition.LocalLeadership;
import io.kmirrord.daemon.datapath.replication.Limits;
import io.kmirrord.daemon.datapath.salvage.FreeSpace;
import io.kmirrord.daemon.datapath.salvage.SalvageInventory;
import io.kmirrord.daemon.datapath.salvage.SalvageStore;
import io.kmirrord.daemon.datapath.verify.ClusterConnector;
import io.kmirrord.daemon.datapath.verify.Verifier;
import io.kmirrord.daemon.node.DaemonStatus;
import io.kmirrord.daemon.node.ProfileReports;
import io.kmirrord.daemon.node.SourceNotes;
import io.kmirrord.daemon.node.check.DaemonPermissions;
import io.kmirrord.daemon.node.check.SourceChecks;
import io.kmirrord.daemon.node.dispatch.NodeRequests;
import io.kmirrord.daemon.node.hold.HoldService;
import io.kmirrord.daemon.node.hold.LeaderProbes;
import io.kmirrord.daemon.node.monitoring.metrics.EngineMetrics;
import io.kmirrord.daemon.node.monitoring.report.EarlierReports;
import io.kmirrord.daemon.node.monitoring.report.Reporter;
import io.kmirrord.daemon.node.rpo.RpoDestination;
import io.kmirrord.daemon.node.rpo.RpoParts;
import io.kmirrord.daemon.node.rpo.RpoSource;
import io.kmirrord.daemon.node.writable.WriteChecks;
import io.kmirrord.daemon.source.profile.SourceProfiles;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.settings.AllowedAddresses;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.statetopic.ProgressWriter;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.statetopic.permission.KafkaAuthorizer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/** Engine and coordinator of a daemon whose bridge and state topic are available. Confined to the node queue. */
final class RunningDaemon implements AutoCloseable {
    private static final int DOUBTFUL_ATTEMPTS = 6;
    private static final Duration FENCED_POLL = Duration.ofSeconds(1);

    private final StateTopic topic;
    private final StateWriter writer;
    private final ProgressWriter progress;
    private final EarlierReports earlier;
    private final Engine engine;
    private final Coordination coordination;
    private final NodeRequests requests;
    private final LeaderProbes probes;
    private final Verifier verifier;
    private final RpoDestination rpo;

    /** Starts; nothing is led before the first leadership is reported. */
    RunningDaemon(
            DaemonConfig config,
            NettyResources network,
            BridgeClient bridge,
            FetchPace pace,
            EngineMetrics metrics,
            DaemonStatus status,
            EventQueue node,
            List<EventQueue> shards,
            ExecutorService io,
            Response.Hello hello,
            StateTopic topic,
            AllowedAddresses addresses,
            SourceProfiles profiles,
            EffectObserver observer,
            Consumer<String> fatal) {
        this.topic = topic;
        writer = StateClients.transactionalWriter(config.destination().state(), topic, hello.nodeId());
        progress = StateClients.progressWriter(config.destination().state());
        earlier = new EarlierReports(config.destination().state(), topic, hello.nodeId());
        ProfiledSources sources = new ProfiledSources(
                profiles, addresses, network, config.destination().stateTopic());
        coordination = new Coordination(config, bridge, node, hello, topic, writer, addresses, sources, network);
        status.rehearsal(coordination::rehearsal);
        SalvageStore salvages = new SalvageStore(
                config.destination().salvageDir(),
                new SalvageStore.Owner(hello.nodeId(), Coordination.host()),
                FreeSpace.OF_FILE_STORE,
                System::currentTimeMillis);
        SalvageInventory inventory = new SalvageInventory(node, topic, writer, salvages, io);
        requests = new NodeRequests(writer, hello.nodeId(), config.runtime().backoff(), System::currentTimeMillis);
        inventory.start(requests);
        engine = new Engine(
                new EngineParts(
                        node,
                        bridge,
                        topic,
                        writer,
                        config.destination().state(),
                        coordination.controller(),
                        coordination.settling(),
                        sources,
                        new Limits(
                                config.append().inFlight(),
                                config.append().unreplicatedMaxBytes(),
                                config.runtime().backoff(),
                                DOUBTFUL_ATTEMPTS,
                                config.append().unpackedMaxBytes()),
                        new FetchOptions(
                                config.fetch().maxWaitMs(), 1, config.fetch().maxBytes()),
                        config.fetch().partitionMaxBytes(),
                        pace,
                        salvages,
                        inventory::saved,
                        io,
                        System::currentTimeMillis,
                        metrics,
                        observer),
                shards);
        pace.stagger(hello.nodeId());
        coordination.sources(engine);
        new ProfileReports(node, topic, writer, profiles, hello.nodeId()).start();
        status.sourceNotes(new SourceNotes(addresses, profiles).start(node, topic));
        topic.listen(engine);
        status.bridgeState(coordination::bridgeState);
        status.running(topic, engine::statuses, coordination::ownership, profiles::certificates);
        new SourceChecks(
                        sources,
                        coordination.starts(),
                        new DaemonPermissions(config.destination().state(), new KafkaAuthorizer()),
                        engine::unlessLost,
                        System::currentTimeMillis)
                .start(requests);
        HoldService.start(requests, coordination.controller(), config.runtime().backoff(), System::currentTimeMillis);
        rpo = startRpo(
                new RpoParts(topic, writer, hello.nodeId(), config.runtime().backoff()), sources, status);
        new WriteChecks(bridge, System::currentTimeMillis).start(requests);
        probes = new LeaderProbes(
                engine, topic, writer, hello.nodeId(), config.runtime().backoff());
        probes.start(requests);
        coordination.recovered().start(requests);
        topic.listen(requests);
        verifier = new Verifier(new Verifier.Parts(
                topic,
                writer,
                engine::statuses,
                new ClusterConnector(
                        sources,
                        network,
                        config.destination().client(),
                        coordination.configs(),
                        config.fetch().partitionMaxBytes()),
                config.destination().dataDir(),
                metrics::verified,
                System::currentTimeMillis));
        verifier.start();
        new Reporter(node, engine::statuses, progress, earlier::read, hello.nodeId())
                .start(config.runtime().summaryInterval());
        node.repeat(() -> endIfFenced(hello.nodeId(), fatal), FENCED_POLL);
    }

    private RpoDestination startRpo(RpoParts parts, ProfiledSources sources, DaemonStatus status) {
        RpoSource source = new RpoSource(parts, coordination.controller());
        source.start(requests);
        status.rpoUsed(source::used);
        RpoDestination destination = new RpoDestination(parts, sources, engine);
        destination.start(requests);
        return destination;
    }

    private void endIfFenced(int nodeId, Consumer<String> fatal) {
        if (writer.isFenced()) {
            engine.stopActing();
            fatal.accept("another daemon was started for node " + nodeId
                    + " after this one; run one daemon per node, and check which processes use this bridge socket");
        }
    }

    /** Thread-safe; blocks. */
    Set<UUID> topicIds() {
        return coordination.topicIds();
    }

    HoldWatch holds() {
        return coordination.holds();
    }

    void leaderships(List<LocalLeadership> changed) {
        coordination.leaderships(changed);
        engine.leaderships(changed);
    }

    @Override
    public void close() {
        verifier.close();
        coordination.close();
        requests.close();
        probes.close();
        rpo.close();
        engine.close();
        writer.close();
        progress.close();
        earlier.close();
        topic.close();
    }
}
