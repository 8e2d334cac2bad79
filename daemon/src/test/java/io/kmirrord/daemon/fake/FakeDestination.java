// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.daemon.controller.DrainReport;
import io.kmirrord.daemon.controller.Undrained;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaViews;
import io.kmirrord.protocol.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** A destination cluster in memory. Thread-safe by one lock. */
public final class FakeDestination implements DestinationAccess {
    private final Map<String, String> unreadable = new HashMap<>();
    private final Map<String, Topic> topics = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Set<Integer> brokers = new HashSet<>();
    private final Set<Integer> controllers = new HashSet<>();
    private final List<Map<TopicPartition, List<Integer>>> preferred = new ArrayList<>();
    private final Map<TopicPartition, Long> uploaded = new HashMap<>();
    private final List<Long> drained = new ArrayList<>();
    private Map<Integer, Undrained> undrained = Map.of();
    private Set<Integer> fenced = Set.of();
    private Set<Integer> silent = Set.of();
    private final FakeBrokers brokerSettings = new FakeBrokers(this::runningBrokers);
    private final Set<String> transactional = new HashSet<>();
    private final Map<String, ReplicaViews> replicaViews = new HashMap<>();
    private int defaultReplicas = 1;
    private Consumer<Topic> deleted = topic -> {};
    private Runnable beforeDescribe = () -> {};
    private CompletableFuture<Void> deletionResponse = CompletableFuture.completedFuture(null);

    public synchronized void nodes(Set<Integer> registered, Set<Integer> voters) {
        brokers.clear();
        brokers.addAll(registered);
        controllers.clear();
        controllers.addAll(voters);
    }

    /** Creates or replaces a topic, with all partitions on brokers 1, 2 and 3 and led by the first. */
    public synchronized void topic(String name, UUID id, int partitions) {
        List<Partition> all = new ArrayList<>();
        for (int number = 0; number < partitions; number++) {
            all.add(new Partition(number, 1, List.of(1, 2, 3), List.of(1, 2, 3)));
        }
        topics.put(name, new Topic(name, id, all));
    }

    /** Sets the configs that the brokers of a topic report. */
    public synchronized void replicaViews(String topic, ReplicaViews views) {
        replicaViews.put(topic, views);
    }

    @Override
    public synchronized Map<String, ReplicaViews> replicaConfigs(Set<String> names) {
        Map<String, ReplicaViews> found = new HashMap<>(replicaViews);
        found.keySet().retainAll(names);
        return found;
    }

    public synchronized void topic(Topic topic) {
        topics.put(topic.name(), topic);
    }

    public synchronized void delete(String name) {
        topics.remove(name);
    }

    /** Returns the arguments of the calls to {@link #prefer}, in order. */
    public synchronized List<Map<TopicPartition, List<Integer>>> preferred() {
        return List.copyOf(preferred);
    }

    public synchronized int partitions(String name) {
        Topic topic = topics.get(name);
        return topic == null ? 0 : topic.partitions().size();
    }

    /** Returns nodes with unreachable addresses. */
    public static Nodes nodesOf(Set<Integer> registered, Set<Integer> voters) {
        Map<Integer, Endpoint> addresses = new HashMap<>();
        registered.forEach(broker -> addresses.put(broker, new Endpoint("broker-" + broker, 9092)));
        return new Nodes(addresses, voters, Map.of());
    }

    @Override
    public synchronized Nodes nodes() {
        return new Nodes(nodesOf(brokers, controllers).addresses(), controllers, Map.of(), fenced, silent);
    }

    /** Sets the brokers and voters that Kafka reports as down. */
    public synchronized void down(Set<Integer> fencedBrokers, Set<Integer> silentVoters) {
        fenced = Set.copyOf(fencedBrokers);
        silent = Set.copyOf(silentVoters);
    }

    /** Sets why brokers cannot be drained. If empty, they are drained immediately. */
    public synchronized void undrained(Map<Integer, Undrained> why) {
        undrained = Map.copyOf(why);
    }

    /** Returns the arguments of the calls to {@link #drainProducerIds}, in order. */
    public synchronized List<Long> drained() {
        return List.copyOf(drained);
    }

    @Override
    public synchronized DrainReport drainProducerIds(Nodes nodes, long least, Duration within) {
        drained.add(least);
        Map<Integer, Undrained> failed = new HashMap<>(undrained);
        failed.keySet().retainAll(nodes.brokers());
        // A slow broker finishes in the next drain.
        undrained = undrained.entrySet().stream()
                .filter(entry -> !entry.getValue().slow())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return new DrainReport(nodes.brokers(), failed);
    }

