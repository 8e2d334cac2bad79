// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.AccessQuery;
import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.bridge.wire.TransactionQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kafka.server.KafkaApis;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** Serves the bridge's queries, which are DescribeConfigs requests for names that no topic can have. Called on request handler threads. */
record ConfigQueries(BrokerNode node, DiskRequests disks) {
    /** Returns whether the request is a query that gets its response from the bridge. Kafka rejects invalid and unauthorized ones. */
    boolean serves(KafkaApis apis, Object request) {
        ClientLine line = node.line().clients();
        if (line.context(request).header.apiKey() != ApiKeys.DESCRIBE_CONFIGS) {
            return false;
        }
        List<DescribeConfigsResource> resources =
                ((DescribeConfigsRequest) line.body(request)).data().resources();
        Map<String, String> configs = resources.size() == 1 ? configs(apis, request, resources.get(0)) : null;
        if (configs == null) {
            return TruncationQueries.serves(node, apis, request, resources);
        }
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        response.results().add(result(resources.get(0).resourceName(), configs));
        line.respond(apis, request, new DescribeConfigsResponse(response));
        return true;
    }

    private @Nullable Map<String, String> configs(KafkaApis apis, Object request, DescribeConfigsResource resource) {
        ClientLine line = node.line().clients();
        String name = resource.resourceName();
        if (name.equals(AccessQuery.RESOURCE)) {
            return access(apis, request);
        }
        DiskQuery disk = DiskQuery.parse(name);
        if (disk != null) {
            return line.authorizesOnCluster(apis, request, AclOperation.CLUSTER_ACTION)
                    ? Map.of("grant", disks.grant(disk))
                    : null;
        }
        List<String> keys = resource.configurationKeys();
        boolean markers = name.equals(MarkerQuery.RESOURCE);
        if (keys == null
                || !(markers || name.equals(TransactionQuery.RESOURCE))
                || !line.authorizesOnCluster(apis, request, AclOperation.DESCRIBE)) {
            return null;
        }
        LeaderLogs logs = new LeaderLogs(node, apis.replicaManager());
        return markers ? logs.onlyMarkers(keys) : logs.transactional(keys);
    }

    private Map<String, String> access(KafkaApis apis, Object request) {
        ClientLine line = node.line().clients();
        Map<String, String> configs = new HashMap<>();
        KafkaPrincipal caller = line.context(request).principal;
        configs.put(AccessQuery.PRINCIPAL, caller.getPrincipalType() + ":" + caller.getName());
        if (line.authorizesOnCluster(apis, request, AclOperation.DESCRIBE)) {
            // Parsed as the standard authorizer does.
            String value = String.valueOf(apis.config().originals().get(AccessQuery.ALLOW_EVERYONE));
            configs.put(AccessQuery.ALLOW_EVERYONE, Boolean.toString(Boolean.parseBoolean(value.trim())));
        }
        return configs;
    }

    /** Returns the entry that carries the result of a query. The Admin client rejects a config without a source. */
    static DescribeConfigsResult result(String query, Map<String, String> configs) {
        DescribeConfigsResult result = new DescribeConfigsResult()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(query);
        configs.forEach((name, value) -> result.configs()
                .add(new DescribeConfigsResourceResult()
                        .setName(name)
                        .setValue(value)
                        .setConfigSource(DescribeConfigsResponse.ConfigSource.DEFAULT_CONFIG.id())));
        return result;
    }
}
