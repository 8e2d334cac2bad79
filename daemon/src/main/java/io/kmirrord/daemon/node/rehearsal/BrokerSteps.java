// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rehearsal;

import io.kmirrord.daemon.coordinator.sync.groups.Brokers;
import io.kmirrord.model.assessment.RehearsalReason;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.kafka.BootstrapAddresses;
import io.kmirrord.statetopic.kafka.ClientSettings;
import io.kmirrord.statetopic.kafka.Login;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/** Rehearses the daemon's requests to brokers, on connections that it opens for one rehearsal. For one thread; blocks. */
final class BrokerSteps {
    /** A running voter fetches at least twice a second. */
    private static final long SILENT_MS = 10_000;

    private static final String MAX_TIMEOUT = "transaction.max.timeout.ms";

    private final StateTopicConfig config;
    private final int nodeId;
    private final Brokers connections;
    private final List<Failed> failures;

    /** @param failures to which the steps add */
    BrokerSteps(StateTopicConfig config, int nodeId, Brokers connections, List<Failed> failures) {
        this.config = config;
        this.nodeId = nodeId;
        this.connections = connections;
        this.failures = failures;
    }

    /**
     * Bootstraps as a new client does, connects to every running broker, and tests the permissions.
     *
     * @return the running voters; empty if a step failed before they were known
     * @throws org.apache.kafka.common.errors.AuthenticationException if a broker rejects the credentials
     */
    List<Integer> run() {
        Optional<MetadataResponse> metadata = bootstrap();
        if (metadata.isEmpty()) {
            failures.add(new Failed(
                    RehearsalReason.BROKER_UNREACHABLE,
                    "bootstrap",
                    "no address of bootstrap.servers=" + config.bootstrapServers() + " responds on a new connection"));
            return List.of();
        }
        metadata.get().data().topics().forEach(this::checkPermissions);
        List<Node> reachable = reachable(metadata.get().brokers());
        reachable.stream().filter(broker -> broker.id() == nodeId).forEach(this::checkTransactionTimeout);
        return reachable.stream()
                .min(Comparator.comparing(broker -> broker.id() != nodeId))
                .map(this::voters)
                .orElse(List.of());
    }

    private Optional<MetadataResponse> bootstrap() {
        MetadataRequestData request = new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setIncludeTopicAuthorizedOperations(true)
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(config.stateTopic())));
        return BootstrapAddresses.of(config.clientProperties()).stream()
                .map(Endpoint::parse)
                .flatMap(address ->
                        send(new Node(-1, address.host(), address.port()), new MetadataRequest.Builder(request))
                                .stream())
                .map(MetadataResponse.class::cast)
                .filter(response -> !response.brokers().isEmpty())
                .findFirst();
    }

    private void checkPermissions(MetadataResponseData.MetadataResponseTopic topic) {
        for (Permission permission : List.of(Permission.READ_STATE, Permission.WRITE_STATE)) {
            AclOperation operation = AclOperation.valueOf(permission.operation().name());
            if (topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code()
                    || (topic.errorCode() == Errors.NONE.code()
                            && (topic.topicAuthorizedOperations() & (1 << operation.code())) == 0)) {
                denied(permission.on(config.stateTopic()));
            }
        }
    }

    /** Any broker can become the transaction coordinator. It authorizes this request, and then rejects it, because no producer has that id. */
    private List<Node> reachable(Collection<Node> brokers) {
        String id = ClientSettings.transactionalId(config, nodeId);
        EndTxnRequestData request =
                new EndTxnRequestData().setTransactionalId(id).setProducerId(Long.MAX_VALUE);
        Map<String, Brokers.Call> calls = new HashMap<>();
        brokers.forEach(broker ->
                calls.put(broker.idString(), new Brokers.Call(broker, new EndTxnRequest.Builder(request, false))));
        Map<String, AbstractResponse> responses = connections.exchange(calls, 1);
        if (responses.values().stream()
                .anyMatch(
                        response -> response.errorCounts().containsKey(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED))) {
            denied(Permission.WRITE_TRANSACTIONS.on(Scope.transactionsOf(config.stateTopic())));
        }
        brokers.stream()
                .filter(broker -> !responses.containsKey(broker.idString()))
                .sorted(Comparator.comparingInt(Node::id))
                .forEach(broker -> failures.add(new Failed(
                        RehearsalReason.BROKER_UNREACHABLE,
                        broker.idString(),
                        "broker " + broker.id() + " at " + broker.host() + ":" + broker.port()
                                + " does not respond on a new connection")));
        return brokers.stream()
                .filter(broker -> responses.containsKey(broker.idString()))
                .toList();
    }

    /**
     * Kafka checks the limit only when a producer starts, so the running one hides it until an outage replaces that producer. Starting one
     * here would fence it. Each daemon reads the limit of its own broker, unless it lacks the permission, which a stop does not need.
     */
    private void checkTransactionTimeout(Node broker) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName(broker.idString())
                        .setConfigurationKeys(List.of(MAX_TIMEOUT))));
        send(broker, new DescribeConfigsRequest.Builder(request)).stream()
                .flatMap(response -> ((DescribeConfigsResponse) response).data().results().stream())
                .flatMap(result -> result.configs().stream())
                .map(entry -> Integer.parseInt(entry.value().strip()))
                .filter(limitMs -> limitMs < ClientSettings.MAX_TRANSACTION_TIMEOUT_MS)
                .forEach(limitMs -> failures.add(new Failed(
                        RehearsalReason.TRANSACTIONS_REJECTED,
                        broker.idString(),
                        "broker " + broker.id() + " has " + MAX_TIMEOUT + "=" + limitMs
                                + ", but the daemons need at least " + ClientSettings.MAX_TRANSACTION_TIMEOUT_MS)));
    }

    private List<Integer> voters(Node broker) {
        Optional<DescribeQuorumResponseData> response = send(
                        broker,
                        new DescribeQuorumRequest.Builder(
                                DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION)))
                .map(quorum -> ((DescribeQuorumResponse) quorum).data());
        List<DescribeQuorumResponseData.ReplicaState> voters = response.stream()
                .flatMap(quorum -> quorum.topics().stream())
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.currentVoters().stream())
                .toList();
        if (response.isPresent() && response.get().errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED.code()) {
            denied(Permission.DESCRIBE_CLUSTER.onCluster());
        } else if (voters.isEmpty()) {
            failures.add(new Failed(RehearsalReason.CONTROLLER_UNUSABLE, "quorum", "no active controller responds"));
        }
        // The leader reports the current time as its own last fetch, so all timestamps come from one clock.
        long nowMs = voters.stream()
                .mapToLong(DescribeQuorumResponseData.ReplicaState::lastFetchTimestamp)
                .max()
                .orElse(0);
        return voters.stream()
                .filter(voter -> nowMs - voter.lastFetchTimestamp() <= SILENT_MS)
                .map(DescribeQuorumResponseData.ReplicaState::replicaId)
                .toList();
    }

    private Optional<AbstractResponse> send(Node broker, AbstractRequest.Builder<?> request) {
        return connections.exchange(Map.of("", new Brokers.Call(broker, request)), 1).values().stream()
                .findAny();
    }

    private void denied(Grant needed) {
        failures.add(new Failed(
                RehearsalReason.PERMISSION_MISSING,
                needed.text(),
                Login.grantee(config.clientProperties()).needs(needed)));
    }
}
