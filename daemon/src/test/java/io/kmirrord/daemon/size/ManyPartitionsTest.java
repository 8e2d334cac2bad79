// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.size;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replicates 50,000 partitions with the memory that packages give a daemon, and prints their cost while they are idle. They all wake
 * simultaneously, with more data than fits into that memory. {@code -Dsize.topics=} changes their number.
 */
@Tag("scale")
final class ManyPartitionsTest {
    private static final int TOPICS = Integer.getInteger("size.topics", 5_000);
    private static final int EACH = 10;
    private static final int BYTES_EACH = 20_000;
    private static final Duration LONG = Duration.ofMinutes(12);

    @TempDir
    Path dir;

    @Test
    void idlePartitionsAreCheapAndWakeSimultaneouslyWithinTheMemoryLimit() throws IOException {
        try (SleepingSource source = new SleepingSource(TOPICS, EACH, BYTES_EACH);
                SupervisedProcess copies = SupervisedProcess.start(new JavaCommand(
                                "copies", Copies.class.getName(), JavaCommand.ownClassPath())
                        .jvmOptions(options())
                        .arguments(List.of(String.valueOf(source.port()), String.valueOf(TOPICS), String.valueOf(EACH)))
                        .build(dir, dir.resolve("copies.log")))) {
            assertThat(Poll.until(LONG, () -> !copies.isAlive() || log(copies).contains("\nidle\n")))
                    .as(() -> log(copies))
                    .isTrue();
            source.wake();
            assertThat(copies.awaitExit(LONG)).as(() -> log(copies)).isTrue();
            log(copies).lines().filter(line -> line.contains("partitions")).forEach(System.out::println);
            assertThat(copies.exitCode()).as(() -> log(copies)).hasValue(0);
        }
    }

    /** The JVM options of the packages. */
    private static List<String> options() throws IOException {
        return Files.readAllLines(Path.of("..", "deploy", "etc", "jvm.options")).stream()
                .filter(line -> line.startsWith("-"))
                .toList();
    }

    private static String log(SupervisedProcess copies) {
        try {
            return Files.readString(copies.logFile());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
