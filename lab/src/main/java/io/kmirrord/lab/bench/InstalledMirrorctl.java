// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.testkit.mirror.BridgeJar;
import io.kmirrord.testkit.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.slf4j.LoggerFactory;

/**
 * Runs {@code mirrorctl} as its package installs it: a new process from the launcher, with the class archive. Not thread-safe.
 *
 * @param home has the package's {@code bin}, {@code lib} and {@code archive}
 */
public record InstalledMirrorctl(Path home, String bootstrapServers) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Creating the archive takes about 8 s of CPU time, several times as much as a command. */
    private static final Duration ARCHIVE_LIMIT = Duration.ofMinutes(10);

    /** Returns the directory of the launcher and of the class list in this clone. */
    public static Path deploy() {
        return BridgeJar.find().toAbsolutePath().resolve("../../../../deploy").normalize();
    }

    /** Installs the classes of this JVM in a directory, without a class archive. */
    public static InstalledMirrorctl copyTo(Path home, String bootstrapServers) {
        return copyTo(home, bootstrapServers, JavaCommand.ownClassPath());
    }

    static InstalledMirrorctl copyTo(Path home, String bootstrapServers, List<Path> entries) {
        try {
            Path lib = Files.createDirectories(home.resolve("lib"));
            Path bin = Files.createDirectories(home.resolve("bin"));
            for (String script : List.of("mirrorctl", "kmirrord-java")) {
                Files.copy(
                        deploy().resolve("bin").resolve(script),
                        bin.resolve(script),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
            Files.copy(
                    deploy().resolve("mirrorctl.classlist"),
                    Files.createDirectories(home.resolve("archive")).resolve("mirrorctl.classlist"));

            for (int i = 0; i < entries.size(); i++) {
                // Numbered, because the launcher sorts the jars by name.
                install(entries.get(i), lib.resolve("%03d.jar".formatted(i)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot install mirrorctl in " + home, e);
        }
        return new InstalledMirrorctl(home, bootstrapServers);
    }

    /** Java archives classes from jars only. */
    private static void install(Path entry, Path jar) throws IOException {
        if (Files.isRegularFile(entry)) {
            Files.createSymbolicLink(jar, entry.toAbsolutePath());
        } else if (Files.isDirectory(entry)
                && ToolProvider.findFirst("jar")
                                .orElseThrow()
                                .run(System.out, System.err, "cf", jar.toString(), "-C", entry.toString(), ".")
                        != 0) {
            throw new IOException("cannot pack " + entry + " into " + jar);
        }
    }

    /** Creates the class archive, as the package's installation does; returns this. */
    public InstalledMirrorctl withArchive() {
        seconds(launcher("--create-class-archive"), Map.of(), ARCHIVE_LIMIT, code -> code == ExitCode.OK);
        return this;
    }

    /** Runs a command and returns its duration. Throws unless it exits with 0. */
    public double seconds(String... arguments) {
        return seconds(Map.of(), arguments);
    }

    /** As {@link #seconds(String...)}, with more environment variables. */
    public double seconds(Map<String, String> environment, String... arguments) {
        return seconds(launcher(arguments), environment, LIMIT, code -> code == ExitCode.OK);
    }

    /** As {@link #seconds(Map, String...)}, but throws only for a usage error or an internal one. */
    double secondsWithAnyVerdict(Map<String, String> environment, String... arguments) {
        return seconds(
                launcher(arguments), environment, LIMIT, code -> code != ExitCode.USAGE && code != ExitCode.INTERNAL);
    }

    /** Runs a command with a longer {@code --timeout} and returns its duration. Throws unless it exits with 0. */
    double seconds(Duration timeout, String... arguments) {
        return seconds(Map.of(), timeout, arguments);
    }

    double seconds(Map<String, String> environment, Duration timeout, String... arguments) {
        List<String> command = launcher(arguments);
        command.add("--timeout=" + timeout.toSeconds() + "s");
        return seconds(command, environment, timeout.plus(LIMIT), code -> code == ExitCode.OK);
    }

    List<String> launcher(String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(home.resolve("bin/mirrorctl").toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Returns the duration of {@link ListTopics} in a JVM with default options and no logging library. */
    double adminSeconds() {
        return clientSeconds(ListTopics.class, bootstrapServers);
    }

    /** As {@link #adminSeconds}, for another program that needs only Kafka's clients. */
    double clientSeconds(Class<?> program, String... arguments) {
        String classPath = Stream.of(program, Admin.class, LoggerFactory.class)
                .map(type -> Path.of(URI.create(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()))
                        .toString())
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-cp", classPath, program.getName()));
        command.addAll(List.of(arguments));
        return seconds(command, Map.of(), LIMIT, code -> code == ExitCode.OK);
    }

    /** Returns stdout and stderr of the last command. */
    public String output() {
        try {
            return Files.readString(home.resolve("output"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the output of the last command", e);
        }
    }

    private double seconds(
            List<String> command, Map<String, String> environment, Duration limit, IntPredicate accepted) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("output").toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // The options with which bench/run starts this JVM would give every command a compiler that users do not have.
        builder.environment().keySet().removeIf(name -> name.startsWith("MIRRORCTL_"));
        builder.environment().put("MIRRORCTL_BOOTSTRAP_SERVER", bootstrapServers);
        builder.environment().putAll(environment);
        long startNanos = System.nanoTime();
        try {
            Process process = builder.start();
            try {
                if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                    throw new IllegalStateException(command + " exceeded " + limit.toSeconds() + " s: " + output());
                }
                if (!accepted.test(process.exitValue())) {
                    throw new IllegalStateException(command + " exited with " + process.exitValue() + ": " + output());
                }
                return (System.nanoTime() - startNanos) / 1e9;
            } finally {
                // The JVM that creates the archive is a child of the launcher.
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + command, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while running " + command, e);
        }
    }
}
