// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import io.kmirrord.daemon.Main;
import io.kmirrord.testkit.security.KerberosRealm;
import java.nio.file.Path;

/** Runs a daemon that finds its KDC in {@value #CONFIG} in the directory of the test class, not in {@code /etc}. */
public final class KerberosDaemon {
    static final String CONFIG = "krb5.conf";

    private KerberosDaemon() {}

    /**
     * Starts the daemon.
     *
     * @param args its properties file, two directories below that of the test class
     */
    public static void main(String[] args) throws Exception {
        Path properties = Path.of(args[0]);
        System.setProperty(
                KerberosRealm.CONFIG_PROPERTY,
                properties.resolve("../../..").resolve(CONFIG).normalize().toString());
        Main.main(args);
    }
}
