// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.job.SourceSite;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaDrift;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.fake.FakeAcls;
import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.codec.ReadinessCodec;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The items that depend on what the source shows, on its bridges, and on the destination's internal topics. */
final class ClusterReadinessTest {
    private final CoordinatorFixture site = new CoordinatorFixture();
    private final FakeAdmin source = site.source.admin();
    private final ReadinessJob job =
            new ReadinessJob(site.calls(), new ReplicaDrift(site.calls().state()));
    private final Map<String, String> config = new HashMap<>();
    private Map<String, String> details = Map.of();

    @BeforeEach
    void mirror() {
        set(Map.of());
        site.destination.nodes(Set.of(1, 2, 3), Set.of(1));
        site.destination.brokers().set("auto.create.topics.enable", "true");
        topic("orders", Desired.MIRRORING);
    }

    @AfterEach
    void close() {
        site.close();
    }

    private UUID topic(String name, Desired desired) {
        UUID id = UUID.randomUUID();
        site.source.topic(name, id, 0);
        site.source.replicas(name, List.of(1, 2, 3));
        site.destination.topic(name, id, 1);
        site.states.desired("m", name, id, 1_000, 0, desired);
        return id;
    }

    private void set(Map<String, String> settings) {
        config.putAll(settings);
        site.states.configure("m", "source", config, List.of(".*"));
    }

    private void evaluate(long timeoutMs) {
        job.serve(new RecordKey.Request("m", "r"), new DaemonRequest.ReadinessRequest(site.clock.get() + timeoutMs));
        details = site.topic
                .read(view -> view.get(new RecordKey.RequestOutcome("m", "r")))
                .join()
                .map(RecordValue.Outcome.class::cast)
                .orElseThrow()
                .details();
    }

    private ReadinessItem expect(Precaution precaution, Risk risk, String... topics) {
        evaluate(60_000);
        ReadinessItem item = ReadinessCodec.decode(details, precaution);
        assertThat(item.risk()).isEqualTo(risk);
        assertThat(item.topics().names()).containsExactly(topics);
        return item;
    }

    private RecordValue.Heartbeat daemon(String version, String... allowed) {
        return new RecordValue.Heartbeat(
                1,
                "h",
                version,
                true,
                site.clock.get(),
                "",
                null,
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                Rehearsal.NONE,
                new BridgeCondition(version, List.of(), List.of(), Map.of(), List.of(allowed)),
                -1);
    }

    @Test
    void theWayBackNeedsEveryRunningBridgeOfTheSourceToAllowTheTopics() {
        site.source.brokers(1);
        topic("pay-eu-1", Desired.MIRRORING);
        site.source.install(new SourceSite(Map.of(1, daemon("0.8.0", "orders", "p*-eu*1")), Set.of()));
        expect(Precaution.SWITCHOVER, Risk.NONE);
        site.source.install(
                new SourceSite(Map.of(1, daemon("0.8.0", "*"), 9, daemon("0.8.0", "ord*", "pay*1*1")), Set.of()));
        assertThat(expect(Precaution.FAILBACK, Risk.SOURCE_BRIDGES_REJECT, "pay-eu-1")
                        .others()
                        .names())
                .containsExactly("node 9");

        site.source.install(new SourceSite(Map.of(1, daemon("0.7.0")), Set.of()));
        expect(Precaution.SWITCHOVER, Risk.SOURCE_BRIDGES_UNKNOWN);
        topic("__connect-offsets", Desired.MIRRORING);
        expect(Precaution.SWITCHOVER, Risk.SOURCE_BRIDGES_REJECT, "__connect-offsets");
    }

    @Test
    void topicsAreUnknownWhileTheSourceHidesSome() {
        source.brokers().hide(name -> !name.equals("orders"));
        expect(Precaution.TOPICS, Risk.NONE);
        source.fake().commit("shop", new TopicPartition("orders", 0), new CommittedOffset(1, 0, ""));
        assertThat(expect(Precaution.TOPICS, Risk.HIDDEN_TOPICS).steps())
                .extracting(ReadinessItem.Step::text)
                .containsExactly("kafka-acls.sh --add --allow-principal User:mirror --operation Describe --topic '*'");
    }

