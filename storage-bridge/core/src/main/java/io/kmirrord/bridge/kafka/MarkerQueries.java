// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.MarkerQuery;
import java.io.IOException;
import java.util.List;
import kafka.cluster.Partition;
import kafka.server.KafkaApis;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/** Serves {@link MarkerQuery}. Called on request handler threads; reads each log without a lock, as a fetch does. */
final class MarkerQueries {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.fence");
    private static final int READ_BYTES = 16_384;

    private MarkerQueries() {}

    /** Returns whether the request is a query that got its response. Kafka rejects an unauthorized one. */
    static boolean serves(BrokerNode node, KafkaApis apis, Object request) {
        ClientLine line = node.line().clients();
        if (line.context(request).header.apiKey() != ApiKeys.DESCRIBE_CONFIGS) {
            return false;
        }
        List<DescribeConfigsResource> resources =
                ((DescribeConfigsRequest) line.body(request)).data().resources();
        if (resources.size() != 1
                || !resources.get(0).resourceName().equals(MarkerQuery.RESOURCE)
                || resources.get(0).configurationKeys() == null
                || !line.authorizesOnCluster(apis, request, AclOperation.DESCRIBE)) {
            return false;
        }
        DescribeConfigsResult result = new DescribeConfigsResult()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(MarkerQuery.RESOURCE);
        MarkerQuery.parse(resources.get(0).configurationKeys()).forEach((partition, offset) -> {
            TopicPartition name = new TopicPartition(partition.topic(), partition.index());
            Option<Partition> local = apis.replicaManager().onlinePartition(name);
            Option<UnifiedLog> log =
                    local.isEmpty() ? Option.empty() : local.get().leaderLogIfLocal();
            if (log.isDefined()) {
                result.configs()
                        .add(new DescribeConfigsResourceResult()
                                .setName(name.toString())
                                .setValue(Boolean.toString(hasOnlyMarkers(node, name, log.get(), offset))));
            }
        });
        line.respond(
                apis,
                request,
                new DescribeConfigsResponse(new DescribeConfigsResponseData().setResults(List.of(result))));
        return true;
    }

    private static boolean hasOnlyMarkers(BrokerNode node, TopicPartition name, UnifiedLog log, long from) {
        try {
            return from >= Math.max(log.logStartOffset(), log.localLogStartOffset())
                    && MarkerQuery.hasOnlyMarkers(
                            offset -> node.line().partition().read(log, offset, READ_BYTES), from, log.logEndOffset());
        } catch (IOException | RuntimeException e) {
            // Retention or a truncation can remove the offsets meanwhile.
            LOG.warn("cannot search {} for transaction markers: {}", name, e.toString());
            return false;
        }
    }
}
