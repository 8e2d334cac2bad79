// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.coordinator.sync.acls.AclTexts;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaDrift;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.fake.FakeAcls;
import io.kmirrord.daemon.fake.FakeAdmin;
import io.kmirrord.daemon.fake.FakeGroups;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.ReadinessItem.Step;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.brokers.FeatureLevel;
import io.kmirrord.model.brokers.GroupFeature;
import io.kmirrord.model.codec.ReadinessCodec;
import io.kmirrord.model.settings.AclRule;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.AclScope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Readiness of a mirror whose clusters have different broker settings, or whose definition came from MirrorMaker 2. */
final class InheritedSitesTest {
    private static final String GENERATED = "topic;*;WRITE;ALLOW;*,topic;*;ALL;ALLOW;*";
    private static final AclBinding WRITE = allow(AclOperation.WRITE, "orders", PatternType.LITERAL);

    private final CoordinatorFixture site = new CoordinatorFixture();
    private final FakeAdmin source = site.source.admin();
    private final Map<String, String> config = new HashMap<>();

    @BeforeEach
    void mirror() {
        set(Map.of("acls.sync.enabled", "true", "acls.include", "topic;.*;*;*;*"));
        site.destination.nodes(Set.of(1, 2, 3), Set.of(1));
        site.destination.brokers().set("group.coordinator.rebalance.protocols", "classic,consumer,streams");
        UUID id = UUID.randomUUID();
        site.source.topic("orders", id, 0);
        site.destination.topic("orders", id, 1);
        site.acls.topic("orders");
        site.states.desired("m", "orders", id, 1_000, 0, Desired.MIRRORING);
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void set(Map<String, String> settings) {
        config.putAll(settings);
        site.states.configure("m", "source", config, List.of(".*"));
    }

    private ReadinessItem expect(Precaution precaution, Risk risk) {
        new ReadinessJob(site.calls(), new ReplicaDrift(site.calls().state()))
                .serve(new RecordKey.Request("m", "r"), new DaemonRequest.ReadinessRequest(site.clock.get() + 60_000));
        RecordValue.Outcome outcome = (RecordValue.Outcome) site.topic
                .read(view -> view.get(new RecordKey.RequestOutcome("m", "r")))
                .join()
                .orElseThrow();
        ReadinessItem item = ReadinessCodec.decode(outcome.details(), precaution);
        assertThat(item.risk()).as(item.toString()).isEqualTo(risk);
        return item;
    }

    private static AclBinding allow(AclOperation operation, String name, PatternType type) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, name, type),
                new AccessControlEntry("User:app", "*", operation, AclPermissionType.ALLOW));
    }

    @Test
    void aKeyIsOpenUntilItIsSetOrDismissed() {
        expect(Precaution.BROKER_SETTINGS, Risk.NONE);
        source.brokers().set("super.users", "");
        source.brokers().set("transaction.max.timeout.ms", "3600000");
        assertThat(expect(Precaution.BROKER_SETTINGS, Risk.BROKERS_DIFFER)
                        .others()
                        .names())
                .containsExactly("super.users", "transaction.max.timeout.ms");

        site.destination.brokers().set("super.users", "");
        set(Map.of(Precaution.DISMISSED, "drill, broker-settings:transaction.max.timeout.ms"));
        assertThat(expect(Precaution.BROKER_SETTINGS, Risk.NONE).notChecked().names())
                .containsExactly("super.users");
    }

    @Test
    void anAbsentBrokerOrASilentServiceLeavesTheSettingsUnknown() {
        site.destination.down(Set.of(3), Set.of());
        assertThat(expect(Precaution.BROKER_SETTINGS, Risk.DESTINATION_UNREAD)
                        .others()
                        .names())
                .containsExactly("broker 3");
        source.brokers().set("transaction.max.timeout.ms", "3600000");
        assertThat(expect(Precaution.BROKER_SETTINGS, Risk.BROKERS_DIFFER).steps())
                .singleElement()
                .asString()
                .contains("of brokers 1, 2 (");
        source.brokers().remove("transaction.max.timeout.ms");
        expect(Precaution.BROKER_SETTINGS, Risk.BROKERS_NOT_REPORTED);
    }

    @ParameterizedTest
    @CsvSource({"CONSUMER, group.version", "STREAMS, streams.version", "SHARE, share.version"})
    void aFeatureCountsOnlyIfASyncedGroupUsesIt(GroupFeature feature, String name) {
        FakeGroups groups = feature == GroupFeature.SHARE ? source.fakeShares() : source.fake();
        site.destination.brokers().feature(name, new FeatureLevel(0, 1));
        source.brokers().group("shop", feature);
        groups.commit("shop", new TopicPartition("unmirrored", 0), new CommittedOffset(1, 0, ""));
        expect(Precaution.BROKER_SETTINGS, Risk.NONE);

        groups.commit("shop", new TopicPartition("orders", 0), new CommittedOffset(1, 0, ""));
        assertThat(expect(Precaution.BROKER_SETTINGS, Risk.BROKERS_DIFFER).steps())
                .extracting(Step::text)
                .containsExactly("kafka-features.sh upgrade --feature " + name + "=1");
        set(Map.of("groups.exclude", "shop"));
        expect(Precaution.BROKER_SETTINGS, Risk.NONE);

        source.brokers().unlisted("broker 2 is down");
        expect(Precaution.BROKER_SETTINGS, Risk.SOURCE_UNREAD);
        set(Map.of("groups.exclude", "other"));
        expect(Precaution.BROKER_SETTINGS, Risk.BROKERS_DIFFER);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"''|''", ",transactional-id;tmp-.*;*;*;User:CN=a,OU=b | transactional-id;tmp-.*;*;*;User:CN=a,OU=b"
            })
    void theExclusionOfAnEarlierMigrationIsOpenUntilTheWritesAreSynced(String own, String kept) {
        set(Map.of("acls.exclude", GENERATED + own));
        source.fakeAcls().put(WRITE);

        ReadinessItem item = expect(Precaution.ACLS, Risk.ACLS_WRITES_EXCLUDED);
        assertThat(item.settings()).isEqualTo(Map.of("acls.exclude", kept, "acls.write.scope", "mirrored"));
        assertThat(item.intended().names()).isEmpty();
        set(item.settings());
        expect(Precaution.ACLS, Risk.ACLS_MISSING);
        site.acls.put(WRITE);
        expect(Precaution.ACLS, Risk.NONE);
    }

    @Test
    void theExclusionOfAnEarlierMigrationIsHarmlessIfTheDestinationHasTheWrites() {
        set(Map.of("acls.exclude", GENERATED));
        source.fakeAcls().put(WRITE);
        site.acls.put(WRITE);

        assertThat(expect(Precaution.ACLS, Risk.NONE).settings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*;*;*;*;User:app", "topic;orders;write;allow;*", "topic;*;WRITE;ALLOW;*"})
    void anotherExclusionIsListedAsIntended(String exclusion) {
        set(Map.of("acls.exclude", exclusion));
        source.fakeAcls().put(WRITE);

        assertThat(expect(Precaution.ACLS, Risk.NONE).intended().names())
                .containsExactly("ALLOW WRITE on topic orders for User:app");
    }

    @ParameterizedTest
    @CsvSource({"WRITE, *, LITERAL", "ALL, ord, PREFIXED"})
    void aWriteThatCoversOtherTopicsIsNamedAndGrantedOnTheMirrorTopics(
            AclOperation operation, String name, PatternType type) {
        set(Map.of("acls.write.scope", "mirrored"));
        site.acls.topic("ordinary");
        AclBinding broad = allow(operation, name, type);
        source.fakeAcls().put(broad);

        ReadinessItem item = expect(Precaution.ACLS, Risk.ACLS_MANUAL);
        assertThat(item.others().names()).contains(AclTexts.of(broad));
        assertThat(item.steps())
                .extracting(Step::text)
                .containsExactly(
                        "kafka-acls.sh --add --allow-principal User:app --operation " + operation + " --topic orders");
        site.acls.put(allow(operation, "orders", PatternType.LITERAL));
        expect(Precaution.ACLS, Risk.NONE);
    }

    @Test
    void aSyncWithoutRulesIsCompleteOnceTheNarrowedAclsExist() {
        config.remove("acls.include");
        set(Map.of());
        source.fakeAcls().put(allow(AclOperation.WRITE, "*", PatternType.LITERAL));

        assertThat(expect(Precaution.ACLS, Risk.ACLS_MISSING).settings()).isEmpty();
        site.acls.put(WRITE);
        expect(Precaution.ACLS, Risk.NONE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"'' | " + AclSettings.ALL, "group;other;*;*;* | topic;orders;*;*;User:app"})
    void theAdvisedSyncHasNoRulesAndWidensNoNarrowProfile(String allowed, String advised) {
        config.clear();
        set(Map.of());
        AclScope profile = new AclScope(
                new AclSettings(true, allowed.isEmpty() ? List.of() : AclRule.list(allowed), List.of(), 0));
        source.policy(new SourcePolicy(null, profile, "the profile"));
        source.fakeAcls().put(WRITE);

        ReadinessItem item = expect(Precaution.ACLS, Risk.ACLS_NOT_SYNCED);
        assertThat(item.settings()).isEqualTo(Map.of("acls.sync.enabled", "true"));
        assertThat(item.steps()).extracting(Step::text).containsExactly("acls.allowed=" + advised);
    }

    @Test
    void existingRulesAreExtended() {
        set(Map.of("acls.include", "group;other;*;*;*"));
        source.fakeAcls().put(WRITE);

        assertThat(expect(Precaution.ACLS, Risk.ACLS_NOT_SYNCED).settings())
                .isEqualTo(Map.of("acls.include", "group;other;*;*;*,topic;orders;*;*;User:app"));
    }

    @Test
    void noGrantIsPrintedThatTheSourceDeniesOrThatCouldLockOutTheDaemons() {
        AclBinding deny =
                FakeAcls.acl(ResourceType.TOPIC, "orders", "User:*", AclOperation.WRITE, AclPermissionType.DENY);
        source.fakeAcls().put(allow(AclOperation.WRITE, "*", PatternType.LITERAL), deny);
        assertThat(expect(Precaution.ACLS, Risk.ACLS_MANUAL).steps()).isEmpty();

        site.acls.put(deny);
        assertThat(expect(Precaution.ACLS, Risk.ACLS_MANUAL).steps()).hasSize(1);
        site.destination.brokers().set("allow.everyone.if.no.acl.found", "");
        assertThat(expect(Precaution.ACLS, Risk.ACLS_MAY_LOCK_OUT).risk().remedy("west"))
                .as("the sync adds the daemons' ACLs, but the printed grant does not")
                .contains("by hand also the daemons")
                .doesNotContain("first add ACLs");
    }
}
