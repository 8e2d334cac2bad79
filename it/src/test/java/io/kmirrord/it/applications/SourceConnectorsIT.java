// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.clients.ConnectWorker;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Tour;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.ApplicationJars;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Debezium on MariaDB and FileStream in one distributed worker, and a schema registry's log. None uses transactions, so only the
 * declared order relates their schemas, data and offsets. The tests build on each other.
 */
@Tag("applications")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SourceConnectorsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String HISTORY = "app-history";
    private static final String ROWS = "app-cdc.shop.orders";
    private static final String LINES = ConnectWorker.ID;
    private static final String OFFSETS = ConnectWorker.ID + "-offsets";
    private static final String SCHEMAS = "app-schemas";
    private static final String EVENTS = "app-events";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final List<String> INSERTED = new ArrayList<>();

    private static TwoSites sites;
    private static Tour tour;
    private static MariaDb database;
    private static ConnectWorker connect;
    private static SupervisedProcess worker;

    @BeforeAll
    static void runOnWest() throws IOException {
        database = CLUSTERS.manage(new MariaDb(CLUSTERS.dir().resolve("mariadb")));
        database.execute("CREATE DATABASE shop; CREATE TABLE shop.orders (name VARCHAR(20) PRIMARY KEY);"
                + " GRANT ALL ON *.* TO cdc@'127.0.0.1' IDENTIFIED BY 'cdc'");
        sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
        tour = new Tour(sites);
        connect = CLUSTERS.manage(new ConnectWorker(CLUSTERS.dir(), ApplicationJars::debezium));
        worker = startWorker("west");
        KafkaCluster west = sites.cluster("west");
        List.of(ROWS, LINES, EVENTS).forEach(topic -> Records.create(west, topic, 1, 1));
        Records.create(west, new NewTopic(SCHEMAS, 1, (short) 1).configs(Map.of("cleanup.policy", "compact")));
        connect.startConnectors();
        connect.configure("cdc", """
                {"connector.class": "io.debezium.connector.mariadb.MariaDbConnector",
                 "database.hostname": "127.0.0.1", "database.port": "%d", "database.user": "cdc", "database.password": "cdc",
                 "database.server.id": "2", "database.include.list": "shop",
                 "topic.prefix": "app-cdc", "include.schema.changes": "false",
                 "schema.history.internal.kafka.topic": "%s",
                 "schema.history.internal.kafka.bootstrap.servers": "%s"}""".formatted(database.port(), HISTORY, sites.bootstrapName()));
        work("west", "first");
        sites.mirror(
                "app-.*",
                "consistent.failover.order=%s>%s,%s>%s;%s>%s"
                        .formatted(HISTORY, ROWS, LINES, OFFSETS, SCHEMAS, EVENTS));
    }

    @Test
    @Order(1)
    void afterPlannedMovesEveryRowIsCapturedOnce() throws IOException {
        stopWorker();
        sites.run(ExitCode.OK, TwoSites.switchoverTo("east"));
        database.execute("ALTER TABLE shop.orders ADD COLUMN amount INT");
        worker = startWorker("east");
        work("east", "switchover");

        stopWorker();
        sites.run(ExitCode.OK, TwoSites.switchoverTo("west"));
        worker = startWorker("west");
        work("west", "back");

        stopWorker();
        tour.promoteEast();
        worker = startWorker("east");
        work("east", "promotion");
        assertThat(rows("east")).isEqualTo(INSERTED);
    }

    @Test
    @Order(2)
    void afterADisasterNothingIsSkippedAndNoSchemaIsMissing() throws IOException {
        tour.failBack();
        tour.awaitRecoveryPoint();
        tour.lag(String.join(",", HISTORY, LINES, SCHEMAS));
        database.execute("ALTER TABLE shop.orders ADD COLUMN note INT");
        work("east", "lost");
        // Stopping commits the offsets, so west has offsets without their lines, and data without its schemas.
        stopWorker();
        List.of(ROWS, OFFSETS, EVENTS).forEach(topic -> tour.requireValues("west", topic, tour.values("east", topic)));
        List.of(HISTORY, LINES, SCHEMAS)
                .forEach(topic -> assertThat(tour.values("west", topic))
                        .hasSizeLessThan(tour.values("east", topic).size()));
        tour.loseEast();

        tour.failOver();
        worker = startWorker("west");
        work("west", "disaster");

        assertThat(tour.values("west", EVENTS)).containsExactly("first", "switchover", "back", "promotion", "disaster");
    }

    private static SupervisedProcess startWorker(String cluster) throws IOException {
        sites.repoint(cluster);
        return CLUSTERS.manage(SupervisedProcess.start(connect.command(sites.bootstrapName())));
    }

    private static void stopWorker() {
        assertThat(worker.stop(PATIENCE)).isTrue();
    }

    /** Adds a row and a schema, then requires every row and line so far, in order. */
    private static void work(String cluster, String name) {
        register(cluster, name);
        database.execute("INSERT INTO shop.orders (name) VALUES ('" + name + "')");
        INSERTED.add("Struct{name=" + name + "}");
        List<Long> lines = connect.lines();
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(2))
                .failFast(
                        "a task failed; see " + worker.logFile(),
                        () -> !worker.isAlive()
                                || Files.readString(worker.logFile()).contains("unrecoverable exception"))
                .untilAsserted(() -> {
                    assertThat(connect.delivered()).as("the sink").containsAll(lines);
                    assertThat(rows(cluster).stream().distinct().toList()).isEqualTo(INSERTED);
                    assertThat(tour.values(cluster, LINES).stream()
                                    .map(Long::valueOf)
                                    .distinct()
                                    .toList())
                            .startsWith(lines.toArray(Long[]::new));
                });
    }

    /** Acts as Karapace and its client: reads the log to its end, issues the next id to a schema, and writes an event with that id. */
    private static void register(String cluster, String schema) {
        KafkaCluster kafka = sites.cluster(cluster);
        List<ConsumerRecord<String, String>> known = Committed.records(kafka, SCHEMAS);
        assertThat(known.isEmpty() ? 0 : known.get(known.size() - 1).offset() + 1)
                .as("the registry has received the last offset")
                .isEqualTo(sites.site(cluster)
                        .offsets()
                        .require(new TopicPartition(SCHEMAS, 0))
                        .highWatermark());
        byte[] id = String.valueOf(known.size()).getBytes(StandardCharsets.UTF_8);
        for (String topic : List.of(SCHEMAS, EVENTS)) {
            Records.write(kafka, List.of(new ProducerRecord<>(topic, id, schema.getBytes(StandardCharsets.UTF_8))));
        }
        List<String> schemas = tour.values(cluster, SCHEMAS);
        assertThat(Committed.records(kafka, EVENTS))
                .allMatch(
                        event -> schemas.get(Integer.parseInt(event.key())).equals(event.value()),
                        "has its own schema");
    }

    private static List<String> rows(String cluster) {
        return Committed.records(sites.cluster(cluster), ROWS).stream()
                .map(ConsumerRecord::key)
                .toList();
    }
}
