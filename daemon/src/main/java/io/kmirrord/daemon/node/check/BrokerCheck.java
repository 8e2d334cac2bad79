// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.check;

import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.EpochQuery;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Fetches from each broker that leads a topic, as replication does. Confined to one thread; blocks. */
record BrokerCheck(WireClient client, Grantee grantee, Findings findings) {
    private static final FetchOptions NOTHING = new FetchOptions(0, 0, 1 << 20);
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final Duration BACKOFF = Duration.ofMillis(250);
    static final String READ = Permission.READ_TOPICS.hint(Role.MIRROR);

    /** Tries one partition of each topic, and at least one of each leader. Outlasts a leader election. */
    void run(List<ClusterMetadata.Topic> topics) {
        Map<String, Errors> stale = tryLeaders(topics);
        long deadlineNanos = System.nanoTime() + ELECTION.toNanos();
        while (!stale.isEmpty() && System.nanoTime() - deadlineNanos < 0) {
            LockSupport.parkNanos(BACKOFF.toNanos());
            stale = tryLeaders(refreshed(topics, stale.keySet()));
        }
        stale.forEach(this::unreadable);
    }

    /** A topic without a leader keeps its earlier metadata, because it would otherwise pass without a fetch. */
    private List<ClusterMetadata.Topic> refreshed(List<ClusterMetadata.Topic> topics, Set<String> names) {
        ClusterMetadata metadata = await(client.metadata(new TopicSelection.Names(names)));
        List<ClusterMetadata.Topic> refreshed = new ArrayList<>();
        for (ClusterMetadata.Topic earlier : topics) {
            String name = String.valueOf(earlier.name());
            if (names.contains(name)) {
                ClusterMetadata.Topic current = metadata.topic(name);
                refreshed.add(
                        current != null
                                        && current.partitions().stream()
                                                .anyMatch(partition -> partition.leaderId() >= 0)
                                ? current
                                : earlier);
            }
        }
        return refreshed;
    }

    /** Returns by topic the errors that newer metadata can resolve, and reports all others. */
    private Map<String, Errors> tryLeaders(List<ClusterMetadata.Topic> topics) {
        Map<String, Errors> stale = new TreeMap<>();
        Map<Integer, List<FetchPosition>> byLeader = new TreeMap<>();
        for (ClusterMetadata.Topic topic : topics) {
            boolean tried = false;
            for (ClusterMetadata.Partition partition : topic.partitions()) {
                if (partition.leaderId() >= 0 && (!tried || !byLeader.containsKey(partition.leaderId()))) {
                    tried = true;
                    TopicPartition name = new TopicPartition(String.valueOf(topic.name()), partition.partition());
                    byLeader.computeIfAbsent(partition.leaderId(), id -> new ArrayList<>())
                            .add(new FetchPosition(
                                    new TopicIdPartition(topic.id(), name), 0, partition.leaderEpoch(), -1, 1));
                }
            }
        }
        byLeader.forEach((broker, positions) -> {
            try {
                fetch(broker, positions, stale).stream().findFirst().ifPresent(readable -> lookUp(broker, readable));
            } catch (RuntimeException e) {
                failed(broker, e);
            }
        });
        return stale;
    }

    /** Connects to the brokers that lead none of the topics, which compares their cluster id: they may coordinate groups. */
    void others(Set<Integer> brokers, List<ClusterMetadata.Topic> topics) {
        if (topics.isEmpty()) {
            return;
        }
        Set<Integer> others = new TreeSet<>(brokers);
        topics.forEach(topic -> topic.partitions().forEach(partition -> others.remove(partition.leaderId())));
        TopicIdPartition any = new TopicIdPartition(
                topics.get(0).id(), 0, String.valueOf(topics.get(0).name()));
        for (int broker : others) {
            try (FetchSession session = client.openSession(broker, NOTHING)) {
                // Any response will do, also that the broker is not the leader.
                await(session.fetchUnthrottled(List.of(new FetchPosition(any, 0, -1, -1, 1)), List.of()))
                        .close();
            } catch (RuntimeException e) {
                failed(broker, e);
            }
        }
    }

    private void failed(int broker, RuntimeException problem) {
        Failure failure = PartitionFailures.of(problem);
        findings.add("broker " + broker, failure.detail(), remedy(failure.code()));
    }

    /** The source has just returned its metadata, so an unreachable broker may advertise an address of another network. */
    static String remedy(FailureCode code) {
        return code == FailureCode.SOURCE_UNREACHABLE
                ? "check that the broker is running; if this host reaches it at another address than it advertises, add that address to address.map"
                : code.remedy();
    }

    /** Returns the positions that can be read, and adds to {@code stale}. */
    private List<FetchPosition> fetch(int broker, List<FetchPosition> positions, Map<String, Errors> stale) {
        List<FetchPosition> readable = new ArrayList<>(positions);
        try (FetchSession session = client.openSession(broker, NOTHING);
                FetchResult result = await(session.fetchUnthrottled(positions, List.of()))) {
            for (FetchedPartition fetched : result.partitions()) {
                Errors error = fetched.error();
                // An offset that retention has deleted is not a permission problem.
                if (error != Errors.NONE && error != Errors.OFFSET_OUT_OF_RANGE) {
                    readable.remove(fetched.position());
                    String topic = fetched.position().partition().topic();
                    if (ErrorCategory.of(error) == ErrorCategory.REFRESH_METADATA) {
                        stale.put(topic, error);
                    } else {
                        unreadable(topic, error);
                    }
                }
            }
        }
        return readable;
    }

    private void unreadable(String topic, Errors error) {
        findings.topic(
                topic,
                "READ",
                "the source returned " + error,
                error == Errors.TOPIC_AUTHORIZATION_FAILED
                        ? READ
                        : PartitionFailures.ofSource(error).remedy());
    }

    /** Sends the requests that find where replication starts and where two logs diverge. */
    private void lookUp(int broker, FetchPosition position) {
        TopicPartition partition = position.partition().topicPartition();
        await(client.listOffsets(Map.of(partition, OffsetSpec.earliest())))
                .values()
                .forEach(listed -> require("ListOffsets", broker, listed.error()));
        await(client.endOffsetsForEpoch(Map.of(partition, new EpochQuery(-1, position.currentLeaderEpoch()))))
                .values()
                .forEach(end -> require("OffsetsForLeaderEpoch", broker, end.error()));
    }

    private void require(String request, int broker, Errors error) {
        if (error != Errors.NONE) {
            findings.add(
                    request + " on broker " + broker,
                    "the source returned " + error,
                    error == Errors.CLUSTER_AUTHORIZATION_FAILED
                            ? grantee.complete(Role.MIRROR, PartitionFailures.OLD_SOURCE)
                            : PartitionFailures.ofSource(error).remedy());
        }
    }

    static <T> T await(CompletableFuture<T> response) {
        return response.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
    }
}
