// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.model.settings.SourceSettings;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the clients of mirrors' sources from this host's configuration. Thread-safe; reads files. */
public interface SourceClients {
    /**
     * Creates a client; nothing is connected yet.
     *
     * @param clusterId the only cluster that is accepted; null accepts the first one that responds
     * @throws ProfileException when this host does not know the source, or does not allow it
     * @throws IllegalArgumentException when the settings cannot be used
     */
    SourceConnection open(String mirror, SourceSettings settings, @Nullable String clusterId) throws ProfileException;

    /** Returns the current file digests of the profiles from which clients were created, by name. */
    Map<String, String> digests();

    /** Returns the errors that {@link #digests} last found in profiles, by name. The error of {@link #open} ends with that text. */
    default Map<String, String> problems() {
        return Map.of();
    }
}
