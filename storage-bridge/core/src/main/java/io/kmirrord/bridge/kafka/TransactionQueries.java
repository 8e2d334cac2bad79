// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.TransactionQuery;
import java.util.HashSet;
import java.util.List;
import kafka.cluster.Partition;
import kafka.server.KafkaApis;
import kafka.server.ReplicaManager;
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
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Option;

/** Serves {@link TransactionQuery}. Called on request handler threads; takes the lock of each log in turn, as DescribeProducers does. */
final class TransactionQueries {
    private TransactionQueries() {}

    /** Returns whether the request is a query that got its response. Kafka rejects an unauthorized one. */
    static boolean serves(BrokerNode node, KafkaApis apis, Object request) {
        ClientLine line = node.line().clients();
        if (line.context(request).header.apiKey() != ApiKeys.DESCRIBE_CONFIGS) {
            return false;
        }
        List<DescribeConfigsResource> resources =
                ((DescribeConfigsRequest) line.body(request)).data().resources();
        if (resources.size() != 1
                || !resources.get(0).resourceName().equals(TransactionQuery.RESOURCE)
                || resources.get(0).configurationKeys() == null
                || !line.authorizesOnCluster(apis, request, AclOperation.DESCRIBE)) {
            return false;
        }
        DescribeConfigsResult result = new DescribeConfigsResult()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(TransactionQuery.RESOURCE);
        for (String name : new HashSet<>(resources.get(0).configurationKeys())) {
            TopicImage topic = node.fences().topics().getTopic(name);
            if (topic != null) {
                addPartitions(node, apis.replicaManager(), topic, result);
            }
        }
        line.respond(
                apis,
                request,
                new DescribeConfigsResponse(new DescribeConfigsResponseData().setResults(List.of(result))));
        return true;
    }

    private static void addPartitions(
            BrokerNode node, ReplicaManager replicas, TopicImage topic, DescribeConfigsResult result) {
        for (int index : topic.partitions().keySet()) {
            TopicPartition name = new TopicPartition(topic.name(), index);
            Option<Partition> local =
                    node.fences().isFenced(topic.id(), index) ? replicas.onlinePartition(name) : Option.empty();
            Option<UnifiedLog> log =
                    local.isEmpty() ? Option.empty() : local.get().leaderLogIfLocal();
            if (log.isDefined()) {
                boolean found = ProducerStates.firstOpenOffset(log.get()).isPresent()
                        || ProducerStates.hasEndedTransaction(log.get());
                result.configs()
                        .add(new DescribeConfigsResourceResult()
                                .setName(name.toString())
                                .setValue(Boolean.toString(found)));
            }
        }
    }
}
