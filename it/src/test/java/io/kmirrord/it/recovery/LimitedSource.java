// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A source that runs an earlier release, with a topic whose RPO limit is 0: each acknowledgement proves a confirmation. */
record LimitedSource(UpgradedSite source, UpgradedSite destination) {
    /** The name of the source profile and of the mirror. */
    static final String NAME = "south";

    private static final String TOPIC = "ledger";

    /** Mirrors the topic and sets its limit with the earlier release. */
    void limit() throws IOException {
        Records.create(source.cluster(), TOPIC, 1, 1);
        destination.formerMirrorctl("create", NAME, "--source", NAME, "--topics", TOPIC);
        destination.formerMirrorctl("start", NAME);
        destination.formerMirrorctl("--cluster", UpgradedSite.NAME, "rpo", "set", NAME, "--max", "0", "--yes");
        write();
    }

    /** Requires an acknowledgement from the earlier release's bridge, and one from this build's. */
    void upgrade() throws IOException {
        write();
        source.upgradeBridges();
        source.cluster().brokers().forEach(node -> source.restartDaemon(node.id()));
        write();
    }

    /** Requires that the destination still states the bound, and that the source still enforces it. */
    void failOver() throws IOException {
        Console run = Console.at(destination.cluster(), "failover", NAME, "--yes", "--timeout", "180s", "-o", "json");
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        assertThat(run.json().path("details").path("RPO limit 0 s").asText())
                .as(run.out())
                .isEqualTo(TOPIC);
        Map<String, Object> once = Map.of(
                "bootstrap.servers", source.cluster().bootstrapServers(), "retries", 0, "enable.idempotence", false);
        try (Producer<String, String> producer =
                new KafkaProducer<>(once, new StringSerializer(), new StringSerializer())) {
            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>(TOPIC, "value")).get())
                    .hasMessageContaining("NotEnoughReplicas");
        }
    }

    private void write() {
        Records.write(source.cluster(), TOPIC, 1, 1);
    }
}
