// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.it.fixture.Mirrors;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.kafka.Topics;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.process.Poll;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringSerializer;

/** A topic of a site that is the source of a switchover which was interrupted after its commit. */
record HeldTopic(UpgradedSite site, UUID id) {
    private static final String NAME = "payments";
    private static final Hold HOLD = new Hold(1, Hold.Step.COMMITTED, Long.MAX_VALUE, "east", "cluster-south");

    /** Creates the topic, and has the site's daemons take it through the steps of the hold. */
    static HeldTopic create(UpgradedSite site) throws InterruptedException, ExecutionException {
        Records.create(site.cluster(), NAME, 1, 2);
        Records.write(site.cluster(), NAME, 1, 1);
        try (Admin admin = site.cluster().admin()) {
            HeldTopic held = new HeldTopic(
                    site,
                    Topics.id(admin.describeTopics(List.of(NAME))
                            .allTopicNames()
                            .get()
                            .values()
                            .iterator()
                            .next()
                            .topicId()));
            List.of(Hold.Step.DRAINING, Hold.Step.CLOSED, Hold.Step.COMMITTED).forEach(held::put);
            return held;
        }
    }

    void requireHeld() {
        for (KafkaNode node : site.cluster().brokers()) {
            assertThat(request(node, List.of(), HOLD).details()).containsEntry(HOLD.toText(), id.toString());
        }
        Map<String, Object> once = Map.of(
                "bootstrap.servers", site.cluster().bootstrapServers(), "retries", 0, "enable.idempotence", false);
        try (var producer = new KafkaProducer<>(once, new StringSerializer(), new StringSerializer())) {
            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>(NAME, "value")).get())
                    .hasCauseInstanceOf(RetriableException.class);
        }
    }

    /** Releases the hold, and requires that the topic accepts a write. */
    void release() {
        put(Hold.Step.RELEASED);
        Records.write(site.cluster(), NAME, 1, 1);
    }

    private void put(Hold.Step step) {
        site.cluster().brokers().forEach(node -> request(node, List.of(id), HOLD.at(step)));
    }

    private RecordValue.Outcome request(KafkaNode node, List<UUID> topics, Hold hold) {
        String requestId = UUID.randomUUID().toString();
        long expiresMs = System.currentTimeMillis() + UpgradedSite.PATIENCE.toMillis();
        boolean force = hold.step() == Hold.Step.RELEASED;
        try (Mirrors mirrors = Mirrors.open(site.cluster().bootstrapServers())) {
            mirrors.write(List.of(new StateRecord(
                    new RecordKey.Request(HOLD.mirror(), requestId),
                    new DaemonRequest.HoldRequest(node.id(), topics, hold.toText(), List.of(), force, expiresMs))));
            RecordKey key = new RecordKey.RequestOutcome(HOLD.mirror(), requestId);
            assertThat(Poll.until(
                            UpgradedSite.PATIENCE, () -> read(mirrors, key).isPresent()))
                    .as(site::logs)
                    .isTrue();
            RecordValue.Outcome outcome =
                    (RecordValue.Outcome) read(mirrors, key).orElseThrow();
            assertThat(outcome.done()).as(outcome.message()).isTrue();
            return outcome;
        }
    }

    private static Optional<RecordValue> read(Mirrors mirrors, RecordKey key) {
        return mirrors.topic().readToEnd(view -> view.get(key)).join();
    }
}
