// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.acls;

import io.kmirrord.bridge.wire.AccessQuery;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DeleteAclsResult;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.common.KafkaFuture;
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
 * @param admin created or supplied for each request; not closed here
 */
public record AdminAcls(Supplier<CompletableFuture<Admin>> admin) implements ClusterAcls {
    private static final int AT_ONCE = 200;
    private static final String METADATA_VERSION = "metadata.version";
    /** 4.4-IV1. */
    private static final short RANGES_SINCE = 32;

    @Override
    public CompletableFuture<AclAnswer> read() {
        return admin.get()
                .thenCompose(made -> answered(
                                Answers.future(
                                        made.describeAcls(AclBindingFilter.ANY).values()),
                                acls -> new AclAnswer("", false, new HashSet<>(acls), null),
                                refusal -> new AclAnswer("", false, null, refusal))
                        .thenCompose(answer -> answer.acls() == null
                                ? CompletableFuture.completedFuture(answer)
                                : matchesRanges(made)
                                        .thenApply(ranges -> new AclAnswer("", ranges, answer.acls(), null)))
                        // Read after the ACLs, so that a response does not count if the cluster has changed in the
                        // meantime.
                        .thenCompose(
                                answer -> Answers.future(made.describeCluster().clusterId())
                                        .thenApply(id -> new AclAnswer(
                                                id, answer.addressRanges(), answer.acls(), answer.refusal()))));
    }

    /**
     * Brokers accept and match ranges from a certain metadata version on, regardless of their release; ZooKeeper-based brokers have no such
     * version.
     */
    private static CompletableFuture<Boolean> matchesRanges(Admin admin) {
        return Answers.future(admin.describeFeatures().featureMetadata()).thenApply(features -> {
            FinalizedVersionRange level = features.finalizedFeatures().get(METADATA_VERSION);
            return level != null && level.maxVersionLevel() >= RANGES_SINCE;
        });
    }

    @Override
    public CompletableFuture<UserAnswer> users() {
        return admin.get()
                .thenCompose(made -> answered(
                        Answers.future(made.describeUserScramCredentials().users()),
                        users -> new UserAnswer(Set.copyOf(users), null),
                        refusal -> new UserAnswer(null, refusal)));
    }

    @Override
    public CompletableFuture<Set<String>> topics() {
        return admin.get().thenCompose(made -> Answers.future(made.listTopics().names()));
    }

    @Override
    public CompletableFuture<AclCaller> caller() {
        ConfigResource query = new ConfigResource(ConfigResource.Type.TOPIC, AccessQuery.RESOURCE);
        return admin.get()
                .thenCompose(made ->
                        Answers.future(made.describeConfigs(List.of(query)).all()))
                .thenApply(all -> {
                    Config config = all.get(query);
                    if (config == null || config.get(AccessQuery.ALLOW_EVERYONE) == null) {
                        throw new ClusterAuthorizationException("the principal may not describe the cluster");
                    }
                    return new AclCaller(
                            config.get(AccessQuery.PRINCIPAL).value(),
                            Boolean.parseBoolean(
                                    config.get(AccessQuery.ALLOW_EVERYONE).value()));
                });
    }

