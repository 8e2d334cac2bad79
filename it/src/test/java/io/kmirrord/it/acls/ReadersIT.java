// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.acls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.security.AclCommands;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three principals keep reading every topic on two clusters that allow everyone, from the first start to the replay. The daemons of east
 * are no super users and have no ACL of their own.
 */
@Tag("security")
final class ReadersIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final List<String> USERS = List.of("alice", "bob", "eve");

    /** The readers of each topic on west. */
    private static final Map<String, List<String>> READERS = Map.of(
            "secret", List.of("alice"),
            "secret-new", List.of("alice"),
            "team-a", List.of("alice", "eve"),
            "public", USERS);

    private static final List<String> REPLAYED = List.of("secret", "team-a");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    /** Entries such as {@code east alice secret}. */
    private final Set<String> read = ConcurrentHashMap.newKeySet();

    private final Set<String> expected = new TreeSet<>();
    private volatile boolean reading = true;
    private Map<String, String> environment = Map.of();

    private static KafkaClusterBuilder open(int port) {
        return AclTable.authorized(KafkaCluster.builder())
                .property("allow.everyone.if.no.acl.found", "true")
                .property(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,USERS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .property("sasl.enabled.mechanisms", "PLAIN")
                .property(
                        "listener.name.users.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_alice=\"test\" user_bob=\"test\" user_eve=\"test\";")
                .eachNode((node, options) -> {
                    String clients = "PLAINTEXT://127.0.0.1:" + node.port() + ",USERS://127.0.0.1:" + port;
                    options.property("listeners", clients + ",CONTROLLER://127.0.0.1:" + node.controllerPort());
                    options.property("advertised.listeners", clients);
                });
    }

    @Test
    void nobodyEverReadsARecordThatTheSourceDenies() throws Exception {
        List<Integer> ports = FreePorts.pick(2, new Random());
        List<Site> sites = CLUSTERS.both(
                () -> CLUSTERS.manage(
                        Site.start(CLUSTERS, "west", open(ports.get(0)).property("super.users", "User:ANONYMOUS"))),
                () -> CLUSTERS.manage(Site.start(CLUSTERS, "east", open(ports.get(1)))),
                List::of);
        KafkaCluster west = sites.get(0).cluster();
        KafkaCluster east = sites.get(1).cluster();
        sites.get(0).daemons().profiles().write("east", Map.of("bootstrap.servers", east.bootstrapServers()));
        sites.get(1).daemons().profiles().write("west", Map.of("bootstrap.servers", west.bootstrapServers()));
        String clusters = "west.bootstrap.servers=" + west.bootstrapServers() + "\neast.bootstrap.servers="
                + east.bootstrapServers();
        environment = Map.of(
                "MIRRORCTL_CLUSTERS",
                Files.writeString(CLUSTERS.dir().resolve("clusters.properties"), clusters)
                        .toString());
        add(west, """
                acl --allow-principal User:alice --operation Read --resource-pattern-type prefixed --topic secret
                acl --allow-principal 'User:*' --operation All --resource-pattern-type prefixed --topic team-
                acl --deny-principal User:bob --operation Read --topic team-a
                acl --deny-principal 'User:*' --operation Write --topic team-a
                """);
        add(east, "acl --allow-principal 'User:*' --operation All --resource-pattern-type prefixed --topic team-");
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> readers = new ArrayList<>();
            for (String user : USERS) {
                readers.add(threads.submit(() -> keepReading("west", ports.get(0), user)));
                readers.add(threads.submit(() -> keepReading("east", ports.get(1), user)));
            }
            try {
                mirrorAndReplay(west, east);
            } finally {
                reading = false;
            }
            for (Future<?> reader : readers) {
                reader.get();
            }
        }
        assertThat(new TreeSet<>(read)).isEqualTo(expected);
        try (AclTable acls = new AclTable(east)) {
            assertThat(acls.on("public")).isEmpty();
            assertThat(acls.on("team-a").stream().map(AclBinding::entry))
                    .isNotEmpty()
                    .allMatch(entry -> entry.principal().equals("User:bob"));
        }
    }

    private void mirrorAndReplay(KafkaCluster west, KafkaCluster east) throws Exception {
        List.of("secret", "team-a", "public").forEach(topic -> create(west, topic));
        run("--cluster east create west --source west --topics secret.*,team-a,public");
        run("--cluster east start west");
        create(west, "secret-new");
        awaitExpected();
        aLaterRestrictionIsReportedWithCommandsThatWork(west, east);

        run("--cluster east pause west");
        REPLAYED.forEach(topic -> Records.write(west, topic, 1, 2));
        run("--cluster east stop west --yes");
        run("--cluster east failback west --yes --active east --confirm-loss 4");
        run("--cluster west salvage replay east --peer east");
        REPLAYED.forEach(topic -> expect("east", topic, ".recovered"));
        // The reverse mirror's pattern matches it.
        expect("west", "secret", ".recovered");
        awaitExpected();
    }

    private void aLaterRestrictionIsReportedWithCommandsThatWork(KafkaCluster west, KafkaCluster east) {
        Records.create(west, "late", 1, 1);
        run("--cluster east start west --topics late");
        add(west, "acl --allow-principal User:alice --operation Read --topic late");
        String report = await().atMost(SOON).until(this::describe, text -> text.contains("WIDER_ACCESS"));
        try (AclTable acls = new AclTable(east)) {
            assertThat(acls.on("late")).isEmpty();
        }
        assertThat(report).contains("`kafka-acls.sh ");
        int start = report.indexOf("`kafka-acls.sh ") + 1;
        add(
                east,
                report.substring(start, report.indexOf('`', start))
                        .replace(" && ", "\n")
                        .replaceAll("kafka-acls.sh .* --add", "acl"));
        await().atMost(SOON).until(this::describe, text -> !text.contains("WIDER_ACCESS"));
    }

    private String describe() {
        return Console.in(environment, "--cluster", "east", "describe", "west", "--all")
                .out();
    }

    private static void add(KafkaCluster cluster, String commands) {
        try (AclTable acls = new AclTable(cluster)) {
            acls.put(AclCommands.parse(commands).toArray(AclBinding[]::new));
        }
    }

    private void create(KafkaCluster west, String topic) {
        Records.create(west, topic, 1, 1);
        Records.write(west, topic, 1, 3);
        expect("west", topic, "");
        expect("east", topic, "");
    }

    private void expect(String cluster, String topic, String suffix) {
        READERS.getOrDefault(topic, List.of())
                .forEach(user -> expected.add(cluster + " " + user + " " + topic + suffix));
    }

    private void awaitExpected() {
        await().atMost(SOON).untilAsserted(() -> assertThat(read).containsAll(expected));
        assertThat(new TreeSet<>(read)).isEqualTo(expected);
    }

    private void run(String line) {
        Console run = Console.in(environment, line.split(" ", -1));
        assertThat(run.exitCode()).as(line + "\n" + run.out() + run.err()).isEqualTo(ExitCode.OK);
    }

    private void keepReading(String cluster, int port, String user) {
        List<String> topics = new ArrayList<>(READERS.keySet());
        REPLAYED.forEach(topic -> topics.add(topic + ".recovered"));
        Map<String, Object> config = Map.of(
                "bootstrap.servers", "127.0.0.1:" + port,
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + user
                                + "\" password=\"test\";",
                "allow.auto.create.topics", "false",
                "auto.offset.reset", "earliest",
                "fetch.max.wait.ms", "50");
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            for (int turn = 0; reading; turn++) {
                consumer.assign(List.of(new TopicPartition(topics.get(turn % topics.size()), 0)));
                try {
                    consumer.poll(Duration.ofMillis(500))
                            .forEach(record -> read.add(cluster + " " + user + " " + record.topic()));
                } catch (TopicAuthorizationException denied) {
                    assertThat(denied.unauthorizedTopics()).isNotEmpty();
                }
            }
        }
    }
}
