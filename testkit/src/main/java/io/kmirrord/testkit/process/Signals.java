// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;

/** Signals that the JDK has no API to send. */
final class Signals {
    private Signals() {}

    /** Sends signal {@code name} (without SIG) if the process is still running; the handle's start time guards against a reused pid. */
    static void send(ProcessHandle target, String name) {
        if (!target.isAlive()) {
            return;
        }
        try {
            // The builtin, because minimal images lack the program.
            var kill = new ProcessBuilder("/bin/sh", "-c", "kill -s \"$0\" \"$1\"", name, Long.toString(target.pid()))
                    .redirectErrorStream(true)
                    .start();
            var output = new String(kill.getInputStream().readAllBytes(), Charset.defaultCharset());
            if (kill.waitFor() != 0 && target.isAlive()) {
                throw new IllegalStateException("kill -" + name + " " + target.pid() + " failed: " + output.strip());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run /bin/sh to send a signal", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while sending " + name + " to " + target.pid(), e);
        }
    }
}
