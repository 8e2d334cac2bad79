// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A consistent failover keeps the declared order of schemas, data and offsets, on a source that has never had a transaction. */
@Tag("consistent")
final class OrderIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture both;

    private final String name = "m" + Testbed.nextNumber();
    private final List<String> topics = List.of(name + "-schema-history", name + "-data", name + "-connect-offsets");

    @BeforeAll
    static void startClusters() {
        both = MirrorFixture.start(CLUSTERS, Sites.oneBroker(), Sites.oneBroker(), List.of(), Map.of());
        // This request creates the transaction log. AutomaticJournalIT covers a source without one.
        assertThatThrownBy(() -> both.sourceOffsets()
                        .admin()
                        .describeTransactions(List.of("any"))
                        .all()
                        .get())
                .hasCauseInstanceOf(TransactionalIdNotFoundException.class);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"offsets ahead of their data, 1", "data ahead of its schema, 0"})
    void laterStagesAreRewoundToMatchALaggingStage(String description, int lagging) {
        try (SourceLinks links = SourceLinks.open(both.source(), Duration.ZERO)) {
            MirrorFixture mirror = start(links);
            declareTheDerivedOrder();
            write(topics, "first");
            mirror.awaitMirrored(topics);
            Await.until(
                    "the point has every record",
                    () -> Console.at(both.destination(), "plan", "failover", name, "--consistent")
                            .out()
                            .contains("no partition would be truncated"));
            mirrorctl("pause", name, "--topics", topics.get(lagging));
            write(topics, "second");
            mirror.awaitMirrored(topics.stream()
                    .filter(topic -> !topic.equals(topics.get(lagging)))
                    .toList());
            links.cutAll();
            assertThat(mirrorctl("failover", name, "--dry-run")).contains("would salvage and truncate");
            assertThat(mirrorctl("plan", "failover", name, "--consistent", "--exclude", topics.get(lagging)))
                    .contains("no part of this failover: " + topics.get(lagging));

            assertThat(mirrorctl("failover", name, "--consistent", "--yes"))
                    .contains("salvaged and truncated " + (2 - lagging) + " offset");

            for (int stage = 0; stage < topics.size(); stage++) {
                Records.write(both.destination(), List.of(record(topics.get(stage), "new")));
                assertThat(Committed.records(both.destination(), topics.get(stage)))
                        .as("%s after %s", topics.get(stage), description)
                        .extracting(ConsumerRecord::value)
                        .isEqualTo(stage < lagging ? List.of("first", "second", "new") : List.of("first", "new"));
            }
        }
    }

    private MirrorFixture start(SourceLinks links) {
        for (String topic : topics) {
            Records.create(
                    both.source(),
                    new NewTopic(topic, 1, (short) 1)
                            .configs(Map.of("cleanup.policy", topic.endsWith("-data") ? "delete" : "compact")));
        }
        Map<String, String> settings = new HashMap<>(links.settings());
        settings.put("consistent.failover", "true");
        MirrorFixture mirror = MirrorFixture.between(CLUSTERS, name, both.source(), both.site(), settings);
        mirror.startTopics(topics);
        Testbed.awaitRecoveryPoint(mirror, Mode.CONSISTENT);
        return mirror;
    }

    private void declareTheDerivedOrder() {
        String order = topics.get(0) + ">.*>" + topics.get(2);
        assertThat(both.mirrors().read(view -> Consistency.of(view, name)).flatMap(Consistency::derivedOrder))
                .contains(order);
        mirrorctl("config", name, "--set", "consistent.failover.order=" + order);
    }

    private static void write(List<String> topics, String value) {
        topics.forEach(topic -> Records.write(both.source(), List.of(record(topic, value))));
    }

    private static ProducerRecord<byte[], byte[]> record(String topic, String value) {
        return new ProducerRecord<>(topic, 0, "key".getBytes(UTF_8), value.getBytes(UTF_8));
    }

    /** Returns all output on one line. */
    private static String mirrorctl(String... arguments) {
        Console console = Console.at(both.destination(), arguments);
        assertThat(console.exitCode()).as("%s: %s", List.of(arguments), console).isZero();
        return (console.out() + " " + console.err()).replaceAll("\\s+", " ");
    }
}
