// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.Console;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.verb.Context;
import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.mirror.Daemons;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;

/** Starts two clusters that can mirror each other, and runs {@code mirrorctl} against them in this JVM. */
record ClusterPair(Run run, Cleanup cleanup, Path dir) {
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    ClusterPair(Run run, Path dir) {
        this(run, run.cleanup(), dir);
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

    /** Waits for liveness: a daemon is not ready until the first mirror has created the state topic. */
    static void startDaemon(Side side) {
        side.daemons().start().byNode().values().forEach(daemon -> BridgedCluster.awaitPage(daemon, "/healthz"));
    }

    void change(Side side, String line) {
        run.note("mirrorctl --cluster " + side.name() + " " + line);
        output(side, line + " --timeout " + PATIENCE.toSeconds() + "s");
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
