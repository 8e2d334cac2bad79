// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.process.JavaCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The JVM options of a testbed, which override those of the testkit. Immutable. */
record Jvms(List<String> brokers, List<String> daemons) {
    /** The testkit's small heaps and serial collector. */
    static final Jvms SMALL = new Jvms(JavaCommand.BOTH_COMPILERS, JavaCommand.BOTH_COMPILERS);

    /** The same with only the first compiler, which has done its work after seconds instead of many minutes. */
    static final Jvms FIRST_TIER = new Jvms(List.of("-XX:TieredStopAtLevel=1", "-XX:CICompilerCount=1"), List.of());

    /** The defaults of Kafka's start scripts. */
    static final List<String> KAFKA = withoutTestOptions(Stream.of(
            "-Xms1g",
            "-Xmx1g",
            "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20",
            "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent"));

    /** Returns Kafka's options, and those of the daemon's package. */
    static Jvms packaged() {
        Path file = InstalledMirrorctl.deploy().resolve("etc/jvm.options");
        try {
            return new Jvms(
                    KAFKA, withoutTestOptions(Files.readAllLines(file).stream().filter(line -> line.startsWith("-"))));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private static List<String> withoutTestOptions(Stream<String> options) {
        List<String> all = new ArrayList<>(JavaCommand.BOTH_COMPILERS);
        all.add("-XX:-UseSerialGC");
        options.forEach(all::add);
        return List.copyOf(all);
    }

    /** Runs a tool to its end, and returns its output. Throws unless it exits with 0. */
    static String output(ProcessBuilder tool) {
        try {
            Process process = tool.redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(tool.command().getFirst() + " failed: " + e.getMessage(), e);
        }
    }
}
