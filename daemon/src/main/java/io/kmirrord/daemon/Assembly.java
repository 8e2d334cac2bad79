// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.client.BridgeClients;
import io.kmirrord.bridge.client.ClientConfig;
import io.kmirrord.daemon.config.ConfigFile;
import io.kmirrord.daemon.config.CredentialWatch;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.datapath.NativeLibraries;
import io.kmirrord.daemon.datapath.limits.LimitWatch;
import io.kmirrord.daemon.datapath.partition.EffectObserver;
import io.kmirrord.daemon.node.DaemonStatus;
import io.kmirrord.daemon.node.monitoring.Monitoring;
import io.kmirrord.daemon.node.monitoring.systemd.Sandbox;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.protocol.security.ClientCertificate;
import io.kmirrord.statetopic.kafka.LiveCredentials;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a daemon with its resources, and closes them in order.
 *
 * @param parts closed from first to last
 */
record Assembly(List<AutoCloseable> parts) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Assembly.class);
    private static final Duration BRIDGE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BRIDGE_MIN_BACKOFF = Duration.ofMillis(100);
    private static final Duration BRIDGE_MAX_BACKOFF = Duration.ofSeconds(2);
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(5);

    /** Not bounded here: data in flight is bounded by the fetch memory, and by the bridge, which stops reading. */
    private static final long BRIDGE_IN_FLIGHT_BYTES = Long.MAX_VALUE / 2;

    Assembly {
        parts = List.copyOf(parts);
    }

    /**
     * Starts everything.
     *
     * @param file that the configuration was read from
     * @param observer called with the effects of all partitions
     * @param fatal called once with the reason why the process must end
     * @throws IOException when the address for metrics cannot be listened on
     */
    static Assembly start(DaemonConfig config, ConfigFile file, EffectObserver observer, Consumer<String> fatal)
            throws IOException {
        NettyResources network = NettyResources.start(
                config.runtime().networkThreads(), config.fetch().memoryBytes());
        BridgeClient bridge = BridgeClients.connect(new ClientConfig(
                config.append().bridgeSocket(),
                "kmirrord",
                ClientConfig.ANY_FRAME_BYTES,
                BRIDGE_IN_FLIGHT_BYTES,
                BRIDGE_TIMEOUT,
                BRIDGE_MIN_BACKOFF,
                BRIDGE_MAX_BACKOFF));
        LimitWatch limits = LimitWatch.start(config.fetch(), file, bridge);
        DaemonStatus status = new DaemonStatus(
                config.fetch().memoryBytes(),
                limits.pace(),
                network,
                certificate(config.destination().client()));
        status.directoryProblems(directoryProblems(config));
        Monitoring monitoring;
        try {
            monitoring = new Monitoring(
                    config.runtime().httpListen(),
                    Version.TEXT,
                    config.runtime().partitionSeriesMax());
        } catch (IOException e) {
            new Assembly(List.of(limits, bridge, network)).close();
            throw e;
        }
        LiveCredentials credentials = new LiveCredentials(config.destination().client());
        TaskThread reloads = reloading(
                new CredentialWatch(file, config.destination().client(), credentials),
                config,
                () -> status.certificate(certificate(credentials.properties())));
        Daemon daemon = new Daemon(
                config.withClient(credentials.properties()),
                network,
                bridge,
                limits.pace(),
                monitoring.events(),
                status,
                observer,
                fatal);
        monitoring.running(status, daemon.probes());
        return new Assembly(List.of(monitoring::stopping, reloads, daemon, limits, monitoring, bridge, network));
    }

    /** Only warnings: a daemon that cannot salvage must still replicate and fail over. */
    private static List<String> directoryProblems(DaemonConfig config) {
        Sandbox sandbox = Sandbox.ofThisProcess();
        List<String> problems = new ArrayList<>();
        sandbox.problem("data.dir", config.destination().dataDir()).ifPresent(problems::add);
        sandbox.problem("salvage.dir", config.destination().salvageDir()).ifPresent(problems::add);
        NativeLibraries.place(System.getProperties(), config.destination().dataDir())
                .ifPresent(problems::add);
        problems.forEach(LOG::warn);
        return problems;
    }

    private static TaskThread reloading(CredentialWatch watch, DaemonConfig config, Runnable reloaded) {
        TaskThread thread = new TaskThread("kmirrord-credentials", "destination");
        thread.after(
                RELOAD_INTERVAL,
                new TaskThread.Task(
                        "reload of the credentials", false, config.runtime().backoff(), () -> {
                            if (watch.reload()) {
                                reloaded.run();
                            }
                            return RELOAD_INTERVAL;
                        }));
        return thread;
    }

    private static Optional<ClientCertificate> certificate(Map<String, Object> destination) {
        try {
            return ClientCertificate.of(destination);
        } catch (RuntimeException e) {
            // The daemon starts anyway: the client of the state topic reports the problem for as long as it lasts.
            LOG.warn("cannot monitor the expiry of the client certificate for the destination", e);
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        for (AutoCloseable part : parts) {
            try {
                part.close();
            } catch (Exception e) {
                // The process is ending, so the operating system closes the remaining resources.
                LOG.warn("failed to close {}", part, e);
            }
        }
    }
}
