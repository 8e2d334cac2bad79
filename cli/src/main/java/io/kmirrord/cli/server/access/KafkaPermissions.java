// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Login;
import io.kmirrord.statetopic.kafka.RoutedClients;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/** Obtains the decisions of Kafka's authorizer through an Admin client that has the caller's credentials. Nothing is cached. */
public final class KafkaPermissions implements Permissions {
    private static final int TIMEOUT_MS = 20_000;

    /** Every request bootstraps, and must get past several dead hosts. */
    private static final int BROKER_TIMEOUT_MS = 4_000;

    private static final String CERTIFICATE_REMEDY =
            "if the listener has ssl.client.auth=required, start the server with --share-client-cert, or connect it to another SASL listener";

    /** Matches the ACLs that apply to every mirror. */
    private static final AclBindingFilter PROBE = new AclBindingFilter(
            new ResourcePatternFilter(ResourceType.TOPIC, Permissions.resource(""), PatternType.MATCH),
            AccessControlEntryFilter.ANY);

    private static final String WHAT = "checking the permissions";

    private final Cluster cluster;
    private boolean administrator;

    private KafkaPermissions(Map<String, Object> client) {
        Map<String, Object> properties = new HashMap<>(client);
        // A switchover recognizes the client by this id, and does not move it with the applications.
        properties.put(AdminClientConfig.CLIENT_ID_CONFIG, "kmirrord-mirrorctl");
        properties.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        properties.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, BROKER_TIMEOUT_MS);
        properties.putIfAbsent(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, BROKER_TIMEOUT_MS);
        try {
            cluster = new Cluster(
                    RoutedClients.admin(properties), Duration.ofMillis(TIMEOUT_MS), (_, cause) -> failure(cause));
        } catch (KafkaException e) {
            throw failure(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    /**
     * Checks, as the server's own principal, that a cluster can be served.
     *
     * @param certificate whether the callers' connections present the server's client certificate
     * @return warnings about its ACLs
     * @throws CliException CANNOT_SERVE, UNREACHABLE
     */
    public static List<String> requireServable(StateTopicConfig cluster, boolean evaluation, boolean certificate) {
        try (KafkaPermissions own = new KafkaPermissions(cluster.clientProperties())) {
            own.requireAuthorizer(!evaluation);
            if (evaluation) {
                return List.of();
            }
            Credentials.requireSasl(cluster.clientProperties());
            if (!certificate) {
                requireNoCertificateNeeded(cluster.clientProperties());
            }
            return own.aclWarnings(Login.grantee(cluster.clientProperties()));
        }
    }

    /** Any error that repeats counts: under TLS 1.3, a client can see the rejected handshake as a mere disconnection. */
    private static void requireNoCertificateNeeded(Map<String, Object> server) {
        Map<String, Object> client = Credentials.withoutCertificate(server);
        if (client.size() == server.size()) {
            return;
        }
        try (KafkaPermissions probe = new KafkaPermissions(client)) {
            probe.error(probe.cluster.admin().describeCluster().clusterId())
                    .flatMap(first ->
                            probe.error(probe.cluster.admin().describeCluster().clusterId()))
                    .ifPresent(cause -> {
                        throw CliError.CANNOT_SERVE.withRemedy(
                                CERTIFICATE_REMEDY,
                                "the listener accepts no connection without the server's client certificate ("
                                        + cause.getClass().getSimpleName() + "), so no caller could authenticate");
                    });
        }
    }

    private List<String> aclWarnings(Grantee server) {
        KafkaFuture<Collection<AclBinding>> acls =
                cluster.admin().describeAcls(PROBE).values();
        return passes(acls, ClusterAuthorizationException.class, Set.of())
                ? BroadAcls.of(cluster.await(WHAT, acls))
                : List.of("Warning: cannot check for ACLs that grant every mirror, because the server's principal "
                        + server.needs(Permission.DESCRIBE_CLUSTER.onCluster())
                        + ". List them with: kafka-acls.sh --list --resource-pattern-type match --topic "
                        + Permissions.resource(""));
    }

    /** Implements {@link Permissions.Source}; see {@link #requireServable} for {@code certificate}. */
    public static Permissions open(StateTopicConfig cluster, Optional<Credentials> caller, boolean certificate) {
        KafkaPermissions opened =
                new KafkaPermissions(caller.map(one -> one.replacing(cluster.clientProperties(), certificate))
                        .orElse(cluster.clientProperties()));
        try {
            opened.authenticate(caller.isPresent());
            return opened;
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    private void authenticate(boolean secured) {
        Set<AclOperation> allowed = cluster.operations();
        administrator = allowed != null && allowed.contains(AclOperation.ALTER);
        // Without an authorizer everyone is an administrator, and brokers can be reconfigured while the server runs.
        if (administrator || !secured) {
            requireAuthorizer(secured);
        }
    }

    private void requireAuthorizer(boolean expected) {
        boolean present = passes(
                cluster.admin().describeAcls(PROBE).values(),
                SecurityDisabledException.class,
                Set.of(ClusterAuthorizationException.class));
        if (present && !expected) {
            throw CliError.CANNOT_SERVE.withRemedy(
                    "remove --evaluation", "the cluster has an authorizer, which --evaluation would bypass");
        }
        if (!present && expected) {
            throw CliError.CANNOT_SERVE.withRemedy(
                    "set authorizer.class.name on all nodes; for a trial without authentication, add --evaluation",
                    "the cluster has no authorizer, so every caller could do everything");
        }
    }

    @Override
    public boolean isAdministrator() {
        return administrator;
    }

    @Override
    public Set<String> describable(Set<String> topics) {
        if (administrator || topics.isEmpty()) {
            return topics;
        }
        Set<String> unlisted = new HashSet<>(topics);
        if (topics.size() > 1) {
            // One request, whereas descriptions come in pages of 2,000 partitions.
            unlisted.removeAll(cluster.topicNames());
        }
        Set<String> allowed = new HashSet<>(topics);
        cluster.admin().describeTopics(unlisted).topicNameValues().forEach((topic, result) -> {
            if (!isAuthorized(result)) {
                allowed.remove(topic);
            }
        });
        return allowed;
    }

    /**
     * Kafka lists authorized operations only for existing topics, but it authorizes CreatePartitions before it looks a topic up. The
     * request changes nothing: it only validates, and no topic can grow to one partition.
     */
    @Override
    public Set<String> unalterable(Set<String> topics) {
        return administrator
                ? Set.of()
                : cluster
                        .admin()
                        .createPartitions(
                                topics.stream()
                                        .collect(
                                                Collectors.toMap(topic -> topic, topic -> NewPartitions.increaseTo(1))),
                                new CreatePartitionsOptions().validateOnly(true))
                        .values()
                        .entrySet()
                        .stream()
                        .filter(result -> !isAuthorized(result.getValue()))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet());
    }

    private boolean isAuthorized(KafkaFuture<?> result) {
        return passes(
                result,
                TopicAuthorizationException.class,
                Set.of(UnknownTopicOrPartitionException.class, InvalidPartitionsException.class));
    }

    /** Returns false for one error, and true for success or a harmless error. Any other error decides nothing, and is thrown. */
    private boolean passes(KafkaFuture<?> result, Class<?> negative, Set<Class<?>> harmless) {
        Optional<Throwable> error = error(result);
        if (error.isEmpty() || harmless.contains(error.get().getClass())) {
            return true;
        }
        if (negative.isInstance(error.get())) {
            return false;
        }
        throw failure(error.get());
    }

    private Optional<Throwable> error(KafkaFuture<?> result) {
        return Optional.ofNullable(
                cluster.each(WHAT, Map.of(WHAT, result)).failed().get(WHAT));
    }

    /** Kafka's messages are left out, because the caller may not be authenticated. */
    private static CliException failure(Throwable cause) {
        if (cause instanceof UnsupportedSaslMechanismException) {
            return CliError.API_UNAUTHENTICATED.with("the brokers do not accept this kind of credentials");
        }
        if (cause instanceof SslAuthenticationException) {
            return CliError.CANNOT_SERVE.withRemedy(
                    "check the server's truststore; " + CERTIFICATE_REMEDY, "the TLS handshake with a broker failed");
        }
        return cause instanceof SaslAuthenticationException
                ? CliError.API_UNAUTHENTICATED.with("Kafka rejected the credentials")
                : CliError.UNREACHABLE.withRemedy(
                        "check the brokers and controllers, then retry; mirrorctl works without this check",
                        "cannot check the permissions: " + cause.getClass().getSimpleName());
    }

    @Override
    public void close() {
        cluster.close(Duration.ZERO);
    }
}
