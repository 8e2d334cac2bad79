// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The CPU time of a JVM and of each of its threads at one moment; Linux only. Immutable.
 *
 * @param atNanos of {@link System#nanoTime()}
 * @param processSeconds includes the threads that have ended
 * @param threads by their id
 */
record ThreadTimes(long atNanos, double processSeconds, Map<String, Task> threads) {
    static final String COMPILER = "JIT";
    static final String ENDED = "ended threads";

    /** Linux rounds both the user and the system time of a process to 10 ms, but counts nanoseconds for a thread. */
    private static final double PROCESS_RESOLUTION_SECONDS = 0.02;

    /** @param name the first 15 characters, which is all that Linux keeps */
    record Task(String name, double seconds) {
        String group() {
            return name.contains(" CompilerThre") ? COMPILER : name.replaceAll("[-# \\d]+$", "");
        }
    }

    static ThreadTimes of(long pid) {
        long atNanos = System.nanoTime();
        double processSeconds = Usage.cpuSeconds(pid);
        Map<String, Task> threads = new HashMap<>();
        try (DirectoryStream<Path> tasks = Files.newDirectoryStream(Usage.file(pid, "task"))) {
            for (Path task : tasks) {
                read(task).ifPresent(found -> threads.put(String.valueOf(task.getFileName()), found));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the threads of process " + pid, e);
        }
        return new ThreadTimes(atNanos, processSeconds, Map.copyOf(threads));
    }

    private static Optional<Task> read(Path task) throws IOException {
        try {
            String nanos = Files.readAllLines(task.resolve("schedstat")).get(0).split(" ", -1)[0];
            return Optional.of(new Task(Files.readAllLines(task.resolve("comm")).get(0), Long.parseLong(nanos) / 1e9));
        } catch (IOException e) {
            if (Files.exists(task)) {
                throw e;
            }
            // The thread has ended since it was listed.
            return Optional.empty();
        }
    }

    /** With {@code -XX:CICompilerCount=2} or less, the compilers' threads never end. */
    double compilerSeconds() {
        return threads.values().stream()
                .filter(task -> task.group().equals(COMPILER))
                .mapToDouble(Task::seconds)
                .sum();
    }

    Profile since(ThreadTimes before) {
        Map<String, Double> groups = new HashMap<>();
        threads.forEach((id, task) -> {
            Task earlier = before.threads.get(id);
            groups.merge(task.group(), task.seconds() - (earlier == null ? 0 : earlier.seconds()), Double::sum);
        });
        double ended = processSeconds - before.processSeconds - sum(groups);
        if (ended > PROCESS_RESOLUTION_SECONDS) {
            groups.put(ENDED, ended);
        }
        double elapsed = (atNanos - before.atNanos) / 1e9;
        groups.replaceAll((group, seconds) -> 1_000 * seconds / elapsed);
        return new Profile(Map.copyOf(groups));
    }

    private static double sum(Map<String, Double> groups) {
        return groups.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** Milliseconds of CPU time per second, by thread group. */
    record Profile(Map<String, Double> groups) {
        double compiler() {
            return groups.getOrDefault(COMPILER, 0.0);
        }

        double withoutCompiler() {
            return sum(groups) - compiler();
        }

        /** Returns the groups that have at least 1% of the time, the largest first. */
        String text() {
            double total = withoutCompiler();
            return String.format(Locale.ROOT, "%.1f ms/s without JIT: ", total)
                    + groups.entrySet().stream()
                            .filter(group -> group.getValue() >= total / 100)
                            .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                            .map(group -> String.format(Locale.ROOT, "%s %.1f", group.getKey(), group.getValue()))
                            .collect(Collectors.joining(", "));
        }
    }
}
