// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.mirror;

import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.LogTail;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import io.kmirrord.testkit.security.SecretFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A kmirrord daemon as a child process, started again with the same settings after a kill. Thread-safe. */
public final class DaemonProcess implements AutoCloseable {
    /** System property with additional JVM options for daemons in tests, separated by spaces. They take precedence. */
    public static final String JVM_OPTIONS = "testkit.daemon.jvm.options";

    /** Runs a daemon as operators do. */
    public static final String MAIN_CLASS = "io.kmirrord.daemon.Main";

    private static final Duration STOP_GRACE = Duration.ofSeconds(20);

    private final ProcessSpec spec;
    private final Map<String, String> properties;
    private @Nullable SupervisedProcess process;

    /**
     * Writes the settings; starts nothing yet.
     *
     * @param name of the process in messages, of its properties file and of its log
     * @param dir folder of both, created if absent
     * @param classPath that holds the daemon
     * @param properties the daemon's whole configuration
     */
    public DaemonProcess(String name, Path dir, List<Path> classPath, Map<String, String> properties) {
        this(name, MAIN_CLASS, dir, classPath, properties);
    }

    /**
     * Like the other constructor, but with a custom main class.
     *
     * @param mainClass runs a daemon; its one argument is the path of the properties file
     */
    public DaemonProcess(
            String name, String mainClass, Path dir, List<Path> classPath, Map<String, String> properties) {
        this.properties = Map.copyOf(properties);
        var folder = dir.toAbsolutePath();
        var file = SecretFile.write(folder.resolve(name + ".properties"), properties);
        var more = System.getProperty(JVM_OPTIONS, "");
        spec = new JavaCommand(name, mainClass, classPath)
                .jvmOptions(List.of(
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:CICompilerCount=1",
                        "-XX:-UsePerfData",
                        "-XX:MaxDirectMemorySize=384m"))
                .heapMb(128)
                .archiveLibraries()
                .jvmOptions(more.isEmpty() ? List.of() : List.of(more.split(" ")))
                .arguments(List.of(file.toString()))
                .build(folder, folder.resolve(name + ".log"));
    }

    /** Starts the daemon unless it is running. Returns immediately; its log and its partitions show when it is ready. */
    public synchronized DaemonProcess start() {
        if (!isAlive()) {
            process = SupervisedProcess.start(spec);
        }
        return this;
    }

    public String name() {
        return spec.name();
    }

    /** Returns the {@code host:port} of metrics and health, if its settings name one. */
    public Optional<String> httpAddress() {
        return Optional.ofNullable(properties.get("http.listen"));
    }

    public Path logFile() {
        return spec.logFile();
    }

    public String logTail(int lines) {
        return LogTail.of(spec.logFile(), lines);
    }

    public synchronized SupervisedProcess process() {
        if (process == null) {
            throw new IllegalStateException(name() + " was never started");
        }
        return process;
    }

    public synchronized boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Sends SIGKILL. */
    public void kill() {
        process().kill();
    }

    /** Sends SIGSTOP. */
    public void pause() {
        process().pause();
    }

    /** Sends SIGCONT. */
    public void resume() {
        process().resume();
    }

    /** Sends SIGTERM, and SIGKILL after 20 s. Returns whether SIGTERM was enough. */
    public boolean stop() {
        return process().stop(STOP_GRACE);
    }

    /** Sends SIGKILL if the daemon was started. Idempotent. */
    @Override
    public synchronized void close() {
        if (process != null) {
            process.kill();
        }
    }
}
