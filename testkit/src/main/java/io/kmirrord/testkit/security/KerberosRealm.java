// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import io.kmirrord.testkit.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Random;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;

/** A Kerberos realm with its key distribution centre (KDC), in this process and on loopback. The test needs kerb-simplekdc. Not thread-safe. */
public final class KerberosRealm implements AutoCloseable {
    public static final String NAME = "EXAMPLE.COM";

    /** Java's system property for the file with realms and KDCs. */
    public static final String CONFIG_PROPERTY = "java.security.krb5.conf";

    private static final String ADDRESS = "127.0.0.1";
    private static final int NOBODY = 1;

    private final Path dir;
    private final Path config;
    private final int port = FreePorts.pick(1, new Random()).get(0);
    private final SimpleKdcServer kdc;

    /**
     * Starts the KDC, and points this process to it.
     *
     * @param dir the directory for its files, which must exist
     * @param config the file to write for the processes that use the realm
     */
    public KerberosRealm(Path dir, Path config) {
        this.dir = dir;
        this.config = config;
        try {
            kdc = new SimpleKdcServer();
            kdc.setWorkDir(dir.toFile());
            kdc.setKdcRealm(NAME);
            kdc.setKdcHost(ADDRESS);
            kdc.setAllowUdp(false);
            kdc.setKdcTcpPort(port);
            kdc.init();
            kdc.start();
        } catch (KrbException e) {
            throw new IllegalStateException("the KDC does not start", e);
        }
        reachable(true);
        System.setProperty(CONFIG_PROPERTY, config.toString());
    }

    /** Points the processes that use the realm to the KDC, or to a port without a listener. */
    public void reachable(boolean kdc) {
        try {
            Files.writeString(config, """
                [libdefaults]
                    default_realm = %1$s
                    udp_preference_limit = 1
                    dns_canonicalize_hostname = false
                    dns_lookup_kdc = false
                    dns_lookup_realm = false
                [realms]
                    %1$s = {
                        kdc = %2$s:%3$d
                    }
                """.formatted(NAME, ADDRESS, kdc ? port : NOBODY));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the file with the address of the KDC. */
    public Path config() {
        return config;
    }

    /**
     * Gives a principal new random keys, and writes them to a keytab.
     *
     * @param principal the name without the realm; the principal is created if it does not exist
     * @param name the name of the file, which must not exist
     */
    public Path keytab(String principal, String name) {
        Path keytab = dir.resolve(name);
        try {
            if (kdc.getKadmin().getPrincipal(principal + "@" + NAME) == null) {
                kdc.createPrincipal(principal);
            } else {
                kdc.getKadmin().updateKeys(principal);
            }
            kdc.exportPrincipal(principal, keytab.toFile());
            return Files.setPosixFilePermissions(keytab, PosixFilePermissions.fromString("rw-------"));
        } catch (KrbException e) {
            throw new IllegalStateException("no keytab for " + principal, e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the {@code sasl.jaas.config} of a principal, named without the realm, with a new keytab. */
    public String login(String principal) {
        return "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true doNotPrompt=true keyTab=\""
                + keytab(principal, principal.replace('/', '-') + ".keytab") + "\" principal=\"" + principal + "@"
                + NAME + "\";";
    }

    @Override
    public void close() throws KrbException {
        kdc.stop();
    }
}
