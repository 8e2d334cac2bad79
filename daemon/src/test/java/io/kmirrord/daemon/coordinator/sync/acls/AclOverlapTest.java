// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AclOverlapTest {

    private static AclBinding acl(PatternType type, String name, AclPermissionType permission, String... entry) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, name, type),
                new AccessControlEntry(entry[0], entry[1], AclOperation.valueOf(entry[2]), permission));
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8,    *,             true",
        "10.0.0.0/8,    10.1.2.3,      true",
        "10.0.0.0/8,    11.1.2.3,      false",
        "10.0.0.0/8,    10.1.0.0/16,   true",
        "10.1.0.0/16,   10.0.0.0/8,    true",
        "10.0.0.128/25, 10.0.0.127,    false",
        "10.0.0.128/25, 10.0.0.129,    true",
        "10.0.0.0/8,    2001:db8::1,   false",
        "2001:db8::/33, 2001:db8:8000::1, false",
        "2001:db8::/32, 2001:db8:8000::1, true",
        "10.0.0.0/8,    a.name,        true",
        "10.0.0.0/x,    10.1.2.3,      true",
        "10.0.0.1,      10.0.0.2,      false",
        "*,             10.0.0.2,      true",
    })
    void hosts(String denied, String allowed, boolean limits) {
        assertThat(AclOverlap.limits(
                        acl(PatternType.LITERAL, "t", AclPermissionType.DENY, "User:a", denied, "READ"),
                        acl(PatternType.LITERAL, "t", AclPermissionType.ALLOW, "User:a", allowed, "READ")))
                .isEqualTo(limits);
    }

    @ParameterizedTest
    @CsvSource({
        "READ,             User:a, READ,          User:a, true",
        "READ,             User:a, WRITE,         User:a, false",
        "READ,             User:a, READ,          User:b, false",
        "READ,             User:*, READ,          User:b, true",
        "READ,             User:a, READ,          User:*, true",
        "READ,             User:a, ALL,           User:a, true",
        "ALL,              User:a, WRITE,         User:a, true",
        "DESCRIBE,         User:a, READ,          User:a, true",
        "READ,             User:a, DESCRIBE,      User:a, false",
        "DESCRIBE_CONFIGS, User:a, ALTER_CONFIGS, User:a, true",
    })
    void operationsAndPrincipals(String denied, String from, String allowed, String to, boolean limits) {
        assertThat(AclOverlap.limits(
                        acl(PatternType.LITERAL, "t", AclPermissionType.DENY, from, "*", denied),
                        acl(PatternType.LITERAL, "t", AclPermissionType.ALLOW, to, "*", allowed)))
                .isEqualTo(limits);
    }

    @ParameterizedTest
    @CsvSource({
        "LITERAL,  orders,    LITERAL,  orders-a, false",
        "LITERAL,  *,         LITERAL,  orders-a, true",
        "LITERAL,  orders-a,  LITERAL,  *,        true",
        "LITERAL,  *,         PREFIXED, orders-,  true",
        "PREFIXED, orders-,   LITERAL,  orders-a, true",
        "PREFIXED, orders-a,  PREFIXED, orders-,  true",
        "PREFIXED, orders-a,  PREFIXED, orders-b, false",
        "PREFIXED, pay,       LITERAL,  orders-a, false",
    })
    void resources(PatternType denied, String deniedName, PatternType allowed, String allowedName, boolean limits) {
        assertThat(AclOverlap.limits(
                        acl(denied, deniedName, AclPermissionType.DENY, "User:a", "*", "READ"),
                        acl(allowed, allowedName, AclPermissionType.ALLOW, "User:a", "*", "READ")))
                .isEqualTo(limits);
    }
}
