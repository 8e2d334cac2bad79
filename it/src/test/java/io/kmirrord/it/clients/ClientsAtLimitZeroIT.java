// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The producers of librdkafka and KafkaJS under an RPO limit of 0, through an outage of the mirror and a failover. */
@Tag("clients")
final class ClientsAtLimitZeroIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void noAcknowledgedRecordIsLost() throws IOException {
        assumeTrue(Files.isDirectory(Application.TOOLS), "run .ci/run clients, which installs librdkafka and KafkaJS");
        TwoSites sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
        Map<Client, Application> producers = new EnumMap<>(Client.class);
        for (Client client : List.of(Client.LIBRDKAFKA_PRODUCER, Client.KAFKAJS_PRODUCER)) {
            Records.create(sites.cluster("west"), client.id(), 2, 1);
            Path dir = Files.createDirectories(CLUSTERS.dir().resolve(client.id()));
            producers.put(
                    client, CLUSTERS.manage(new Application(Application.command(client, sites.bootstrapName(), dir))));
        }
        sites.mirror("app-.*");
        sites.run(ExitCode.OK, "--cluster east rpo set west --max 0 --yes");
        awaitProgress(producers);

        DaemonProcess daemon = sites.site("east").daemons().beside(1);
        Application kafkaJs = Objects.requireNonNull(producers.get(Client.KAFKAJS_PRODUCER));
        daemon.kill();
        await("KafkaJS has used its five retries").atMost(PATIENCE).until(() -> !kafkaJs.isAlive());
        daemon.start();
        awaitProgress(
                Map.of(Client.LIBRDKAFKA_PRODUCER, Objects.requireNonNull(producers.get(Client.LIBRDKAFKA_PRODUCER))));
        kafkaJs.start();
        awaitProgress(producers);

        assertThat(sites.run(ExitCode.OK, "--cluster east failover west --yes")).contains("RPO limit 0 s");
        await("the old source closes")
                .atMost(PATIENCE)
                .until(() ->
                        sites.run(ExitCode.OK, "--cluster west list -o json").contains("RPO_EXCEEDED"));
        producers.forEach((client, producer) -> {
            List<Long> stored = Committed.records(sites.cluster("east"), client.id()).stream()
                    .map(record -> Long.valueOf(record.value()))
                    .toList();
            assertThat(Fleet.missing(producer.values(), stored))
                    .as("lost by %s", client)
                    .isEmpty();
            if (client == Client.LIBRDKAFKA_PRODUCER) {
                assertThat(stored).doesNotHaveDuplicates();
            }
        });
    }

    private static void awaitProgress(Map<Client, Application> producers) {
        long now = System.currentTimeMillis();
        producers.forEach((client, producer) ->
                await("progress of " + client).atMost(PATIENCE).until(() -> producer.hasPassed(now)));
    }
}
