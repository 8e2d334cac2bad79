// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A Java agent that saves JaCoCo's counters periodically. JaCoCo itself saves them only in a shutdown hook, and the fixtures kill their
 * processes. Its jar contains only this class, which must therefore use nothing but the JDK. Thread-safe.
 */
public final class CoverageAgent {
    private static final long INTERVAL_MS = 200;

    private final Object jacoco;
    private final Method executionData;
    private final Path file;

    private CoverageAgent(Path file) throws ReflectiveOperationException {
        this.file = file;
        jacoco = Class.forName("org.jacoco.agent.rt.RT").getMethod("getAgent").invoke(null);
        executionData = Class.forName("org.jacoco.agent.rt.IAgent").getMethod("getExecutionData", boolean.class);
    }

    /** Starts saving to a new file in {@code directory}. JaCoCo's agent must precede this one. */
    @SuppressWarnings("FutureReturnValueIgnored") // A failure is printed, and the task ends with the process.
    public static void premain(String directory) throws ReflectiveOperationException {
        var agent = new CoverageAgent(Path.of(directory, UUID.randomUUID() + ".exec"));
        Executors.newSingleThreadScheduledExecutor(task -> {
                    var thread = new Thread(task, "coverage");
                    thread.setDaemon(true);
                    return thread;
                })
                .scheduleWithFixedDelay(agent::save, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
        Runtime.getRuntime().addShutdownHook(new Thread(agent::save, "coverage-exit"));
    }

    private synchronized void save() {
        try {
            byte[] data = (byte[]) executionData.invoke(jacoco, false);
            // The report would fail on a file that a kill has left incomplete.
            Path partial = Files.write(Path.of(file + ".partial"), data);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | ReflectiveOperationException e) {
            System.err.println("Cannot save the coverage data to " + file + ": " + e);
        }
    }
}
