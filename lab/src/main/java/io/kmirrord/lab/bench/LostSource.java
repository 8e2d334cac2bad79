// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.ClusterPair.Side;
import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.mirror.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Compares commands and a daemon's heap with those of the {@link Baseline}, before and after the loss of the source. Stateless.
 *
 * <p>Method of {@code bench/run --only lost-source}: both clusters have one broker. Each topic has one partition, and every second one
 * has a record. The source is frozen for half of the outage and then killed, and the live heap is read at the end of each half. Every
 * command runs once, without a class archive. A new JVM that lists the topics with an Admin client is the unit of their times.
 *
 * <p>The case {@code destination} first gives this build the same outage of the destination's controller, and then of its broker. After
 * each, the node restarts, and one more record must be replicated.
 */
record LostSource(int partitions, int outageSeconds) implements Benchmark {
    static final int PARTITIONS = 2_000;

    private static final String DESTINATION = "destination";
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
    private static final List<String> READS = List.of("list", "describe west", "diff west", "check west");

    @Override
    public String name() {
        return "lost-source";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(20).plusSeconds(4L * outageSeconds);
    }

    @Override
    public String report(Samples samples) {
        return Baseline.table(samples, "quantity").toString();
    }

    @Override
    public void measure(Run run) {
        List<String> cases = run.selected(List.of(Baseline.PRESENT, DESTINATION, Baseline.VERSION), name -> name);
        for (String build : cases.stream()
                .map(name -> name.equals(DESTINATION) ? Baseline.PRESENT : name)
                .distinct()
                .toList()) {
            run.attemptWithCleanup(build, cleanup -> {
                try {
                    measure(run, cleanup, build, build.equals(Baseline.PRESENT) && cases.contains(DESTINATION));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    private void measure(Run run, Cleanup cleanup, String build, boolean losesDestination) throws IOException {
        Release release = build.equals(Baseline.PRESENT) ? Release.present() : Baseline.release();
        ClusterPair pair = new ClusterPair(run, cleanup, Run.folder(cleanup), release);
        Side west = pair.start("west", brokers -> brokers.heapMb(2_048));
        Side east = pair.start(
                "east",
                brokers -> brokers.heapMb(2_048)
                        .dedicatedControllers(losesDestination ? 1 : 0)
                        .startTimeout(PATIENCE));
        pair.connect(west, east, east.cluster().bootstrapServers());
        ClusterPair.startDaemon(east);
        WideTopics wide = WideTopics.of(run.scaled(partitions), 1);
        wide.create(west.admin());
        WideTopics filled = WideTopics.of((wide.topics().size() + 1) / 2, 1);
        filled.write(west.cluster(), "record", 1);
        Trial trial = new Trial(
                run,
                build,
                pair,
                east,
                InstalledMirrorctl.copyTo(
                        pair.dir().resolve("mirrorctl"), east.cluster().bootstrapServers(), release.classPath()));

        trial.mirrorctl().seconds("create", "west", "--source", "west", "--set", "replication.factor=1");
        trial.time("start west --topics wide-.*");
        filled.awaitEnds(east.admin(), 1);
        trial.time("verify west");
        trial.record("Admin client's topic list, s", trial.mirrorctl().adminSeconds());
        trial.observe("with the source");

        if (losesDestination) {
            KafkaNode controller = east.cluster().controllers().getFirst();
            for (KafkaNode node : List.of(controller, east.cluster().node(1))) {
                String name = node.equals(controller) ? "controller" : "broker";
                outage(run, node, name, trial::heap);
                node.start();
                filled.write(west.cluster(), "record", 1);
                filled.awaitEnds(east.admin(), filled.end(west.admin()));
                trial.heap(name + " restarted");
            }
        }
        outage(run, west.cluster().node(1), "source", trial::observe);

        trial.time("failover west --yes");
        trial.timeAnyVerdict("plan failback west", "after the failover");
        trial.timeAnyVerdict("list", "after the failover");
    }

    private void outage(Run run, KafkaNode node, String name, Consumer<String> observer) {
        Duration half = Duration.ofSeconds(outageSeconds).dividedBy(2);
        node.pause();
        run.pause(half);
        observer.accept(name + " frozen");
        node.kill();
        run.pause(half);
        observer.accept(name + " killed");
    }

    private record Trial(Run run, String build, ClusterPair pair, Side east, InstalledMirrorctl mirrorctl) {
        void record(String row, double value) {
            run.record(row, build, 0, false, value);
        }

        void time(String line) {
            run.settle();
            record("`" + line.split(" ", -1)[0] + "`, s", mirrorctl.seconds(PATIENCE, line.split(" ", -1)));
        }

        void timeAnyVerdict(String line, String condition) {
            Map<String, String> clusters = Map.of(
                    "MIRRORCTL_CLUSTERS",
                    pair.dir().resolve("clusters.properties").toString());
            record(
                    "`" + line + "`, " + condition + ", s",
                    mirrorctl.secondsWithAnyVerdict(clusters, ("--cluster east " + line).split(" ", -1)));
        }

        void observe(String condition) {
            heap(condition);
            READS.forEach(line -> timeAnyVerdict(line, condition));
        }

        void heap(String condition) {
            String jcmd =
                    Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
            String histogram = Jvms.output(new ProcessBuilder(
                    jcmd, Long.toString(east.daemons().beside(1).process().pid()), "GC.class_histogram"));
            record(
                    "live heap, " + condition + ", MiB",
                    Long.parseLong(TOTAL.matcher(histogram)
                                    .results()
                                    .findFirst()
                                    .orElseThrow()
                                    .group(1))
                            / (double) (1 << 20));
        }
    }
}
