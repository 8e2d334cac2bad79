// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import java.util.List;

/** Thrown for invalid settings, with all problems that were found. Immutable. */
public final class ServerConfigException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    ServerConfigException(List<String> problems) {
        super("settings of the storage bridge: " + String.join("; ", problems));
    }
}
