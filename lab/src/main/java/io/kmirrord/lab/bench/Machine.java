// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.base.io.VersionProvider;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The machine that this runs on; Linux only. */
final class Machine {
    private static final long KIBIBYTES_OF_A_GIBIBYTE = 1 << 20;

    private static final int IDLE_PERCENT = 90;
    private static final Duration IDLE_WINDOW = Duration.ofSeconds(5);

    private Machine() {}

    /** The clock ticks of all cores since the boot. Waiting for a disk or for the hypervisor does not count as idle. */
    record Ticks(long idle, long all) {
        static Ticks now() {
            try {
                return parse(Files.readAllLines(Path.of("/proc", "stat")).get(0));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read /proc/stat", e);
            }
        }

        static Ticks parse(String line) {
            // The columns after the eighth repeat the guests' part of the user time.
            long[] ticks = Stream.of(line.split(" +", -1))
                    .skip(1)
                    .limit(8)
                    .mapToLong(Long::parseLong)
                    .toArray();
            return new Ticks(ticks[3], LongStream.of(ticks).sum());
        }

        double idlePercentSince(Ticks before) {
            return 100.0 * (idle - before.idle) / (all - before.all);
        }
    }

    /** Observes the machine for five seconds. The load average would still show the previous benchmark for minutes. */
    static double idlePercent() {
        return idlePercent(IDLE_WINDOW);
    }

    static double idlePercent(Duration window) {
        Ticks before = Ticks.now();
        Poll.until(window, () -> false);
        return Ticks.now().idlePercentSince(before);
    }

    /** Returns whether the machine became idle within the limit. If not, the benchmark has failed in the journal. */
    static boolean awaitIdle(String benchmark, Journal journal, Duration limit, DoubleSupplier idlePercent) {
        boolean idle = Poll.until(limit, () -> {
            int percent = (int) idlePercent.getAsDouble();
            journal.note(benchmark + ": the machine is " + percent + "% idle"
                    + (percent < IDLE_PERCENT ? "; waiting for " + IDLE_PERCENT + "%" : ""));
            return percent >= IDLE_PERCENT;
        });
        if (!idle) {
            journal.fail(
                    benchmark + ": the machine did not become " + IDLE_PERCENT + "% idle within " + limit.toSeconds()
                            + " s, so this and all later benchmarks did not run. Stop the other processes and retry, or add --smoke"
                            + " for figures that cannot be published.");
        }
        return idle;
    }

    /** Returns one line with the processors, memory, versions, and the load from other processes. */
    static String describe(boolean smoke) throws IOException {
        var memory = Long.parseLong(field("meminfo", "MemTotal").replaceAll("\\D", "")) / KIBIBYTES_OF_A_GIBIBYTE;
        return "kmirrord %s, %d × %s, %d GiB of memory, Linux %s, Java %s; %s"
                .formatted(
                        VersionProvider.ofBuild(),
                        Runtime.getRuntime().availableProcessors(),
                        field("cpuinfo", "model name"),
                        memory,
                        System.getProperty("os.version"),
                        Runtime.version().feature(),
                        smoke ? "SMOKE TEST, not a measurement" : "at least " + IDLE_PERCENT + "% idle at the start");
    }

    private static String field(String file, String name) throws IOException {
        return Files.readAllLines(Path.of("/proc", file)).stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse("unknown");
    }
}
