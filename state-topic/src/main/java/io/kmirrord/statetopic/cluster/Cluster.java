// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.cluster;

import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.LiveCredentials;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.statetopic.kafka.Topics;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.AbstractOptions;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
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

    /**
     * Creates a client with the timeout that its settings give the Admin client. Resolves names. The caller closes it.
     *
     * @throws org.apache.kafka.common.KafkaException if Kafka's client rejects the settings
     */
    public static Cluster connect(Map<String, Object> settings, ErrorMapping errors) {
        AdminClientConfig config = new AdminClientConfig(LiveCredentials.current(settings));
        int timeoutMs = Math.max(
                config.getInt(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG),
                config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG));
        return new Cluster(RoutedClients.admin(settings), Duration.ofMillis(timeoutMs), errors);
    }

    /** Divides items among requests, in their order. */
    public static <T> List<List<T>> parts(Collection<T> items, int perRequest) {
        return items.stream().gather(Gatherers.windowFixed(perRequest)).toList();
    }

    /** Returns the Admin client, to send a request. Throws if the thread is interrupted, so that abandoned work changes nothing more. */
    @Override
    public Admin admin() {
        if (Thread.currentThread().isInterrupted()) {
            throw errors.of("sending a request", new InterruptedException());
        }
        return admin;
    }

    /** Closes the Admin client, and fails the requests that are still in flight after the delay. */
    public void close(Duration delay) {
        admin.close(delay);
    }

    /** Returns the result of some calls on this cluster; empty if one fails with a tolerated error, or if the result is null. */
    public <T> Optional<T> unless(Predicate<Throwable> tolerated, Function<Cluster, @Nullable T> calls) {
        ErrorMapping tolerant = (what, cause) -> tolerated.test(cause) ? new Tolerated(cause) : errors.of(what, cause);
        try {
            return Optional.ofNullable(calls.apply(new Cluster(admin, timeout, tolerant)));
        } catch (Tolerated e) {
            LOG.debug("continuing without a response", e.getCause());
            return Optional.empty();
        }
    }

    private static final class Tolerated extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Tolerated(Throwable cause) {
            super(cause);
        }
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
        return require(what, each(what, Map.of(what, response)), _ -> true)
                .found()
                .values()
                .iterator()
                .next();
    }

    /** Returns the same results, or throws the first error that fails the whole request. */
    public <K, V> Results<K, V> require(String what, Results<K, V> results, Predicate<Throwable> fatal) {
        for (Throwable problem : results.failed().values()) {
            if (fatal.test(problem)) {
                throw errors.of(what, problem);
            }
        }
        return results;
    }

    /** Sends a request that has the Admin client's own timeout, and waits for its response. */
    public <T> T call(String what, Function<Admin, Future<T>> request) {
        return await(what, request.apply(admin()));
    }

    /** As {@link #each(String, Map)}, for a result that returns the response of one item at a time. */
    public <K, V> Results<K, V> each(String what, Collection<K> items, Function<K, Future<V>> response) {
        Map<K, Future<V>> responses = new LinkedHashMap<>();
        items.forEach(item -> responses.computeIfAbsent(item, response));
        return each(what, responses);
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
                admin().describeCluster(timed(new DescribeClusterOptions())).clusterId());
    }

    /** Returns the brokers that are up. */
    public Collection<Node> brokers() {
        return await(
                "listing brokers",
                admin().describeCluster(timed(new DescribeClusterOptions())).nodes());
    }

    /** Returns the registered brokers that are down; none before Kafka 4.0, which does not list them. */
    public List<Node> fencedBrokers() {
        return unless(UnsupportedVersionException.class::isInstance, Cluster::registeredBrokers)
                .orElse(List.of())
                .stream()
                .filter(Node::isFenced)
                .toList();
    }

    /** Returns the brokers that are up or down. Needs Kafka 4.0. */
    public Collection<Node> registeredBrokers() {
        DescribeClusterOptions options = timed(new DescribeClusterOptions().includeFencedBrokers(true));
        return await("listing brokers", admin().describeCluster(options).nodes());
    }

    /** Returns the operations on the cluster that the principal may perform; null if the brokers do not report them. */
    public @Nullable Set<AclOperation> operations() {
        DescribeClusterOptions options = timed(new DescribeClusterOptions().includeAuthorizedOperations(true));
        return await("reading permissions", admin().describeCluster(options).authorizedOperations());
    }

    /** Returns the supported and finalized features. */
    public FeatureMetadata features() {
        return await(
                "reading features",
                admin().describeFeatures(timed(new DescribeFeaturesOptions())).featureMetadata());
    }

    /** Returns the names of the topics that the principal may describe, without the internal ones. */
    public Set<String> topicNames() {
        return await(
                "listing topics",
                admin().listTopics(timed(new ListTopicsOptions())).names());
    }

    /** As {@link #topicNames}, by id. */
    public Map<UUID, String> topicsById() {
        Map<UUID, String> names = new HashMap<>();
        await(
                        "listing topics",
                        admin().listTopics(timed(new ListTopicsOptions())).listings())
                .forEach(topic -> names.put(Topics.id(topic.topicId()), topic.name()));
        return names;
    }

    /** Describes topics by name. One that does not exist is neither found nor failed. Throws an error that is not specific to one topic. */
    public Results<String, TopicDescription> topics(Collection<String> names) {
        if (names.isEmpty()) {
            return new Results<>(Map.of(), Map.of());
        }
        String what = "describing topics";
        Results<String, TopicDescription> described = each(
                what,
                admin().describeTopics(names, timed(new DescribeTopicsOptions()))
                        .topicNameValues());
        Map<String, Throwable> failed = new LinkedHashMap<>(described.failed());
        failed.values().removeIf(UnknownTopicOrPartitionException.class::isInstance);
        return require(what, new Results<>(described.found(), failed), problem -> !Problems.isOfOneItem(problem));
    }

    /** Describes a topic; empty if it does not exist. */
    public Optional<TopicDescription> topic(String name) {
        return Optional.ofNullable(require("describing topics", topics(List.of(name)), _ -> true)
                .found()
                .get(name));
    }

    /** Describes the configs of one resource. */
    public Config config(ConfigResource.Type type, String name) {
        ConfigResource resource = new ConfigResource(type, name);
        return Objects.requireNonNull(require("reading configs", configs(List.of(resource)), _ -> true)
                .found()
                .get(resource));
    }

    /** Describes the configs of any number of resources. All requests are sent before the first wait, so that they time out together. */
    public Results<ConfigResource, Config> configs(Collection<ConfigResource> resources) {
        return configs(resources, CONFIGS_PER_REQUEST);
    }

    /** As {@link #configs(Collection)}, for resources of which a request can have fewer. */
    public Results<ConfigResource, Config> configs(Collection<ConfigResource> resources, int perRequest) {
        Map<ConfigResource, Future<Config>> responses = new HashMap<>();
        for (List<ConfigResource> part : parts(resources, perRequest)) {
            responses.putAll(admin().describeConfigs(part, timed(new DescribeConfigsOptions()))
                    .values());
        }
        return each("reading configs", responses);
    }

    /** Returns the value of a config that every broker has. */
    public String brokerConfig(int broker, String key) {
        return config(ConfigResource.Type.BROKER, Integer.toString(broker))
                .get(key)
                .value();
    }

    /** Looks up an offset of each partition. A partition whose leader does not respond is left out of the new, modifiable map. */
    public Map<TopicPartition, Long> offsets(
            Collection<TopicPartition> partitions,
            Function<TopicPartition, OffsetSpec> spec,
            IsolationLevel isolation) {
        return listOffsets(partitions, spec, isolation).map(ListOffsetsResultInfo::offset);
    }

    /** As {@link #offsets}, with the timestamps and the errors. */
    public Results<TopicPartition, ListOffsetsResultInfo> listOffsets(
            Collection<TopicPartition> partitions,
            Function<TopicPartition, OffsetSpec> spec,
            IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> specs =
                partitions.stream().distinct().collect(Collectors.toMap(Function.identity(), spec));
        return each(
                "reading offsets",
                partitions,
                admin().listOffsets(specs, timed(new ListOffsetsOptions(isolation)))::partitionResult);
    }

    /** Describes the producers that partitions have seen recently. */
    public Results<TopicPartition, List<ProducerState>> producers(Collection<TopicPartition> partitions) {
        DescribeProducersResult response = admin().describeProducers(partitions, timed(new DescribeProducersOptions()));
        return each(
                "describing producers",
                partitions,
                partition -> response.partitionResult(partition).thenApply(PartitionProducerState::activeProducers));
    }

    /** Lists transactions, by the id of their coordinator. */
    public Results<Integer, Collection<TransactionListing>> transactions(ListTransactionsOptions filter) {
        String what = "listing transactions";
        return each(what, await(what, admin().listTransactions(timed(filter)).byBrokerId()));
    }

    /** Describes the log directories of brokers, by broker id and path. */
    public Results<Integer, Map<String, LogDirDescription>> logDirs(Collection<Integer> brokers) {
        return each(
                "describing log directories",
                admin().describeLogDirs(brokers, timed(new DescribeLogDirsOptions()))
                        .descriptions());
    }
}
