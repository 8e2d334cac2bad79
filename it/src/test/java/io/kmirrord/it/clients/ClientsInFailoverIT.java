// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The failover column of the table in docs/applications/clients.md. */
@Tag("clients")
final class ClientsInFailoverIT {
    private static final Set<Client> RESTARTED = EnumSet.of(
            Client.JAVA_TRANSACTIONS,
            Client.STREAMS_AT_LEAST_ONCE,
            Client.STREAMS_EXACTLY_ONCE,
            Client.CONNECT,
            Client.LIBRDKAFKA_CLASSIC,
            Client.LIBRDKAFKA_CONSUMER,
            Client.KAFKAJS_PRODUCER,
            Client.KAFKAJS_IDEMPOTENT);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static Fleet fleet;
    private static long killedMs;

    @BeforeAll
    static void failOver() throws Exception {
        fleet = new Fleet(CLUSTERS);
        // Every consumer gets ahead of east, so that one that keeps its position would skip east's new records.
        fleet.sites.run(ExitCode.OK, "--cluster east pause west");
        int before = fleet.application(Client.JAVA_PRODUCER).values().size();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> fleet.application(Client.JAVA_PRODUCER).values().size() > before + 20);
        fleet.awaitProgress();
        fleet.sites.cluster("west").node(1).kill();
        killedMs = System.currentTimeMillis();
        fleet.sites.repoint("east");
        // The worst case for clients: nothing is rewound, so Kafka Streams needs its reset.
        fleet.sites.run(ExitCode.OK, "--cluster east failover west --yes --accept TORN_TRANSACTIONS");
        fleet.resume(RESTARTED, client -> {
            if (client.role == Client.Role.STREAMS) {
                reset(client);
            }
        });
    }

    /** Follows the reset in docs/applications/applications.md. */
    private static void reset(Client client) throws Exception {
        ToolRun run = ToolRun.main(
                KafkaClassPath.tools(Versions.DEFAULT),
                "",
                "org.apache.kafka.tools.StreamsResetter",
                "--bootstrap-server",
                fleet.sites.bootstrapName(),
                "--application-id",
                client.id(),
                "--input-topics",
                Fleet.INPUT,
                "--force");
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        try (Stream<Path> files = Files.walk(fleet.application(client).dir().resolve("state"))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void consumersHadReadRecordsThatEastNeverReceived() {
        assertThat(Fleet.missing(fleet.application(Client.JAVA_CLASSIC).values(), fleet.values(Fleet.INPUT)))
                .isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void worksOnEastAndSkipsNoRecord(Client client) {
        fleet.check(client, killedMs);
    }
}
