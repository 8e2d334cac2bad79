// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.AccessQuery;
import java.util.List;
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

/** Serves {@link AccessQuery}. Called on request handler threads. */
final class AccessQueries {
    /** STATIC_BROKER_CONFIG on the wire. The Admin client rejects a config without a source. */
    private static final byte STATIC_CONFIG = 4;

    private AccessQueries() {}

    /** Returns whether the request is a query that got its response. */
    static boolean serves(BrokerNode node, KafkaApis apis, Object request) {
        ClientLine line = node.line().clients();
        if (line.context(request).header.apiKey() != ApiKeys.DESCRIBE_CONFIGS) {
            return false;
        }
        List<DescribeConfigsResource> resources =
                ((DescribeConfigsRequest) line.body(request)).data().resources();
        if (resources.size() != 1 || !resources.get(0).resourceName().equals(AccessQuery.RESOURCE)) {
            return false;
        }
        DescribeConfigsResult result = new DescribeConfigsResult()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(AccessQuery.RESOURCE);
        KafkaPrincipal caller = line.context(request).principal;
        add(result, AccessQuery.PRINCIPAL, caller.getPrincipalType() + ":" + caller.getName());
        if (line.authorizesOnCluster(apis, request, AclOperation.DESCRIBE)) {
            // Parsed as the standard authorizer does.
            String value = String.valueOf(apis.config().originals().get(AccessQuery.ALLOW_EVERYONE));
            add(result, AccessQuery.ALLOW_EVERYONE, Boolean.toString(Boolean.parseBoolean(value.trim())));
        }
        line.respond(
                apis,
                request,
                new DescribeConfigsResponse(new DescribeConfigsResponseData().setResults(List.of(result))));
        return true;
    }

    private static void add(DescribeConfigsResult result, String key, String value) {
        result.configs()
                .add(new DescribeConfigsResourceResult()
                        .setName(key)
                        .setValue(value)
                        .setConfigSource(STATIC_CONFIG));
    }
}
