// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.ApplicationJars;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.LogTail;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Debezium on MariaDB recovers its mirrored schema history after each move. Its standalone worker keeps the offsets in a file. */
@Tag("applications")
final class DebeziumIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String ROWS = "cdc.shop.orders";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static MariaDb database;

    private final List<String> expected = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        database = CLUSTERS.manage(new MariaDb(CLUSTERS.dir().resolve("mariadb")));
        database.execute("CREATE DATABASE shop; CREATE TABLE shop.orders (name VARCHAR(20) PRIMARY KEY);"
                + " GRANT ALL ON *.* TO cdc@'127.0.0.1' IDENTIFIED BY 'cdc'");
        sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
        Records.create(sites.cluster("west"), ROWS, 1, 1);
    }

    @Test
    void everyRowIsCapturedOnce() throws IOException {
        capture("west", "snapshot");
        sites.mirror("cdc.*");

        sites.run(ExitCode.OK, TwoSites.switchoverTo("east"));
        database.execute("ALTER TABLE shop.orders ADD COLUMN amount INT");
        capture("east", "switchover");

        sites.run(ExitCode.OK, TwoSites.switchoverTo("west"));
        capture("west", "back");

        sites.run(ExitCode.OK, "--cluster east promote west --quiet-period 1s --yes");
        capture("east", "promotion");
    }

    /** Inserts a row, and runs a worker until it has captured that row. */
    private void capture(String cluster, String row) throws IOException {
        database.execute("INSERT INTO shop.orders (name) VALUES ('" + row + "')");
        expected.add("Struct{name=" + row + "}");
        Path log = CLUSTERS.dir().resolve("debezium-" + row + ".log");
        try (SupervisedProcess worker =
                SupervisedProcess.start(worker(sites.cluster(cluster).bootstrapServers(), log))) {
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> !worker.isAlive()
                            || Files.readString(log).contains("unrecoverable exception")
                            || keys(cluster).size() >= expected.size());
            assertThat(worker.stop(PATIENCE)).isTrue();
        }
        assertThat(keys(cluster)).as(LogTail.of(log, 60)).isEqualTo(expected);
    }

    private static List<String> keys(String cluster) {
        return Committed.records(sites.cluster(cluster), ROWS).stream()
                .map(ConsumerRecord::key)
                .toList();
    }

    private static ProcessSpec worker(String bootstrap, Path log) throws IOException {
        Path dir = CLUSTERS.dir();
        Path worker = Files.writeString(dir.resolve("worker.properties"), """
                bootstrap.servers=%s
                listeners=http://127.0.0.1:0
                offset.storage.file.filename=debezium.offsets
                key.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=org.apache.kafka.connect.storage.StringConverter
                plugin.discovery=service_load
                """.formatted(bootstrap));
        Path connector =
                Files.writeString(dir.resolve("connector.properties"), """
                name=cdc
                connector.class=io.debezium.connector.mariadb.MariaDbConnector
                database.hostname=127.0.0.1
                database.port=%d
                database.user=cdc
                database.password=cdc
                database.server.id=2
                database.include.list=shop
                topic.prefix=cdc
                include.schema.changes=false
                schema.history.internal.kafka.topic=cdc-history
                schema.history.internal.kafka.bootstrap.servers=%s
                """.formatted(database.port(), bootstrap));
        KafkaVersion connect = Versions.DESTINATIONS.stream()
                .filter(one -> one.major() == 4 && one.minor() == 3)
                .findFirst()
                .orElseThrow();
        return new JavaCommand(
                        "debezium", "org.apache.kafka.connect.cli.ConnectStandalone", ApplicationJars.debezium(connect))
                .jvmOptions(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=128m"))
                .heapMb(512)
                .arguments(List.of(worker.toString(), connector.toString()))
                .build(dir, log);
    }
}
