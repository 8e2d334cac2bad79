// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.PermissionOutcome;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class NeedsTest {
    private static final Scope SCOPE = Scope.of(
            List.of("orders", "billing-.*"), List.of("shop-.*"), EnumSet.complementOf(EnumSet.of(Feature.ON_DEMAND)));

    private static Needs needs(Role role, Scope scope, String... topics) {
        return new Needs(role, scope, "west", List.of(topics), List.of("shop-1"));
    }

    private static List<MissingGrant> missing(Needs needs, List<Grant> granted) {
        Set<Grant> tests = needs.tests();
        return needs.missing("User:a", test -> {
            assertThat(tests).contains(test);
            return granted.stream()
                    .noneMatch(
                            grant -> grant.allows(test.operations().iterator().next(), test.resource()));
        });
    }

    private static List<String> texts(List<MissingGrant> missing) {
        return missing.stream().map(one -> one.grant().text()).toList();
    }

    private static List<Grant> single(List<Grant> grants) {
        return grants.stream()
                .flatMap(grant -> grant.operations().stream().map(operation -> Grant.of(operation, grant.resource())))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void eachGeneratedGrantIsNamedIfItIsRemoved(Role role) {
        Needs needs = needs(role, SCOPE, "orders", "billing-eu");
        List<Grant> all = single(Permission.grants(SCOPE, role));
        assertThat(missing(needs, all)).isEmpty();
        for (Grant removed : all) {
            List<Grant> rest = new ArrayList<>(all);
            rest.remove(removed);
            // Mirroring a recovered topic is optional.
            boolean optional =
                    role != Role.RECOVERY && removed.resource().name().endsWith(Scope.RECOVERED);
            assertThat(missing(needs, rest))
                    .extracting(MissingGrant::grant)
                    .isEqualTo(optional ? List.of() : List.of(removed));
        }
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void theGeneratedGrantsStillSufficeOnceRecoveredTopicsAreMirrored(Role role) {
        for (List<String> patterns :
                List.of(List.of("orders", "billing-.*"), List.of("orders", "billing-.*", "orders\\.recovered"))) {
            Scope grown = Scope.of(patterns, List.of("shop-.*"), SCOPE.features());
            assertThat(missing(
                            needs(role, grown, "orders", "orders.recovered", "billing-eu.recovered"),
                            Permission.grants(SCOPE, role)))
                    .isEmpty();
        }
    }

    @Test
    void aclsOnTheExistingTopicsSufficeForAPattern() {
        Scope scope = Scope.of(List.of("billing-.*"), List.of(), Set.of(Feature.BASIC));
        List<Grant> granted =
                Permission.grants(Scope.of(List.of("billing-eu"), List.of(), scope.features()), Role.MIRROR);
        assertThat(missing(needs(Role.MIRROR, scope, "billing-eu"), granted)).isEmpty();
        assertThat(texts(missing(needs(Role.MIRROR, scope, "billing-eu", "billing-us"), granted)))
                .containsExactly("READ and DESCRIBE_CONFIGS on topic billing-us");
    }

    @Test
    void aPatternThatNoAclCanExpressIsNotWidenedWhileItsTopicsAreKnown() {
        Scope scope = Scope.of(List.of(".*-changelog"), List.of(), Set.of(Feature.BASIC));
        assertThat(texts(missing(needs(Role.MIRROR, scope, "a-changelog"), List.of())))
                .contains("READ and DESCRIBE_CONFIGS on topic a-changelog")
                .noneMatch(text -> text.contains("all topics"));
    }

    @Test
    void aGroupThatIsNamedLikeTheWildcardGetsNoGrant() {
        Scope scope = Scope.of(List.of(), List.of(".*"), Set.of(Feature.GROUP_SYNC));
        Needs needs = new Needs(Role.DAEMON, scope, "west", List.of(), List.of("a", "*", " *", "b\nrm x"));
        assertThat(missing(needs, List.of(Permission.READ_GROUPS.on("a")))).isEmpty();
    }

    @Test
    void aPrefixRenamesTheTopicsOnTheSource() {
        Scope scope = Scope.of(List.of("west.orders", "west\\.billing-.*", "other"), List.of(), Set.of());
        TopicNames names = new TopicNames("", "west.");
        assertThat(scope.onSource(names, "s", "p").resources(Target.TOPICS))
                .extracting(Resource::text)
                .containsExactly("topic orders", "the topics with the prefix billing-");
        Scope all = Scope.of(List.of(".*"), List.of(), Set.of());
        assertThat(all.onDestination(names).resources(Target.TOPICS))
                .extracting(Resource::text)
                .containsExactly("the topics with the prefix west.");
        assertThat(all.onSource(names, "s", "p").resources(Target.TOPICS))
                .extracting(Resource::text)
                .containsExactly("all topics");
    }

    @Test
    void theAclsShowWhatTheRecoveryPrincipalLacks() {
        Needs needs = needs(Role.RECOVERY, SCOPE, "orders");
        List<Grant> all = single(Permission.grants(SCOPE, Role.RECOVERY));
        List<Grant> daemon = Permission.grants(SCOPE, Role.DAEMON);
        List<Grant> application =
                List.of(new Grant(Resource.prefix(Resource.Type.TOPIC, "billing-"), Set.of(Operation.values())));
        assertThat(new AclList(Map.of("User:d", daemon, "User:app", application), Map.of()).missingForRecovery(needs))
                .isEmpty();
        for (Grant removed : all) {
            List<Grant> rest = new ArrayList<>(all);
            rest.remove(removed);
            assertThat(new AclList(Map.of("User:d", daemon, "User:app", application, "User:r", rest), Map.of())
                            .missingForRecovery(needs))
                    .contains(List.of(new MissingGrant(Role.RECOVERY, "User:r", true, removed)));
        }
        Grant denied = Permission.ALTER_TOPIC_CONFIGS.on("orders");
        assertThat(new AclList(Map.of("User:r", all), Map.of("User:*", List.of(denied))).missingForRecovery(needs))
                .contains(List.of(new MissingGrant(Role.RECOVERY, "User:r", true, denied)));
    }

    @Test
    void theResponseOfADaemonKeepsNamesAsTheyAre() {
        PermissionOutcome sent = new PermissionOutcome(
                List.of(
                        new MissingGrant(Role.DAEMON, "", true, Permission.READ_GROUPS.on("a, b%+ü")),
                        new MissingGrant(
                                Role.MIRROR,
                                "User:CN=a,O=b",
                                false,
                                new Grant(
                                        Resource.prefix(Resource.Type.TOPIC, "a"),
                                        Set.of(Operation.READ, Operation.DESCRIBE_CONFIGS)))),
                List.of("no response,\nyet"),
                "a:1,b:2");
        CheckOutcome outcome = new CheckOutcome(Map.of(), "", Optional.empty(), sent);
        assertThat(CheckOutcome.of(outcome.details())).isEqualTo(outcome);
        assertThat(CheckOutcome.of(Map.of("permissions", "grant,x %zz"))
                        .permissions()
                        .untested())
                .singleElement()
                .asString()
                .contains("unreadable");
    }
}
