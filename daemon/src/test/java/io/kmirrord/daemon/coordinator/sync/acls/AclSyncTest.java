// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import static io.kmirrord.daemon.fake.FakeAcls.acl;
import static io.kmirrord.daemon.fake.FakeAcls.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.fake.FakeAcls;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.view.Acl;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rounds against ACLs and a state topic in memory. */
final class AclSyncTest {
    private static final String MIRROR = "m";
    private static final String OTHER = "n";
    private static final long SINCE = 5;
    private static final AclRefusal DENIED = new AclRefusal(AclRefusal.Kind.DENIED, "not authorized");
    private static final AclBinding A = read("orders-a", "User:app");
    private static final AclBinding B = read("orders-b", "User:app");
    private static final AclBinding OUT_OF_SCOPE = read("pay", "User:app");
    private static final AclBinding OF_DAEMONS = read("orders-b", "User:kmirrord");
    private static final AclBinding DENY =
            acl(ResourceType.TOPIC, "orders-a", "User:bad", AclOperation.READ, AclPermissionType.DENY);

    private final FakeStateTopic topic = new FakeStateTopic();
    private final FakeAcls source = new FakeAcls("source");
    private final FakeAcls here = new FakeAcls("destination");
    private final AclSync sync = sync(MIRROR, 1, source);
    private final FakeAcls otherSource = new FakeAcls("source");
    private final AclSync other = sync(OTHER, 1, otherSource);

    private AclSync sync(String mirror, int node, FakeAcls of) {
        return sync(mirror, node, of, SourcePolicy.EVERYTHING);
    }

    private AclSync sync(String mirror, int node, FakeAcls of, SourcePolicy policy) {
        return new AclSync(
                new MirrorState(topic, topic, mirror, node, () -> 1_000),
                () -> new SourceAcls(of, policy),
                here,
                "__mirror_state",
                "__mirror_progress");
    }

    @BeforeEach
    void aMirroredTopic() {
        define(MIRROR, 1, SINCE, Map.of());
        desired(MIRROR, 0, Desired.MIRRORING);
    }

    private void define(String mirror, int revision, long since, Map<String, String> own) {
        Map<String, String> config = new HashMap<>(Map.of(
                "source.bootstrap.servers", "source:9092",
                "acls.sync.enabled", "true",
                "acls.include", "topic;orders-.*;*;*;*"));
        config.putAll(own);
        topic.put(
                new RecordKey.Mirror(mirror, revision, "op"),
                new RecordValue.Mirror(config, List.of("a"), List.of(), "source", since, false, 0));
    }

    private void desired(String mirror, int revision, Desired desired) {
        topic.put(
                new RecordKey.MirrorTopic(mirror, "orders-a", SINCE, revision, "op"),
                StateValues.topic(new UUID(1, 1), desired, false, false, 0));
    }

    private List<Skipped> round() {
        return round(sync);
    }

    private List<Skipped> round(AclSync of) {
        return of.rounds().now();
    }

    private Map<RecordKey.AclSync, RecordValue.AclSync> memory(String mirror) {
        return topic.ask(view -> view.aclSyncs(mirror));
    }

    private Map<String, Integer> reported(int node) {
        return topic.ask(view -> view.get(new RecordKey.SyncReport(MIRROR, AclSync.SUBJECT, node))
                .map(report -> ((RecordValue.SyncReport) report).counts())
                .orElse(Map.of()));
    }

    private static List<String> reasons(List<Skipped> skipped) {
        return skipped.stream().map(Skipped::reason).toList();
    }

