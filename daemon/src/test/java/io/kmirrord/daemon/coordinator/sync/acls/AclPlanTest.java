// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import static io.kmirrord.daemon.fake.FakeAcls.acl;
import static io.kmirrord.daemon.fake.FakeAcls.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.fake.FakeAcls;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.settings.AclRule;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statetopic.AclScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the table in the guide, and the ACLs that are never synced. */
final class AclPlanTest {
    private static final AclBinding ACL = read("orders", "User:app");
    private static final AclScope ALL = scope("*", "*");

    private static AclScope scope(String name, String principal) {
        return new AclScope(new AclSettings(
                true,
                List.of(new AclRule("*", name, "*", "*", principal)),
                List.of(new AclRule("*", "*", "*", "*", "User:kmirrord")),
                1));
    }

    private static Set<AclBinding> one(boolean there) {
        return there ? Set.of(ACL) : Set.of();
    }

    private static AclPlan plan(
            boolean source, boolean here, boolean own, boolean before, boolean after, AclScope scope) {
        return AclPlan.of(new AclSituation(
                one(source), one(here), scope, new AclMemory(one(own), one(before), one(after)), Set.of()));
    }

    /**
     * {@code own}: in this mirror's memory; {@code before} and {@code after}: in the memory of mirrors whose names sort before or after it.
     */
    @ParameterizedTest
    @CsvSource({
        // source, here, own, before, after: added, removed, set back, remembered
        "false, false, false, false, false,  false, false, false, false",
        "true,  false, false, false, false,  true,  false, false, true",
        "true,  true,  false, false, false,  false, false, false, false",
        "true,  true,  true,  false, false,  false, false, false, true",
        "true,  false, true,  false, false,  true,  false, true,  true",
        "false, true,  true,  false, false,  false, true,  false, true",
        "false, true,  false, false, false,  false, false, false, false",
        "false, false, true,  false, false,  false, false, false, false",
        // Another mirror's ACL is adopted, and removed by the last mirror, or by the one that sorts first.
        "true,  true,  false, true,  false,  false, false, false, true",
        "true,  true,  false, false, true,   false, false, false, true",
        "false, true,  true,  true,  false,  false, false, false, false",
        "false, true,  true,  false, true,   false, false, false, true",
        "false, true,  true,  true,  true,   false, false, false, false",
        "false, true,  false, true,  true,   false, false, false, false",
        "false, false, true,  false, true,   false, false, false, false",
    })
    void outcomes(
            boolean source,
            boolean here,
            boolean own,
            boolean before,
            boolean after,
            boolean added,
            boolean removed,
            boolean setBack,
            boolean remembered) {
        AclPlan plan = plan(source, here, own, before, after, ALL);
        assertThat(plan.added()).isEqualTo(one(added));
        assertThat(plan.removed()).isEqualTo(one(removed));
        assertThat(plan.setBack()).isEqualTo(one(setBack));
        assertThat(plan.memory()).isEqualTo(one(remembered));
        assertThat(plan.isEmpty()).isEqualTo(!added && !removed);
        assertThat(plan.skipped()).isEmpty();
    }

    @Test
    void anAclThatLeavesTheScopeIsRemovedAsIfDeletedOnTheSource() {
        assertThat(plan(true, true, true, false, false, scope("pay", "*")).removed())
                .containsExactly(ACL);
        assertThat(plan(true, true, false, false, false, scope("pay", "*")).removed())
                .as("the destination's own")
                .isEmpty();
        assertThat(plan(true, false, false, false, false, scope("pay", "*")).added())
                .isEmpty();
    }

    @Test
    void anotherHostOrOperationIsAnotherAcl() {
        AclBinding elsewhere = new AclBinding(
                ACL.pattern(),
                new AccessControlEntry("User:app", "10.0.0.1", AclOperation.READ, AclPermissionType.ALLOW));
        AclPlan plan = AclPlan.of(new AclSituation(
                Set.of(elsewhere), Set.of(ACL), ALL, new AclMemory(Set.of(ACL), Set.of(), Set.of()), Set.of()));
        assertThat(plan.added()).containsExactly(elsewhere);
        assertThat(plan.removed()).containsExactly(ACL);
    }

