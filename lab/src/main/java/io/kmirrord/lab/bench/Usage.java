// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The CPU time and memory of a process; Linux only. */
final class Usage {
    private static final double MEGA = 1e6;
    private static final double NANOS = 1e9;

    private Usage() {}

    /** Returns the CPU time since the process started. */
    static double cpuSeconds(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(handle -> handle.info().totalCpuDuration())
                .map(duration -> duration.toNanos() / NANOS)
                .orElseThrow(() -> new IllegalStateException("process " + pid + " has ended"));
    }

    /** Resets the peak memory that Linux records for a process. */
    static void forgetPeak(long pid) {
        try {
            Files.writeString(file(pid, "clear_refs"), "5");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot reset the peak memory of process " + pid, e);
        }
    }

    /** Returns the peak of the resident memory. */
    static double peakMegabytes(long pid) {
        try {
            var line = Files.readAllLines(file(pid, "status")).stream()
                    .filter(field -> field.startsWith("VmHWM:"))
                    .findFirst()
                    .orElseThrow();
            return Long.parseLong(line.replaceAll("\\D", "")) * 1024 / MEGA;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the memory of process " + pid, e);
        }
    }

    /** Returns the bytes that a process has read from files and sockets, including {@code sendfile} but not Netty's {@code recv}. */
    static double bytesRead(long pid) {
        try {
            return Double.parseDouble(Files.readAllLines(file(pid, "io")).get(0).replace("rchar: ", ""));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the I/O counters of process " + pid, e);
        }
    }

    static Path file(long pid, String name) {
        return Path.of("/proc", Long.toString(pid), name);
    }
}