    @Test
    void sourceAclsInScopeAreAddedAndRemovedAndTheDestinationsOwnStay() {
        source.put(A, B, OUT_OF_SCOPE);
        here.put(B, OF_DAEMONS);
        assertThat(round()).isEmpty();
        assertThat(here.present()).containsExactlyInAnyOrder(A, B, OF_DAEMONS);
        assertThat(AclRecords.acls(memory(MIRROR))).containsExactly(A);
        int writes = topic.writes().size();
        round();
        round(sync(MIRROR, 2, source));
        assertThat(topic.writes()).as("steady state").hasSize(writes);
        assertThat(here.changes()).hasSize(1);
        source.take(A, B);
        round();
        assertThat(here.present())
                .as("the ACL was on the destination before the sync")
                .containsExactlyInAnyOrder(B, OF_DAEMONS);
        assertThat(memory(MIRROR)).isEmpty();
    }

    @Test
    void aclsThatAnOperatorAddsWhileTheSourceRespondsRemainTheDestinationsOwn() {
        source.put(A, DENY);
        source.onRead(() -> here.put(A, DENY));
        round();
        source.onRead(() -> {});

        source.take(A, DENY);
        round();

        assertThat(here.present()).containsExactlyInAnyOrder(A, DENY);
    }

    @Test
    void theNextCoordinatorKnowsWhatTheFormerOneAdded() {
        source.put(A);
        round();
        source.take(A);
        round(sync(MIRROR, 2, source));
        assertThat(here.present()).isEmpty();
    }

    @Test
    void anAclIsRecordedBeforeItIsAdded() {
        source.put(A);
        topic.refuse(new IllegalStateException("no state topic"));
        assertThatThrownBy(this::round).hasMessageContaining("no state topic");
        assertThat(here.changes()).isEmpty();
        topic.refuse(null);
        round();
        assertThat(here.present()).containsExactly(A);
    }

    @Test
    void anAclThatAnOperatorRemovesOnTheDestinationIsRestored() {
        source.put(A);
        round();
        here.take(A);
        round();
        assertThat(here.present()).containsExactly(A);
    }

    @Test
    void permissionsAreRevokedBeforeOthersAreGranted() {
        AclBinding allow = read("orders-c", "User:new");
        AclBinding oldDeny = acl(ResourceType.TOPIC, "orders-c", "User:old", AclOperation.READ, AclPermissionType.DENY);
        source.put(A, oldDeny);
        round();
        assertThat(here.changes()).containsExactly("+ DENY User:old", "+ ALLOW User:app");
        source.take(A, oldDeny);
        source.put(allow, DENY);
        round();
        assertThat(here.changes().subList(2, 6))
                .containsExactly("+ DENY User:bad", "- ALLOW User:app", "+ ALLOW User:new", "- DENY User:old");
    }

    @Test
    void aRejectedDenyBlocksOnlyThePermissionsThatItLimits() {
        AclBinding deny = acl(ResourceType.TOPIC, "orders-a", "User:app", AclOperation.READ, AclPermissionType.DENY);
        source.put(A, B, deny);
        here.refuseChange(deny, new AclRefusal(AclRefusal.Kind.INVALID, "no such principal"));
        List<Skipped> skipped = round();
        assertThat(here.present()).containsExactly(B);
        assertThat(skipped)
                .extracting(Skipped::text)
                .containsExactly(
                        "was not added on the destination: no such principal",
                        "1 change that grants permissions is postponed until the changes that revoke permissions"
                                + " succeed; see the other ACL entries");
        assertThat(skipped.get(0).name()).isEqualTo("DENY READ on topic orders-a for User:app");
        source.take(deny);
        assertThat(round()).isEmpty();
        assertThat(here.present()).containsExactlyInAnyOrder(A, B);
    }

    private static AclBinding from(String host, AclPermissionType permission) {
        return new AclBinding(A.pattern(), new AccessControlEntry("User:app", host, AclOperation.READ, permission));
    }

