// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.apply.MirrorsYaml;
import io.kmirrord.model.permission.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Assembles the content of both directories, except for the passwords and the README. Pure. */
record SiteFiles(Site site, Layout layout, Passwords passwords, Map<String, NodeSettings> nodes) {
    /** Returns the files for review, by their relative paths. */
    Map<String, String> reviewed() {
        Map<String, String> files = new LinkedHashMap<>();
        SetupOptions options = site.options();
        MirrorDefinition mirror = new MirrorDefinition(
                options.source(), options.source(), options.topics().texts(), null, new TreeMap<>(options.settings()));
        files.put(
                Layout.MIRRORS,
                "# The mirrors of " + options.destination() + ", for mirrorctl apply.\n"
                        + MirrorsYaml.print(List.of(mirror)) + "\n");
        files.put(Layout.OPERATOR_CLUSTERS, namedClusters(Role.OPERATOR));
        if (site.installed().stream().anyMatch(cluster -> cluster.security().authenticates())) {
            files.put(Layout.RECOVERY_CLUSTERS, namedClusters(Role.RECOVERY));
        }
        for (ClusterFacts cluster : site.clusters()) {
            GrantsScript scripts = new GrantsScript(site, cluster, layout);
            if (scripts.isNeeded()) {
                files.put(cluster.name() + "/" + GrantsScript.FILE, scripts.text());
                files.put(cluster.name() + "/" + GrantsScript.REVOKE_FILE, scripts.revocation());
            }
        }
        for (ClusterFacts cluster : site.installed()) {
            nodeFiles(cluster).files().forEach((path, text) -> files.put(cluster.name() + "/" + path, text));
        }
        nodes.forEach((cluster, settings) ->
                files.put(cluster + "/" + BrokerChanges.FILE, settings.brokers().text()));
        return files;
    }

    /** Returns the secret files whose passwords are known, by their relative paths. */
    Map<String, String> secrets() {
        Map<String, String> files = new LinkedHashMap<>();
        for (ClusterFacts cluster : site.installed()) {
            nodeFiles(cluster).secrets().forEach((path, text) -> files.put(cluster.name() + "/" + path, text));
        }
        for (Account account : site.accounts()) {
            ClientSecurity security = account.cluster().security();
            Optional<String> password = passwords.of(account);
            if (account.created()) {
                files.put(
                        account.file("scram"),
                        PropertyText.line(security.mechanism(), "password=" + password.orElseThrow()));
            }
            Credentials credentials =
                    new Credentials(account, Layout.real(layout.secrets()).toString(), passwords);
            if (site.folder(account).isEmpty()
                    && needsClientFile(account)
                    && credentials.missingPasswords().isEmpty()) {
                files.put(account.file("properties"), clientFile(credentials));
            }
        }
        return files;
    }

    private NodeFiles nodeFiles(ClusterFacts cluster) {
        return new NodeFiles(
                site,
                cluster,
                layout,
                passwords,
                Objects.requireNonNull(nodes.get(cluster.name())).topicsAllowed());
    }

    private static boolean needsClientFile(Account account) {
        return !account.cluster().security().protocol().equals("PLAINTEXT");
    }

    /** Includes the trusted certificates, so that the file also works on another host. */
    private static String clientFile(Credentials credentials) {
        Map<String, String> properties = credentials.client();
        properties.putAll(credentials.secret());
        if (properties.remove("ssl.truststore.location") != null) {
            properties.put(
                    "ssl.truststore.certificates",
                    credentials.account().cluster().security().authorities());
        }
        return PropertyText.of("", properties);
    }

    private String namedClusters(Role role) {
        Map<String, String> properties = new LinkedHashMap<>();
        for (ClusterFacts cluster : site.installed()) {
            Account account = site.account(cluster, role);
            properties.put(cluster.name() + ".bootstrap.servers", cluster.addresses());
            if (needsClientFile(account)) {
                properties.put(
                        cluster.name() + ".command.config", layout.secretsFromOut() + "/" + account.file("properties"));
            }
            NodeFiles.topicNames(cluster).forEach((key, name) -> properties.put(cluster.name() + "." + key, name));
        }
        return "# Named clusters for the " + Account.word(role) + " role. Set MIRRORCTL_CLUSTERS to this file.\n"
                + PropertyText.of("", properties);
    }
}
