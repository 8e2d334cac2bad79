// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.site;

import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.testkit.cluster.ClusterStartException;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.security.ClusterSecurity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Both clusters, running until the {@link Cleanup} they were started with is closed. */
public final class Site {
    /** The name of the mirror. */
    public static final String MIRROR = "sandbox";

    private final KafkaCluster source;
    private final KafkaCluster destination;
    private final Bridges bridges;
    private final Path dir;
    private final Cleanup cleanup;
    private final Optional<SiteSecurity> security;
    private Optional<Daemons> daemons = Optional.empty();

    private Site(
            KafkaCluster source,
            KafkaCluster destination,
            Bridges bridges,
            Path dir,
            Cleanup cleanup,
            Optional<SiteSecurity> security) {
        this.source = source;
        this.destination = destination;
        this.bridges = bridges;
        this.dir = dir;
        this.cleanup = cleanup;
        this.security = security;
    }

    /**
     * Starts both clusters in parallel and returns once they serve requests. No daemon runs yet.
     *
     * @param topics the prefixes of the topics that users may use, in secured clusters
     * @param cleanup closes everything at the end
     * @param progress receives progress messages
     */
    public static Site start(
            SiteSpec spec, Collection<String> topics, Path dir, Cleanup cleanup, Consumer<String> progress) {
        return start(spec, topics, dir, cleanup, progress, Optional.empty());
    }

    /** @param reversible prepares each cluster, by name, for swapping roles with the other */
    static Site start(
            SiteSpec spec,
            Collection<String> topics,
            Path dir,
            Cleanup cleanup,
            Consumer<String> progress,
            Optional<BiConsumer<String, KafkaClusterBuilder>> reversible) {
        var bridges = bridges(dir);
        var security = spec.secured()
                ? Optional.of(new SiteSecurity(dir.resolve("security"), reversible.isPresent()))
                : Optional.<SiteSecurity>empty();
        cleanup.folder(bridges.socketDir());
        progress.accept("starting the source: Kafka " + spec.sourceVersion() + ", "
                + Plural.of(spec.sourceBrokers(), "broker"));
        var source = start(
                builder("source", reversible)
                        .version(spec.sourceVersion())
                        .brokers(spec.sourceBrokers())
                        .baseDir(dir.resolve("source")),
                security.map(SiteSecurity::source),
                cleanup);
        progress.accept("starting the destination: Kafka " + spec.destinationVersion() + ", "
                + Plural.of(spec.destinationBrokers(), "broker")
                + (spec.dedicatedControllers() > 0
                        ? ", " + Plural.of(spec.dedicatedControllers(), "dedicated controller")
                        : "")
                + ", storage bridge in each node");
        var destination = start(
                bridges.installIn(builder("destination", reversible)
                        .version(spec.destinationVersion())
                        .brokers(spec.destinationBrokers())
                        .dedicatedControllers(spec.dedicatedControllers())
                        .baseDir(dir.resolve("destination"))),
                security.map(SiteSecurity::destination),
                cleanup);
        try {
            security.ifPresent(users -> users.admit(source.join(), destination.join(), topics));
            return new Site(source.join(), destination.join(), bridges, dir, cleanup, security);
        } catch (CompletionException | ClusterStartException e) {
            var cause = e instanceof ClusterStartException ? e : e.getCause();
            if (cause instanceof ClusterStartException failed) {
                throw new CliException(ExitCode.UNREACHABLE, String.valueOf(failed.getMessage()), failed);
            }
            throw cause instanceof RuntimeException known ? known : e;
        }
    }

    private static KafkaClusterBuilder builder(String name, Optional<BiConsumer<String, KafkaClusterBuilder>> prepare) {
        KafkaClusterBuilder builder = KafkaCluster.builder().name(name);
        prepare.ifPresent(change -> change.accept(name, builder));
        return builder;
    }

    private static CompletableFuture<KafkaCluster> start(
            KafkaClusterBuilder cluster, Optional<ClusterSecurity> security, Cleanup cleanup) {
        security.ifPresent(users -> users.addTo(cluster));
        return CompletableFuture.supplyAsync(
                () -> cluster.trackedBy(cleanup::process).start());
    }

    static Bridges bridges(Path dir) {
        try {
            return Bridges.ofThisBuild(dir);
        } catch (IllegalStateException e) {
            throw new CliException(ExitCode.REFUSED, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Starts a daemon beside each destination broker, defines the mirror and starts its topics with the operator's commands, and returns
     * when every partition is being replicated.
     *
     * @param console receives all output of the commands as progress
     * @throws CliException if a command does not succeed
     */
    public void mirror(List<String> topics, Duration timeout, Console console) {
        daemons = Optional.of(startDaemons(destination, bridges, "daemons"));
        // create waits only briefly for a heartbeat. If a daemon does not come up, start reports that.
        Poll.until(timeout, () -> daemons().values().stream().allMatch(Site::hasStartedOrExited));
        var replicas = Math.min(3, destination.brokers().size());
        verb(
                console,
                "create",
                MIRROR,
                "--source",
                security.map(users -> SiteSecurity.PROFILE).orElseGet(source::bootstrapServers),
                "--set",
                "replication.factor=" + replicas);
        start(topics, timeout, console);
    }

    private static boolean hasStartedOrExited(DaemonProcess daemon) {
        return !daemon.isAlive() || daemon.logTail(1_000).contains("metrics and health on");
    }

    /** Starts more topics, after {@link #mirror}. */
    public void start(List<String> topics, Duration timeout, Console console) {
        verb(console, "start", MIRROR, "--topics", String.join(",", topics), "--timeout", timeout.toSeconds() + "s");
    }

    Daemons startDaemons(KafkaCluster cluster, Bridges installed, String folder) {
        var settings = new HashMap<>(Map.of("summary.interval.ms", "2000", "discovery.interval.ms", "1000"));
        security.ifPresent(users -> settings.putAll(users.daemons()));
        var started = new Daemons(cluster, installed, dir.resolve(folder), JavaCommand.ownClassPath(), settings);
        cleanup.process(started);
        return started.start();
    }

    Optional<SiteSecurity> security() {
        return security;
    }

    private void verb(Console console, String... arguments) {
        var all = new ArrayList<>(security.map(users -> List.of(
                        "--command-config", users.operatorFile(destination).toString()))
                .orElseGet(() -> List.of("--bootstrap-server", destination.bootstrapServers())));
        all.addAll(List.of(arguments));
        console.note("mirrorctl " + String.join(" ", arguments));
        var progress = new Console(console.err(), console.err());
        var code = Mirrorctl.run(progress, all.toArray(String[]::new));
        if (code != ExitCode.OK) {
            throw new CliException(
                    code,
                    "mirrorctl " + arguments[0] + " failed with exit code " + code + "; its error is printed above");
        }
    }

    /** Properties of Kafka's clients with which an application reaches a cluster of this site. */
    public Map<String, Object> application(KafkaCluster cluster) {
        return security.map(users -> users.application(cluster)).orElseGet(cluster::client);
    }

    /** Returns the client files with credentials; none without security. */
    public List<SiteSecurity.ClientFile> clientFiles() {
        return security.map(SiteSecurity::files).orElse(List.of());
    }

    public KafkaCluster source() {
        return source;
    }

    public KafkaCluster destination() {
        return destination;
    }

    public Bridges bridges() {
        return bridges;
    }

    /** Returns the daemons by broker id; empty before {@link #mirror}. */
    public Map<Integer, DaemonProcess> daemons() {
        return daemons.map(Daemons::byNode).orElse(Map.of());
    }

    public Path dir() {
        return dir;
    }
}