    private static AclPlan within(String allowed, Set<AclBinding> source, Set<AclBinding> here, Set<AclBinding> own) {
        SourcePolicy policy = new SourcePolicy(
                null,
                new AclScope(new AclSettings(true, AclRule.list(allowed), List.of(), 1)),
                "/sources/west.properties on host h");
        return AclPlan.of(new AclSituation(
                source,
                here,
                ALL,
                new AclMemory(own, Set.of(), Set.of()),
                Set.of(),
                policy,
                true,
                true,
                WriteScope.UNRESTRICTED));
    }

    @Test
    void noMirrorSettingWidensTheHostsPolicy() {
        AclBinding users = read("users", "User:app");
        AclPlan plan = within("topic;orders;*;*;*", Set.of(ACL, users), Set.of(), Set.of());
        assertThat(plan.added()).containsExactly(ACL);
        assertThat(plan.skipped()).singleElement().satisfies(skipped -> {
            assertThat(skipped.reason()).isEqualTo("NOT_ALLOWED");
            assertThat(skipped.text()).contains("acls.allowed in /sources/west.properties on host h");
        });
    }

    /** Otherwise any writer of the state topic could make the daemons remove an operator's DENY. */
    @Test
    void anAclRecordedAsAddedStaysUnlessTheHostsPolicyAllowsIt() {
        AclBinding deny = acl(ResourceType.TOPIC, "salaries", "User:b", AclOperation.READ, AclPermissionType.DENY);
        AclBinding cluster =
                acl(ResourceType.CLUSTER, "kafka-cluster", "User:ops", AclOperation.ALTER, AclPermissionType.ALLOW);
        Set<AclBinding> claimed = Set.of(ACL, deny, cluster);
        AclPlan plan = within("topic;orders;*;*;*", Set.of(), claimed, claimed);
        assertThat(plan.removed()).containsExactly(ACL);
        assertThat(plan.skipped())
                .as("the claims are reported as skipped")
                .hasSize(2)
                .allMatch(skipped -> skipped.reason().equals("NOT_ALLOWED"));
        AclPlan unlisted = AclPlan.of(
                new AclSituation(Set.of(), claimed, ALL, new AclMemory(claimed, Set.of(), Set.of()), Set.of()));
        assertThat(unlisted.removed()).containsExactlyInAnyOrder(ACL, deny);
    }

    @Test
    void addedAndRemovedAclsAreSplitByWhetherTheyRevokePermissions() {
        AclBinding deny = acl(ResourceType.GROUP, "g", "User:b", AclOperation.READ, AclPermissionType.DENY);
        AclPlan plan = AclPlan.of(new AclSituation(Set.of(ACL, deny), Set.of(), ALL, AclMemory.NONE, Set.of()));
        assertThat(plan.added(AclPermissionType.DENY)).containsExactly(deny);
        assertThat(plan.added(AclPermissionType.ALLOW)).containsExactly(ACL);
    }

    private static List<String> blocked(AclBinding... source) {
        AclPlan plan = AclPlan.of(
                new AclSituation(Set.of(source), Set.of(), ALL, AclMemory.NONE, Set.of("__mirror_state", "progress")));
        List<String> reasons = new ArrayList<>();
        plan.added().forEach(added -> reasons.add("added"));
        plan.skipped().stream().map(Skipped::reason).forEach(reasons::add);
        return reasons;
    }

