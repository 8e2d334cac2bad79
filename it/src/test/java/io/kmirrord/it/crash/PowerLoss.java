// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.crash;

import static net.bytebuddy.matcher.ElementMatchers.named;

import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import org.jspecify.annotations.Nullable;

/**
 * Discards what a broker has not flushed. Its JDK is patched to keep a copy of each segment that anything flushes, and a power loss puts
 * those copies back. That undoes appends and truncations, but not the creation or deletion of files. Stateless.
 */
final class PowerLoss {
    private static final String COPIES = "flushed";

    private PowerLoss() {}

    /** Inlined into the JDK's file channel, so it can use only the JDK. */
    static final class KeepCopy {
        private KeepCopy() {}

        @Advice.OnMethodEnter
        static void force(@Advice.FieldValue("path") @Nullable String path) throws IOException {
            if (path != null
                    && path.endsWith(".log")
                    && !path.contains("__cluster_metadata")
                    && Files.exists(Path.of(path))) {
                Path segment = Path.of(path);
                Path copies = Files.createDirectories(segment.resolveSibling(COPIES));
                Path draft = Files.write(Files.createTempFile(copies, "draft", ""), Files.readAllBytes(segment));
                Files.move(draft, copies.resolve(segment.getFileName()), StandardCopyOption.ATOMIC_MOVE);
            }
        }
    }

    /** Patches the JDK of all nodes with a class that is written to {@code dir}. */
    static KafkaClusterBuilder installIn(KafkaClusterBuilder cluster, Path dir)
            throws IOException, ClassNotFoundException {
        new ByteBuddy()
                .decorate(Class.forName("sun.nio.ch.FileChannelImpl"))
                .visit(Advice.to(KeepCopy.class).on(named("force")))
                .make()
                .saveIn(dir.toFile());
        return cluster.jvmOption("--patch-module=java.base=" + dir.toAbsolutePath());
    }

    /** Flushes all segments, as the kernel does after some time. */
    static void writeBack(KafkaNode node) throws IOException {
        for (Path segment : segments(node, partition -> true)) {
            KeepCopy.force(segment.toString());
        }
    }

    /** Returns whether a power loss would change no segment of the partitions, which are selected by their directory names. */
    static boolean isFlushed(KafkaNode node, Predicate<String> partitions) {
        try {
            for (Path segment : segments(node, partitions)) {
                if (!Arrays.equals(flushed(segment), Files.readAllBytes(segment))) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills a broker. The selected partitions lose their unflushed changes; the kernel happened to write back the others. */
    static void strike(KafkaNode node, Predicate<String> partitions) throws IOException {
        node.kill();
        for (Path segment : segments(node, partitions)) {
            Files.write(segment, flushed(segment));
        }
        writeBack(node);
    }

    private static byte[] flushed(Path segment) throws IOException {
        Path copy = segment.resolveSibling(COPIES).resolve(segment.getFileName());
        return Files.exists(copy) ? Files.readAllBytes(copy) : new byte[0];
    }

    /** Lists names only, because a running broker renames its checkpoints at any time. */
    private static List<Path> segments(KafkaNode node, Predicate<String> partitions) throws IOException {
        List<Path> segments = new ArrayList<>();
        for (Path dir : list(node.logDirs().get(0), partitions.and(name -> !name.startsWith("__cluster_metadata")))) {
            if (Files.isDirectory(dir)) {
                segments.addAll(list(dir, name -> name.endsWith(".log")));
            }
        }
        return segments;
    }

    private static List<Path> list(Path dir, Predicate<String> names) throws IOException {
        try (Stream<Path> files = Files.list(dir)) {
            return files.filter(file -> names.test(file.getFileName().toString()))
                    .toList();
        }
    }
}
