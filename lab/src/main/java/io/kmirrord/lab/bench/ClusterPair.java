// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.mirror.Release;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;

/** Starts two clusters that can mirror each other, and runs {@code mirrorctl} against them in this JVM. */
record ClusterPair(Run run, Cleanup cleanup, Path dir, Release release) {
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    ClusterPair(Run run, Path dir) {
        this(run, run.cleanup(), dir);
    }

    ClusterPair(Run run, Cleanup cleanup, Path dir) {
        this(run, cleanup, dir, Release.present());
    }

    /** A cluster. The mirror that has this cluster as its source, and the profile of that source, are named after it. */
    record Side(KafkaCluster cluster, Daemons daemons, Admin admin) {
        String name() {
            return cluster.name();
        }
    }

    /** Starts a cluster, by default of one broker, but not yet its daemons. */
    Side start(String name, UnaryOperator<KafkaClusterBuilder> settings) {
        return start(name, List.of("-Xmx512m"), settings);
    }

    Side start(String name, List<String> daemonJvmOptions, UnaryOperator<KafkaClusterBuilder> settings) {
        BridgedCluster started = BridgedCluster.start(
                release,
                settings.apply(Testbed.plainBuilder(name, dir, cleanup)),
                daemonJvmOptions,
                dir.resolve(name + "-mirroring"),
                cleanup);
        Admin admin = started.cluster().admin();
        cleanup.process(admin);
        return new Side(started.cluster(), started.daemons(), admin);
    }

    /** Names both clusters for {@code mirrorctl}, and gives each a profile of the other. West's daemon uses {@code eastAddress}. */
    void connect(Side west, Side east, String eastAddress) throws IOException {
        Files.writeString(
                dir.resolve("clusters.properties"),
                west.name() + ".bootstrap.servers=" + west.cluster().bootstrapServers() + "\n" + east.name()
                        + ".bootstrap.servers=" + east.cluster().bootstrapServers() + "\n");
        east.daemons()
                .profiles()
                .write(west.name(), Map.of("bootstrap.servers", west.cluster().bootstrapServers()));
        west.daemons().profiles().write(east.name(), Map.of("bootstrap.servers", eastAddress));
    }

    /** Like {@link #connect}; east's daemons reach west's only broker through the returned relay. */
    FaultLink connectThroughRelay(Side west, Side east) throws IOException {
        KafkaNode broker = west.cluster().node(1);
        FaultLink relay = FaultLink.open(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), broker.plan().port()));
        cleanup.process(relay);
        connect(west, east, east.cluster().bootstrapServers());
        String addressMap = broker.address() + "=127.0.0.1:" + relay.address().getPort();
        east.daemons()
                .profiles()
                .write(west.name(), Map.of("bootstrap.servers", broker.address(), "address.map", addressMap));
        return relay;
    }

    /** Returns the equivalent of {@link #change} that starts the release's own {@code mirrorctl}, without a class archive. */
    BiConsumer<Side, String> installed() {
        InstalledMirrorctl mirrorctl = InstalledMirrorctl.copyTo(dir.resolve("mirrorctl"), "", release.classPath());
        Map<String, String> environment =
                Map.of("MIRRORCTL_CLUSTERS", dir.resolve("clusters.properties").toString());
        return (side, line) -> {
            run.note("mirrorctl --cluster " + side.name() + " " + line);
            mirrorctl.seconds(
                    environment,
                    PATIENCE,
                    ("--cluster " + side.name() + " " + insisting(line, release)).split(" ", -1));
        };
    }

    /** The benchmarks fail over beside a running source, because its restart would take longer than they do. */
    static String insisting(String line, Release release) {
        boolean asks = line.startsWith("failover ") && !line.contains("--drill") && release.equals(Release.present());
        return asks ? line + " --accept SOURCE_RUNNING" : line;
    }

    /** Waits for liveness: a daemon is not ready until the first mirror has created the state topic. */
    static void startDaemon(Side side) {
        side.daemons().start().byNode().values().forEach(daemon -> BridgedCluster.awaitPage(daemon, "/healthz"));
    }

    void change(Side side, String line) {
        run.note("mirrorctl --cluster " + side.name() + " " + line);
        output(side, insisting(line, Release.present()) + " --timeout " + PATIENCE.toSeconds() + "s");
    }

    String output(Side side, String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Context process = Context.of(new Console(new PrintWriter(out, true), new PrintWriter(err, true)));
        Context named = new Context(
                process.console(),
                process.terminal(),
                Map.of("MIRRORCTL_CLUSTERS", dir.resolve("clusters.properties").toString()),
                process.destinations(),
                process.operator(),
                process.clock(),
                process.ids());
        int code = Mirrorctl.run(named, ("--cluster " + side.name() + " " + line).split(" ", -1));
        if (code != ExitCode.OK) {
            throw new CliException(code, "mirrorctl " + line + " printed: " + err + out);
        }
        return out.toString();
    }
}
