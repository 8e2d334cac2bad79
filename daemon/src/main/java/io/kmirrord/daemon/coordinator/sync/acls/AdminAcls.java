// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.bridge.wire.AccessQuery;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Results;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DeleteAclsResult;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Accesses ACLs through Kafka's Admin client, in batches. The client's own timeouts bound each request.
 *
 * @param cluster created or supplied for each request; not closed here
 */
public record AdminAcls(Supplier<Cluster> cluster) implements ClusterAcls {
    private static final int AT_ONCE = 200;
    private static final String METADATA_VERSION = "metadata.version";
    /** 4.4-IV1. */
    private static final short RANGES_SINCE = 32;

    @Override
    public AclAnswer read() {
        Cluster client = cluster.get();
        Set<AclBinding> acls;
        try {
            acls = new HashSet<>(client.call(
                    "reading ACLs",
                    admin -> admin.describeAcls(AclBindingFilter.ANY).values()));
        } catch (NoAnswerException e) {
            AclRefusal refusal = refusal(e.reason());
            return new AclAnswer(client.id(), false, null, refusal);
        }
        boolean ranges = matchesRanges(client);
        // Read after the ACLs, so that a response does not count if the cluster has changed in the meantime.
        return new AclAnswer(client.id(), ranges, acls, null);
    }

    /**
     * Brokers accept and match ranges from a certain metadata version on, regardless of their release; ZooKeeper-based brokers have no such
     * version.
     */
    private static boolean matchesRanges(Cluster client) {
        FinalizedVersionRange level = client.features().finalizedFeatures().get(METADATA_VERSION);
        return level != null && level.maxVersionLevel() >= RANGES_SINCE;
    }

    @Override
    public UserAnswer users() {
        Cluster client = cluster.get();
        try {
            return new UserAnswer(
                    Set.copyOf(client.call(
                            "listing SCRAM users",
                            admin -> admin.describeUserScramCredentials().users())),
                    null);
        } catch (NoAnswerException e) {
            return new UserAnswer(null, refusal(e.reason()));
        }
    }

    @Override
    public Set<String> topics() {
        return cluster.get().topicNames();
    }

    @Override
    public AclCaller caller() {
        Config config = cluster.get().config(ConfigResource.Type.TOPIC, AccessQuery.RESOURCE);
        if (config.get(AccessQuery.ALLOW_EVERYONE) == null) {
            throw Calls.failure(
                    "reading the principal",
                    new ClusterAuthorizationException("the principal may not describe the cluster"));
        }
        return new AclCaller(
                config.get(AccessQuery.PRINCIPAL).value(),
                Boolean.parseBoolean(config.get(AccessQuery.ALLOW_EVERYONE).value()));
    }

    @Override
    public boolean mayAlter() {
        Set<AclOperation> operations = cluster.get().operations();
        return operations == null || operations.contains(AclOperation.ALTER);
    }

    @Override
    public Map<AclBinding, AclRefusal> add(List<AclBinding> acls) {
        Map<AclBinding, AclRefusal> refused = new HashMap<>();
        for (List<AclBinding> some : Cluster.parts(acls, AT_ONCE)) {
            Cluster client = cluster.get();
            client.each("adding ACLs", client.admin().createAcls(some).values())
                    .failed()
                    .forEach((acl, problem) -> refused.put(acl, refusal(problem)));
        }
        return refused;
    }

    @Override
    public Map<AclBinding, AclRefusal> remove(List<AclBinding> acls) {
        Map<AclBinding, AclRefusal> refused = new HashMap<>();
        for (List<AclBinding> some : Cluster.parts(acls, AT_ONCE)) {
            Cluster client = cluster.get();
            Map<AclBindingFilter, AclBinding> filters = new HashMap<>();
            some.forEach(acl -> filters.put(acl.toFilter(), acl));
            Results<AclBindingFilter, DeleteAclsResult.FilterResults> deleted = client.each(
                    "removing ACLs", client.admin().deleteAcls(filters.keySet()).values());
            deleted.failed().forEach((filter, problem) -> refused.put(filters.get(filter), refusal(problem)));
            // Each ACL that a filter matched has its own result.
            deleted.found()
                    .forEach((filter, matched) -> matched.values().stream()
                            .map(DeleteAclsResult.FilterResult::exception)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .ifPresent(problem -> refused.put(filters.get(filter), refusal(problem))));
        }
        return refused;
    }

    /** Maps a rejection to a result. Any other error fails the call. */
    private static AclRefusal refusal(Throwable cause) {
        AclRefusal.Kind kind = switch (cause) {
            case AuthorizationException _ -> AclRefusal.Kind.DENIED;
            case SecurityDisabledException _ -> AclRefusal.Kind.NO_AUTHORIZER;
            case UnsupportedVersionException _ -> AclRefusal.Kind.UNSUPPORTED;
            case Throwable _ when Problems.isOfOneItem(cause) -> AclRefusal.Kind.INVALID;
            default -> throw Calls.failure("accessing ACLs", cause);
        };
        return new AclRefusal(kind, Problems.text(cause));
    }
}
