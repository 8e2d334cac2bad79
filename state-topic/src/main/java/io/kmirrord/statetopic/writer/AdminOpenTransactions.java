// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.ScopedAdmin;
import io.kmirrord.statetopic.kafka.Transactions;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link OpenTransactions} over an Admin client, as {@code kafka-transactions.sh abort} does it. */
record AdminOpenTransactions(StateTopicConfig config) implements OpenTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(AdminOpenTransactions.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    @Override
    public Map<TopicPartition, Boolean> find(Set<TopicPartition> partitions, long producerId) {
        if (partitions.isEmpty()) {
            return Map.of();
        }
        try (ScopedAdmin admin = ScopedAdmin.open(config)) {
            Map<TopicPartition, Boolean> found = new HashMap<>();
            describe(admin.client(), partitions)
                    .forEach((partition, state) ->
                            found.put(partition, open(state, producerId).isPresent()));
            return Collections.unmodifiableMap(found);
        }
    }

    @Override
    public void abort(Set<TopicPartition> partitions, long producerId) {
        if (partitions.isEmpty()) {
            return;
        }
        try (ScopedAdmin admin = ScopedAdmin.open(config)) {
            Map<TopicPartition, KafkaFuture<Void>> aborts = new HashMap<>();
            describe(admin.client(), partitions)
                    .forEach((partition, state) -> open(state, producerId)
                            .ifPresent(producer ->
                                    aborts.put(partition, Transactions.abort(admin.client(), partition, producer))));
            Set<TopicPartition> aborted = await(aborts).keySet();
            if (!aborted.isEmpty()) {
                LOG.info("Aborted the transaction that was left open in {}", aborted);
            }
        }
    }

    private Map<TopicPartition, PartitionProducerState> describe(Admin admin, Set<TopicPartition> partitions) {
        DescribeProducersResult producers = admin.describeProducers(
                partitions, new DescribeProducersOptions().timeoutMs(Math.toIntExact(TIMEOUT.toMillis())));
        return await(partitions.stream().collect(Collectors.toMap(partition -> partition, producers::partitionResult)));
    }

    private static Optional<ProducerState> open(PartitionProducerState state, long producerId) {
        return state.activeProducers().stream()
                .filter(producer -> producer.producerId() == producerId
                        && producer.currentTransactionStartOffset().isPresent())
                .findFirst();
    }

    /** Returns the responses that arrive in time, and logs one line for all other partitions. */
    private <T> Map<TopicPartition, T> await(Map<TopicPartition, KafkaFuture<T>> requests) {
        Answers answers = new Answers(config, Deadline.in(TIMEOUT));
        Map<TopicPartition, T> answered = new HashMap<>();
        TreeMap<Integer, Exception> failed = new TreeMap<>();
        requests.forEach((partition, request) -> {
            try {
                answered.put(partition, answers.getRaw(request));
            } catch (ExecutionException | TimeoutException | StateTopicException e) {
                failed.put(partition.partition(), e);
            }
        });
        if (!failed.isEmpty()) {
            LOG.warn(
                    "A transaction may remain open in partitions {} of topic {} and hide later records until its"
                            + " coordinator recovers. Find it with kafka-transactions.sh find-hanging. First error: {}",
                    failed.keySet(),
                    config.stateTopic(),
                    Problems.text(Problems.unwrap(failed.firstEntry().getValue())));
        }
        return answered;
    }
}