    @Test
    void aDenyForAnUnsupportedRangeBlocksThePermissionsThatItLimits() {
        here.matchesRanges(false);
        AclBinding deny = from("10.0.0.0/8", AclPermissionType.DENY);
        AclBinding elsewhere = from("192.168.0.1", AclPermissionType.ALLOW);
        source.put(A, B, deny, elsewhere);
        assertThat(round())
                .extracting(Skipped::name, Skipped::reason)
                .containsExactly(tuple(AclTexts.of(A), "LIMITED_AT_SOURCE"), tuple(AclTexts.of(deny), "ADDRESS_RANGE"));
        assertThat(here.present()).containsExactlyInAnyOrder(B, elsewhere);
        here.matchesRanges(true);
        assertThat(round()).isEmpty();
        assertThat(here.present()).isEqualTo(source.present());
        source.matchesRanges(false);
        assertThat(reasons(round())).containsExactly("WITHOUT_EFFECT");
        assertThat(here.present())
                .as("as the ACLs are in effect on the source")
                .containsExactlyInAnyOrder(A, B, elsewhere);
    }

    @Test
    void anExistingPermissionStaysWhenAnUnsupportedDenyStartsToLimitIt() {
        here.matchesRanges(false);
        source.put(A);
        round();
        AclBinding deny = from("10.0.0.0/8", AclPermissionType.DENY);
        source.put(deny);
        for (int i = 0; i < 2; i++) {
            assertThat(reasons(round())).containsExactly("LIMITED_AT_SOURCE", "ADDRESS_RANGE");
            assertThat(here.present()).containsExactly(A);
        }
        source.take(A, deny);
        assertThat(round()).isEmpty();
        assertThat(here.present()).as("it is still the sync's to remove").isEmpty();
    }

    @Test
    void withoutAnAuthorizerNothingIsDone() {
        source.put(A);
        round();
        AclRefusal none = new AclRefusal(AclRefusal.Kind.NO_AUTHORIZER, "no authorizer");
        source.refuse(none);
        List<Skipped> skipped = round();
        assertThat(reasons(skipped)).containsExactly("NO_AUTHORIZER");
        assertThat(skipped.get(0).text()).startsWith("the source has no authorizer");
        assertThat(here.present()).containsExactly(A);
        source.refuse(null);
        source.put(B);
        here.refuse(none);
        skipped = round();
        assertThat(reasons(skipped)).containsExactly("NO_AUTHORIZER");
        assertThat(skipped.get(0).text()).startsWith("the destination has no authorizer");
        assertThat(AclRecords.acls(memory(MIRROR))).containsExactly(A);
    }

    @Test
    void missingPermissionsAreNamedOnceAndChangeNothing() {
        source.put(A);
        round();
        source.refuse(DENIED);
        List<Skipped> skipped = round();
        assertThat(reasons(skipped)).containsExactly("SOURCE_UNAUTHORIZED");
        assertThat(skipped.get(0).text())
                .contains("grant DESCRIBE on the cluster to the mirror's principal on the source");
        assertThat(reported(1)).isEqualTo(Map.of("SOURCE_UNAUTHORIZED", 1));
        here.refuse(DENIED);
        skipped = round();
        assertThat(reasons(skipped)).containsExactly("DESTINATION_UNAUTHORIZED", "SOURCE_UNAUTHORIZED");
        assertThat(skipped.get(0).text()).contains("grant DESCRIBE on the cluster to the daemons' principal");
        source.refuse(null);
        here.refuse(null);
        here.mayAlter(false);
        source.put(B, DENY);
        source.take(A);
        skipped = round();
        assertThat(reasons(skipped)).containsExactly("DESTINATION_UNAUTHORIZED");
        assertThat(skipped.get(0).text()).contains("grant ALTER on the cluster to the daemons' principal");
        int writes = topic.writes().size();
        round();
        assertThat(topic.writes()).as("reported once").hasSize(writes);
        assertThat(here.present()).containsExactly(A);
        here.mayAlter(true);
        assertThat(round()).isEmpty();
        assertThat(here.present()).containsExactlyInAnyOrder(B, DENY);
        assertThat(reported(1)).isEmpty();
    }

