// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.sync.acls.AclRefusal;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaDrift;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupMember;
import io.kmirrord.daemon.fake.FakeAcls;
import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.codec.ReadinessCodec;
import io.kmirrord.model.settings.AclRule;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.MarkDelivery;
import io.kmirrord.model.view.ReadinessSummary;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.AclScope;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReadinessJobTest {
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

    /** A daemon of 0.7.0 cannot sync ACLs without rules. */
    private void needRules() {
        site.topic.put(
                new RecordKey.Heartbeat(2), new RecordValue.Heartbeat(1, "host", "0.7.0", true, site.clock.get(), ""));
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

    @Test
    void aDeclaredOrderMustIncludeLaterTopics() {
        topic("connect-offsets", Desired.MIRRORING);
        expect(Precaution.ORDER, Risk.NONE);
        set(Map.of("consistent.failover.order", ".*>connect-offsets", "check.dismissed", "transactions"));
        expect(Precaution.ORDER, Risk.NONE);
        topic("_schemas", Desired.MIRRORING);
        expect(Precaution.ORDER, Risk.ORDER_INCOMPLETE, "_schemas");
    }

    @Test
    void aDeadSourceHidesNothingAndMakesNothingReady() {
        topic("connect-offsets", Desired.MIRRORING);
        set(Map.of("consistent.failover.order", "orders>other"));
        site.source.fail(new IllegalStateException("down"));
        expect(Precaution.USERS, Risk.SOURCE_UNAVAILABLE);
        assertThat(job.summary().open()).containsExactly("order", "auto-create", "drill");
        assertThat(job.summary().unknown())
                .containsExactly("topics", "acls", "users", "broker-settings", "quotas", "failback", "switchover");
    }

    @Test
    void aRequestWithoutAResponseAffectsOnlyItsItems() {
        source.fakeAccounts().fallSilent();
        evaluate(8_000);
        assertThat(Precaution.ofCoordinator())
                .filteredOn(item -> ReadinessCodec.decode(details, item).risk() == Risk.SOURCE_UNREAD)
                .containsExactly(Precaution.USERS, Precaution.QUOTAS);
        assertThat(job.summary().open()).contains("failback", "drill");
    }

    @Test
    void theSuggestedSyncSelectsOnlyTheApplicationsAndTheirDenials() {
        needRules();
        String app = "User:CN=a.b,OU=c";
        AclBinding[] own = {
            FakeAcls.read("orders", app),
            FakeAcls.acl(ResourceType.GROUP, "*", app, AclOperation.READ, AclPermissionType.ALLOW),
            FakeAcls.acl(ResourceType.GROUP, "secret", "User:*", AclOperation.READ, AclPermissionType.DENY)
        };
        AclBinding[] others = {
            FakeAcls.read("orders", "User:mirror"),
            FakeAcls.read("other", app),
            FakeAcls.read("orders", "User:daemon"),
            FakeAcls.read("__mirror_state", "User:daemon"),
            FakeAcls.acl(ResourceType.GROUP, "*", "User:CN=axb,OU=c", AclOperation.READ, AclPermissionType.ALLOW)
        };
        source.fakeAcls().put(own);
        source.fakeAcls().put(others);
        set(expect(Precaution.ACLS, Risk.ACLS_NOT_SYNCED, "orders").settings());
        AclScope scope = new AclScope(
                new AclSettings(true, AclRule.list(config.getOrDefault("acls.include", "")), List.of(), 0));
        assertThat(source.fakeAcls().present()).filteredOn(scope::means).containsExactlyInAnyOrder(own);
        expect(Precaution.ACLS, Risk.ACLS_MANUAL, "orders");
        site.acls.put(own[2]);
        expect(Precaution.ACLS, Risk.ACLS_MISSING, "orders");
        site.acls.put(own);
        expect(Precaution.ACLS, Risk.NONE);
    }

    @Test
    void aSyncThatCouldDoHarmIsNotInTheCommand() {
        needRules();
        source.fakeAcls()
                .put(
                        FakeAcls.read("*", "User:app"),
                        FakeAcls.acl(
                                ResourceType.TRANSACTIONAL_ID,
                                "*",
                                "User:app",
                                AclOperation.WRITE,
                                AclPermissionType.ALLOW),
                        FakeAcls.read("orders", "User:x,topic;*;*;*;*"));
        assertThat(expect(Precaution.ACLS, Risk.ACLS_MANUAL, "orders").settings())
                .isEmpty();
        source.fakeAcls().put(FakeAcls.read("orders", "User:app"));
        site.destination.brokers().set("allow.everyone.if.no.acl.found", "");
        assertThat(expect(Precaution.ACLS, Risk.ACLS_MAY_LOCK_OUT, "orders").settings())
                .isEmpty();
        site.acls.refuse(new AclRefusal(AclRefusal.Kind.NO_AUTHORIZER, "none"));
        expect(Precaution.ACLS, Risk.NO_AUTHORIZER, "orders");
        source.fakeAcls().refuse(new AclRefusal(AclRefusal.Kind.DENIED, "denied"));
        expect(Precaution.ACLS, Risk.SOURCE_DENIED);
    }

    @Test
    void prefixesOfOurOwnResourcesAreNotSynced() {
        needRules();
        topic("_schemas", Desired.MIRRORING);
        AccessControlEntry allow = FakeAcls.read("any", "User:app").entry();
        source.fakeAcls()
                .put(
                        new AclBinding(new ResourcePattern(ResourceType.TOPIC, "_", PatternType.PREFIXED), allow),
                        new AclBinding(
                                new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "k", PatternType.PREFIXED), allow));
        assertThat(expect(Precaution.ACLS, Risk.ACLS_MANUAL, "_schemas").settings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"200, ACLS_NOT_SYNCED, ACLS_MISSING", "2000, ACLS_TOO_MANY, ACLS_TOO_MANY"})
    void manyNamesNeverMakeTheSettingsInvalid(int groups, Risk before, Risk after) {
        needRules();
        for (int group = 0; group < groups; group++) {
            String principal = "User:CN=application-" + group % 40 + ",OU=shop";
            source.fakeAcls()
                    .put(
                            FakeAcls.read("orders", principal),
                            FakeAcls.acl(
                                    ResourceType.GROUP,
                                    "shop.orders." + group,
                                    principal,
                                    AclOperation.READ,
                                    AclPermissionType.ALLOW));
        }
        set(expect(Precaution.ACLS, before, "orders").settings());
        expect(Precaution.ACLS, after, "orders");
    }

    @Test
    void accountsAreCreatedByQuotedCommands() {
        source.fakeAccounts().user("mirror", "SCRAM-SHA-512");
        source.fakeAccounts().user("o'neil; ls", "SCRAM-SHA-512");
        assertThat(expect(Precaution.USERS, Risk.USERS_MISSING).steps())
                .extracting(ReadinessItem.Step::text)
                .containsExactly(
                        "kafka-configs.sh --alter --user 'o'\\''neil; ls' --add-config \"SCRAM-SHA-512=[password=${PASSWORD:?}]\"");
        source.fakeAccounts().quota("user=CN=a,OU=b,client-id=<default>", "producer_byte_rate", 1e7);
        assertThat(expect(Precaution.QUOTAS, Risk.QUOTAS_MISSING).steps())
                .extracting(ReadinessItem.Step::text)
                .containsExactly(
                        "kafka-configs.sh --alter --user CN=a,OU=b --client-defaults --add-config producer_byte_rate=10000000");
        source.fakeAccounts().failQuotas(new ClusterAuthorizationException("denied"));
        expect(Precaution.QUOTAS, Risk.SOURCE_DENIED);
        set(Map.of(Precaution.DISMISSED, "quotas, drill"));
        expect(Precaution.QUOTAS, Risk.ACCEPTED);
        assertThat(job.summary().open()).contains("users").doesNotContain("drill");
    }

    private List<String> withMarkDelivered(String library) {
        evaluate(60_000);
        return site.topic.read(StateView::records).join().stream()
                .filter(record -> record.value() instanceof MarkDelivery seen
                        && seen.library().equals(library))
                .map(record -> ((RecordKey.MarkDelivery) record.key()).topic())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "shop@host-1 (github.com/segmentio/kafka-go), kafka-go",
        "kafka-python-2.0.2, kafka-python",
        "kafka-python-1.4.7, kafka-python",
        "kafka-python-2.0.2-dev, kafka-python"
    })
    void theTopicsOfAClientThatDeliversTheMarkAreRecordedPermanently(String clientId, String library) {
        topic("clicks", Desired.MIRRORING);
        source.fake().kind("shop", GroupList.Kind.ACTIVE);
        source.fake().commit("shop", new TopicPartition("clicks", 0), new CommittedOffset(1, 0, ""));
        source.fake().join("shop");
        source.fake()
                .member(
                        "shop",
                        new GroupMember("rdkafka", Set.of()),
                        new GroupMember(
                                clientId,
                                Set.of(new TopicPartition("orders", 0), new TopicPartition("unmirrored", 0))));
        assertThat(withMarkDelivered(library)).containsExactlyInAnyOrder("clicks", "orders");
        site.source.fail(new IllegalStateException("down"));
        assertThat(withMarkDelivered(library)).containsExactlyInAnyOrder("clicks", "orders");
    }

    @Test
    void clientsThatSkipTheMarkAreNotRecorded() {
        source.fake().kind("shop", GroupList.Kind.ACTIVE);
        for (String clientId :
                List.of("kafka-python-2.0.6", "kafka-python-2.1.0", "kafka-python-10.0.0", "sarama", "")) {
            source.fake().member("shop", new GroupMember(clientId, Set.of(new TopicPartition("orders", 0))));
            assertThat(withMarkDelivered("kafka-python")).as(clientId).isEmpty();
        }
    }

    @Test
    void theItemsOfEarlierReleasesCanStillBeDismissed() {
        set(Map.of(Precaution.DISMISSED, "state-logs,offset-gap,mark,changelogs,min-isr,groups,drill"));
        expect(Precaution.DRILL, Risk.ACCEPTED);
    }

    @Test
    void anAbsentBrokerLeavesAutomaticCreationUnknown() {
        site.destination.brokers().set("auto.create.topics.enable", "false");
        expect(Precaution.AUTO_CREATE, Risk.NONE);
        site.destination.down(Set.of(3), Set.of());
        assertThat(expect(Precaution.AUTO_CREATE, Risk.DESTINATION_UNREAD)
                        .others()
                        .names())
                .containsExactly("broker 3");
    }

    @Test
    void theDrillOfADeletedMirrorDoesNotCount() {
        site.topic.put(
                new RecordKey.Operation("m", "a"), new RecordValue.Operation("end-drill", List.of(), "u", "h", "1", 1));
        expect(Precaution.DRILL, Risk.NONE);
        site.topic.put(
                new RecordKey.Operation("m", "b"), new RecordValue.Operation("delete", List.of(), "u", "h", "1", 2));
        expect(Precaution.DRILL, Risk.NO_DRILL);
    }

    @Test
    void aQuietMirrorQueriesItsSourceFourTimesAnHour() {
        List<Long> minutes = new CopyOnWriteArrayList<>();
        source.fakeAcls()
                .onRead(() -> minutes.add(Duration.ofNanos(site.nanos.get()).toMinutes()));
        while (site.nanos.get() <= Duration.ofHours(1).toNanos()) {
            site.nanos.addAndGet(job.run().toNanos());
        }
        assertThat(minutes).containsExactly(0L, 1L, 3L, 7L, 15L, 30L, 45L, 60L);
        site.states.desired("m", "orders", null, 1_000, 1, Desired.STOPPED);
        job.run();
        assertThat(job.summary()).isEqualTo(ReadinessSummary.NONE);
    }

    @Test
    void missingEvidenceNamesItsCause() {
        source.fakeAccounts().failQuotas(new UnsupportedVersionException("old"));
        expect(Precaution.QUOTAS, Risk.SOURCE_TOO_OLD);
        expect(Precaution.ACLS, Risk.ACLS_NOT_COMPARABLE);
        site.acls.refuse(new AclRefusal(AclRefusal.Kind.DENIED, "denied"));
        expect(Precaution.ACLS, Risk.DESTINATION_DENIED);
    }

    @Test
    void aPrefixChangesTheAdvice() {
        source.fakeAcls().put(FakeAcls.read("orders", "User:app"));
        set(Map.of("topic.prefix", "west."));
        expect(Precaution.ACLS, Risk.ACLS_NOT_COMPARABLE);
        expect(Precaution.FAILBACK, Risk.NO_SOURCE_STATE);
    }

    @Test
    void oneTopicTooManyPreventsASwitchover() {
        for (int number = 0; number < Hold.MAX_TOPICS; number++) {
            site.states.desired("m", "t-" + number, UUID.randomUUID(), 1_000, 0, Desired.MIRRORING);
        }
        expect(Precaution.SWITCHOVER, Risk.TOO_MANY_TOPICS);
    }

    @Test
    void aTopicOfASyncedGroupIsReportedUnlessItIsMirroredOrExcluded() {
        CommittedOffset offset = new CommittedOffset(1, 0, "");
        source.fake().commit("shop", new TopicPartition("orders", 0), offset);
        source.fake().commit("unrelated", new TopicPartition("logs", 0), offset);
        expect(Precaution.TOPICS, Risk.NONE);
        source.fake().commit("shop", new TopicPartition("payments", 0), offset);
        source.fake().kind("shop", GroupList.Kind.ACTIVE);
        source.fake().assign("shop", new TopicPartition("hidden", 0));
        site.states.configure("far", "another source", Map.of(), List.of("payments"));
        site.states.desired("far", "payments", UUID.randomUUID(), 1_000, 0, Desired.MIRRORING);
        expect(Precaution.TOPICS, Risk.FORGOTTEN_TOPICS, "hidden", "payments");
        site.states.configure("near", "source", Map.of("topic.prefix", "w."), List.of("w.payments"));
        site.states.desired("near", "w.payments", UUID.randomUUID(), 1_000, 0, Desired.MIRRORING);
        expect(Precaution.TOPICS, Risk.FORGOTTEN_TOPICS, "hidden");
        site.states.mirror("m", 3, "source", Map.of(), List.of("orders"), List.of("hid.*"));
        expect(Precaution.TOPICS, Risk.NONE);
        source.fake().deny("shop");
        expect(Precaution.TOPICS, Risk.SOURCE_DENIED);
    }
}
