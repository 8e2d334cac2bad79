// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.daemon.controller.DrainReport;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaViews;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.statetopic.cluster.ClusterBrokers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.IntPredicate;
import org.apache.kafka.common.TopicPartition;

/** Requests of coordinators to the destination cluster. Thread-safe; blocks. */
public interface DestinationAccess {

    /** Requests the registered nodes, including those that are down. */
    Nodes nodes();

    /** Describes topics. A topic that does not exist is omitted from the result. */
    Described describe(Set<String> names);

    /** Like {@link #describe}, but omits topics that cannot be described. */
    default Map<String, Topic> topics(Set<String> names) {
        return describe(names).topics();
    }

    /** Requests the ids of topics. A topic that does not exist or cannot be described is omitted from the result. */
    default Map<String, UUID> topicIds(Set<String> names) {
        Map<String, UUID> ids = new HashMap<>();
        topics(names).forEach((name, topic) -> ids.put(name, topic.id()));
        return ids;
    }

    /** Requests the names of all topics that our principal may describe, by id. */
    Map<UUID, String> topicNames();

    /** Requests {@code default.replication.factor} of a running broker. */
    int defaultReplicationFactor(int broker);

    /** Returns the reader of the brokers' configs and features. */
    ClusterBrokers brokers();

    /** Requests the configs of topics from every running broker that has a replica. A topic that does not exist is omitted. */
    Map<String, ReplicaViews> replicaConfigs(Set<String> names);

    /**
     * Requests whether partitions have a transactional producer, or end with a transaction. One that does not respond is left out, and a
     * missing permission fails the request.
     */
    Map<TopicPartition, Boolean> transactional(Set<TopicPartition> partitions, Duration timeout);

    /** Requests whether ranges of offsets hold only transaction markers. A partition that does not respond is left out. */
    Map<TopicPartition, Boolean> onlyMarkers(Map<TopicPartition, MarkerQuery.Range> ranges);

    /** Raises partition counts, by topic. Returns the errors of the topics for which that failed. */
    Map<String, Throwable> createPartitions(Map<String, Integer> totals);

    /** Does not block, so that a successor can be created as soon as the name is free. */
    Future<Void> deleteTopic(UUID id);

    /**
     * Reorders the replicas of partitions, and requests the election of the new preferred leader. No replica is added or removed, and a
     * reassignment in progress continues.
     */
    void prefer(Map<TopicPartition, List<Integer>> replicas);

    /**
     * Drains producer ids from every registered broker until each returns one that is high enough. Idempotent.
     *
     * @param nodes the result of {@link #nodes}; another request for them might go to the unresponsive broker
     * @param least 1 or more
     * @param within the timeout for brokers that have not reached that id
     */
    DrainReport drainProducerIds(Nodes nodes, long least, Duration within);

    /** Requests log end offsets. A partition that does not respond is omitted from the result. */
    Map<TopicPartition, Long> ends(Set<TopicPartition> partitions);

    /** Requests the offsets after the last records in tiered storage; a partition without any is omitted from the result. */
    Map<TopicPartition, Long> uploadedEnds(Set<TopicPartition> partitions);

    /**
     * Requests log statistics. A partition that does not respond is omitted from the result.
     *
     * @param leaders node by partition
     */
    Map<TopicPartition, LogFigures> figures(Map<TopicPartition, Integer> leaders);

    /**
     * Statistics of a log.
     *
     * @param newestMs greatest timestamp, -1 if there is none
     * @param newestAt offset of the record that has it
     * @param bytes of the leader's replica, -1 unknown
     */
    record LogFigures(long start, long newestMs, long newestAt, long bytes) {}

    /**
     * The nodes.
     *
     * @param addresses of the registered brokers, fenced ones included, by id
     * @param controllers ids of the voters of the metadata quorum
     * @param unguarded the problems of the controllers' storage bridges, by id; empty until they are checked
     * @param fenced brokers that the active controller has fenced
     * @param silent voters that do not fetch from the active controller
     */
    record Nodes(
            Map<Integer, Endpoint> addresses,
            Set<Integer> controllers,
            Map<Integer, String> unguarded,
            Set<Integer> fenced,
            Set<Integer> silent) {
        public Nodes {
            addresses = Map.copyOf(addresses);
            controllers = Set.copyOf(controllers);
            unguarded = Map.copyOf(unguarded);
            fenced = Set.copyOf(fenced);
            silent = Set.copyOf(silent);
        }

        /** Nodes that are all running. */
        public Nodes(Map<Integer, Endpoint> addresses, Set<Integer> controllers, Map<Integer, String> unguarded) {
            this(addresses, controllers, unguarded, Set.of(), Set.of());
        }

        /** Returns these nodes without the fenced brokers and silent voters that are exempt. */
        Nodes withoutDown(IntPredicate exemptBroker, IntPredicate exemptController) {
            Map<Integer, Endpoint> brokers = new HashMap<>(addresses);
            brokers.keySet().removeIf(broker -> fenced.contains(broker) && exemptBroker.test(broker));
            Set<Integer> voters = new TreeSet<>(controllers);
            voters.removeIf(voter -> silent.contains(voter) && exemptController.test(voter));
            Map<Integer, String> problems = new HashMap<>(unguarded);
            problems.keySet().retainAll(voters);
            return new Nodes(brokers, voters, problems, fenced, silent);
        }

        /** Returns these nodes as if Kafka reported all of them as down. */
        public Nodes allDown() {
            return new Nodes(addresses, controllers, unguarded, brokers(), controllers);
        }

        /** Returns the brokers and controllers that are down, in order. */
        public Set<Integer> down() {
            Set<Integer> down = new TreeSet<>();
            brokers().stream().filter(fenced::contains).forEach(down::add);
            controllers.stream().filter(silent::contains).forEach(down::add);
            return down;
        }

        public Set<Integer> brokers() {
            return addresses.keySet();
        }

        /** Returns brokers and controllers, in order. */
        public Set<Integer> all() {
            Set<Integer> all = new TreeSet<>(brokers());
            all.addAll(controllers);
            return all;
        }
    }

    /**
     * Topics, by name.
     *
     * @param unreadable why some cannot be described, such as a missing permission
     */
    record Described(Map<String, Topic> topics, Map<String, String> unreadable) {
        public Described {
            topics = Map.copyOf(topics);
            unreadable = Map.copyOf(unreadable);
        }
    }

    /** A topic. {@code partitions} by number, ascending. */
    record Topic(String name, UUID id, List<Partition> partitions) {
        public Topic {
            partitions = List.copyOf(partitions);
        }
    }

    /**
     * A partition.
     *
     * @param leader -1 for none
     * @param replicas preferred leader first
     */
    record Partition(int number, int leader, List<Integer> replicas, List<Integer> inSync) {
        public Partition {
            replicas = List.copyOf(replicas);
            inSync = List.copyOf(inSync);
        }
    }
}
