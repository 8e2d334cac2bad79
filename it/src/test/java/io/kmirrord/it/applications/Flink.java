// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.ApplicationJars;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.LogTail;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Compiles the resource CopyJob.java and runs it in child processes, so that Flink is no dependency of the build. Not thread-safe. */
final class Flink {
    static final String INPUT = "flink-input";
    static final List<String> OUTPUTS = List.of("flink-INCREMENTING", "flink-POOLING");

    private static final String SOURCE = "src/test/resources/applications/CopyJob.java";

    private final List<Path> classPath = new ArrayList<>(ApplicationJars.flink());
    private final Path dir;
    private int runs;

    /** A process that has ended. */
    record Run(int exitCode, Path log, Path result) {
        /** Requires that the job succeeded. */
        String savepoint() throws IOException {
            assertThat(exitCode).as(LogTail.of(log, 60)).isZero();
            return Files.readString(result);
        }

        /** Returns the number of commits that Flink logged as rejected with PRODUCER_FENCED. */
        long fencedCommits() throws IOException {
            return Files.readAllLines(log).stream()
                    .filter(line -> line.contains("its producer is already fenced"))
                    .count();
        }
    }

    Flink(Path dir) throws IOException {
        this.dir = dir;
        Path classes = Files.createDirectories(dir.resolve("classes"));
        String jars = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", jars, "-d", classes.toString(), SOURCE))
                .as("exit code of javac")
                .isZero();
        classPath.add(classes);
    }

    /** Runs the job until it has copied a number of records and stopped, or has failed. */
    Run copy(KafkaCluster cluster, int records, @Nullable String savepoint) throws IOException {
        runs++;
        Path folder = Files.createDirectories(dir.resolve("run-" + runs));
        Path log = folder.resolve("flink.log");
        Path result = folder.resolve("savepoint.txt");
        JavaCommand command = new JavaCommand("flink", "CopyJob", classPath)
                .jvmOptions(List.of(
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:MetaspaceSize=128m",
                        "-Djava.io.tmpdir=" + folder,
                        "-Dorg.slf4j.simpleLogger.log.org.apache.kafka=warn"))
                .heapMb(512)
                .arguments(List.of(cluster.bootstrapServers(), String.valueOf(records), result.toString()))
                .arguments(savepoint == null ? List.of() : List.of(savepoint));
        try (SupervisedProcess process = SupervisedProcess.start(command.build(folder, log))) {
            assertThat(process.awaitExit(Duration.ofMinutes(3)))
                    .as("the job ended; see " + log)
                    .isTrue();
            return new Run(process.exitCode().orElseThrow(), log, result);
        }
    }
}
