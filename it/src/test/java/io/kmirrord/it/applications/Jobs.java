// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.LogTail;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/**
 * Compiles a job from the test resources and runs it in a child process, so that its product is not a dependency of the build. All runs
 * share the process, because loading the product takes longer than a run. Not thread-safe.
 */
final class Jobs implements AutoCloseable {
    private static final String SOURCES = "src/test/resources/applications/";

    private final Path dir;
    private final SupervisedProcess host;
    private int runs;
    private int logStart;

    /**
     * A run that has ended.
     *
     * @param output the job's result, or the stack trace of its failure
     * @param log what the product logged during the run
     */
    record Run(boolean succeeded, String output, String log) {
        /** Requires that the job succeeded. */
        String result() {
            assertThat(succeeded).as(output).isTrue();
            return output;
        }
    }

    Jobs(Path dir, String job, List<Path> jars, String... jvmOptions) throws IOException {
        this.dir = dir;
        Path classes = Files.createDirectories(dir.resolve("classes"));
        String libraries = jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        String[] javac = {
            "-proc:none", "-cp", libraries, "-d", classes.toString(), SOURCES + "JobHost.java", SOURCES + job + ".java"
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac))
                .as("exit code of javac")
                .isZero();
        List<Path> classPath = new ArrayList<>(jars);
        classPath.add(classes);
        host = SupervisedProcess.start(new JavaCommand(job, job, classPath)
                .jvmOptions(List.of(
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:MetaspaceSize=256m",
                        "-Djava.io.tmpdir=" + dir))
                .jvmOptions(List.of(jvmOptions))
                .environment(Map.of("SPARK_LOCAL_IP", "127.0.0.1"))
                .heapMb(1024)
                .build(dir, dir.resolve("jobs.log")));
    }

    Run run(String... arguments) throws IOException {
        start(arguments);
        return awaitEnd();
    }

    /** Starts a run; the previous one must have ended. */
    void start(String... arguments) throws IOException {
        runs++;
        Files.move(Files.write(dir.resolve("draft"), List.of(arguments)), dir.resolve(runs + ".arguments"));
    }

    Run awaitEnd() throws IOException {
        Path result = dir.resolve(runs + ".result");
        Path failure = dir.resolve(runs + ".failure");
        Poll.until(Duration.ofMinutes(3), () -> Files.exists(result) || Files.exists(failure) || !host.isAlive());
        boolean succeeded = Files.exists(result);
        Path output = succeeded ? result : failure;
        assertThat(output).as(() -> LogTail.of(host.logFile(), 40)).exists();
        String log = Files.readString(host.logFile()).substring(logStart);
        logStart += log.length();
        return new Run(succeeded, Files.readString(output), log);
    }

    @Override
    public void close() {
        host.close();
    }
}