    @Test
    void whereEveryoneIsAllowedOnlyTheTopicsWithAnAclAreGranted() {
        source.fake().commit("shop", new TopicPartition("orders", 0), new CommittedOffset(1, 0, ""));
        source.fakeAcls()
                .put(FakeAcls.read("shop-changelog", "User:app"), FakeAcls.read("__mirror_progress", "User:d"));
        expect(Precaution.TOPICS, Risk.NONE);
        source.brokers().hide(Set.of("shop-changelog", "__mirror_progress")::contains);
        assertThat(expect(Precaution.TOPICS, Risk.HIDDEN_TOPICS).others().names())
                .containsExactly("DESCRIBE on topic shop-changelog");
    }

    @ParameterizedTest
    @CsvSource({
        "offsets.topic.replication.factor, 1, min.insync.replicas, 1, true",
        "offsets.topic.replication.factor, 4, min.insync.replicas, 1, true",
        "offsets.topic.replication.factor, 2, min.insync.replicas, 1, false",
        "transaction.state.log.replication.factor, 2, transaction.state.log.min.isr, 2, true",
        "transaction.state.log.replication.factor, 3, transaction.state.log.min.isr, 2, false"
    })
    void anInternalTopicThatDoesNotExistYetIsJudgedByTheBrokersSettings(
            String key, String replicas, String minIsrKey, String minIsr, boolean weak) {
        site.destination.brokers().set(key, replicas);
        site.destination.brokers().set(minIsrKey, minIsr);
        evaluate(60_000);
        ReadinessItem item = ReadinessCodec.decode(details, Precaution.BROKER_SETTINGS);
        assertThat(item.risk() == Risk.WEAK_INTERNAL_TOPICS).isEqualTo(weak);
        assertThat(item.others().names().contains(key)).isEqualTo(weak);
    }

    @Test
    void anExistingInternalTopicIsJudgedByItsReplicasEvenWithoutTheSource() {
        site.source.fail(new IllegalStateException("down"));
        site.destination.brokers().set("offsets.topic.replication.factor", "3");
        site.destination.brokers().replicas("__consumer_offsets", 1);
        assertThat(expect(Precaution.BROKER_SETTINGS, Risk.WEAK_INTERNAL_TOPICS).steps())
                .singleElement()
                .matches(step -> step.text().contains("kafka-reassign-partitions.sh"));

        site.destination.down(Set.of(3), Set.of());
        expect(Precaution.BROKER_SETTINGS, Risk.SOURCE_UNAVAILABLE);
        site.destination.down(Set.of(), Set.of());
        set(Map.of(Precaution.DISMISSED, "broker-settings:offsets.topic.replication.factor"));
        expect(Precaution.BROKER_SETTINGS, Risk.SOURCE_UNAVAILABLE);
    }

    @Test
    void aFailbackNeedsTheSourcesDaemonsAndTopics() {
        site.source.brokers(1);
        expect(Precaution.FAILBACK, Risk.NO_SOURCE_STATE);
        Map<Integer, RecordValue.Heartbeat> daemons = Map.of(1, daemon("0.8.0", "*"));
        site.source.install(new SourceSite(daemons, Set.of()));
        expect(Precaution.SWITCHOVER, Risk.NONE);
        site.clock.addAndGet(Duration.ofMinutes(3).toMillis());
        expect(Precaution.SWITCHOVER, Risk.SOURCE_DAEMONS_DOWN);
        topic("old", Desired.STOPPED);
        expect(Precaution.SWITCHOVER, Risk.STOPPED_TOPICS, "old");
        site.source.install(new SourceSite(daemons, Set.of(topic("chained", Desired.MIRRORING))));
        expect(Precaution.SWITCHOVER, Risk.CHAINED_TOPICS, "chained");
        set(Map.of("topic.prefix", "west."));
        expect(Precaution.SWITCHOVER, Risk.RENAMED_TOPICS);
    }
}
