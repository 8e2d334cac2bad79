// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.systemd;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Sends one message by running systemd-notify. Confined to one thread.
 *
 * <p>The JDK has no Unix datagram sockets. systemd-notify is part of systemd, supports abstract sockets, and waits
 * until systemd has identified the sender. The unit needs {@code NotifyAccess=all}, because a child process sends the
 * message.
 *
 * @param program path, or a name to look for on PATH
 * @param deadline after which the program is killed
 */
record NotifyCommand(Path program, Duration deadline) {
    private static final int OUTPUT_BYTES = 4_096;

    /**
     * Blocks until the message is accepted, or until the deadline.
     *
     * @param assignments such as {@code READY=1}
     * @throws IOException if it was not accepted; the message gives the reason
     */
    void send(List<String> assignments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(program.toString());
        command.addAll(assignments);
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .start();
        try {
            if (!process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException(program + " did not exit within " + deadline.toMillis() + " ms");
            }
            if (process.exitValue() != 0) {
                byte[] said = process.getInputStream().readNBytes(OUTPUT_BYTES);
                throw new IOException(program + " exited with code " + process.exitValue() + ": "
                        + new String(said, StandardCharsets.UTF_8).strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + program, e);
        } finally {
            process.destroyForcibly();
        }
    }
}
