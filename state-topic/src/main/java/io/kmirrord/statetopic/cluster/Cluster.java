// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.cluster;

import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.AbstractOptions;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocking requests to a Kafka cluster. Each has one deadline, which the Admin client gets too, so it drops a request that is no longer
 * awaited. Failures and interrupts are thrown as {@link ErrorMapping} maps them. Thread-safe; it only waits, so it suits virtual threads.
 *
 * @param admin owned by the caller
 * @param timeout of each call, however many items or requests it has
 */
public record Cluster(Admin admin, Duration timeout, ErrorMapping errors) {
    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);
    /** Lets the Admin client report its own timeout first, which names the step that it was waiting for. */
    private static final Duration GRACE = Duration.ofSeconds(5);
    /** Keeps each response well below the size limit of the Admin client. */
    private static final int CONFIGS_PER_REQUEST = 1_000;

    /** Turns a failed call into the exception of a program. */
    @FunctionalInterface
    public interface ErrorMapping {
        /**
         * Returns the exception to throw.
         *
         * @param what a phrase such as {@code listing brokers}
         * @param cause Kafka's error, a {@link TimeoutException} or an {@link InterruptedException}
         */
        RuntimeException of(String what, Throwable cause);
    }

    /** Returns the same client with another timeout. */
    public Cluster within(Duration other) {
        return new Cluster(admin, other, errors);
    }

    /** Returns the options of a request, with this client's timeout. */
    public <T extends AbstractOptions<T>> T timed(T options) {
        return options.timeoutMs(Math.toIntExact(timeout.toMillis()));
    }

    /** Waits for the response to a request that was just sent with {@link #timed} options, and throws its error. */
    public <T> T await(String what, Future<T> response) {
        Results<String, T> result = each(what, Map.of(what, response));
        for (Throwable problem : result.failed().values()) {
            throw errors.of(what, problem);
        }
        return result.found().values().iterator().next();
    }

    /** As {@link #await}, for a request with a response for each item. Throws only after an interrupt. */
    public <K, V> Results<K, V> each(String what, Map<K, ? extends Future<V>> responses) {
        Deadline deadline = Deadline.in(timeout.plus(GRACE));
        Map<K, V> found = new LinkedHashMap<>();
        Map<K, Throwable> failed = new LinkedHashMap<>();
        responses.forEach((key, response) -> {
            try {
                found.put(key, response.get(deadline.left().toNanos(), TimeUnit.NANOSECONDS));
            } catch (ExecutionException e) {
                failed.put(key, Problems.unwrap(e));
            } catch (TimeoutException _) {
                failed.put(key, new TimeoutException(what + " took more than " + timeout.toSeconds() + " s"));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw errors.of(what, e);
            }
        });
        if (!failed.isEmpty()) {
            LOG.debug(
                    "{} failed for {}",
                    what,
                    failed.keySet(),
                    failed.values().iterator().next());
        }
        return new Results<>(found, failed);
    }

    /** Returns the cluster id. */
    public String id() {
        return await(
                "reading the cluster id",
                admin.describeCluster(timed(new DescribeClusterOptions())).clusterId());
    }

    /** Returns the brokers that are up. */
    public Collection<Node> brokers() {
        return await(
                "listing brokers",
                admin.describeCluster(timed(new DescribeClusterOptions())).nodes());
    }

    /** Returns the registered brokers that are down; none before Kafka 4.0, which does not list them. */
    public List<Node> fencedBrokers() {
        String what = "listing brokers";
        DescribeClusterOptions options = timed(new DescribeClusterOptions().includeFencedBrokers(true));
        Results<String, Collection<Node>> listed =
                each(what, Map.of(what, admin.describeCluster(options).nodes()));
        for (Throwable problem : listed.failed().values()) {
            if (!(problem instanceof UnsupportedVersionException)) {
                throw errors.of(what, problem);
            }
        }
        return listed.found().getOrDefault(what, List.of()).stream()
                .filter(Node::isFenced)
                .toList();
    }

    /** Describes topics by name. One that does not exist is neither found nor failed. Throws an error that is not specific to one topic. */
    public Results<String, TopicDescription> topics(Collection<String> names) {
        String what = "describing topics";
        Results<String, TopicDescription> described = each(
                what,
                admin.describeTopics(names, timed(new DescribeTopicsOptions())).topicNameValues());
        Map<String, Throwable> failed = new LinkedHashMap<>(described.failed());
        failed.values().removeIf(UnknownTopicOrPartitionException.class::isInstance);
        for (Throwable problem : failed.values()) {
            if (!Problems.isOfOneItem(problem)) {
                throw errors.of(what, problem);
            }
        }
        return new Results<>(described.found(), failed);
    }

    /** Describes the configs of any number of resources. All requests are sent before the first wait, so that they time out together. */
    public Results<ConfigResource, Config> configs(Collection<ConfigResource> resources) {
        return configs(resources, CONFIGS_PER_REQUEST);
    }

    /** As {@link #configs(Collection)}, for resources of which a request can have fewer. */
    public Results<ConfigResource, Config> configs(Collection<ConfigResource> resources, int perRequest) {
        Map<ConfigResource, Future<Config>> responses = new HashMap<>();
        for (List<ConfigResource> part :
                resources.stream().gather(Gatherers.windowFixed(perRequest)).toList()) {
            responses.putAll(admin.describeConfigs(part, timed(new DescribeConfigsOptions()))
                    .values());
        }
        return each("reading configs", responses);
    }

    /** Looks up an offset of each partition. A partition whose leader does not respond is left out of the new, modifiable map. */
    public Map<TopicPartition, Long> offsets(
            Collection<TopicPartition> partitions,
            Function<TopicPartition, OffsetSpec> spec,
            IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> specs =
                partitions.stream().distinct().collect(Collectors.toMap(Function.identity(), spec));
        ListOffsetsResult response = admin.listOffsets(specs, timed(new ListOffsetsOptions(isolation)));
        return each(
                        "reading offsets",
                        specs.keySet().stream()
                                .collect(Collectors.toMap(Function.identity(), response::partitionResult)))
                .map(ListOffsetsResult.ListOffsetsResultInfo::offset);
    }

    /** Describes the log directories of brokers, by broker id and path. */
    public Results<Integer, Map<String, LogDirDescription>> logDirs(Collection<Integer> brokers) {
        return each(
                "describing log directories",
                admin.describeLogDirs(brokers, timed(new DescribeLogDirsOptions()))
                        .descriptions());
    }
}