    @Test
    void aRejectedAclIsNotAdoptedWhenAnOperatorAddsIt() {
        source.put(A);
        here.refuseChanges(DENIED);
        List<Skipped> skipped = round();
        assertThat(reasons(skipped)).containsExactly("DESTINATION_UNAUTHORIZED");
        assertThat(skipped.get(0).text()).contains("grant ALTER on the cluster to the daemons' principal");
        assertThat(memory(MIRROR)).isEmpty();
        here.put(A);
        here.refuseChanges(null);
        round();
        source.take(A);
        assertThat(round()).isEmpty();
        assertThat(here.present()).containsExactly(A);
    }

    @Test
    void anAclThatAnotherMirrorAdoptsMeanwhileIsNotRemoved() {
        define(OTHER, 1, SINCE, Map.of());
        source.put(A);
        round();
        source.take(A);
        RecordKey.AclSync key = new RecordKey.AclSync(OTHER, SINCE, "TOPIC", "LITERAL", "orders-a");
        source.onRead(() -> topic.put(
                key, new RecordValue.AclSync(1, List.of(new Acl("User:app", "*", "READ", "ALLOW")), 0, Map.of())));
        round();
        source.onRead(() -> {});
        round();
        assertThat(here.present()).containsExactly(A);
        topic.put(key, null);
        round();
        assertThat(here.present()).isEmpty();
    }

    @Test
    void anotherClusterOrAnUnresponsiveSourceRemovesNoAcls() {
        source.put(A);
        round();
        FakeAcls elsewhere = new FakeAcls("another");
        AclSync misled = sync(MIRROR, 1, elsewhere);
        assertThatThrownBy(() -> round(misled))
                .hasMessageContaining("the source of mirror 'm' reports cluster id another; expected: source");
        assertThat(reported(1)).isEqualTo(Map.of("ROUND_FAILED", 1));
        source.take(A);
        source.fail(new IllegalStateException("no answer"));
        assertThatThrownBy(this::round).hasMessageContaining("no answer");
        assertThat(here.present()).containsExactly(A);
        source.fail(null);
        assertThat(round()).isEmpty();
        assertThat(here.present()).isEmpty();
        assertThat(reported(1)).isEmpty();
    }

    @Test
    void nothingChangesWhileTheSyncIsDisabledOrNothingIsMirrored() {
        source.put(A);
        round();
        source.take(A);
        source.put(B);
        desired(MIRROR, 1, Desired.PAUSED);
        assertThat(round()).isEmpty();
        desired(MIRROR, 2, Desired.MIRRORING);
        define(MIRROR, 2, SINCE, Map.of("acls.sync.enabled", "false"));
        assertThat(round()).isEmpty();
        assertThat(here.present()).containsExactly(A);
        assertThat(AclRecords.acls(memory(MIRROR))).as("stays").containsExactly(A);
        define(MIRROR, 3, SINCE, Map.of());
        round();
        assertThat(here.present()).containsExactly(B);
    }

    @Test
    void nothingChangesIfStoppedOrDisabledBetweenReadAndWrite() {
        source.put(A);
        source.onRead(() -> desired(MIRROR, 1, Desired.STOPPED));
        round();
        assertThat(here.changes()).isEmpty();
        desired(MIRROR, 2, Desired.MIRRORING);
        source.onRead(() -> define(MIRROR, 2, SINCE, Map.of("acls.exclude", "topic;*;*;*;User:app")));
        round();
        assertThat(here.changes()).isEmpty();
        source.onRead(() -> {});
        round();
        assertThat(here.changes()).isEmpty();
        assertThat(memory(MIRROR)).isEmpty();
    }

    private void bothHaveIt() {
        define(OTHER, 1, SINCE, Map.of());
        desired(OTHER, 0, Desired.MIRRORING);
        source.put(A);
        otherSource.put(A);
        round();
        round(other);
    }

