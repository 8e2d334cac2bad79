// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the sizes of replicas. Stateless; blocks. */
final class LogSizes {
    private static final Logger LOG = LoggerFactory.getLogger(LogSizes.class);
    private static final int LIMIT_MS = 10_000;

    private LogSizes() {}

    /** See {@link TopicLookup#sizes}. */
    static Map<TopicPartition, Long> read(Admin admin, Map<TopicPartition, Integer> brokers) {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        List<Integer> ids =
                brokers.values().stream().filter(id -> id >= 0).distinct().toList();
        admin.describeLogDirs(ids, new DescribeLogDirsOptions().timeoutMs(LIMIT_MS))
                .descriptions()
                .forEach((broker, response) -> {
                    try {
                        for (LogDirDescription dir : response.toCompletionStage()
                                .toCompletableFuture()
                                .join()
                                .values()) {
                            dir.replicaInfos().forEach((partition, replica) -> {
                                if (!replica.isFuture() && broker.equals(brokers.get(partition))) {
                                    sizes.put(partition, replica.size());
                                }
                            });
                        }
                    } catch (CompletionException e) {
                        LOG.debug("failed to read the log sizes of broker {}", broker, e);
                    }
                });
        return sizes;
    }
}
