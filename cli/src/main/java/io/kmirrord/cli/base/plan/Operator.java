// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.cli.base.io.VersionProvider;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** User who runs the command, as claimed by this host. Immutable. */
public record Operator(String user, String host, String clientVersion) {

    /** Returns the user who runs this process. */
    public static Operator ofThisProcess() {
        return new Operator(System.getProperty("user.name", "unknown"), ownHost(), VersionProvider.ofBuild());
    }

    private static String ownHost() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            // The host's own name does not resolve, but the message contains it.
            return String.valueOf(e.getMessage());
        }
    }
}
