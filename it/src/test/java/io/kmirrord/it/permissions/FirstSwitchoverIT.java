// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.DaemonPages;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.model.permission.Role;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import io.kmirrord.testkit.security.SiteAcls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclBinding;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * West runs kmirrord, but its daemons were never granted anything. They cannot write a heartbeat, so mirrorctl cannot distinguish them from
 * daemons that do not run: its remedy must lead to the cause.
 */
@Tag("security")
final class FirstSwitchoverIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String TOPIC = "orders-1";
    private static final String DAEMONS = "User:" + SecuredListeners.USER;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static Site west;
    private static Path named;

    @BeforeAll
    static void start() throws IOException {
        SecuredListeners listeners =
                new SecuredListeners(CertificateAuthority.create(CLUSTERS.dir().resolve("certificates")));
        west = CLUSTERS.manage(Site.start(
                CLUSTERS,
                "west",
                AclTable.authorized(listeners.addTo(KafkaCluster.builder())).property("super.users", Right.ANONYMOUS),
                daemonSettings(listeners)));
        Site east = CLUSTERS.manage(Site.start(CLUSTERS, "east", KafkaCluster.builder()));
        String westServers = west.cluster().bootstrapServers();
        String eastServers = east.cluster().bootstrapServers();
        east.daemons().profiles().write("west", Map.of("bootstrap.servers", westServers));
        west.daemons().profiles().write("east", Map.of("bootstrap.servers", eastServers));
        named = Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"),
                "west.bootstrap.servers=" + westServers + "\neast.bootstrap.servers=" + eastServers + "\n");
        Records.create(west.cluster(), TOPIC, 1, 1);
        Records.write(west.cluster(), TOPIC, 1, 100);
        run(ExitCode.OK, "create west --source west --topics " + TOPIC);
        assertThat(run(ExitCode.REFUSED, "start west").err()).contains("no authorizer", "--accept WIDER_ACCESS");
        run(ExitCode.OK, "start west --accept WIDER_ACCESS");
    }

    private static Map<String, String> daemonSettings(SecuredListeners listeners) {
        Map<String, Object> client = listeners.client(Listener.SASL, "PLAIN");
        Map<String, String> settings = new HashMap<>(Map.of("bootstrap.servers", listeners.address(Listener.SASL)));
        for (String key : List.of("security.protocol", "sasl.mechanism", "sasl.jaas.config")) {
            settings.put("kafka." + key, String.valueOf(client.get(key)));
        }
        return settings;
    }

    private static Console run(int exitCode, String line) {
        Console run =
                Console.in(Map.of("MIRRORCTL_CLUSTERS", named.toString()), ("--cluster east " + line).split(" ", -1));
        assertThat(run.exitCode()).as(line + "\n" + run).isEqualTo(exitCode);
        return run;
    }

    @Test
    void theRemedyLeadsToTheMissingPermissionAndGrantingItIsEnough() {
        assertThat(run(ExitCode.REFUSED, "switchover west --yes --timeout 5s").err())
                .contains(CliError.SOURCE_WITHOUT_BRIDGE.number(), "/readyz", "permission");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(DaemonPages.read(west.daemons().beside(1), "/readyz"))
                        .contains(DAEMONS + " needs", "__mirror_state"));
        Records.write(west.cluster(), TOPIC, 1, 10);

        CLUSTERS.manage(new AclTable(west.cluster())).put(permissionsOfTheGuide());
        await().atMost(SOON).untilAsserted(() -> run(ExitCode.OK, "plan switchover west"));
        run(ExitCode.OK, "switchover west --yes");
    }

    private static AclBinding[] permissionsOfTheGuide() {
        return SiteAcls.ORDERS.of(SecuredListeners.USER, Role.DAEMON).toArray(AclBinding[]::new);
    }
}
