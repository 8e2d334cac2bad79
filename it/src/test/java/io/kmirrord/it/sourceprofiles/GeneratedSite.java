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
import org.apache.kafka.clients.admin.Admin;

/** The directories {@code site} and {@code site-secrets} that {@code mirrorctl setup} has written into a directory. */
record GeneratedSite(Path dir) {
    /** Reads a generated file, and copies the files that it names as the installation script would. */
    Map<String, String> installed(String file, ProfileClients node) throws IOException {
        Map<String, String> properties = new HashMap<>(
                OperatorFiles.properties(Files.readString(dir.resolve("site").resolve(file))));
        String cluster = file.substring(0, file.indexOf('/'));
        for (Map.Entry<String, String> property : properties.entrySet()) {
            if (property.getValue().startsWith("/etc/kmirrord/secrets/")) {
                String name = Path.of(property.getValue()).getFileName().toString();
                assertThat(dir.resolve("site").resolve(cluster).resolve("install.sh"))
                        .content()
                        .contains(name + "\" \"$etc/secrets/\"");
                Path origin = dir.resolve(name.endsWith("-ca.pem") ? "site" : "site-secrets")
                        .resolve(cluster)
                        .resolve(name);
                property.setValue(Files.write(Path.of(node.file(name, "")), Files.readAllBytes(origin))
                        .toString());
            }
        }
        return properties;
    }

    /** Connects to west as east's mirror, as west's daemon and as an operator. */
    void assertAllAuthenticate(ProfileClients clients) throws Exception {
        clients.requireLetIn(clients.profile("west", installed("east/sources/west.properties", clients)));
        Map<String, String> daemon = installed("west/main.properties", clients);
        Path credentials = dir.resolve("site-secrets/west/credentials.properties");
        daemon.putAll(OperatorFiles.properties(Files.exists(credentials) ? Files.readString(credentials) : ""));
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
