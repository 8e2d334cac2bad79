// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.files.OperatorFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Settings as the {@code -javaagent} option gives them. Stateless.
 *
 * <pre>
 * -javaagent:storage-bridge.jar                                     defaults
 * -javaagent:storage-bridge.jar=/etc/kmirrord/bridge.properties     a properties file
 * -javaagent:storage-bridge.jar=socket.path=/run/x.sock,allowed.users=kmirrord,root
 * </pre>
 */
final class AgentSettings {
    static final String SOCKET_PATH = "socket.path";
    private static final String SOCKET_DIR = "/run/kmirrord-bridge/";

    private AgentSettings() {}

    /**
     * Reads the settings without validating them, and fills in this node's socket path, because brokers of several clusters may share a
     * host.
     *
     * @param argument the text after {@code =} in the option, empty for the defaults
     */
    static Map<String, String> read(String argument, String clusterId, int nodeId) throws IOException {
        Map<String, String> settings = read(argument);
        settings.putIfAbsent(SOCKET_PATH, SOCKET_DIR + clusterId + "-" + nodeId + ".sock");
        return settings;
    }

    /** Reads the settings as they are given. */
    static Map<String, String> read(String argument) throws IOException {
        return argument.startsWith("/") ? file(Path.of(argument)) : inline(argument);
    }

    private static Map<String, String> file(Path path) throws IOException {
        try {
            return OperatorFiles.properties(path);
        } catch (IOException e) {
            throw new IOException(OperatorFiles.explain(path, e), e);
        }
    }

    /** A part without {@code =} belongs to the value before it, which may be a list. */
    private static Map<String, String> inline(String argument) {
        Map<String, String> settings = new HashMap<>();
        String last = "";
        for (String part : argument.split(",", -1)) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                last = part.substring(0, equals).trim();
                settings.put(last, part.substring(equals + 1).trim());
            } else if (!last.isEmpty()) {
                settings.merge(last, part.trim(), (before, more) -> before + "," + more);
            } else if (!part.isBlank()) {
                throw new IllegalArgumentException("invalid agent argument '" + argument
                        + "'; accepted: the absolute path of a properties file, or key=value,key=value");
            }
        }
        return settings;
    }
}
