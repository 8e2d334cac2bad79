// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatWriter;
import io.kmirrord.daemon.datapath.ProfiledSources;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.datapath.partition.EffectObserver;
import io.kmirrord.daemon.datapath.partition.NodeWatch;
import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.node.DaemonStatus;
import io.kmirrord.daemon.node.InheritedSources;
import io.kmirrord.daemon.node.hold.SourceCloser;
import io.kmirrord.daemon.node.monitoring.http.QueueProbe;
import io.kmirrord.daemon.node.monitoring.metrics.EngineMetrics;
import io.kmirrord.daemon.node.writable.Activities;
import io.kmirrord.daemon.source.profile.SourceProfiles;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.settings.AllowedAddresses;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lifecycle of a daemon: waits for the bridge of its node and for the state topic, in any order and indefinitely, then runs the engine
 * and the coordinator. Thread-safe.
 */
final class Daemon implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Daemon.class);
    private static final Duration OPEN_AGAIN = Duration.ofSeconds(2);

    private final DaemonConfig config;
    private final NettyResources network;
    private final BridgeClient bridge;
    private final FetchPace pace;
    private final EngineMetrics metrics;
    private final DaemonStatus status;
    private final EffectObserver observer;
    private final Consumer<String> fatal;
    private final SourceProfiles profiles;
    private final EventQueue node = new EventQueue("kmirrord-node");
    private final List<EventQueue> shards = new ArrayList<>();
    private final ExecutorService io = Executors.newCachedThreadPool(task -> Threads.daemon("kmirrord-file", task));
    private String lastProblem = "";
    private boolean closed;
    private @Nullable RunningDaemon running;
    private @Nullable SourceCloser closer;

    /** Starts; returns immediately, whether source, broker and bridge are reachable or not. */
    Daemon(
            DaemonConfig config,
            NettyResources network,
            BridgeClient bridge,
            FetchPace pace,
            EngineMetrics metrics,
            DaemonStatus status,
            EffectObserver observer,
            Consumer<String> fatal) {
        this.config = config;
        this.network = network;
        this.bridge = bridge;
        this.pace = pace;
        this.metrics = metrics;
        this.status = status;
        this.observer = observer;
        this.fatal = fatal;
        profiles = new SourceProfiles(config.sources().dir(), config.sources().unlistedAllowed(), Coordination.host());
        for (int shard = 0; shard < config.runtime().shards(); shard++) {
            shards.add(new EventQueue("kmirrord-shard-" + shard));
        }
        node.post(this::greet);
    }

    /** Returns probes that show whether the daemon's queues make progress. */
    List<QueueProbe> probes() {
        List<QueueProbe> probes = new ArrayList<>();
        probes.add(new QueueProbe("kmirrord-node", node::post));
        for (int shard = 0; shard < shards.size(); shard++) {
            probes.add(new QueueProbe("kmirrord-shard-" + shard, shards.get(shard)::post));
        }
        return probes;
    }

    private void greet() {
        node.then(bridge.hello(), (hello, problem) -> {
            if (hello == null) {
                // Only closing the client ends the wait.
                LOG.debug("no bridge any more", problem);
                return;
            }
            status.greeted(hello);
            // A broker can restart with a bridge that does not link, or with one that does.
            node.repeat(this::refreshHello, OPEN_AGAIN);
            LOG.info(
                    "bridge {} of node {} on {}, adapter {}, roles {}",
                    hello.bridgeVersion(),
                    hello.nodeId(),
                    hello.brokerVersion(),
                    hello.adapter(),
                    hello.roles());
            startCloser(hello);
            open(hello, new RefusalNotice(node, config.destination().state(), hello.nodeId()));
        });
    }

    /** Before the state topic is open: a cluster that has only been a source has none. */
    private void startCloser(Response.Hello hello) {
        if (!closed && config.sources().closesAfterFailover()) {
            SourceClients clients = new ProfiledSources(
                    profiles,
                    AllowedAddresses.NONE,
                    network,
                    config.destination().stateTopic());
            closer = new SourceCloser(config, bridge, hello.clusterId(), profiles, clients);
            closer.start();
        }
    }

    private void refreshHello() {
        CompletableFuture<Response.Hello> current = bridge.hello();
        if (current.isDone() && !current.isCompletedExceptionally()) {
            status.greeted(current.join());
        }
    }

    private void open(Response.Hello hello, RefusalNotice notice) {
        if (closed) {
            return;
        }
        InheritedSources inherited = new InheritedSources(
                config.sources(),
                config.destination().dataDir(),
                hello.clusterId(),
                config.destination().stateTopic());
        CompletableFuture<StateTopic> opening = CompletableFuture.runAsync(inherited::beforeOpening, io)
                .thenCompose(nothing -> StateClients.open(config.destination().state(), false));
        node.then(opening, (topic, problem) -> {
            if (topic == null) {
                complain(problem);
                if (problem instanceof StateTopicException refused
                        && refused.reason() == StateTopicException.Reason.LOST) {
                    notice.write(String.valueOf(refused.getMessage()));
                }
                node.schedule(() -> open(hello, notice), OPEN_AGAIN);
            } else if (closed) {
                topic.close();
            } else if (!topic.clusterId().equals(hello.clusterId())) {
                // It would carry out one cluster's requests on a broker of the other.
                topic.close();
                complain(new IllegalStateException("bootstrap.servers reaches cluster " + topic.clusterId()
                        + ", but the bridge belongs to cluster " + hello.clusterId()
                        + "; correct bootstrap.servers or bridge.socket, and restart the daemon"));
                node.schedule(() -> open(hello, notice), OPEN_AGAIN);
            } else {
                admit(hello, topic, notice, inherited);
            }
        });
    }

    /** Determines the allowed source addresses before anything connects to a source. */
    private void admit(Response.Hello hello, StateTopic topic, RefusalNotice notice, InheritedSources inherited) {
        CompletableFuture<AllowedAddresses> allowed = CompletableFuture.supplyAsync(
                () -> inherited.allowed(
                        () -> topic.read(InheritedSources::configs).join(),
                        () -> bridge.send(new Request.Describe(List.of()), Response.Description.class)
                                .join()),
                io);
        node.then(allowed, (addresses, problem) -> {
            if (closed) {
                topic.close();
            } else if (addresses == null) {
                topic.close();
                complain(problem);
                node.schedule(() -> open(hello, notice), OPEN_AGAIN);
            } else {
                run(hello, topic, notice, addresses);
            }
        });
    }

    private void complain(@Nullable Throwable problem) {
        String text = String.valueOf(problem == null ? null : problem.getMessage());
        status.topicProblem(
                text,
                problem instanceof StateTopicException failure
                        && (failure.reason() == StateTopicException.Reason.NOT_FOUND
                                || failure.reason() == StateTopicException.Reason.EMPTY));
        if (!text.equals(lastProblem)) {
            LOG.warn("failed to open the state topic; retrying: {}", text);
            lastProblem = text;
        }
    }

    private void run(Response.Hello hello, StateTopic topic, RefusalNotice notice, AllowedAddresses addresses) {
        LOG.info("the state topic {} is open", config.destination().stateTopic());
        RunningDaemon started = new RunningDaemon(
                config, network, bridge, pace, metrics, status, node, shards, io, hello, topic, addresses, profiles,
                observer, fatal);
        running = started;
        if (closer != null) {
            closer.running(topic, started.holds()::failedOver);
        }
        status.activities(new Activities(topic, bridge, started::topicIds, System::currentTimeMillis));
        node.repeat(
                () -> {
                    if (!closed && topic.health().state() == Health.State.LOST) {
                        notice.write(topic.health().text());
                    }
                },
                HeartbeatWriter.INTERVAL);
        NodeWatch watch = new NodeWatch(node, started::leaderships);
        status.watching(watch);
        bridge.watch(watch);
    }

    /** Stops replication and state decisions; appends in flight are left to the bridge. Waits at most 2 s for each queue. Idempotent. */
    @Override
    public void close() {
        node.post(() -> {
            closed = true;
            if (closer != null) {
                closer.close();
            }
            RunningDaemon present = running;
            if (present != null) {
                present.close();
            }
        });
        node.close();
        shards.forEach(EventQueue::close);
        io.shutdownNow();
    }
}
