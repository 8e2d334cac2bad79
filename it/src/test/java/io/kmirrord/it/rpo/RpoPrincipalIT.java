// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import java.nio.file.Files;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A daemon whose profile changes to another principal still replicates, but cannot confirm. */
@Tag("rpo")
final class RpoPrincipalIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void onlyThePrincipalOfTheLastSetCanConfirm() throws Exception {
        SecuredListeners listeners =
                new SecuredListeners(CertificateAuthority.create(CLUSTERS.dir().resolve("certificates")));
        KafkaCluster west = CLUSTERS.manage(Site.start(
                        CLUSTERS, "west", listeners.addTo(KafkaCluster.builder().version(Versions.of("4.2")))))
                .cluster();
        listeners.addUser(west);
        Site east = CLUSTERS.manage(
                Site.start(CLUSTERS, "east", KafkaCluster.builder().version(Versions.of("4.3"))));
        Files.writeString(
                CLUSTERS.dir().resolve("clusters"),
                "west.bootstrap.servers=" + west.bootstrapServers() + "\neast.bootstrap.servers="
                        + east.cluster().bootstrapServers());
        east.daemons()
                .profiles()
                .write(
                        "west",
                        Map.of(
                                "bootstrap.servers",
                                listeners.address(SecuredListeners.Listener.SASL),
                                "security.protocol",
                                "SASL_PLAINTEXT",
                                "sasl.mechanism",
                                "SCRAM-SHA-256",
                                "sasl.username",
                                SecuredListeners.USER,
                                "sasl.password.file",
                                east.daemons()
                                        .profiles()
                                        .file("password", SecuredListeners.PASSWORD)
                                        .toString()));
        Records.create(west, "payments", 1, 1);
        run("east create west --source west --topics payments");
        run("east start west");
        run("east rpo set west --max 5s --yes");
        try (Producer<String, String> producer =
                Clients.producer(west.bootstrapServers(), "enable.idempotence", false, "retries", 0)) {
            assertThat(Clients.send(producer, "payments", 0, "first")).isZero();

            east.daemons().profiles().write("west", Map.of("bootstrap.servers", west.bootstrapServers()));
            LinkedSites.await(
                    "the source closes", () -> run("west list -o json").contains("RPO_EXCEEDED"));
            assertThatThrownBy(() -> Clients.send(producer, "payments", 0, "rejected"))
                    .isInstanceOf(NotEnoughReplicasException.class);

            run("east rpo set west --max 5s --yes");
            assertThat(Clients.send(producer, "payments", 0, "second")).isOne();
        }
    }

    private static String run(String line) {
        Console run = Console.in(
                Map.of("MIRRORCTL_CLUSTERS", CLUSTERS.dir().resolve("clusters").toString()),
                ("--cluster " + line).split(" ", -1));
        assertThat(run.exitCode()).as(line + "\n" + run).isZero();
        return run.out();
    }
}
