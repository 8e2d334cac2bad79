// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.TruncationQuery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kafka.server.KafkaApis;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@link TruncationQuery} on the broker's listeners. Called on request handler threads, which it does not block. */
public final class TruncationQueries {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.replicas");

    private TruncationQueries() {}

    /** Runs queries of one scope on a thread of the bridge, and returns the results in their order. */
    public interface Service {
        CompletableFuture<List<Obstacle>> check(List<TruncationQuery> queries);
    }

    /** Returns whether the request consists of queries and gets its response from the bridge. Kafka rejects invalid ones. */
    static boolean serves(BrokerNode node, KafkaApis apis, Object request, List<DescribeConfigsResource> resources) {
        ClientLine line = node.line().clients();
        List<TruncationQuery> queries = parse(resources);
        if (queries.isEmpty()) {
            return false;
        }
        Service service = node.truncationService();
        AclOperation needed = queries.get(0).scope() == TruncationQuery.Scope.PARTITION
                ? AclOperation.DESCRIBE
                : AclOperation.CLUSTER_ACTION;
        if (!line.authorizesOnCluster(apis, request, needed)) {
            line.respond(apis, request, unknown(queries, "the check requires " + needed + " on the cluster"));
        } else if (service == null) {
            line.respond(
                    apis,
                    request,
                    unknown(queries, "the storage bridge of broker " + node.nodeId() + " has not started"));
        } else {
            CompletableFuture<?> unused = service.check(queries)
                    .handle((results, failure) ->
                            failure == null ? response(queries, results) : unknown(queries, failure.toString()))
                    .thenAccept(response -> line.respond(apis, request, response))
                    .exceptionally(failure -> {
                        LOG.warn("failed to respond to a truncation check", failure);
                        return null;
                    });
        }
        return true;
    }

    private static List<TruncationQuery> parse(List<DescribeConfigsResource> resources) {
        List<TruncationQuery> queries = new ArrayList<>();
        for (DescribeConfigsResource resource : resources) {
            TruncationQuery query = TruncationQuery.parse(resource.resourceName());
            if (query == null
                    || queries.size() == TruncationQuery.MAX_PER_REQUEST
                    || (!queries.isEmpty() && query.scope() != queries.get(0).scope())) {
                return List.of();
            }
            queries.add(query);
        }
        return Collections.unmodifiableList(queries);
    }

    private static DescribeConfigsResponse unknown(List<TruncationQuery> queries, String reason) {
        return response(queries, Collections.nCopies(queries.size(), new Obstacle(Obstacle.Kind.UNKNOWN, reason)));
    }

    private static DescribeConfigsResponse response(List<TruncationQuery> queries, List<Obstacle> results) {
        DescribeConfigsResponseData data = new DescribeConfigsResponseData();
        for (int i = 0; i < queries.size(); i++) {
            data.results()
                    .add(ConfigQueries.result(
                            queries.get(i).toName(),
                            Map.of(TruncationQuery.RESULT, results.get(i).toText())));
        }
        return new DescribeConfigsResponse(data);
    }
}
