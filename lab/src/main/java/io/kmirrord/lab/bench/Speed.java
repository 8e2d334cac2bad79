// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/**
 * The cost of one replication of a topic.
 *
 * @param megabytesPerSecond the throughput, in terms of the source's log
 * @param cpuSecondsPerGigabyte by process
 * @param peakMegabytes resident memory of each process
 * @param compilerPercent the JIT compiler's share of the CPU time of all processes
 */
record Speed(
        double megabytesPerSecond,
        Map<String, Double> cpuSecondsPerGigabyte,
        Map<String, Double> peakMegabytes,
        double compilerPercent) {
    static final String SEPARATOR = ": ";
    static final String RATE = "MB/s";
    static final String CPU = "CPU, ";
    static final String ALL_CPU = CPU + "all processes";
    static final String CPU_AFTER_SOURCE = CPU + "without the source";
    static final String MEMORY = "memory, ";

    private static final double WARM_UP_SHARE = 0.3;
    private static final double MEGA = 1e6;
    private static final double NANOS = 1e9;

    /** Returns the name under which a tool's measure is recorded. */
    static String quantity(String tool, String measure) {
        return tool + SEPARATOR + measure;
    }

    Map<String, Double> quantities(String tool) {
        double all = cpuSecondsPerGigabyte.values().stream()
                .mapToDouble(seconds -> seconds)
                .sum();
        Map<String, Double> values = new LinkedHashMap<>();
        values.put(quantity(tool, RATE), megabytesPerSecond);
        values.put(quantity(tool, ALL_CPU), all);
        values.put(quantity(tool, CPU_AFTER_SOURCE), all - cpuSecondsPerGigabyte.getOrDefault(Copier.SOURCE, 0.0));
        cpuSecondsPerGigabyte.forEach((process, seconds) -> values.put(quantity(tool, CPU + process), seconds));
        peakMegabytes.forEach((process, megabytes) -> values.put(quantity(tool, MEMORY + process), megabytes));
        return values;
    }

    /**
     * Times a replication that was just started.
     *
     * @param before taken before the start; a small topic that is complete at the first check is timed from this sample
     * @param untimed the longest initial period that is not timed, for connecting and for the slow startup of a new process
     * @param longest the longest period that is timed
     */
    static Speed measure(Copier copier, Topic topic, Sample before, Duration untimed, Duration longest) {
        Topics.await(copier.name() + " copies", () -> copier.copied(topic) > 0);
        copier.processes().values().forEach(Usage::forgetPeak);
        var first = Sample.of(copier, topic);
        Poll.until(untimed, () -> copier.copied(topic) > WARM_UP_SHARE);
        var warm = Sample.of(copier, topic);
        Poll.until(longest, () -> copier.copied(topic) >= 1);
        Sample begin = Stream.of(warm, first)
                .filter(sample -> sample.copied() < 1)
                .findFirst()
                .orElse(before);
        return between(begin, Sample.of(copier, topic), copier, topic);
    }

    private static Speed between(Sample begin, Sample end, Copier copier, Topic topic) {
        var megabytes = (end.copied() - begin.copied()) * topic.bytes() / MEGA;
        if (megabytes <= 0) {
            throw new IllegalStateException("copied nothing while it was timed, from " + begin + " to " + end);
        }
        var cpu = new TreeMap<String, Double>();
        end.cpuSeconds()
                .forEach((process, total) ->
                        cpu.put(process, (total - begin.cpuSeconds().getOrDefault(process, 0.0)) / (megabytes / 1000)));
        var memory = new TreeMap<String, Double>();
        copier.processes().forEach((process, pid) -> memory.put(process, Usage.peakMegabytes(pid)));
        return new Speed(
                megabytes / (end.seconds() - begin.seconds()),
                cpu,
                memory,
                end.total().since(begin.total()).compilerPercent());
    }

    /**
     * The progress of a replication at one moment.
     *
     * @param copied the replicated fraction of the topic, from 0 to 1
     */
    record Sample(double seconds, double copied, Map<String, Double> cpuSeconds, CpuTime total) {

        static Sample beforeStart(Copier copier) {
            return of(copier, () -> 0);
        }

        static Sample of(Copier copier, Topic topic) {
            return of(copier, () -> copier.copied(topic));
        }

        private static Sample of(Copier copier, DoubleSupplier copied) {
            var cpu = new TreeMap<String, Double>();
            copier.processes().forEach((process, pid) -> cpu.put(process, Usage.cpuSeconds(pid)));
            return new Sample(
                    System.nanoTime() / NANOS,
                    copied.getAsDouble(),
                    cpu,
                    CpuTime.total(copier.processes().values()));
        }
    }
}