    @Override
    public synchronized Map<UUID, String> topicNames() {
        Map<UUID, String> names = new HashMap<>();
        topics.forEach((name, topic) -> names.put(topic.id(), name));
        return names;
    }

    /** Runs an action at the start of each {@link #describe}, on its thread. */
    public synchronized void beforeDescribe(Runnable action) {
        beforeDescribe = action;
    }

    @Override
    public synchronized Described describe(Set<String> names) {
        beforeDescribe.run();
        Map<String, Topic> found = new HashMap<>(topics);
        found.keySet().retainAll(names);
        Map<String, String> secret = new HashMap<>(unreadable);
        secret.keySet().retainAll(names);
        found.keySet().removeAll(secret.keySet());
        return new Described(found, secret);
    }

    /** Rejects further requests to describe a topic, whether or not it exists. */
    public synchronized void hide(String topic) {
        unreadable.put(topic, "not authorized");
    }

    /** Simulates client writes up to an offset. */
    public synchronized void write(String topic, int partition, long end) {
        ends.put(new TopicPartition(topic, partition), end);
    }

    /** Puts the records of a partition below an offset into tiered storage. */
    public synchronized void upload(String topic, int partition, long end) {
        uploaded.put(new TopicPartition(topic, partition), end);
    }

    @Override
    public synchronized Map<TopicPartition, Long> uploadedEnds(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> found = new HashMap<>(uploaded);
        found.keySet().retainAll(partitions);
        return found;
    }

    @Override
    public synchronized Map<TopicPartition, Long> ends(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> found = new HashMap<>();
        partitions.forEach(partition -> found.put(partition, ends.getOrDefault(partition, 0L)));
        return found;
    }

    @Override
    public synchronized Map<TopicPartition, LogFigures> figures(Map<TopicPartition, Integer> leaders) {
        Map<TopicPartition, LogFigures> found = new HashMap<>();
        leaders.keySet()
                .forEach(partition -> found.put(
                        partition,
                        new LogFigures(
                                0,
                                1_000,
                                ends.getOrDefault(partition, 0L) - 1,
                                10 * ends.getOrDefault(partition, 0L))));
        return found;
    }

    @Override
    public synchronized Map<String, Throwable> createPartitions(Map<String, Integer> totals) {
        Map<String, Throwable> failed = new HashMap<>();
        totals.forEach((topic, total) -> {
            Topic present = topics.get(topic);
            if (present == null) {
                failed.put(topic, new IllegalStateException("no topic " + topic));
            } else {
                topic(topic, present.id(), total);
            }
        });
        return failed;
    }

    /** Runs after each deletion, as a client that recreates the topic does. If it throws, the topic is not deleted. */
    public synchronized void onDelete(Consumer<Topic> reaction) {
        deleted = reaction;
    }

    /** Deletions take effect immediately, and return this response. */
    public synchronized void respondToDeletions(CompletableFuture<Void> response) {
        deletionResponse = response;
    }

    @Override
    public synchronized CompletableFuture<Void> deleteTopic(UUID id) {
        Topic topic = topics.values().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow();
        topics.remove(topic.name());
        try {
            deleted.accept(topic);
        } catch (RuntimeException e) {
            topic(topic);
            return CompletableFuture.failedFuture(e);
        }
        return deletionResponse;
    }

    @Override
    public synchronized void prefer(Map<TopicPartition, List<Integer>> replicas) {
        preferred.add(Map.copyOf(replicas));
    }

    @Override
    public FakeBrokers brokers() {
        return brokerSettings;
    }

    private Set<Integer> runningBrokers() {
        Nodes all = nodes();
        return all.brokers().stream().filter(id -> !all.fenced().contains(id)).collect(Collectors.toSet());
    }

    /** Sets the topics that have transactional producers. */
    public synchronized void transactions(String... names) {
        transactional.clear();
        transactional.addAll(List.of(names));
    }

    @Override
    public synchronized Map<TopicPartition, Boolean> transactional(Set<TopicPartition> partitions, Duration timeout) {
        return partitions.stream().collect(Collectors.toMap(one -> one, one -> transactional.contains(one.topic())));
    }

    @Override
    public Map<TopicPartition, Boolean> onlyMarkers(Map<TopicPartition, MarkerQuery.Range> ranges) {
        return Map.of();
    }

    public synchronized void defaultReplicas(int factor) {
        defaultReplicas = factor;
    }

    @Override
    public synchronized int defaultReplicationFactor(int broker) {
        return defaultReplicas;
    }
}
