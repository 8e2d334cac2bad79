// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.model.permission.Role;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The principal that has a role on a cluster. Immutable.
 *
 * @param principal empty if the cluster does not authenticate its clients
 * @param created whether the grants script creates it as a SCRAM user
 * @param keyStore the format of its client certificate and key
 */
record Account(ClusterFacts cluster, Role role, String principal, boolean created, KeyStoreType keyStore) {
    /** The names are Kafka's. */
    enum KeyStoreType {
        PEM("pem"),
        PKCS12("p12"),
        JKS("jks");

        private final String extension;

        KeyStoreType(String extension) {
            this.extension = extension;
        }
    }

    static final List<Role> ROLES = List.of(Role.DAEMON, Role.MIRROR, Role.OPERATOR, Role.RECOVERY);

    /**
     * Returns the accounts of a cluster.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_SETUP if a principal must exist but is not named
     */
    static List<Account> of(ClusterFacts cluster, SetupOptions options) {
        boolean source = cluster.name().equals(options.source());
        List<Role> roles = ROLES.stream()
                .filter(role -> !options.oneWay() || source == (role == Role.MIRROR))
                .toList();
        ClientSecurity security = cluster.security();
        List<Role> unnamed = roles.stream()
                .filter(role -> options.principal(cluster.name(), role).isEmpty())
                .toList();
        if (security.authenticates() && !security.isScram() && !unnamed.isEmpty()) {
            throw CliError.BAD_SETUP.withRemedy(
                    "create the principals, and add"
                            + unnamed.stream()
                                    .map(role -> " --principal " + cluster.name() + "." + word(role) + "=User:NAME")
                                    .collect(Collectors.joining()),
                    "new users on " + cluster.name() + ", which authenticates with "
                            + (security.mechanism().isEmpty() ? "certificates" : security.mechanism()),
                    "existing principals, because Kafka stores only SCRAM users");
        }
        return roles.stream()
                .map(role -> options.principal(cluster.name(), role)
                        .map(principal -> new Account(cluster, role, principal, false, KeyStoreType.PEM))
                        .orElseGet(() -> new Account(
                                cluster,
                                role,
                                security.isScram() ? "User:" + options.userPrefix() + defaultUser(role) : "",
                                security.isScram(),
                                KeyStoreType.PEM)))
                .toList();
    }

    private static String defaultUser(Role role) {
        return role == Role.DAEMON ? "kmirrord" : role == Role.MIRROR ? "mirror" : "mirror-" + word(role);
    }

    static String word(Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name with which the principal authenticates. */
    String user() {
        return principal.substring(principal.indexOf(':') + 1);
    }

    /** Returns the name of one of its files, such as {@code east-operator.pem}. */
    String file(String extension) {
        return cluster.name() + "-" + word(role) + "." + extension;
    }

    /** Returns the name of the file with its client certificate and key. */
    String keyFile() {
        return file(keyStore.extension);
    }

    Account with(KeyStoreType type) {
        return new Account(cluster, role, principal, created, type);
    }

    /** Returns its key in the file of passwords. */
    String passwordKey() {
        return cluster.name() + "." + user();
    }
}
