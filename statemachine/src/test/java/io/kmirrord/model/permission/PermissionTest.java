// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PermissionTest {
    private static final Scope SCOPE =
            Scope.of(List.of("orders", "billing-.*", "billing-eu"), List.of(".*"), Feature.defaults());

    private static List<String> texts(Scope scope, Role... roles) {
        return Permission.grants(scope, roles).stream().map(Grant::text).toList();
    }

    @Test
    void generatesNoGrantThatAnotherImplies() {
        assertThat(texts(SCOPE, Role.DAEMON))
                .containsExactly(
                        "READ, WRITE and DESCRIBE_CONFIGS on topic __mirror_state",
                        "READ and WRITE on topic __mirror_progress",
                        "WRITE on the transactional ids with the prefix kmirrord-__mirror_state-",
                        "READ, ALTER and ALTER_CONFIGS on topic orders",
                        "READ, ALTER and ALTER_CONFIGS on the topics with the prefix billing-",
                        "READ, ALTER and ALTER_CONFIGS on topic orders.recovered",
                        "READ, DELETE and ALTER_CONFIGS on all groups",
                        "CREATE, READ, WRITE and DELETE on the topics with the prefix __mirror_journal.",
                        "ALTER and DESCRIBE_CONFIGS on the cluster");
    }

    @Test
    void onlyTheRecoveryRoleWritesToProductionTopics() {
        Resource billing = Resource.literal(Resource.Type.TOPIC, "billing-eu.recovered");
        assertThat(Role.values())
                .filteredOn(role -> Permission.grants(SCOPE, role).stream()
                        .anyMatch(grant -> grant.allows(Operation.WRITE, billing)))
                .containsExactly(Role.RECOVERY);
        assertThat(texts(SCOPE, Role.RECOVERY))
                .contains(
                        "READ and ALTER_CONFIGS on topic orders",
                        "CREATE, READ, WRITE and DESCRIBE_CONFIGS on topic orders.recovered");
    }

    @Test
    void theMirrorOnlyReadsItsSource() {
        Scope everything = Scope.of(List.of("orders"), List.of("shop"), Set.of(Feature.values()));
        assertThat(Permission.grants(everything, Role.MIRROR))
                .flatMap(Grant::operations)
                .containsOnly(Operation.READ, Operation.DESCRIBE, Operation.DESCRIBE_CONFIGS, Operation.CLUSTER_ACTION);
    }

    @Test
    void theSettingsSelectTheFeatures() throws SettingsException {
        assertThat(Feature.of(MirrorSettings.parse(Map.of("source.profile", "west"))))
                .isEqualTo(Feature.defaults());
        assertThat(Feature.of(MirrorSettings.parse(
                        Map.of("source.profile", "west", "groups.exclude", ".*", "consistent.failover", "true"))))
                .containsExactlyInAnyOrder(Feature.BASIC, Feature.SAFEGUARDS, Feature.CONSISTENT_FAILOVER);
    }

    @Test
    void namesStayTextInACommand() {
        Grant grant = Permission.READ_GROUPS.on("a'; rm $HOME");
        assertThat(grant.options("User:CN=a b"))
                .isEqualTo("--allow-principal 'User:CN=a b' --operation Read --group 'a'\\''; rm $HOME'");
        assertThat(Permission.DESCRIBE_CLUSTER_CONFIGS.onCluster().optionsFor(Role.MIRROR.placeholder()))
                .isEqualTo("--allow-principal \"${MIRROR_PRINCIPAL:?}\" --operation DescribeConfigs --cluster");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "orders.eu; topic orders.eu; true",
                "orders\\.eu; topic orders.eu; true",
                "billing-.*; the topics with the prefix billing-; true",
                "a\\.b.*; the topics with the prefix a.b; true",
                ".*; all topics; true",
                "orders|users-.*; topic orders, the topics with the prefix users-; true",
                "a.b-.*; the topics with the prefix a; false",
                "orders?; the topics with the prefix order; false",
                "orders-(eu|us); the topics with the prefix orders-; false",
                "orders-[0-9]+; the topics with the prefix orders-; false",
                "a[(]|b; all topics; false",
                "a(?i)x|b; all topics; false",
                ".*-changelog; all topics; false"
            })
    void anAclCoversEveryNameOfAPattern(String pattern, String resources, boolean exact) {
        Coverage coverage = Coverage.of(Resource.Type.TOPIC, pattern);
        assertThat(String.join(
                        ", ", coverage.resources().stream().map(Resource::text).toList()))
                .isEqualTo(resources);
        assertThat(coverage.exact()).isEqualTo(exact);
    }
}
