// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.permission;

import io.kmirrord.model.permission.AclList;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Operation;
import io.kmirrord.model.permission.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/** {@link Authorizer} of real clusters. Each call opens a connection of its own. Stateless. */
public final class KafkaAuthorizer implements Authorizer {
    @Override
    public Optional<Set<Grant>> denied(Map<String, Object> client, Set<Grant> tests) {
        try (ProbeConnection broker = new ProbeConnection(client)) {
            Errors listing = acls(broker, ResourceType.CLUSTER)
                    .map(response -> response.error().error())
                    .orElse(Errors.UNSUPPORTED_VERSION);
            return listing == Errors.SECURITY_DISABLED
                    ? Optional.empty()
                    : Optional.of(new Probes(broker, listing == Errors.CLUSTER_AUTHORIZATION_FAILED).denied(tests));
        }
    }

    @Override
    public Optional<AclList> topicAcls(Map<String, Object> client) {
        try (ProbeConnection broker = new ProbeConnection(client)) {
            return acls(broker, ResourceType.TOPIC)
                    .filter(response -> response.error().isSuccess())
                    .map(response -> list(DescribeAclsResponse.aclBindings(response.acls())));
        }
    }

    private static Optional<DescribeAclsResponse> acls(ProbeConnection broker, ResourceType type) {
        AclBindingFilter filter = new AclBindingFilter(
                new ResourcePatternFilter(type, null, PatternType.ANY), AccessControlEntryFilter.ANY);
        return broker.supports(ApiKeys.DESCRIBE_ACLS, 1)
                ? Optional.of((DescribeAclsResponse) broker.send(new DescribeAclsRequest.Builder(filter)))
                : Optional.empty();
    }

    private static AclList list(List<AclBinding> acls) {
        Map<String, List<Grant>> allowed = new HashMap<>();
        Map<String, List<Grant>> denied = new HashMap<>();
        for (AclBinding acl : acls) {
            AclOperation given = acl.entry().operation();
            Set<Operation> operations = Stream.of(Operation.values())
                    .filter(operation -> given == AclOperation.ALL || given == AclOperation.valueOf(operation.name()))
                    .collect(Collectors.toSet());
            if (!operations.isEmpty()) {
                Resource resource = new Resource(
                        Resource.Type.TOPIC, acl.pattern().name(), acl.pattern().patternType() == PatternType.PREFIXED);
                (acl.entry().permissionType() == AclPermissionType.ALLOW ? allowed : denied)
                        .computeIfAbsent(acl.entry().principal(), principal -> new ArrayList<>())
                        .add(new Grant(resource, operations));
            }
        }
        return new AclList(allowed, denied);
    }
}