    @Test
    void anAclOfTwoMirrorsStaysUntilNeitherWantsIt() {
        bothHaveIt();
        assertThat(AclRecords.acls(memory(OTHER))).as("is both mirrors'").containsExactly(A);
        source.take(A);
        round();
        round(other);
        assertThat(here.present()).containsExactly(A);
        otherSource.take(A);
        round(other);
        round();
        assertThat(here.present()).isEmpty();
        assertThat(memory(MIRROR)).isEmpty();
        assertThat(memory(OTHER)).isEmpty();
        assertThat(here.changes()).containsExactly("+ ALLOW User:app", "- ALLOW User:app");
    }

    @Test
    void anAclThatTwoMirrorsDropConcurrentlyIsRemoved() {
        bothHaveIt();
        source.take(A);
        otherSource.take(A);
        // The other mirror's round runs between this one's read and its writes.
        source.onRead(() -> {
            source.onRead(() -> {});
            topic.put(new RecordKey.AclSync(OTHER, SINCE, "TOPIC", "LITERAL", "orders-a"), null);
        });
        round();
        round(other);
        round();
        assertThat(here.present()).isEmpty();
        assertThat(memory(MIRROR)).isEmpty();
        assertThat(memory(OTHER)).isEmpty();
    }

    @Test
    void aLaterMirrorOfTheSameNameOwnsNothingOfTheFormer() {
        source.put(A);
        round();
        source.take(A);
        define(MIRROR, 2, SINCE + 1, Map.of());
        topic.put(
                new RecordKey.MirrorTopic(MIRROR, "orders-a", SINCE + 1, 0, "op"),
                StateValues.topic(new UUID(1, 1), Desired.MIRRORING, false, false, 0));
        round();
        assertThat(here.present()).as("became the operator's").containsExactly(A);
        assertThat(memory(MIRROR)).isEmpty();
    }

    @Test
    void unknownAndBlockedPrincipalsAreReported() {
        source.put(A, acl(ResourceType.TOPIC, "orders-b", "User:*", AclOperation.ALL, AclPermissionType.DENY));
        source.user("app");
        here.user("someone");
        List<Skipped> skipped = round();
        assertThat(reasons(skipped)).containsExactly("DENY_EVERYONE", "PRINCIPAL_UNKNOWN");
        assertThat(skipped.get(1).name()).isEqualTo("User:app");
        assertThat(here.present()).as("added nevertheless").containsExactly(A);
        here.user("app");
        here.refuseUsers(DENIED);
        assertThat(reasons(round())).containsExactly("DENY_EVERYONE", "USERS_UNREADABLE");
        source.put(B);
        assertThat(reasons(round()))
                .as("no principal has that permission on the source")
                .containsExactly("LIMITED_AT_SOURCE", "DENY_EVERYONE", "USERS_UNREADABLE");
        assertThat(here.present()).containsExactly(A);
        AclBinding byHand = acl(ResourceType.TOPIC, "orders-b", "User:*", AclOperation.ALL, AclPermissionType.DENY);
        here.put(byHand);
        round();
        assertThat(here.present()).as("also limited on the destination").containsExactlyInAnyOrder(A, B, byHand);
    }

    @Test
    void aDryRunReportsThePlanAndChangesNothing() {
        define(MIRROR, 2, SINCE, Map.of("acls.sync.enabled", "false"));
        desired(MIRROR, 1, Desired.STOPPED);
        source.put(A, OUT_OF_SCOPE);
        AclReader read = new AclReader(
                new MirrorState(topic, topic, MIRROR, 1, () -> 1_000),
                () -> new SourceAcls(source, SourcePolicy.EVERYTHING),
                here,
                "__mirror_state",
                "__mirror_progress");
        AclRound found = read.read();
        assertThat(found.plan().added()).containsExactly(A);
        assertThat(found.plan().removed()).isEmpty();
        assertThat(here.changes()).isEmpty();
        assertThat(topic.writes()).isEmpty();
        define(MIRROR, 3, SINCE, Map.of("acls.sync.enabled", "false", "acls.include", ""));
        assertThat(read.read().plan().added())
                .as("all, before a scope is declared")
                .containsExactlyInAnyOrder(A, OUT_OF_SCOPE);
    }
}
