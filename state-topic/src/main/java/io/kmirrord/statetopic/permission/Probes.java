// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.permission;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Operation;
import io.kmirrord.model.permission.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.DescribeTransactionsRequest;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.OffsetDeleteRequest;

/**
 * Tests permissions with requests that change nothing. A broker authorizes each of them before it looks up the resource or its
 * coordinator, so one broker can evaluate every name, including those that do not exist. Kafka's Admin client cannot do that: it drops
 * the authorized operations of an unknown topic, and its search for a coordinator creates an internal topic. For one use by one thread.
 */
final class Probes {
    private static final int NAMES_PER_REQUEST = 500;

    /** A response lists the members of each group. */
    private static final int GROUPS_PER_REQUEST = 20;

    private static final int METADATA_WITH_OPERATIONS = 8;

    /** Kafka 4.0 added this version of DescribeCluster, and group configs. */
    private static final int CLUSTER_OF_4_0 = 2;

    private final ProbeConnection broker;
    private final boolean clusterHidden;
    private final Map<String, MetadataResponseTopic> metadata = new HashMap<>();

    /** @param clusterHidden whether DESCRIBE on the cluster is denied */
    Probes(ProbeConnection broker, boolean clusterHidden) {
        this.broker = broker;
        this.clusterHidden = clusterHidden;
    }

    private record Kind(Resource.Type type, Operation operation) {}

    Set<Grant> denied(Set<Grant> tests) {
        Map<Kind, List<String>> names = new LinkedHashMap<>();
        for (Grant test : tests) {
            test.operations()
                    .forEach(operation -> names.computeIfAbsent(
                                    new Kind(test.resource().type(), operation), kind -> new ArrayList<>())
                            .add(test.resource().name()));
        }
        Set<Grant> denied = new HashSet<>();
        names.forEach((kind, all) -> inParts(all, NAMES_PER_REQUEST, part -> denied(kind, part))
                .forEach(name -> denied.add(Grant.of(kind.operation(), Resource.literal(kind.type(), name)))));
        return denied;
    }

    private Stream<String> denied(Kind kind, List<String> names) {
        return switch (kind.type()) {
            case TOPIC -> onTopics(kind.operation(), names);
            case GROUP -> onGroups(kind.operation(), names);
            case TRANSACTIONAL_ID -> names.stream().filter(id -> isDeniedOnTransactionalId(kind.operation(), id));
            case CLUSTER -> names.stream().filter(name -> isDeniedOnCluster(kind.operation()));
        };
    }

    private Stream<String> onTopics(Operation operation, List<String> names) {
        if (operation == Operation.DESCRIBE_CONFIGS) {
            return describeConfigs(ConfigResource.Type.TOPIC, names);
        }
        readMetadata(names.stream().filter(name -> !metadata.containsKey(name)).toList());
        List<String> lacking = names.stream()
                .filter(name -> metadata.containsKey(name) && lacks(metadata.get(name), operation))
                .toList();
        // These two do not imply DESCRIBE, without which the metadata shows nothing. CREATE can also be granted on the
        // cluster.
        return switch (operation) {
            case CREATE -> lacking.isEmpty() ? Stream.empty() : create(lacking);
            case ALTER_CONFIGS -> lacking.isEmpty() ? Stream.empty() : alterConfigs(ConfigResource.Type.TOPIC, lacking);
            default -> lacking.stream();
        };
    }

    private void readMetadata(List<String> names) {
        if (!names.isEmpty()) {
            MetadataRequestData request = new MetadataRequestData()
                    .setAllowAutoTopicCreation(false)
                    .setIncludeTopicAuthorizedOperations(broker.supports(ApiKeys.METADATA, METADATA_WITH_OPERATIONS))
                    .setTopics(MetadataRequest.convertToMetadataRequestTopic(names));
            ((MetadataResponse) broker.send(new MetadataRequest.Builder(request)))
                    .data()
                    .topics()
                    .forEach(topic -> metadata.put(topic.name(), topic));
        }
    }

    /** Operations that lack DESCRIBE, for a topic that was just described, are from a broker that does not report them. */
    private static boolean lacks(MetadataResponseTopic topic, Operation operation) {
        int allowed = topic.topicAuthorizedOperations();
        return isDenial(topic.errorCode()) || (has(allowed, Operation.DESCRIBE) && !has(allowed, operation));
    }

    private static boolean has(int operations, Operation operation) {
        return (operations & (1 << AclOperation.valueOf(operation.name()).code())) != 0;
    }

