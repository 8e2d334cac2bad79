// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.model.settings.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The properties file of a daemon. Thread-safe; blocks while it reads. */
public final class ConfigFile {
    private final Path file;
    private final Map<String, String> environment;
    private String stamp = "";

    /** Reads nothing yet; arguments as of {@link DaemonConfig#read}. */
    public ConfigFile(Path file, Map<String, String> environment) {
        this.file = file;
        this.environment = Map.copyOf(environment);
    }

    /**
     * Reads the file.
     *
     * @throws SettingsException with every problem
     */
    public synchronized DaemonConfig read() throws SettingsException {
        // Taken first, so that a change during the read is detected.
        stamp = stamp();
        return DaemonConfig.read(file, environment);
    }

    /**
     * Reads the file again if it has changed since.
     *
     * @return empty if it has not
     * @throws SettingsException with every problem, once for each change
     */
    public synchronized Optional<DaemonConfig> changed() throws SettingsException {
        return stamp().equals(stamp) ? Optional.empty() : Optional.of(read());
    }

    /** Returns another reader of the same file, which notices changes independently. */
    public ConfigFile copy() {
        return new ConfigFile(file, environment);
    }

    private String stamp() {
        return stamp(file);
    }

    /** Returns a text that changes whenever a file is written, replaced or removed. */
    static String stamp(Path file) {
        try {
            return String.valueOf(Files.readAttributes(file, "unix:ctime,ino"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
