// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All settings in a daemon's properties file. Immutable. */
public record DaemonConfig(
        DestinationConfig destination,
        SourcesConfig sources,
        FetchConfig fetch,
        AppendConfig append,
        RuntimeConfig runtime,
        CleanupConfig cleanup) {

    /**
     * Checks all values.
     *
     * @throws SettingsException with every problem
     */
    public static DaemonConfig of(Map<String, String> properties) throws SettingsException {
        SettingsReader settings = new SettingsReader(properties);
        DaemonConfig config = new DaemonConfig(
                DestinationConfig.from(settings),
                SourcesConfig.from(settings),
                FetchConfig.from(settings),
                AppendConfig.from(settings),
                RuntimeConfig.from(settings),
                CleanupConfig.from(settings));
        settings.throwProblems();
        return config;
    }

    /** Returns this with other properties for the destination's clients. */
    public DaemonConfig withClient(Map<String, Object> client) {
        return new DaemonConfig(
                new DestinationConfig(
                        client,
                        destination.stateTopic(),
                        destination.progressTopic(),
                        destination.dataDir(),
                        destination.salvageDir()),
                sources,
                fetch,
                append,
                runtime,
                cleanup);
    }

    /**
     * Reads a properties file.
     *
     * @param environment of the process; STATE_DIRECTORY, where a systemd unit may keep files, is the default of data.dir
     * @throws SettingsException with every problem, also when the file cannot be read
     */
    public static DaemonConfig read(Path file, Map<String, String> environment) throws SettingsException {
        Map<String, String> properties;
        try {
            properties = OperatorFiles.properties(file);
        } catch (IOException e) {
            throw new SettingsException(List.of(OperatorFiles.explain(file, e)));
        }
        Map<String, String> values = new LinkedHashMap<>();
        String stateDirectory = environment.getOrDefault("STATE_DIRECTORY", "");
        if (!stateDirectory.isEmpty()) {
            // Uses the first of several colon-separated directories.
            values.put(DaemonSetting.DATA_DIR.key(), stateDirectory.split(":", 2)[0]);
        }
        values.putAll(properties);
        return of(values);
    }
}
