// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.DaemonPages;
import io.kmirrord.model.view.RecordKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The resources of one site at one time. Immutable. */
record Sample(Map<Resource, Long> values) {
    /** The JDK's buffer metrics omit Netty's memory, and a full GC otherwise leaves some garbage in place. */
    static final List<String> JVM_OPTIONS = List.of("-XX:NativeMemoryTracking=summary", "-XX:MarkSweepDeadRatio=0");

    private static final Pattern HEAP = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
    private static final Pattern OBJECTS =
            Pattern.compile("(?m)^ *\\d+: +(\\d+) +\\d+ +io\\.kmirrord\\.(?!bridge\\.shaded)(?!.*Lambda)");
    private static final Pattern DIRECT = Pattern.compile("Other \\(reserved=\\d+KB, committed=(\\d+)KB");

    /** Runs a full GC in both processes, prints the sample, and keeps the class histograms beside the cluster's logs. */
    static Sample take(AgingSite site, String label) throws IOException, InterruptedException {
        Map<Resource, Long> values = new EnumMap<>(Resource.class);
        long daemon = site.daemon().process().pid();
        String memory = memory(daemon, site.cluster().dir().resolve("daemon-memory-" + label + ".log"));
        values.put(Resource.DAEMON_HEAP_KIB, sum(HEAP, memory) >> 10);
        values.put(Resource.DAEMON_OBJECTS, sum(OBJECTS, memory));
        values.put(Resource.DAEMON_DIRECT_KIB, sum(DIRECT, memory));
        values.put(Resource.DAEMON_THREADS, threads(memory, ""));
        values.put(Resource.DAEMON_DESCRIPTORS, descriptors(daemon));
        long broker = site.broker().pid();
        memory = memory(broker, site.cluster().dir().resolve("broker-memory-" + label + ".log"));
        values.put(Resource.BROKER_HEAP_KIB, sum(HEAP, memory) >> 10);
        values.put(Resource.BRIDGE_OBJECTS, sum(OBJECTS, memory));
        values.put(Resource.BROKER_DIRECT_KIB, sum(DIRECT, memory));
        long bridgeThreads = threads(memory, "kmirrord-bridge");
        values.put(Resource.BRIDGE_THREADS, bridgeThreads);
        values.put(Resource.BROKER_THREADS, threads(memory, "") - bridgeThreads);
        values.put(Resource.BROKER_DESCRIPTORS, descriptors(broker));
        values.put(
                Resource.METRIC_SERIES,
                DaemonPages.read(site.daemon(), "/metrics")
                        .lines()
                        .filter(line -> !line.startsWith("#"))
                        .count());
        Stream.of(Resource.STATE_KEYS, Resource.HISTORY_KEYS, Resource.REQUEST_KEYS)
                .forEach(kind -> values.put(kind, 0L));
        site.stateRecords().forEach(record -> values.merge(kind(record.key()), 1L, Long::sum));
        values.put(Resource.METADATA_CONFIGS, (long)
                MetadataConfigs.keys(site.broker()).size());
        try (Stream<Path> walk = Files.walk(site.dataDir())) {
            List<Path> files = walk.filter(Files::isRegularFile).toList();
            values.put(Resource.DATA_FILES, (long) files.size());
            values.put(
                    Resource.DATA_KIB,
                    files.stream().mapToLong(file -> file.toFile().length()).sum() >> 10);
        }
        System.out.println("year: sample " + label + " of " + site.cluster().name() + ": " + values);
        return new Sample(values);
    }

    private static Resource kind(RecordKey key) {
        if (key instanceof RecordKey.Operation || key instanceof RecordKey.OperationOutcome) {
            return Resource.HISTORY_KEYS;
        }
        return key instanceof RecordKey.Request || key instanceof RecordKey.RequestOutcome
                ? Resource.REQUEST_KEYS
                : Resource.STATE_KEYS;
    }

    private static String memory(long pid, Path output) throws IOException, InterruptedException {
        Path commands = Files.writeString(
                output.resolveSibling("jcmd.txt"), "GC.class_histogram\nVM.native_memory summary\nThread.print\n");
        Process jcmd = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        Long.toString(pid),
                        "-f",
                        commands.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jcmd.waitFor(2, TimeUnit.MINUTES) && jcmd.exitValue() == 0)
                    .as("jcmd succeeds; see %s", output)
                    .isTrue();
        } finally {
            jcmd.destroyForcibly();
        }
        return Files.readString(output);
    }

    private static long sum(Pattern figure, String text) {
        return figure.matcher(text)
                .results()
                .mapToLong(match -> Long.parseLong(match.group(1)))
                .reduce(Long::sum)
                .orElseThrow(() -> new AssertionError("jcmd printed nothing that matches " + figure));
    }

    private static long threads(String dump, String prefix) {
        return dump.lines().filter(line -> line.startsWith("\"" + prefix)).count();
    }

    private static long descriptors(long pid) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            return entries.count();
        }
    }
}
