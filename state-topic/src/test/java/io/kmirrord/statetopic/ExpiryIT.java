// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static io.kmirrord.statetopic.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A writer that was idle for longer than {@code transactional.id.expiration.ms}, which is a week by default. */
@Tag("state")
final class ExpiryIT {
    private static final int NODE = 7;

    /** The time for which a writer yields to a possible successor. */
    private static final Duration TAKEOVER = Duration.ofSeconds(10);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void theNextWriteDoesNotWaitForASuccessor() {
        KafkaCluster cluster = CLUSTERS.start(
                "quiet",
                KafkaCluster.builder()
                        .brokers(1)
                        .property("transactional.id.expiration.ms", "3000")
                        .property("transaction.remove.expired.transaction.cleanup.interval.ms", "500"));
        StateTopicConfig config = StateTopicConfig.of(cluster.bootstrapServers());
        try (Admin admin = cluster.admin();
                StateTopic topic = get(StateClients.open(config, true));
                StateWriter writer = StateClients.transactionalWriter(config, topic, NODE)) {
            get(writer.write(List.of(Samples.beat(NODE, 1))));
            for (int beat = 2; beat <= 4; beat++) {
                Waiting.until(
                        "the transactional id has expired",
                        () -> SharedCluster.answer(admin.listTransactions().all())
                                .isEmpty());
                long beganNs = System.nanoTime();
                assertThat(writer.write(List.of(Samples.beat(NODE, beat)))).succeedsWithin(TAKEOVER);
                System.out.println("write after expiry: "
                        + Duration.ofNanos(System.nanoTime() - beganNs).toMillis() + " ms");
                List<StateRecord> records = get(topic.readToEnd(view -> view.records()));
                assertThat(records).contains(Samples.beat(NODE, beat));
            }
        }
    }
}
