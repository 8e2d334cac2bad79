// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A tmpfs mount whose size can change. Needs root. */
public record SmallVolume(Path dir) implements AutoCloseable {
    public static SmallVolume mount(Path dir, long bytes) {
        run("mount", "-t", "tmpfs", "-o", "X-mount.mkdir,size=" + bytes, "kmirrord-test", dir.toString());
        return new SmallVolume(dir);
    }

    long freeBytes() {
        return dir.toFile().getUsableSpace();
    }

    public void leaveFree(long bytes) {
        run("mount", "-o", "remount,size=" + (dir.toFile().getTotalSpace() - freeBytes() + bytes), dir.toString());
    }

    @Override
    public void close() {
        run("umount", "--lazy", dir.toString());
    }

    private static void run(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue()).as(output).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
