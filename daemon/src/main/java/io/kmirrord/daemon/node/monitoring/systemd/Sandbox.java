// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.systemd;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks the daemon's directories against the unit's file system sandbox at startup. A salvage directory is first
 * written during a failback, which is too late to find out that it is read-only.
 *
 * @param environment of the process
 * @param writable tests an existing path
 */
public record Sandbox(Map<String, String> environment, Predicate<Path> writable) {
    public static Sandbox ofThisProcess() {
        return new Sandbox(System.getenv(), Files::isWritable);
    }

    /**
     * Returns why files cannot be kept in a directory, with the remedy. Blocks for file system calls.
     *
     * @param dir absolute; it need not exist yet
     */
    public Optional<String> problem(String setting, Path dir) {
        // Set by StateDirectory= of the shipped unit.
        boolean inUnit = environment.containsKey("STATE_DIRECTORY");
        if (inUnit && (dir.startsWith("/tmp") || dir.startsWith("/var/tmp"))) {
            return Optional.of(setting + " " + dir + " is deleted whenever the service stops, because the unit has"
                    + " PrivateTmp=yes; set it to a permanent directory");
        }
        Path existing = dir;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (writable.test(existing)) {
            return Optional.empty();
        }
        return Optional.of(setting + " " + dir + " is not writable; create it and make the daemon's user its owner"
                + (inUnit
                        ? ", add ReadWritePaths=" + dir + " with `systemctl edit` (the unit has ProtectSystem=strict"
                                + " and hides home directories), and restart the daemon"
                        : ""));
    }
}
