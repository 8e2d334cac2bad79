// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import io.kmirrord.it.clients.ConnectWorker;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.process.SupervisedProcess;
import io.kmirrord.testkit.security.AclCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.Stores;

/** Runs as one SCRAM user: Connect copies a file to a topic, and Kafka Streams counts its lines exactly once. Not thread-safe. */
final class Shop implements AutoCloseable {
    static final String USER = "shop";
    static final String PASSWORD = "not-a-secret";
    static final String LINES = "orders-lines";
    static final String COUNTS = "orders-counts";
    static final String OFFSETS = "orders-connect-offsets";

    private final ConnectWorker connect;
    private final SupervisedProcess worker;
    private final KafkaStreams streams;

    Shop(SecuredDestination site) throws IOException {
        Path dir = Files.createDirectories(site.cluster().dir().resolve("shop"));
        Map<String, Object> client = site.client(USER);
        client.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + USER + "\" password=\""
                        + PASSWORD + "\";");
        List<String> properties = new ArrayList<>(List.of(
                "group.id=orders-connect",
                "config.storage.topic=orders-connect-configs",
                "status.storage.topic=orders-connect-status",
                "offset.storage.topic=" + OFFSETS));
        client.forEach((key, value) ->
                Stream.of("", "producer.", "admin.").forEach(prefix -> properties.add(prefix + key + "=" + value)));
        connect = new ConnectWorker(dir, KafkaClassPath::mirrorMaker);
        worker = SupervisedProcess.start(
                connect.command(site.cluster().bootstrapServers(), properties.toArray(String[]::new)));

        client.putAll(Map.of(
                "application.id",
                "orders-app",
                "processing.guarantee",
                "exactly_once_v2",
                "state.dir",
                dir.resolve("state").toString()));
        Serde<String> text = Serdes.String();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(LINES, Consumed.with(text, text))
                .groupBy((key, line) -> "all", Grouped.with("all", text, text))
                .count(Materialized.<String, Long>as(Stores.inMemoryKeyValueStore("total"))
                        .withCachingDisabled())
                .toStream()
                .mapValues(count -> Long.toString(count))
                .to(COUNTS, Produced.with(text, text));
        streams = new KafkaStreams(builder.build(), new StreamsConfig(client));
        streams.start();
    }

    /** Creates the user, with its ACLs and a quota. */
    static void admit(KafkaCluster cluster) throws ExecutionException, InterruptedException {
        try (Admin admin = cluster.admin()) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            USER, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096), PASSWORD)))
                    .all()
                    .get();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, USER)),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e7)))))
                    .all()
                    .get();
            for (String resource : List.of("topic", "group", "transactional-id")) {
                admin.createAcls(AclCommands.parse("acl --allow-principal User:" + USER
                                + " --operation All --resource-pattern-type prefixed --" + resource + " orders-"))
                        .all()
                        .get();
            }
        }
    }

    void copy(Path file) {
        connect.configure(
                "source",
                "{\"connector.class\": \"FileStreamSource\", \"topic\": \"%s\", \"file\": \"%s\"}"
                        .formatted(LINES, file));
    }

    @Override
    public void close() {
        worker.kill();
        connect.close();
        streams.close(Duration.ofSeconds(30));
    }
}