    private Stream<String> onGroups(Operation operation, List<String> ids) {
        return switch (operation) {
            case DESCRIBE -> inParts(ids, GROUPS_PER_REQUEST, this::describeGroups);
            // No group has this member.
            case READ ->
                ids.stream()
                        .filter(id -> isDenied(new HeartbeatRequest.Builder(
                                new HeartbeatRequestData().setGroupId(id).setMemberId("kmirrord-probe"))));
            // It names no partition whose offset could be deleted.
            case DELETE ->
                ids.stream()
                        .filter(id -> isDenied(
                                new OffsetDeleteRequest.Builder(new OffsetDeleteRequestData().setGroupId(id))));
            case DESCRIBE_CONFIGS ->
                broker.supports(ApiKeys.DESCRIBE_CLUSTER, CLUSTER_OF_4_0)
                        ? describeConfigs(ConfigResource.Type.GROUP, ids)
                        : Stream.empty();
            case ALTER_CONFIGS -> alterConfigs(ConfigResource.Type.GROUP, ids);
            default -> throw new IllegalArgumentException("no test for " + operation + " on a group");
        };
    }

    private Stream<String> describeGroups(List<String> ids) {
        return ((DescribeGroupsResponse)
                        broker.send(new DescribeGroupsRequest.Builder(new DescribeGroupsRequestData().setGroups(ids))))
                .data().groups().stream()
                        .filter(group -> isDenial(group.errorCode()))
                        .map(group -> group.groupId());
    }

    private boolean isDeniedOnTransactionalId(Operation operation, String id) {
        return switch (operation) {
            // No producer has this id.
            case WRITE ->
                isDenied(new EndTxnRequest.Builder(
                        new EndTxnRequestData().setTransactionalId(id).setProducerId(Long.MAX_VALUE), false));
            case DESCRIBE ->
                isDenied(new DescribeTransactionsRequest.Builder(
                        new DescribeTransactionsRequestData().setTransactionalIds(List.of(id))));
            default -> throw new IllegalArgumentException("no test for " + operation + " on a transactional id");
        };
    }

    private boolean isDeniedOnCluster(Operation operation) {
        return switch (operation) {
            case DESCRIBE -> clusterHidden;
            // The empty name stands for the default configs of all brokers.
            case DESCRIBE_CONFIGS ->
                describeConfigs(ConfigResource.Type.BROKER, List.of(""))
                        .findAny()
                        .isPresent();
            default -> {
                DescribeClusterResponse response =
                        (DescribeClusterResponse) broker.send(new DescribeClusterRequest.Builder(
                                new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true)));
                yield !has(response.data().clusterAuthorizedOperations(), operation);
            }
        };
    }

    private Stream<String> describeConfigs(ConfigResource.Type type, List<String> names) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData();
        // Without a key, the response would have all configs.
        names.forEach(name -> request.resources()
                .add(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType(type.id())
                        .setResourceName(name)
                        .setConfigurationKeys(List.of("cleanup.policy"))));
        return ((DescribeConfigsResponse) broker.send(new DescribeConfigsRequest.Builder(request)))
                .data().results().stream()
                        .filter(result -> isDenial(result.errorCode()))
                        .map(result -> result.resourceName());
    }

    private Stream<String> alterConfigs(ConfigResource.Type type, List<String> names) {
        if (!broker.supports(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 0)) {
            return Stream.empty();
        }
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData().setValidateOnly(true);
        names.forEach(name -> request.resources()
                .add(new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(type.id())
                        .setResourceName(name)));
        return ((IncrementalAlterConfigsResponse) broker.send(new IncrementalAlterConfigsRequest.Builder(request)))
                .data().responses().stream()
                        .filter(result -> isDenial(result.errorCode()))
                        .map(result -> result.resourceName());
    }

    private Stream<String> create(List<String> names) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setValidateOnly(true);
        names.forEach(name -> request.topics()
                .add(new CreateTopicsRequestData.CreatableTopic()
                        .setName(name)
                        .setNumPartitions(1)
                        .setReplicationFactor((short) 1)));
        return ((CreateTopicsResponse) broker.send(new CreateTopicsRequest.Builder(request)))
                .data().topics().stream()
                        .filter(result -> isDenial(result.errorCode()))
                        .map(result -> result.name());
    }

    private boolean isDenied(AbstractRequest.Builder<?> request) {
        return broker.supports(request.apiKey(), 0)
                && broker.send(request).errorCounts().keySet().stream().anyMatch(error -> isDenial(error.code()));
    }

    private static boolean isDenial(short errorCode) {
        return Errors.forCode(errorCode).exception() instanceof AuthorizationException;
    }

    private static Stream<String> inParts(
            List<String> names, int size, Function<List<String>, Stream<String>> request) {
        List<String> denied = new ArrayList<>();
        for (int from = 0; from < names.size(); from += size) {
            request.apply(names.subList(from, Math.min(names.size(), from + size)))
                    .forEach(denied::add);
        }
        return denied.stream();
    }
}
