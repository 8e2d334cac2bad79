// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static io.kmirrord.it.permissions.SecuredDestination.APPLICATION;
import static io.kmirrord.it.permissions.SecuredDestination.OPERATOR;
import static io.kmirrord.it.permissions.SecuredDestination.VIEWER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An RPO limit between two clusters with TLS and an authorizer, where each user has only the permissions of the security guide. */
@Tag("rpo")
final class RpoPermissionsIT {
    private static final String TOPIC = "orders-1";
    private static final String SET = "east rpo set west --max 0 --yes";
    private static final String RELEASE = "west rpo release west --force --yes";
    private static final int DENIED = CliError.NOT_AUTHORIZED.exitCode();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static SecuredDestination west;
    private static SecuredDestination east;

    @BeforeAll
    static void start() throws IOException {
        west = SecuredDestination.start(CLUSTERS, "west", Map.of());
        east = SecuredDestination.start(CLUSTERS, "east", Map.of());
        west.serveAsSourceOf(east);
        Records.create(west.cluster(), TOPIC, 1, 1);
        run(OPERATOR, OPERATOR, ExitCode.OK, "east create west --source west --topics " + TOPIC);
        run(OPERATOR, OPERATOR, ExitCode.OK, "east start west");
    }

    private static String run(String onWest, String onEast, int exitCode, String line) throws IOException {
        Path file = Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"), west.definition(onWest) + east.definition(onEast));
        Console run = Console.in(Map.of("MIRRORCTL_CLUSTERS", file.toString()), ("--cluster " + line).split(" ", -1));
        assertThat(run.exitCode())
                .as(line + "\n" + run + west.log() + east.log())
                .isEqualTo(exitCode);
        return run.out() + run.err();
    }

    @Test
    void onlyAnOperatorOfTheSourceSetsAndReleasesALimit() throws Exception {
        run(VIEWER, OPERATOR, DENIED, SET);
        assertThat(run(OPERATOR, OPERATOR, ExitCode.OK, SET)).doesNotContain("does not authenticate");
        run(VIEWER, OPERATOR, DENIED, "east rpo release west --yes");

        Map<String, Object> settings = west.client(APPLICATION);
        settings.putAll(Map.of("enable.idempotence", false, "retries", 0));
        try (Producer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            Clients.send(producer, TOPIC, 0, "acknowledged");
            assertThat(run(VIEWER, OPERATOR, ExitCode.OK, "east failover west --yes"))
                    .contains("RPO limit 0 s: " + TOPIC);
            assertThat(Committed.read(east.cluster(), TOPIC)).containsValue("acknowledged");

            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(run(VIEWER, VIEWER, ExitCode.OK, "west list -o json"))
                            .contains("RPO_EXCEEDED"));
            run(VIEWER, OPERATOR, DENIED, RELEASE);
            assertThatThrownBy(() -> Clients.send(producer, TOPIC, 0, "rejected"))
                    .isInstanceOf(NotEnoughReplicasException.class);
            run(OPERATOR, VIEWER, ExitCode.OK, RELEASE);
            assertThat(Clients.send(producer, TOPIC, 0, "released")).isOne();
        }
    }
}
