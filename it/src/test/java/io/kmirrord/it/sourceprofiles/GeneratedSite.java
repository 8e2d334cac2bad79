// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.statetopic.kafka.RoutedClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;

/** The directories {@code site} and {@code site-secrets} that {@code mirrorctl setup} has written into a directory. */
record GeneratedSite(Path dir) {
    private static final Pattern SECRET = Pattern.compile("/etc/kmirrord/secrets/([\\w.-]+)");

    /** Reads a generated file, and copies the files that it names as the installation script would. */
    Map<String, String> installed(String file, ProfileClients node) throws IOException {
        Map<String, String> properties = new HashMap<>(
                OperatorFiles.properties(Files.readString(dir.resolve("site").resolve(file))));
        String cluster = file.substring(0, file.indexOf('/'));
        Path credentials = dir.resolve("site-secrets").resolve(cluster).resolve("credentials.properties");
        if (file.endsWith("/main.properties") && Files.exists(credentials)) {
            properties.putAll(OperatorFiles.properties(Files.readString(credentials)));
        }
        for (Map.Entry<String, String> property : properties.entrySet()) {
            // A JAAS configuration names its files among other options.
            for (MatchResult secret :
                    SECRET.matcher(property.getValue()).results().toList()) {
                String name = secret.group(1);
                assertThat(dir.resolve("site").resolve(cluster).resolve("install.sh"))
                        .content()
                        .contains(name + "\" \"$etc/secrets/\"");
                Path origin = dir.resolve(name.endsWith("-ca.pem") ? "site" : "site-secrets")
                        .resolve(cluster)
                        .resolve(name);
                Path copy = Files.write(Path.of(node.file(name, "")), Files.readAllBytes(origin));
                property.setValue(property.getValue().replace(secret.group(), copy.toString()));
            }
        }
        return properties;
    }

    /** Connects to west as east's mirror, as west's daemon and as an operator. */
    void assertAllAuthenticate(ProfileClients clients) throws Exception {
        clients.requireLetIn(clients.profile("west", installed("east/sources/west.properties", clients)));
        Map<String, String> daemon = installed("west/main.properties", clients);

        try (Admin admin =
                RoutedClients.admin(DaemonConfig.of(daemon).destination().client())) {
            assertThat(admin.describeCluster().nodes().get()).hasSize(1);
        }
        Console list = Console.in(
                Map.of(
                        "MIRRORCTL_CLUSTERS",
                        dir.resolve("site/clusters.properties").toString()),
                "--cluster",
                "west",
                "list");
        assertThat(list.err())
                .as("authenticated, but the state topic is missing or has an ACL")
                .containsAnyOf("KM2010", "KM3001");
    }
}
