// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.process.CacheDir;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The process of a client. Its arguments are the role, the bootstrap name, its id, a topic, the ledger file, and settings.
 * It appends each value that was acknowledged to it, or that it has read, to the ledger. A value is its creation time in
 * epoch milliseconds. Not thread-safe.
 */
final class Application implements AutoCloseable {
    /** The environment that .ci/install-tools creates. */
    static final Path TOOLS = CacheDir.path().resolve("tools-clients");

    static final Path SCRIPTS = Path.of("src/test/moving-clients").toAbsolutePath();

    static final List<String> JVM_OPTIONS = List.of(
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dlog4j2.configurationFile=" + SCRIPTS.resolve("log4j2.properties"));

    private final ProcessSpec spec;
    private SupervisedProcess process;

    Application(ProcessSpec spec) {
        this.spec = spec;
        this.process = SupervisedProcess.start(spec);
    }

    /** Returns the command of any client but Connect. */
    static ProcessSpec command(Client client, String bootstrap, Path dir) {
        List<String> arguments = new ArrayList<>(List.of(
                client.role.name().toLowerCase(Locale.ROOT),
                bootstrap,
                client.id(),
                (client.readsInput() ? Client.JAVA_PRODUCER : client).id(),
                ledger(dir).toString()));
        if (!client.settings.isEmpty()) {
            arguments.addAll(List.of(client.settings.split(" ", -1)));
        }
        Path log = dir.resolve("client.log");
        if (client.library == Client.Library.JAVA) {
            return new JavaCommand(client.id(), JavaApplication.class.getName(), JavaCommand.ownClassPath())
                    .jvmOptions(JVM_OPTIONS)
                    // A killed process leaves RocksDB's unpacked library behind.
                    .jvmOption("-Djava.io.tmpdir=" + dir)
                    .arguments(arguments)
                    .build(dir, log);
        }
        boolean python = client.library == Client.Library.LIBRDKAFKA;
        arguments.add(0, TOOLS.resolve(python ? "bin/python" : "bin/node").toString());
        arguments.add(
                1, SCRIPTS.resolve(python ? "librdkafka.py" : "kafkajs.js").toString());
        return new ProcessSpec(
                client.id(),
                arguments,
                Map.of("NODE_PATH", TOOLS.resolve("lib/node_modules").toString()),
                dir,
                log);
    }

    static Path ledger(Path dir) {
        return dir.resolve("ledger");
    }

    static void append(Path file, String value) {
        try {
            Files.writeString(file, value + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the complete lines of a file that may be growing. */
    static List<Long> values(Path file) {
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(Long::valueOf)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Long> values() {
        return values(ledger(dir()));
    }

    /** Returns true if the ledger has a value that was created after a time. */
    boolean hasPassed(long epochMs) {
        return values().stream().anyMatch(value -> value > epochMs);
    }

    Path dir() {
        return spec.directory();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Lets the process shut down cleanly. */
    void stop() {
        assertThat(process.stop(Duration.ofMinutes(2))).as("a clean shutdown").isTrue();
    }

    /** Starts the process again after {@link #stop} or {@link #close}. */
    void start() {
        process = SupervisedProcess.start(spec);
    }

    @Override
    public void close() {
        process.kill();
    }
}