    @Override
    public CompletableFuture<Boolean> mayAlter() {
        return admin.get()
                .thenApply(made -> made.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true)))
                .thenCompose(requested -> Answers.future(requested.authorizedOperations()))
                .thenApply(operations -> operations == null || operations.contains(AclOperation.ALTER));
    }

    @Override
    public CompletableFuture<Map<AclBinding, AclRefusal>> add(List<AclBinding> acls) {
        return inParts(acls, new HashMap<>(), AdminAcls::create);
    }

    @Override
    public CompletableFuture<Map<AclBinding, AclRefusal>> remove(List<AclBinding> acls) {
        return inParts(acls, new HashMap<>(), AdminAcls::delete);
    }

    private static CompletableFuture<Map<AclBinding, AclRefusal>> create(Admin admin, List<AclBinding> acls) {
        Map<AclBinding, CompletableFuture<Optional<AclRefusal>>> answers = new HashMap<>();
        admin.createAcls(acls).values().forEach((acl, future) -> answers.put(acl, refusal(future)));
        return refusals(answers);
    }

    private static CompletableFuture<Map<AclBinding, AclRefusal>> delete(Admin admin, List<AclBinding> acls) {
        Map<AclBindingFilter, AclBinding> filters = new HashMap<>();
        acls.forEach(acl -> filters.put(acl.toFilter(), acl));
        Map<AclBinding, CompletableFuture<Optional<AclRefusal>>> answers = new HashMap<>();
        Map<AclBindingFilter, KafkaFuture<DeleteAclsResult.FilterResults>> requested =
                admin.deleteAcls(filters.keySet()).values();
        filters.forEach((filter, acl) -> {
            KafkaFuture<DeleteAclsResult.FilterResults> future = requested.get(filter);
            if (future != null) {
                answers.put(acl, refusal(future.thenApply(AdminAcls::all)));
            }
        });
        return refusals(answers);
    }

    /** Each ACL that a filter matched has its own result. */
    private static Boolean all(DeleteAclsResult.FilterResults results) {
        results.values().forEach(result -> {
            if (result.exception() != null) {
                throw result.exception();
            }
        });
        return true;
    }

    private static <T> CompletableFuture<Optional<AclRefusal>> refusal(KafkaFuture<T> future) {
        return answered(Answers.future(future), done -> Optional.empty(), Optional::of);
    }

    /** Maps a response or a rejection to a result. Any other error fails the future. */
    private static <T, V> CompletableFuture<V> answered(
            CompletableFuture<T> requested, Function<T, V> answer, Function<AclRefusal, V> refused) {
        return requested.handle((value, problem) -> {
            if (problem == null) {
                return answer.apply(value);
            }
            Throwable cause = Problems.unwrap(problem);
            AclRefusal.Kind kind = kind(cause).orElseThrow(() -> new CompletionException(cause));
            return refused.apply(new AclRefusal(kind, Problems.text(cause)));
        });
    }

    private static Optional<AclRefusal.Kind> kind(Throwable cause) {
        return switch (cause) {
            case AuthorizationException _ -> Optional.of(AclRefusal.Kind.DENIED);
            case SecurityDisabledException _ -> Optional.of(AclRefusal.Kind.NO_AUTHORIZER);
            case UnsupportedVersionException _ -> Optional.of(AclRefusal.Kind.UNSUPPORTED);
            default -> Problems.isOfOneItem(cause) ? Optional.of(AclRefusal.Kind.INVALID) : Optional.empty();
        };
    }

    private static CompletableFuture<Map<AclBinding, AclRefusal>> refusals(
            Map<AclBinding, CompletableFuture<Optional<AclRefusal>>> answers) {
        return CompletableFuture.allOf(answers.values().toArray(new CompletableFuture<?>[0]))
                .thenApply(nothing -> {
                    Map<AclBinding, AclRefusal> refused = new HashMap<>();
                    answers.forEach((acl, answer) -> answer.join().ifPresent(why -> refused.put(acl, why)));
                    return refused;
                });
    }

    /** Sends the requests sequentially. */
    private CompletableFuture<Map<AclBinding, AclRefusal>> inParts(
            List<AclBinding> acls,
            Map<AclBinding, AclRefusal> sum,
            BiFunction<Admin, List<AclBinding>, CompletableFuture<Map<AclBinding, AclRefusal>>> ask) {
        if (acls.isEmpty()) {
            return CompletableFuture.completedFuture(sum);
        }
        int end = Math.min(AT_ONCE, acls.size());
        return admin.get()
                .thenCompose(made -> ask.apply(made, acls.subList(0, end)))
                .thenCompose(some -> {
                    sum.putAll(some);
                    return inParts(acls.subList(end, acls.size()), sum, ask);
                });
    }
}
