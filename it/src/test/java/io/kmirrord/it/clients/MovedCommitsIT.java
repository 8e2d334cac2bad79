// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Repeats commits on the destination, as a restored Flink sink does, while only some topics are open. */
@Tag("clients")
final class MovedCommitsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final short VERSION = 3;
    private static final Errors UNKNOWN = Errors.INVALID_PRODUCER_ID_MAPPING;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private final TwoSites sites = TwoSites.start(
            CLUSTERS,
            KafkaCluster.builder(),
            KafkaCluster.builder()
                    .property("transactional.id.expiration.ms", "30000")
                    .property("transaction.remove.expired.transaction.cleanup.interval.ms", "1000"));

    private record Transaction(Producer<String, String> producer, EndTxnRequestData commit) {}

    @Test
    void onlyTheTransactionsOfOpenedTopicsAreFenced() throws IOException {
        Transaction local = begin("east", "local");
        local.producer().commitTransaction();
        Transaction drilled = begin("west", "app-drilled");
        Transaction mirrored = begin("west", "app-mirrored");
        Transaction ofOtherMirror = begin("west", "payments");
        sites.mirror("app-.*", "consistent.failover=false");
        sites.run(
                ExitCode.OK,
                "--cluster east create other --source west --topics payments --set consistent.failover=false");
        sites.run(ExitCode.OK, "--cluster east start other");
        List.of("app-drilled", "app-mirrored", "payments").forEach(this::awaitProducer);
        assertThat(repeat(drilled)).as("before the drill").isEqualTo(UNKNOWN);

        sites.run(ExitCode.OK, "--cluster east failover west --drill --topics app-drilled --yes");
        assertThat(repeat(drilled)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(repeat(mirrored)).isEqualTo(UNKNOWN);
        assertThat(repeat(ofOtherMirror)).isEqualTo(UNKNOWN);

        mirrored.producer().commitTransaction();
        await("the commit is replicated")
                .atMost(PATIENCE)
                .until(() ->
                        Committed.records(sites.cluster("east"), "app-mirrored").size() == 1);
        assertThat(repeat(mirrored)).as("without an open transaction").isEqualTo(UNKNOWN);

        sites.run(ExitCode.OK, "--cluster east failover other --yes");
        assertThat(repeat(ofOtherMirror)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(repeat(mirrored)).as("after another mirror's failover").isEqualTo(UNKNOWN);

        await("the local id expires")
                .atMost(PATIENCE)
                .until(() -> answer(admin("east").listTransactions().all()).stream()
                        .noneMatch(listed -> listed.transactionalId().equals("local")));
        // The drilled topic's producer can have the same id, but no fenced topic's does.
        assertThat(local.commit().producerId()).isNotEqualTo(mirrored.commit().producerId());
        assertThat(repeat(local)).isEqualTo(UNKNOWN);
    }

    private Admin admin(String cluster) {
        return sites.site(cluster).offsets().admin();
    }

    /** Creates a topic, and leaves a transaction open whose id is the topic's name. */
    private Transaction begin(String cluster, String topic) {
        Records.create(sites.cluster(cluster), topic, 1, 1);
        Producer<String, String> producer =
                CLUSTERS.manage(Clients.transactional(sites.cluster(cluster).bootstrapServers(), topic, 900_000));
        producer.beginTransaction();
        answer(producer.send(new ProducerRecord<>(topic, "value")));
        TransactionDescription open =
                answer(admin(cluster).describeTransactions(List.of(topic)).description(topic));
        return new Transaction(
                producer,
                new EndTxnRequestData()
                        .setTransactionalId(topic)
                        .setProducerId(open.producerId())
                        .setProducerEpoch((short) open.producerEpoch())
                        .setCommitted(true));
    }

    private void awaitProducer(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        await("the open transaction is replicated")
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(answer(admin("east")
                                        .describeProducers(List.of(partition))
                                        .partitionResult(partition))
                                .activeProducers())
                        .isNotEmpty());
    }

    private Errors repeat(Transaction transaction) throws IOException {
        RequestHeader header = new RequestHeader(ApiKeys.END_TXN, VERSION, "it", 1);
        byte[] request = Utils.toArray(new EndTxnRequest.Builder(transaction.commit(), false)
                .build(VERSION)
                .serializeWithHeader(header));
        String[] address = sites.clientAddress("east").split(":", 2);
        try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.length);
            out.write(request);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            return ((EndTxnResponse) AbstractResponse.parseResponse(response, header)).error();
        }
    }
}
