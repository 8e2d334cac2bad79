// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BroadAclsTest {
    private static AclBinding acl(AclPermissionType permission, AclOperation operation, PatternType type, String name) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, name, type),
                new AccessControlEntry("User:ada", "*", operation, permission));
    }

    @ParameterizedTest
    @CsvSource({
        "ALTER,PREFIXED,_,1",
        "ALL,PREFIXED,__mirror_,1",
        "ALTER,LITERAL,*,1",
        "READ,PREFIXED,_,0",
        "ALTER,LITERAL,_,0",
        "ALTER,PREFIXED,__mirror_acl.,0",
        "ALL,PREFIXED,_schemas,0"
    })
    void anAclThatGrantsEveryMirrorByAccidentIsNamedUnlessItIsDenied(
            AclOperation operation, PatternType type, String name, int warnings) {
        AclBinding allow = acl(AclPermissionType.ALLOW, operation, type, name);
        AclBinding deny = acl(AclPermissionType.DENY, AclOperation.ALTER, PatternType.PREFIXED, "__mirror_acl.");

        assertThat(BroadAcls.of(List.of(allow)))
                .hasSize(warnings)
                .allSatisfy(text -> assertThat(text).contains("User:ada", "'" + name + "'"));
        assertThat(BroadAcls.of(List.of(allow, deny))).isEmpty();
    }
}
