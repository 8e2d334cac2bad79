// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.bridge.wire.AccessQuery;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.view.DaemonRequest.RestrictRecovered;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.Releases;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.access.AclIndex;
import io.kmirrord.statetopic.access.OwnPrincipals;
import io.kmirrord.statetopic.access.Restriction;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Login;
import io.kmirrord.statetopic.kafka.RoutedClients;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SecurityDisabledException;

/** Keeps the recovered topics of one replay from being more open than their originals. For one thread; blocks. */
public final class RecoveredTopics {
    private final Invocation call;

    /** The rejection of each topic that cannot be restricted, by bootstrap servers and name. */
    private final Map<List<String>, Optional<CliException>> rejections = new LinkedHashMap<>();

    public RecoveredTopics(Invocation call) {
        this.call = call;
    }

    /**
     * Has the daemons of the active cluster restrict a topic's recovered topic, which need not exist yet.
     *
     * @throws CliException REFUSED_BY_DAEMON if it stays more open than the topic
     * @throws KafkaException if the cluster does not respond
     */
    public void restrict(StateTopicConfig active, String topic) {
        rejections
                .computeIfAbsent(
                        List.of(active.bootstrapServers(), topic),
                        _ -> problem(active, topic)
                                .map(problem -> CliError.REFUSED_BY_DAEMON.withRemedy(
                                        problem + "; then repeat the command",
                                        "salvage replay",
                                        call.mirror(),
                                        "principals that cannot read " + topic + " could read " + topic
                                                + Scope.RECOVERED,
                                        "")))
                .ifPresent(rejection -> {
                    throw rejection;
                });
    }

    /** Throws the first rejection of {@link #restrict} again, if there was one. */
    public void requireRestricted() {
        rejections.values().stream().flatMap(Optional::stream).findFirst().ifPresent(rejection -> {
            throw rejection;
        });
    }

    private Optional<String> problem(StateTopicConfig active, String topic) {
        Cluster cluster =
                new Cluster(RoutedClients.admin(active.clientProperties()), active.timeout(), TargetCluster::failure);
        try {
            Optional<Collection<AclBinding>> acls = cluster.unless(
                    RecoveredTopics::isRejection,
                    client -> client.call(
                            "reading the access rules",
                            admin -> admin.describeAcls(AclBindingFilter.ANY).values()));
            String principal = cluster.unless(
                            RecoveredTopics::isRejection,
                            client -> client.config(ConfigResource.Type.TOPIC, AccessQuery.RESOURCE))
                    .map(config -> config.get(AccessQuery.PRINCIPAL).value())
                    .or(() -> Login.certainPrincipal(active.clientProperties()))
                    .orElse("");
            Optional<Outcome> outcome = request(active, topic, principal);
            if (outcome.isPresent()) {
                return outcome.filter(one -> !one.done()).map(Outcome::message);
            }
            if (acls.isEmpty()) {
                call.note("warning: it is unknown who can read " + topic + Scope.RECOVERED
                        + ", because the active cluster has no daemons of release " + Releases.CURRENT
                        + ", and does not list its ACLs to this principal");
                return Optional.empty();
            }
            AclIndex index = new AclIndex(acls.get());
            OwnPrincipals own = OwnPrincipals.of(index, active.stateTopic(), active.progressTopic(), "");
            return Optional.of(Restriction.ofRecovered(
                            topic, new Restriction.Site(index, mayAllowEveryone(cluster), own), principal))
                    .filter(Restriction::wider)
                    .map(restriction -> restriction.advice(active.bootstrapServers()));
        } catch (SecurityDisabledException _) {
            // Without an authorizer, both topics are open.
            return Optional.empty();
        } finally {
            cluster.close(Duration.ZERO);
        }
    }

    /** Kafka shows that the config is set, but hides its value. */
    private static boolean mayAllowEveryone(Cluster cluster) {
        List<ConfigResource> brokers = cluster.brokers().stream()
                .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                .toList();
        Collection<Config> configs = cluster.configs(brokers).found().values();
        return configs.isEmpty() || configs.stream().anyMatch(one -> one.get(AccessQuery.ALLOW_EVERYONE) != null);
    }

    /** Returns the first outcome; empty if the cluster has no daemons that know the request. */
    private Optional<Outcome> request(StateTopicConfig active, String topic, String principal) {
        try (Destination state = call.destinations().open(active, false, call.clock())) {
            long nowMs = call.daemonsNowMs(state);
            Set<Integer> nodes = state.readToEnd(view -> view.heartbeats().entrySet().stream()
                    .filter(node -> Releases.isUpgraded(view, nowMs) && Releases.isRecent(node.getValue(), nowMs))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet()));
            if (nodes.isEmpty()) {
                return Optional.empty();
            }
            Requests requests = new Requests(call, state, call.mirror(), active.timeout(), true);
            long expiresMs = requests.expiresMs();
            Collection<Outcome> outcomes = requests.await(
                            call.waiter(state, active.timeout(), "the replay is incomplete; repeat the command"),
                            requests.send(
                                    call.stamp().operationId(),
                                    nodes,
                                    node -> new RestrictRecovered(node, topic, principal, expiresMs)),
                            _ -> true,
                            Requests.Cleanup.OUTCOME)
                    .values();
            return Optional.of(outcomes.stream()
                    .findFirst()
                    .orElseGet(() -> new Outcome(
                            false, "no daemon of the active cluster responded, so start one", -1, 0, Map.of())));
        } catch (CliException e) {
            if (e.error() == CliError.STATE_TOPIC_MISSING) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean isRejection(Throwable cause) {
        return cause instanceof ApiException
                && !(cause instanceof RetriableException || cause instanceof SecurityDisabledException);
    }
}
