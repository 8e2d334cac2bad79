// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.bridge.wire.TransactionQuery;
import io.kmirrord.daemon.source.AdminTransactions;
import io.kmirrord.daemon.sync.groups.Brokers;
import io.kmirrord.daemon.sync.groups.NetworkBrokers;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;

/**
 * Queries the leaders for which mirror partitions have a transactional producer. DescribeProducers returns every idempotent producer too,
 * so it serves only the partitions that no bridge reports. Thread-safe; does not block.
 */
public final class LeaderTransactions {
    private final Admin admin;
    private final Map<String, Object> client;

    /** @param client the settings of {@code admin}, which cannot send this request to a chosen broker */
    public LeaderTransactions(Admin admin, Map<String, Object> client) {
        this.admin = admin;
        this.client = client;
    }

    /** See {@link AdminTransactions#partitions}. */
    CompletableFuture<Map<TopicPartition, Boolean>> find(Set<TopicPartition> partitions, Duration timeout) {
        if (partitions.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        long endNs = System.nanoTime() + timeout.toNanos();
        Map<TopicPartition, Boolean> found = new ConcurrentHashMap<>();
        CompletableFuture<Boolean> complete = new CompletableFuture<>();
        return Answers.future(admin.describeCluster().nodes())
                .thenCompose(brokers -> CompletableFuture.allOf(brokers.stream()
                        .map(broker -> CompletableFuture.runAsync(
                                () -> {
                                    found.putAll(query(broker, partitions));
                                    // A frozen broker that leads none of them is not awaited.
                                    if (found.size() == partitions.size()) {
                                        complete.complete(true);
                                    }
                                },
                                task -> Threads.start("kmirrord-transactions-" + broker.id(), task)))
                        .toArray(CompletableFuture<?>[]::new)))
                .thenApply(responded -> true)
                .applyToEither(complete, inTime -> inTime)
                .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS)
                .thenCompose(inTime -> withTheRest(
                        new HashMap<>(found),
                        partitions,
                        inTime ? Duration.ofNanos(endNs - System.nanoTime()) : Duration.ZERO));
    }

    private Map<TopicPartition, Boolean> query(Node broker, Set<TopicPartition> partitions) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData();
        request.resources()
                .add(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(TransactionQuery.RESOURCE)
                        .setConfigurationKeys(partitions.stream()
                                .map(TopicPartition::topic)
                                .distinct()
                                .toList()));
        Map<String, String> reported = new HashMap<>();
        try (Brokers connection = new NetworkBrokers(client, "kmirrord-transactions", List.of(broker))) {
            Brokers.Call call = new Brokers.Call(broker, new DescribeConfigsRequest.Builder(request));
            for (AbstractResponse response :
                    connection.exchange(Map.of(broker.idString(), call), 1).values()) {
                for (DescribeConfigsResult result :
                        ((DescribeConfigsResponse) response).data().results()) {
                    result.configs().forEach(config -> reported.put(config.name(), config.value()));
                }
            }
        }
        return partitions.stream()
                .filter(partition -> reported.containsKey(partition.toString()))
                .collect(Collectors.toMap(
                        partition -> partition, partition -> Boolean.valueOf(reported.get(partition.toString()))));
    }

    private CompletableFuture<Map<TopicPartition, Boolean>> withTheRest(
            Map<TopicPartition, Boolean> found, Set<TopicPartition> partitions, Duration left) {
        Set<TopicPartition> rest = new HashSet<>(partitions);
        rest.removeAll(found.keySet());
        if (rest.isEmpty() || left.toMillis() <= 0) {
            return CompletableFuture.completedFuture(found);
        }
        return AdminTransactions.partitions(admin, rest, left).thenApply(listed -> {
            found.putAll(listed);
            return found;
        });
    }
}
