// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.testkit.mirror.Bridges;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A tmpfs for a log directory, larger than {@code disk.floor.bytes}. Only its files use memory. It is unmounted when
 * this JVM ends, even by SIGKILL.
 */
public final class Volume implements AutoCloseable {
    public static final long FLOOR_BYTES = Bridges.DISK_FLOOR_BYTES;

    private static final long SIZE_BYTES = 100L << 30;
    private static final String MOUNT_UNTIL_END_OF_INPUT =
            "trap '' HUP INT TERM; mount -t tmpfs -o size=$1 tmpfs \"$0\" && echo mounted && cat && umount -l \"$0\"";

    private final Process owner;

    private Volume(Process owner) {
        this.owner = owner;
    }

    public static boolean canMount() {
        return "root".equals(System.getProperty("user.name"));
    }

    public static Volume mount(Path dir) {
        try {
            Files.createDirectories(dir);
            return new Volume(run(MOUNT_UNTIL_END_OF_INPUT, dir, SIZE_BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create " + dir, e);
        }
    }

    /** Leaves this many bytes above the floor. To a broker, a smaller volume looks like one that other files have filled. */
    public static void fill(Path dir, long headroomBytes) {
        long used = dir.toFile().getTotalSpace() - dir.toFile().getUsableSpace();
        resize(dir, used + FLOOR_BYTES + headroomBytes);
    }

    public static void free(Path dir) {
        resize(dir, SIZE_BYTES);
    }

    private static void resize(Path dir, long bytes) {
        run("mount -o remount,size=$1 \"$0\" && echo mounted", dir, bytes)
                .onExit()
                .join();
    }

    private static Process run(String script, Path dir, long bytes) {
        try {
            Process shell = new ProcessBuilder("sh", "-c", script, dir.toString(), Long.toString(bytes))
                    .redirectErrorStream(true)
                    .start();
            String response = shell.inputReader(StandardCharsets.UTF_8).readLine();
            if (!"mounted".equals(response)) {
                throw new IOException(response);
            }
            return shell;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot mount a tmpfs on " + dir, e);
        }
    }

    @Override
    public void close() throws IOException {
        owner.getOutputStream().close();
        owner.onExit().join();
    }
}