    private static AclBinding of(ResourceType type, PatternType pattern, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:app", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }

    @Test
    void permissionsOnTheClusterAndItsInternalsAreNeverSynced() {
        assertThat(blocked(of(ResourceType.CLUSTER, PatternType.LITERAL, "kafka-cluster")))
                .containsExactly("RESOURCE_NEVER_SYNCED");
        assertThat(blocked(of(ResourceType.DELEGATION_TOKEN, PatternType.LITERAL, "t")))
                .containsExactly("RESOURCE_NEVER_SYNCED");
        assertThat(blocked(of(ResourceType.USER, PatternType.LITERAL, "u"))).containsExactly("RESOURCE_NEVER_SYNCED");
        for (String name : List.of("__consumer_offsets", "__mirror_state", "__x", "progress")) {
            assertThat(blocked(of(ResourceType.TOPIC, PatternType.LITERAL, name)))
                    .as(name)
                    .containsExactly("INTERNAL_TOPIC");
        }
        for (String prefix : List.of("_", "__", "__mirror", "prog")) {
            assertThat(blocked(of(ResourceType.TOPIC, PatternType.PREFIXED, prefix)))
                    .as(prefix)
                    .containsExactly("INTERNAL_TOPIC");
        }
    }

    @Test
    void otherAclsAreSyncedWhateverTheyMatch() {
        assertThat(blocked(
                        of(ResourceType.TOPIC, PatternType.LITERAL, "*"),
                        of(ResourceType.TOPIC, PatternType.LITERAL, "_"),
                        of(ResourceType.TOPIC, PatternType.LITERAL, "prog"),
                        of(ResourceType.TOPIC, PatternType.PREFIXED, "orders-"),
                        of(ResourceType.GROUP, PatternType.LITERAL, "__g"),
                        of(ResourceType.TRANSACTIONAL_ID, PatternType.PREFIXED, "_")))
                .containsOnly("added")
                .hasSize(6);
    }

    @Test
    void anAclThatLocksOutEveryoneIsNeverSynced() {
        assertThat(blocked(acl(ResourceType.TOPIC, "a", "User:*", AclOperation.ALL, AclPermissionType.DENY)))
                .containsExactly("DENY_EVERYONE");
        assertThat(blocked(acl(ResourceType.TOPIC, "a", "User:*", AclOperation.ALL, AclPermissionType.ALLOW)))
                .containsExactly("added");
        assertThat(blocked(acl(ResourceType.TOPIC, "a", "User:b", AclOperation.ALL, AclPermissionType.DENY)))
                .containsExactly("added");
    }

    /** Without the DENY, the ALLOW would let that principal write on the destination. */
    @Test
    void aDenyOfWriteIsSyncedOnlyForANamedPrincipal() {
        AclBinding allow = acl(ResourceType.TOPIC, "a", "User:*", AclOperation.WRITE, AclPermissionType.ALLOW);
        AclBinding deny = acl(ResourceType.TOPIC, "a", "User:b", AclOperation.WRITE, AclPermissionType.DENY);

        assertThat(blocked(allow, deny)).containsExactly("added", "added");
        assertThat(blocked(acl(ResourceType.TOPIC, "a", "User:*", AclOperation.WRITE, AclPermissionType.DENY)))
                .containsExactly("DENY_EVERYONE");
    }

    private static AclBinding deny(ResourceType type, PatternType pattern, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:kmirrord", "10.0.0.1", AclOperation.WRITE, AclPermissionType.DENY));
    }

    private static AclBinding allow(
            ResourceType type, PatternType pattern, String name, String principal, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    /** Plans with a mirror scope that covers all ACLs and excludes none. */
    private static AclPlan denied(AclBinding deny, AclMemory memory, AclBinding... here) {
        AclScope all = new AclScope(new AclSettings(true, List.of(new AclRule("*", "*", "*", "*", "*")), List.of(), 1));
        return AclPlan.of(
                new AclSituation(Set.of(deny), Set.of(here), all, memory, Set.of("__mirror_state", "progress")));
    }

    private static final AclBinding DAEMONS =
            allow(ResourceType.TOPIC, PatternType.LITERAL, "__mirror_state", "User:kmirrord", AclOperation.WRITE);

    @ParameterizedTest
    @CsvSource({
        "TOPIC, LITERAL, *, true",
        "TOPIC, LITERAL, orders, false",
        "TOPIC, PREFIXED, progress-, false",
        "TOPIC, PREFIXED, orders-, false",
        "GROUP, LITERAL, *, true",
        "GROUP, LITERAL, g, false",
        "GROUP, PREFIXED, g, false",
        "TRANSACTIONAL_ID, LITERAL, *, true",
        "TRANSACTIONAL_ID, PREFIXED, k, true",
        "TRANSACTIONAL_ID, PREFIXED, kmirrord-__mirror_state-groups-, true",
        "TRANSACTIONAL_ID, LITERAL, kmirrord-__mirror_state-groups-m, true",
        "TRANSACTIONAL_ID, LITERAL, kmirrord, false",
        "TRANSACTIONAL_ID, PREFIXED, kmirrord-another-, false",
    })
    void anAclThatMayLockOutTheDaemonsIsNeverSynced(
            ResourceType type, PatternType pattern, String name, boolean blocked) {
        AclPlan plan = denied(deny(type, pattern, name), AclMemory.NONE, DAEMONS);
        assertThat(plan.added()).hasSize(blocked ? 0 : 1);
        assertThat(plan.skipped()).extracting(Skipped::reason).isEqualTo(blocked ? List.of("DENY_DAEMONS") : List.of());
    }

    @Test
    void aDenyThatNamesAnInternalTopicIsReportedAsInternalTopic() {
        for (AclBinding internal : List.of(
                deny(ResourceType.TOPIC, PatternType.LITERAL, "__mirror_state"),
                deny(ResourceType.TOPIC, PatternType.PREFIXED, "prog"))) {
            AclPlan plan = denied(internal, AclMemory.NONE, DAEMONS);
            assertThat(plan.skipped()).extracting(Skipped::reason).containsExactly("INTERNAL_TOPIC");
        }
    }

    @Test
    void anyPrincipalWithDaemonPermissionsOnTheDestinationMayBeADaemon() {
        AclBinding deny = deny(ResourceType.TOPIC, PatternType.LITERAL, "*");
        for (AclBinding right : List.of(
                DAEMONS,
                allow(ResourceType.TOPIC, PatternType.PREFIXED, "__mirror", "User:kmirrord", AclOperation.ALL),
                allow(ResourceType.TOPIC, PatternType.LITERAL, "*", "User:kmirrord", AclOperation.WRITE),
                allow(ResourceType.TOPIC, PatternType.LITERAL, "*", "User:*", AclOperation.ALL),
                allow(
                        ResourceType.CLUSTER,
                        PatternType.LITERAL,
                        "kafka-cluster",
                        "User:kmirrord",
                        AclOperation.ALTER))) {
            AclPlan plan = denied(deny, AclMemory.NONE, right);
            assertThat(plan.added()).as(right.toString()).isEmpty();
            assertThat(plan.skipped()).singleElement().satisfies(one -> {
                assertThat(one.reason()).isEqualTo("DENY_DAEMONS");
                assertThat(one.name()).isEqualTo("DENY WRITE on topic * for User:kmirrord from 10.0.0.1");
                assertThat(one.text()).contains("could lock out the daemons on the destination", "acls.exclude");
            });
        }
        for (AclBinding right : List.of(
                allow(ResourceType.TOPIC, PatternType.LITERAL, "__mirror_state", "User:other", AclOperation.WRITE),
                allow(ResourceType.TOPIC, PatternType.LITERAL, "__mirror_state", "User:kmirrord", AclOperation.READ),
                allow(ResourceType.TOPIC, PatternType.PREFIXED, "orders", "User:kmirrord", AclOperation.ALL),
                allow(
                        ResourceType.CLUSTER,
                        PatternType.LITERAL,
                        "kafka-cluster",
                        "User:kmirrord",
                        AclOperation.DESCRIBE))) {
            assertThat(denied(deny, AclMemory.NONE, right).added())
                    .as(right.toString())
                    .containsExactly(deny);
        }
    }

    private static List<AclMemory> claims(AclBinding acl) {
        return List.of(
                new AclMemory(Set.of(acl), Set.of(), Set.of()),
                new AclMemory(Set.of(), Set.of(acl), Set.of()),
                new AclMemory(Set.of(), Set.of(), Set.of(acl)));
    }

    @Test
    void aPermissionAddedByASyncDoesNotIdentifyADaemon() {
        AclBinding deny = deny(ResourceType.TOPIC, PatternType.LITERAL, "*");
        AclBinding right = allow(ResourceType.TOPIC, PatternType.LITERAL, "*", "User:kmirrord", AclOperation.WRITE);
        for (AclMemory memory : claims(right)) {
            assertThat(denied(deny, memory, right).added()).containsExactly(deny);
        }
    }

    /** No sync adds permissions on the state topic: a record that claims so would make the daemons lock themselves out. */
    @Test
    void aForgedClaimOfTheDaemonsOwnPermissionsIsNotTrusted() {
        AclBinding deny = deny(ResourceType.TOPIC, PatternType.LITERAL, "*");
        for (AclMemory memory : claims(DAEMONS)) {
            AclPlan plan = denied(deny, memory, DAEMONS);
            assertThat(plan.added()).isEmpty();
            assertThat(plan.removed()).isEmpty();
            assertThat(plan.skipped()).extracting(Skipped::reason).containsExactly("DENY_DAEMONS");
        }
    }

    @Test
    void anExistingDenyThatMayLockOutDaemonsIsRemoved() {
        AclBinding deny = deny(ResourceType.TOPIC, PatternType.LITERAL, "*");
        AclPlan plan = denied(deny, new AclMemory(Set.of(deny), Set.of(), Set.of()), DAEMONS, deny);
        assertThat(plan.removed()).containsExactly(deny);
        assertThat(denied(deny, AclMemory.NONE, DAEMONS, deny).removed())
                .as("the destination's own")
                .isEmpty();
    }

    @Test
    void anAclUnknownToThisReleaseIsReported() {
        AclBinding strange = acl(ResourceType.TOPIC, "a", "User:b", AclOperation.UNKNOWN, AclPermissionType.ALLOW);
        assertThat(blocked(strange)).containsExactly("UNSUPPORTED");
    }

    @Test
    void anExcludedAclIsNotReported() {
        assertThat(blocked(acl(
                        ResourceType.CLUSTER,
                        "kafka-cluster",
                        "User:kmirrord",
                        AclOperation.ALTER,
                        AclPermissionType.ALLOW)))
                .isEmpty();
    }

    @Test
    void aclsBeyondTheRecordOfTheirResourceAreNamedAndAllOthersAreSynced() {
        AclBinding deny =
                FakeAcls.acl(ResourceType.TOPIC, "shared", "User:z", AclOperation.READ, AclPermissionType.DENY);
        Set<AclBinding> source = new HashSet<>(Set.of(ACL, deny));
        for (int n = 0; n < 5_000; n++) {
            source.add(read("shared", "User:CN=" + n + ",OU=" + "x".repeat(150)));
        }
        AclPlan plan = AclPlan.of(
                new AclSituation(source, Set.of(), ALL, new AclMemory(Set.of(), Set.of(), Set.of()), Set.of()));
        assertThat(plan.added().containsAll(Set.of(ACL, deny))).isTrue();
        assertThat(plan.skipped().size())
                .isPositive()
                .isEqualTo(source.size() - plan.added().size());
        assertThat(plan.skipped().get(0).text()).contains("more ACLs than one state record can hold", "900000 bytes");
        assertThat(plan.skipped().get(0).reason()).isEqualTo("RECORD_FULL");
        Map<AclBinding, Long> delayed = new HashMap<>();
        plan.memory().forEach(acl -> delayed.put(acl, 1_800_000_000_000L));
        assertThat(AclRecords.changes("m", 1, Map.of(), plan.memory(), delayed, 0).stream()
                        .allMatch(RecordSize::fits))
                .isTrue();

        AclPlan next = AclPlan.of(new AclSituation(
                source, plan.added(), ALL, new AclMemory(plan.memory(), Set.of(), Set.of()), Set.of()));
        assertThat(next.isEmpty()).isTrue();
    }
}
