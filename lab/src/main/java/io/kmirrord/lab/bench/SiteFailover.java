// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.Console;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;

/**
 * Compares the failover of a lost source's 50 mirrors with that of one mirror of the same topics. Stateless.
 *
 * <p>Method of {@code bench/run --only site}: mirrors replicate 50 topics of two partitions to two destinations with one broker each.
 * One destination has a mirror per topic, and the other has a single mirror. Each round stops the source, waits until both report
 * that, and times {@code failover --source west --yes} and {@code failover west --yes} in turn, including the start of the JVM without
 * a class archive.
 */
final class SiteFailover implements Benchmark {
    private static final String MANY = "a mirror per topic, s";
    private static final String ONE = "one mirror, s";
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** @param mirrors the topic pattern of each */
    private record Standby(String column, Admin admin, InstalledMirrorctl mirrorctl, Map<String, String> mirrors) {
        /** Runs an untimed command in this JVM, and returns its output. */
        String command(String line) {
            StringWriter output = new StringWriter();
            PrintWriter writer = new PrintWriter(output, true);
            int code = Mirrorctl.run(
                    new Console(writer, writer),
                    ("--bootstrap-server " + mirrorctl.bootstrapServers() + " " + line).split(" ", -1));
            if (code != ExitCode.OK) {
                throw new CliException(code, "mirrorctl " + line + " printed: " + output);
            }
            return output.toString();
        }
    }

    @Override
    public String name() {
        return "site";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(15);
    }

    @Override
    public String report(Samples samples) {
        return samples.table("size")
                .value(MANY, 1)
                .value(ONE, 1)
                .ratio("ratio", MANY, ONE)
                .target(row -> "≤ 2")
                .toString();
    }

    @Override
    public void measure(Run run) {
        try {
            compare(run, WideTopics.of(run.scaled(50), 2));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void compare(Run run, WideTopics wide) {
        KafkaCluster source =
                Testbed.plainBuilder("source", run.folder(), run.cleanup()).start();
        try (Admin admin = source.admin()) {
            wide.create(admin);
        }
        List<Standby> standbys = List.of(
                start(
                        run,
                        MANY,
                        source,
                        wide.topics().stream().collect(Collectors.toMap(topic -> topic, topic -> topic))),
                start(run, ONE, source, Map.of("west", "wide-.*")));
        for (int round = 0; round <= run.rounds(3) && run.hasTime(); round++) {
            if (round > 0) {
                source.startAll();
            }
            for (Standby standby : standbys) {
                standby.mirrors().entrySet().parallelStream()
                        .forEach(mirror -> standby.command(
                                "start " + mirror.getKey() + " --timeout 10m --topics " + mirror.getValue()));
            }
            wide.write(source, "round " + round, 1);
            for (Standby standby : standbys) {
                wide.awaitEnds(standby.admin(), round + 1);
            }
            source.stopAll();
            for (Standby standby : standbys) {
                Topics.await(
                        "the source is reported as lost",
                        () -> standby.command("list").contains("no response from the source"));
            }
            for (Standby standby : Run.inTurn(standbys, round)) {
                run.record(
                        wide.topics().size() + " topics of 2 partitions",
                        standby.column(),
                        round,
                        round > 0,
                        standby.mirrorctl()
                                .seconds(
                                        PATIENCE,
                                        "failover",
                                        standby.column().equals(MANY) ? "--source=west" : "west",
                                        "--yes"));
            }
        }
    }

    private static Standby start(Run run, String column, KafkaCluster source, Map<String, String> mirrors) {
        Path dir = run.folder();
        BridgedCluster started = BridgedCluster.start(
                Testbed.plainBuilder("destination", dir, run.cleanup()), List.of("-Xmx512m"), dir, run.cleanup());
        Admin admin = started.cluster().admin();
        run.cleanup().process(admin);
        started.daemons().profiles().write("west", Map.of("bootstrap.servers", source.bootstrapServers()));
        started.daemons().start();
        Standby standby = new Standby(
                column,
                admin,
                InstalledMirrorctl.copyTo(
                        dir.resolve("kmirrord"), started.cluster().bootstrapServers()),
                mirrors);
        mirrors.keySet()
                .forEach(mirror -> standby.command(
                        "create " + mirror + " --source west --set replication.factor=1 --timeout 10m"));
        return standby;
    }
}
