// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.replication.check.BatchCheck;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.SupervisedProcess;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM loads a library only once, so the batches are checked in a process of their own. */
final class NativeLibrariesTest {
    private static final List<String> CODECS = List.of("snappy", "zstd", "lz4");

    @TempDir
    private Path dir;

    /** Takes the directory of the batches, and data.dir. */
    public static final class Check {
        private Check() {}

        public static void main(String[] args) throws IOException {
            NativeLibraries.place(System.getProperties(), Path.of(args[1])).ifPresent(System.out::println);
            for (String codec : CODECS) {
                byte[] batch = Files.readAllBytes(Path.of(args[0], codec));
                try {
                    System.out.println(codec + ": "
                            + BatchCheck.content(Unpooled.wrappedBuffer(batch), 1 << 20)
                                    .orElse("valid"));
                } catch (IllegalStateException e) {
                    System.out.println(codec + ": " + e.getMessage());
                }
            }
        }
    }

    /** Not even root can create a directory below a file. */
    private Path unusable() throws IOException {
        return Files.writeString(dir.resolve("file"), "").resolve("tmp");
    }

    private String check(Path dataDir) throws IOException {
        for (String codec : CODECS) {
            MemoryRecords batch =
                    MemoryRecords.withRecords(Compression.of(codec).build(), new SimpleRecord(new byte[100]));
            Files.write(dir.resolve(codec), Utils.toArray(batch.buffer()));
        }
        JavaCommand command = new JavaCommand("check", Check.class.getName(), JavaCommand.ownClassPath())
                .jvmOption("-Djava.io.tmpdir=" + unusable())
                .arguments(List.of(dir.toString(), dataDir.toString()));
        try (SupervisedProcess process = SupervisedProcess.start(command.build(dir, dir.resolve("log")))) {
            assertThat(process.awaitExit(Duration.ofMinutes(2))).isTrue();
            return Files.readString(process.logFile());
        }
    }

    @Test
    void everyCodecWorksWithoutATemporaryDirectory() throws IOException {
        assertThat(check(dir.resolve("data")))
                .contains("snappy: valid", "zstd: valid", "lz4: valid")
                .doesNotContain("UnsatisfiedLinkError");
    }

    @Test
    void aLibraryThatCannotBeLoadedIsNotBlamedOnTheBatch() throws IOException {
        assertThat(check(unusable()))
                .contains(
                        "zstd batches cannot be read",
                        "can hold native libraries",
                        "snappy: valid",
                        "zstd: the daemon cannot load",
                        "lz4: valid");
    }

    @Test
    void theOperatorsDirectoryStaysAndLibrariesOfKilledDaemonsAreRemoved() throws IOException {
        Path left =
                Files.createFile(Files.createDirectory(dir.resolve("native")).resolve("snappy-1-libsnappyjava.so"));
        Files.setLastModifiedTime(left, FileTime.fromMillis(1));
        Properties system = new Properties();
        system.setProperty("java.io.tmpdir", unusable().toString());
        system.setProperty("ZstdTempFolder", "/chosen");

        assertThat(NativeLibraries.place(system, dir)).isEmpty();
        assertThat(system).containsEntry("ZstdTempFolder", "/chosen");
        assertThat(dir.resolve("native")).isEmptyDirectory();
    }
}
