// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.statetopic.kafka.ClientException;
import io.kmirrord.statetopic.kafka.LiveCredentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reloads the destination's credentials when they change in the daemon's file, or in a file that it names. For one thread; blocks. */
public final class CredentialWatch {
    private static final Logger LOG = LoggerFactory.getLogger(CredentialWatch.class);
    /** The path and key of a config provider's variable. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^:}]*:([^:}\\x00]+):([^}\\x00]*)}");
    /** A JAAS option with a store for the token endpoint. */
    private static final Pattern STORE_OPTION = Pattern.compile("store[.]location=\"([^\"\\x00]+)\"");

    private final ConfigFile file;
    private final LiveCredentials credentials;
    private final Map<String, Object> atStartup;
    private Map<String, Object> wanted;
    private Map<String, Object> seen;

    /** @param client the properties of the destination's clients at startup */
    public CredentialWatch(ConfigFile file, Map<String, Object> client, LiveCredentials credentials) {
        this.file = file.copy();
        this.credentials = credentials;
        atStartup = client;
        wanted = client;
        seen = withFileStamps(client);
    }

    /** Returns whether it has replaced the credentials. Unusable ones are logged, and leave the current ones in use. */
    public boolean reload() {
        try {
            file.changed().ifPresent(config -> wanted = config.destination().client());
        } catch (SettingsException e) {
            LOG.debug("the file is invalid, which the watch of the limits reports", e);
        }
        Map<String, Object> now = withFileStamps(wanted);
        if (now.equals(seen)) {
            return false;
        }
        Map<String, Object> before = seen;
        seen = now;
        if (!Objects.equals(wanted.get("security.protocol"), atStartup.get("security.protocol"))) {
            LOG.warn("kafka.security.protocol has changed; restart the daemon to use it and its credentials");
            return false;
        }
        try {
            credentials.replace(wanted);
        } catch (ClientException e) {
            if (e.kind() == ClientException.Kind.UNAVAILABLE) {
                // The credentials may be correct, so the next round retries them.
                seen = before;
            }
            LOG.warn(
                    "cannot load the changed credentials for the destination, and keeping the current ones: {}; {}",
                    e.getMessage(),
                    e.remedy("the daemon's file"));
            return false;
        }
        LOG.info("reloaded the credentials for the destination");
        return true;
    }

    private static Map<String, Object> withFileStamps(Map<String, Object> client) {
        List<Path> files = new ArrayList<>();
        client.forEach((key, value) -> {
            if (key.endsWith("store.location") && value.toString().indexOf(0) < 0) {
                files.add(Path.of(value.toString()));
            }
            STORE_OPTION.matcher(value.toString()).results().forEach(option -> files.add(Path.of(option.group(1))));
            VARIABLE.matcher(value.toString()).results().forEach(variable -> {
                Path path = Path.of(variable.group(1));
                files.add(Files.isDirectory(path) ? path.resolve(variable.group(2)) : path);
            });
        });
        Map<String, Object> stamped = new HashMap<>(client);
        files.forEach(path -> stamped.put(path.toString(), ConfigFile.stamp(path)));
        return stamped;
    }
}
