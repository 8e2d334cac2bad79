// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaTestJars;
import io.kmirrord.testkit.mirror.BridgeJar;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.LogTail;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs {@link SuiteMain} in a network namespace that has only loopback. */
final class SuiteProcess {
    private static final Duration LIMIT = Duration.ofMinutes(45);
    private static final List<String> ISOLATED =
            List.of("unshare", "--map-root-user", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "isolated");

    /**
     * Without its settings file the bridge has hooks but no socket. A socket's threads live as long as the JVM, and would fail Kafka's check
     * for threads that a test has leaked.
     */
    private static final String ABSENT_SETTINGS = "absent.properties";

    private SuiteProcess() {}

    /** Blocks until the tests have ended; their output stays in {@code dir}. */
    static SuiteReport run(Path dir, SuiteMain.Mode mode, List<String> tests) throws IOException {
        Path report = dir.resolve("report.tsv");
        Path log = dir.resolve("output.log");
        List<Path> classPath = new ArrayList<>(KafkaTestJars.classPath());
        classPath.add(Path.of(URI.create(SuiteMain.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString())));
        Path mockito = classPath.stream()
                .filter(jar -> jar.getFileName().toString().startsWith("mockito-core"))
                .findFirst()
                .orElseThrow();
        Path temporary = Files.createDirectories(dir.resolve("tmp"));
        Path logging = Files.writeString(dir.resolve("log4j2.properties"), """
                appender.out.type = Console
                appender.out.name = out
                rootLogger = warn, out
                """);
        JavaCommand java = new JavaCommand("kafka-tests", SuiteMain.class.getName(), classPath)
                .heapMb(2560)
                .jvmOptions(List.of(
                        "-ea",
                        "-Xss4m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:ReservedCodeCacheSize=256m",
                        "-XX:MetaspaceSize=256m"))
                .jvmOptions(List.of("-Djava.io.tmpdir=" + temporary, "-Dlog4j2.configurationFile=" + logging))
                .arguments(List.of(mode.name(), report.toString()))
                .arguments(tests);
        if (mode != SuiteMain.Mode.STOCK) {
            java.agent(BridgeJar.find(), dir.resolve(ABSENT_SETTINGS).toString());
        }
        // Mockito's advice must enclose ours. Otherwise a hook that calls a spy makes Mockito intercept the hooked
        // method endlessly.
        ProcessSpec spec = java.agent(mockito, "").build(dir, log);
        List<String> command =
                Stream.concat(ISOLATED.stream(), spec.command().stream()).toList();
        try (SupervisedProcess process =
                SupervisedProcess.start(new ProcessSpec(spec.name(), command, spec.environment(), dir, log))) {
            process.awaitExit(LIMIT);
            assertThat(process.exitCode())
                    .as(() -> "exit code; the end of " + log + ":\n" + LogTail.of(log, 30))
                    .hasValue(0);
        }
        return SuiteReport.read(report);
    }
}
